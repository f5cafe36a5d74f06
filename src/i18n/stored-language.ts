// Stores the language of a queued mail or a push subscription, so that a server of release 1.2 can still send it.

import { isParserLanguage, type Language, type ParserLanguage, toParserLanguage } from './languages.ts'

export interface StoredLanguage {
  /** The nearest language that release 1.2 knows. It throws on any other. */
  language: ParserLanguage
  /** The reader's language, if it is another one. */
  languageTag: Language | null
}

export const toStoredLanguage = (language: Language): StoredLanguage => ({
  language: toParserLanguage(language),
  languageTag: isParserLanguage(language) ? null : language
})

export const fromStoredLanguage = ({ language, languageTag }: StoredLanguage): Language => languageTag ?? language
