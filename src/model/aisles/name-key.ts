// The key under which a list stores what it remembers about a name. ../../text/items/product-names.ts builds on it.

import { memoize } from '../../shared/memoize.ts'
import { MAX_ITEMS_PER_LIST } from '../limits.ts'
import { DISTINCT_SINGULARS, splitIntoFoldedWords, toDistinctFormKey } from '../names/distinct-forms.ts'
import { toStoredKey, toStoredNameStem } from '../names/stems.ts'
import { guessAisle } from './guess.ts'

/** Returns whether a name's aisle depends on its number, as for `organic pepper` but not for `red pepper`. */
function hasDistinctForms(name: string): boolean {
  const words = splitIntoFoldedWords(name)
  return [...DISTINCT_SINGULARS].some(([singular, language]) => {
    const isForm = (word: string) => word === singular || word === `${singular}s`
    const guess = (form: string) =>
      guessAisle(words.map(word => (isForm(word) ? form : word)).join(' '), language, false)
    return words.some(isForm) && guess(singular) !== guess(`${singular}s`)
  })
}

/**
 * Returns a key that is equal for names that differ only in case, accents, hyphens or number, unless the lexicon tells
 * them apart. The keys are stored, so a change here needs a migration.
 */
export const toNameKey = memoize(
  name => (hasDistinctForms(name) ? toStoredKey(toDistinctFormKey(name)) : toStoredNameStem(name)),
  // Every addition needs the key of every name on its list.
  2 * MAX_ITEMS_PER_LIST
)

/** Returns the keys to look up for a name, best first. Release 1.1 stored `pepper` and `peppers` under their one stem. */
export function listStoredNameKeys(name: string): string[] {
  const key = toNameKey(name)
  return /[A-Z]/.test(key) ? [key, toStoredNameStem(name)] : [key]
}
