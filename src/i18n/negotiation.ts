// Chooses the language and the notation of money for an `Accept-Language` header.

import { memoize } from '../shared/memoize.ts'
import { MAX_CACHED_HEADERS, MAX_HEADER_LENGTH, parseLanguageRange } from './language-range.ts'
import { getDefaultMoneyLocale, type Language, listFallbackLanguages } from './languages.ts'
import { LOCALE_FILES } from './locale-files.ts'

/** Finds the closest of the languages: that of the same region, or script, or any variety of the same language. */
export function findClosestLanguage(wanted: Intl.Locale, languages: readonly Language[]): Language | undefined {
  const { baseName, language, region } = wanted
  const varieties = languages.filter(tag => tag.split('-')[0] === language)
  if (varieties.length < 2) return varieties[0]
  const closest = [baseName, `${language}-${region}`, `${language}-${wanted.maximize().script}`, language]
  return closest.find(tag => varieties.includes(tag)) ?? varieties[0]
}

/** Returns `*` if the header leaves the choice to us, and undefined if it accepts none of the languages. */
function findPreferredLanguage(header: string, languages: readonly Language[]): Language | undefined {
  let best = header.trim() === '' ? '*' : undefined
  let bestQuality = 0
  for (const range of header.split(',')) {
    const [tag = '', ...parameters] = range.split(';')
    const quality = parameters.find(parameter => /^\s*q\s*=/i.test(parameter))?.split('=')[1]
    const weight = quality === undefined ? 1 : Number(quality.trim() || Number.NaN)
    if (!(weight <= 1 && weight > bestQuality)) continue
    const wanted = parseLanguageRange(tag)
    const language = tag.trim() === '*' ? '*' : wanted && findClosestLanguage(wanted, languages)
    if (language === undefined) continue
    best = language
    bestQuality = weight
  }
  return best
}

/** Checks whether a language, with its base language, has at least half of the texts. */
function isMostlyTranslated(language: Language, files: typeof LOCALE_FILES): boolean {
  const sources = listFallbackLanguages(language).filter(tag => `${language}-`.startsWith(`${tag}-`))
  const keys = Object.keys(files.get('en') ?? {})
  return 2 * keys.filter(key => sources.some(tag => files.get(tag)?.[key])).length >= keys.length
}

/** Returns a function that chooses a header's language, or `*`. One that lacks most texts is the last choice. */
export function createLanguageMatcher(files: typeof LOCALE_FILES): (header: string) => Language {
  const languages = [...files.keys()]
  const translated = languages.filter(language => isMostlyTranslated(language, files))
  return header => {
    const best = findPreferredLanguage(header, translated)
    return best && best !== '*' ? best : (findPreferredLanguage(header, languages) ?? 'en')
  }
}

const matchLanguage = memoize(createLanguageMatcher(LOCALE_FILES), MAX_CACHED_HEADERS)

/**
 * Returns the supported language that a header prefers most, or English if it names only others.
 * @param defaultLanguage the language for a missing header, and for `*`
 */
export function negotiateLanguage(acceptLanguage = '', defaultLanguage: Language = 'pt'): Language {
  const language = matchLanguage(acceptLanguage.slice(0, MAX_HEADER_LENGTH))
  return language === '*' ? defaultLanguage : language
}

const findRegion = memoize(header => parseLanguageRange(header)?.region, MAX_CACHED_HEADERS)

/** `Intl` would replace a locale that it lacks with the bare language, and so `pt-US` with the notation of Brazil. */
const hasNumberFormat = memoize(
  locale => new Intl.NumberFormat(locale).resolvedOptions().locale === locale,
  MAX_CACHED_HEADERS
)

/** Returns the locale in which money is shown: the language, as it is written in the region of the header's first range. */
export function negotiateMoneyLocale(language: Language, acceptLanguage = ''): string {
  const region = findRegion(acceptLanguage.slice(0, MAX_HEADER_LENGTH))
  const regional = `${language.replace(/-([A-Z]{2}|\d{3})$/, '')}-${region}`
  return region && hasNumberFormat(regional) ? regional : getDefaultMoneyLocale(language)
}
