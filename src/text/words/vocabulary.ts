// Chooses the words by which a text is read. The reader is synchronous, so one variable can hold the choice for the
// duration of a call, and need not be passed through every function.

import { findFurtherLanguage } from '../../i18n/input-language.ts'
import { cacheByLanguage, type Language } from '../../i18n/languages.ts'
import { FURTHER_WORDS } from './further-languages.ts'

/** Stands for the words that everybody gets: those of `PARSER_LANGUAGES`. */
export const COMMON_VOCABULARY: Language = 'en'
export const VOCABULARIES: readonly Language[] = [COMMON_VOCABULARY, ...Object.keys(FURTHER_WORDS)]

let active = COMMON_VOCABULARY

export const findVocabulary = cacheByLanguage(
  language => VOCABULARIES.find(other => other === findFurtherLanguage(language)) ?? COMMON_VOCABULARY
)

/**
 * Runs `read`, which must be synchronous, with the words of a user's input language. Without a language, the current
 * words stay.
 */
export function withVocabulary<Result>(language: Language | undefined, read: () => Result): Result {
  const outer = active
  if (language !== undefined) active = findVocabulary(language)
  try {
    return read()
  } finally {
    active = outer
  }
}

/** Caches a value that is built from words, once for each vocabulary. A constant would only know the common one. */
export function cacheByVocabulary<Value extends object>(create: (vocabulary: Language) => Value): () => Value {
  const values: Partial<Record<Language, Value>> = {}
  return () => (values[active] ??= create(active))
}

export const cacheRegex = (buildSource: () => string, flags = ''): (() => RegExp) =>
  cacheByVocabulary(() => new RegExp(buildSource(), flags))
