// The two columns that store the language of a queued mail or a push subscription.

import { isParserLanguage, type Language, type ParserLanguage, toParserLanguage } from './languages.ts'

export interface StoredLanguage {
  /** The nearest of the parser's languages. */
  language: ParserLanguage
  /** The reader's language, if it is another one. */
  languageTag: Language | null
}

export const toStoredLanguage = (language: Language): StoredLanguage => ({
  language: toParserLanguage(language),
  languageTag: isParserLanguage(language) ? null : language
})

export const fromStoredLanguage = ({ language, languageTag }: StoredLanguage): Language => languageTag ?? language
