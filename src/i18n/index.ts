import { isolateBidi } from '../shared/text.ts'
import type {
  I18nMessageParams,
  I18nMessageTemplate,
  MessageCatalogue,
  MessageDescriptor,
  MessageKey
} from './catalogue.ts'
import { enCatalogue } from './en/index.ts'
import { esCatalogue } from './es/index.ts'
import { ptCatalogue } from './pt/index.ts'
import { TIME_FORMATS, type TimeFormatName } from './times.ts'

export type { I18nMessageParams, MessageDescriptor, MessageKey } from './catalogue.ts'
export type Language = 'pt' | 'en' | 'es'
export type TranslateFunction = (key: MessageKey, params?: I18nMessageParams) => string

/** The interface languages, in the order in which they are offered. The first is the default. */
export const SUPPORTED_LANGUAGES: readonly Language[] = ['pt', 'en', 'es']

/** Each language's name, in that language. */
export const NATIVE_LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  pt: 'Português',
  en: 'English',
  es: 'Español'
}

const catalogues: Readonly<Record<Language, MessageCatalogue>> = { pt: ptCatalogue, en: enCatalogue, es: esCatalogue }
const locales: Readonly<Record<Language, string>> = { pt: 'pt-PT', en: 'en-GB', es: 'es-ES' }

export const isSupportedLanguage = (value: unknown): value is Language =>
  SUPPORTED_LANGUAGES.includes(value as Language)

export const isMessageKey = (value: unknown): value is MessageKey =>
  typeof value === 'string' && Object.hasOwn(ptCatalogue, value)

/**
 * Returns a function that serialises the texts with the given key prefixes for a page's scripts, as JSON that is safe
 * inside a `<script>`. A parameter that is not given stays as `{name}`, for the script to fill in. The singular of a
 * text is under its key followed by `#one`.
 */
export function createBrowserI18nSerializer(
  t: TranslateFunction
): (prefixes: string[], params?: I18nMessageParams) => string {
  const cache = new Map<string, string>()
  return (prefixes, params) => {
    if (params) return serializeTexts(t, prefixes, params)
    const cacheKey = prefixes.join(' ')
    const json = cache.get(cacheKey) ?? serializeTexts(t, prefixes)
    cache.set(cacheKey, json)
    return json
  }
}

function serializeTexts(t: TranslateFunction, prefixes: string[], params?: I18nMessageParams): string {
  const keys = prefixes.flatMap(prefix => {
    const matching = (Object.keys(ptCatalogue) as MessageKey[]).filter(key => key.startsWith(prefix))
    if (matching.length === 0) throw new Error(`Unknown message keys: ${prefix}`)
    return matching
  })
  const entries = keys.flatMap(key => [
    [key, t(key, params)],
    ...(typeof ptCatalogue[key] === 'string' ? [] : [[`${key}#one`, t(key, { ...params, count: 1 })]])
  ])
  const json = JSON.stringify(Object.fromEntries(entries))
  // One character beyond Latin-1 would make V8 store the whole page with two bytes a character.
  return json.replaceAll(
    /[<\u0100-\uffff]/g,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  )
}

/** Literal text at even indexes and parameter names at odd ones; a plain string if there is no parameter. */
type Pattern = string | readonly string[]
type Compiled = Pattern | { one: Pattern; other: Pattern }

function compileText(text: string): Pattern {
  const parts = text.split(/\{(\w+)\}/)
  return parts.length === 1 ? text : parts
}

function compile(message: I18nMessageTemplate): Compiled {
  return typeof message === 'string'
    ? compileText(message)
    : { one: compileText(message.one), other: compileText(message.other) }
}

function fill(pattern: Pattern, params: I18nMessageParams): string {
  if (typeof pattern === 'string') return pattern
  let text = ''
  for (const [index, part] of pattern.entries()) {
    const param = index % 2 === 0 ? part : (params[part] ?? `{${part}}`)
    text += typeof param === 'string' ? isolateBidi(param) : param
  }
  return text
}

const isPattern = (message: Compiled): message is Pattern => typeof message === 'string' || Array.isArray(message)

function createTranslator(language: Language): TranslateFunction {
  const messages = new Map<string, Compiled>()
  for (const [key, message] of Object.entries(catalogues[language])) messages.set(key, compile(message))
  const plural = new Intl.PluralRules(locales[language])

  return (key, params = {}) => {
    const message = messages.get(key)
    // Templates are not type-checked, so a misspelt key has to throw here.
    if (message === undefined) throw new Error(`Unknown message key: ${key}`)
    if (typeof message === 'string') return message
    if (isPattern(message)) return fill(message, params)
    return fill(plural.select(Number(params.count)) === 'one' ? message.one : message.other, params)
  }
}

const translators: Readonly<Record<Language, TranslateFunction>> = {
  pt: createTranslator('pt'),
  en: createTranslator('en'),
  es: createTranslator('es')
}

