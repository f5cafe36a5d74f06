import { isolateBidi } from '../shared/text.ts'
import type { I18nMessageParams, MessageDescriptor, MessageKey } from './catalogue.ts'
import { cacheByLanguage, type Language } from './languages.ts'
import { type Message, mergeMessages, type Pattern } from './messages.ts'

export type TranslateFunction = (key: MessageKey, params?: I18nMessageParams) => string

const NO_PARAMS: I18nMessageParams = {}

/** Fills in a pattern's parameters. One that is not given stays as `{name}`, for a browser script to fill in. */
export function fillPattern(pattern: Pattern, params = NO_PARAMS): string {
  let text = pattern[0] as string
  for (let index = 1; index < pattern.length; index += 2) {
    const param = params[pattern[index] as string] ?? `{${pattern[index]}}`
    text += (typeof param === 'string' ? isolateBidi(param) : param) + (pattern[index + 1] as string)
  }
  return text
}

const getPluralRules = cacheByLanguage(locale => new Intl.PluralRules(locale))

export function choosePattern({ forms, pluralLocale }: Message, params = NO_PARAMS): Pattern {
  if (pluralLocale === undefined) return forms.other
  return forms[getPluralRules(pluralLocale).select(Number(params.count))] ?? forms.other
}

export const createTranslator =
  (messages: ReadonlyMap<string, Message>): TranslateFunction =>
  (key, params) => {
    const message = messages.get(key)
    // Templates are not type-checked, so a misspelt key has to throw here.
    if (message === undefined) throw new Error(`Unknown message key: ${key}`)
    return fillPattern(choosePattern(message, params), params)
  }

export const getMessages: (language: Language) => ReadonlyMap<string, Message> = cacheByLanguage(mergeMessages)

/** Returns the translate function of a language, always the same instance. That function throws on an unknown key. */
export const getTranslatorForLanguage = cacheByLanguage(language => createTranslator(getMessages(language)))

export const translateMessage = (t: TranslateFunction, { key, params, also = [] }: MessageDescriptor): string =>
  [t(key, params), ...also.map(message => translateMessage(t, message))].join(' ')

/** Returns a message with further sentences at its end. */
export const appendMessages = (message: MessageDescriptor, more: readonly MessageDescriptor[]): MessageDescriptor => ({
  ...message,
  also: [...(message.also ?? []), ...more]
})
