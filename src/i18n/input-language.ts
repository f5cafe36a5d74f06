// An input language says how a user's text is read. It is the page's language, with a further one that the browser lists
// as a private-use subtag: `en-x-de`. Such a tag falls back to the page's language, like any other.

import { isParserLanguage, type Language } from './languages.ts'

export const joinInputLanguage = (page: Language, further: Language): Language => `${page}-x-${further}`

/** Returns the language that a text is read in besides the parser languages: `de` for `de-AT` and for `en-x-de`. */
export function findFurtherLanguage(language: Language): Language | undefined {
  const [primary = ''] = language.replace(/^.*-x-/, '').split('-', 1)
  return isParserLanguage(primary) ? undefined : primary
}