/** Returns the translate function of a language, always the same instance. That function throws on an unknown key. */
export const getTranslatorForLanguage = (language: Language): TranslateFunction => translators[language]

export const translateMessage = (t: TranslateFunction, { key, params, also = [] }: MessageDescriptor): string =>
  [t(key, params), ...also.map(message => translateMessage(t, message))].join(' ')

/** Returns a message with further sentences at its end. */
export const appendMessages = (message: MessageDescriptor, more: readonly MessageDescriptor[]): MessageDescriptor => ({
  ...message,
  also: [...(message.also ?? []), ...more]
})

/**
 * The number of characters of an Accept-Language header that are read. No browser sends more, so the rest is ignored.
 */
const MAX_HEADER_LENGTH = 512

/** Returns the supported language that an `Accept-Language` header prefers most; Portuguese if none matches. */
export function negotiateLanguage(acceptLanguage: string | undefined): Language {
  let best: Language = 'pt'
  let bestQuality = 0
  for (const range of (acceptLanguage ?? '').slice(0, MAX_HEADER_LENGTH).split(',')) {
    const [tag = '', ...parameters] = range.split(';')
    const primary = tag.trim().toLowerCase().split('-')[0]
    const language = primary === '*' ? 'pt' : primary
    if (!isSupportedLanguage(language)) continue
    const quality = parameters.find(parameter => /^\s*q\s*=/i.test(parameter))?.split('=')[1]
    const weight = quality === undefined ? 1 : Number(quality.trim() || Number.NaN)
    if (weight <= 1 && weight > bestQuality) {
      best = language
      bestQuality = weight
    }
  }
  return best
}

const createFormats = (options: Intl.DateTimeFormatOptions): Record<Language, Intl.DateTimeFormat> => ({
  pt: new Intl.DateTimeFormat(locales.pt, options),
  en: new Intl.DateTimeFormat(locales.en, options),
  es: new Intl.DateTimeFormat(locales.es, options)
})

const dateTimeFormats = createFormats({ ...TIME_FORMATS.moment, timeZoneName: 'short' })
const shortDateFormats = createFormats(TIME_FORMATS.date)
const hourFormats = createFormats({ ...TIME_FORMATS.hour, timeZoneName: 'short' })
const dateFormats = createFormats(TIME_FORMATS.day)
const timeFormats = createFormats({ timeStyle: 'long' })

/** Formats a date and time as `20/11/2025, 23:01 UTC`. All formatters here use the server's time zone. */
export const formatDateTime = (language: Language, date: Date): string => dateTimeFormats[language].format(date)

/** Formats a date in full, as `quinta-feira, 20 de novembro de 2025`. */
export const formatLongDate = (language: Language, date: Date): string => dateFormats[language].format(date)

/** Formats a time with seconds and the time zone, as `23:01:05 UTC`. */
export const formatTime = (language: Language, date: Date): string => timeFormats[language].format(date)

/** Returns the name of the server's time zone on that date, as `formatDateTime` writes it. */
const getTimeZoneName = (language: Language, date: Date): string =>
  dateTimeFormats[language].formatToParts(date).find(({ type }) => type === 'timeZoneName')?.value ?? ''

/**
 * Returns the template helper that renders a `<time>` element. Scripts convert it to the reader's time zone
 * (web/shared/local-times.ts).
 */
export const createTimeElementFormatter =
  (language: Language) =>
  (at: number | string, format: TimeFormatName = 'moment'): string => {
    const date = new Date(at)
    const text = {
      moment: () => formatDateTime(language, date),
      hour: () => hourFormats[language].format(date),
      date: () => `${shortDateFormats[language].format(date)} (${getTimeZoneName(language, date)})`,
      day: () => `${formatLongDate(language, date)} (${getTimeZoneName(language, date)})`
    }[format]()
    return `<time datetime="${date.toISOString()}" data-look="${format}">${text}</time>`
  }

/** Joins texts as `milk, eggs and bread`. */
export const formatList = (language: Language, parts: readonly string[]): string =>
  new Intl.ListFormat(locales[language]).format(parts)

const DURATION_UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1]
] as const

/**
 * Formats a duration in its two largest non-zero units, rounded up so that a user who has to wait does not retry too
 * early.
 */
export function formatDuration(language: Language, seconds: number): string {
  let remaining = Math.max(1, Math.ceil(seconds))
  const largest = DURATION_UNITS.findIndex(([, size]) => remaining >= size)
  const [, step] = DURATION_UNITS[Math.min(largest + 1, DURATION_UNITS.length - 1)] ?? DURATION_UNITS[3]
  remaining = Math.ceil(remaining / step) * step

  const parts: string[] = []
  for (const [unit, size] of DURATION_UNITS) {
    const count = Math.floor(remaining / size)
    remaining -= count * size
    if (count > 0) parts.push(count.toLocaleString(locales[language], { style: 'unit', unit, unitDisplay: 'long' }))
  }
  return formatList(language, parts)
}
