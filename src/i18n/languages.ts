// What follows from a language's tag alone.

import { memoize } from '../shared/memoize.ts'

/** An interface language: the BCP 47 tag that names a file in locales/, such as `de` or `pt-BR`. */
export type Language = string

/**
 * The languages whose words the parsers read for every user, and in which exports are written. A new interface
 * language is never added here, or it would change how everybody's text is read.
 */
export const PARSER_LANGUAGES = ['pt', 'en', 'es'] as const
export type ParserLanguage = (typeof PARSER_LANGUAGES)[number]

export const isParserLanguage = (language: string): language is ParserLanguage =>
  (PARSER_LANGUAGES as readonly string[]).includes(language)

/** Returns the languages to look in, best first: `pt-BR`, `pt` and `en` for `pt-BR`. */
export function listFallbackLanguages(language: Language): Language[] {
  const subtags = language.split('-')
  return Array.from(new Set([...subtags.map((_, index) => subtags.slice(0, subtags.length - index).join('-')), 'en']))
}

/** Returns the language whose words stand in for a language's: Portuguese for `pt-BR`, and English for `de`. */
export const toParserLanguage = (language: Language): ParserLanguage =>
  isParserLanguage(language) ? language : (listFallbackLanguages(language).find(isParserLanguage) as ParserLanguage)

/** These files are written for one region. For `Intl`, plain `pt` would be the Portuguese of Brazil. */
const LOCALES: Readonly<Record<ParserLanguage, string>> = { pt: 'pt-PT', en: 'en-GB', es: 'es-ES' }

/** Returns a language's locale, for `Intl` and for `<html lang>`. */
export const getLocale = (language: Language): string => (isParserLanguage(language) ? LOCALES[language] : language)

/** Returns the locale of a language's plural rules, which is its base language's. Brazil's own would give `0 item`. */
export const getPluralLocale = (language: Language): string => getLocale(language.replace(/-.*/, ''))

/** Returns the locale of money for a user whose region is unknown. In British English, `$` would be `US$`. */
export const getDefaultMoneyLocale = (language: Language): string => (language === 'en' ? 'en' : getLocale(language))

const MAX_CACHED_LANGUAGES = 200

/** Returns the decimal separator of quantities and form values. Scripts parse those, so it is never another sign. */
export const getDecimalSeparator = memoize(
  (language): ',' | '.' => ((1.5).toLocaleString(getLocale(language)).includes(',') ? ',' : '.'),
  MAX_CACHED_LANGUAGES
)

/** Caches a value for each language. It is created on first use, so an unused language costs nothing. */
export const cacheByLanguage = <Value>(create: (language: Language) => Value): ((language: Language) => Value) =>
  memoize(create, MAX_CACHED_LANGUAGES)
