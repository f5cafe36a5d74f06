/** The words whose singular and plural can be different products. */

import type { ParserLanguage } from '../../i18n/languages.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { stemWord } from './stems.ts'

/** Each singular, with the language whose lexicon has it in another aisle than its plural. A test compares the two. */
export const DISTINCT_SINGULARS: ReadonlyMap<string, ParserLanguage> = new Map([
  ['pepper', 'en'],
  ['mint', 'en'],
  ['castanha', 'pt'],
  ['reineta', 'es']
])

export const splitIntoFoldedWords = (name: string): string[] => foldCaseAndAccents(name).split(/[ -]/)

/**
 * Returns a name's stem, in which those words keep their number. They are in upper case, so the key differs from every
 * stem. Browsers lack the lexicon and compare by this key, which also separates `red pepper` from `red peppers`.
 */
export const toDistinctFormKey = (name: string): string =>
  splitIntoFoldedWords(name)
    .map(word => (DISTINCT_SINGULARS.has(word.replace(/s$/, '')) ? word.toUpperCase() : stemWord(word)))
    .join(' ')
