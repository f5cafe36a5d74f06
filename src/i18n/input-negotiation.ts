// Chooses the input language for a page's language and an `Accept-Language` header.

import { memoize } from '../shared/memoize.ts'
import { findFurtherLanguage, joinInputLanguage } from './input-language.ts'
import { MAX_CACHED_HEADERS, MAX_HEADER_LENGTH, parseLanguageRange } from './language-range.ts'
import type { Language } from './languages.ts'

/** The languages besides the parser languages that have words of their own, in src/text/words/further-languages.ts. */
export const FURTHER_INPUT_LANGUAGES: readonly Language[] = ['de']

const findListedLanguage = memoize(
  header =>
    header
      .split(',')
      .filter(range => !/;\s*q\s*=\s*0(?:\.0*)?\s*$/i.test(range))
      .map(range => parseLanguageRange(range)?.language ?? '')
      .find(language => FURTHER_INPUT_LANGUAGES.includes(language)),
  MAX_CACHED_HEADERS
)

export const withFurtherLanguage = (page: Language, further: Language | undefined): Language =>
  further === undefined || further === findFurtherLanguage(page) ? page : joinInputLanguage(page, further)

export const negotiateInputLanguage = (page: Language, acceptLanguage = ''): Language =>
  withFurtherLanguage(page, findListedLanguage(acceptLanguage.slice(0, MAX_HEADER_LENGTH)))
