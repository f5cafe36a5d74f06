// Splits a word that the lexicon lacks into parts, of which it knows the last: `vollkorn` and `brot`.

import type { Language } from '../../i18n/index.ts'
import { getGrammar } from './grammar.ts'
import { getLexicon } from './lexicon.ts'

const MIN_PART_LENGTH = 2
/** Bounds the time of a guess. No real product's name has a longer word. */
const MAX_COMPOUND_LENGTH = 40
/** Many words end in a shorter stem by chance: `Ausweis` is no `Eis`. It counts only after a known part. */
const MIN_DISTINCT_LENGTH = 4

/** Returns the parts of a folded word, with the longest possible last one. Returns undefined if it is no compound. */
export function splitCompound(word: string, language: Language): [first: string, last: string] | undefined {
  if (word.length > MAX_COMPOUND_LENGTH) return undefined
  const { entries } = getLexicon(language)
  const { stem } = getGrammar(language)
  const results = new Map<string, [string, string] | undefined>()

  const isKnown = (text: string) => entries.has(stem(text)) || split(text) !== undefined
  function split(text: string): [string, string] | undefined {
    if (!results.has(text)) results.set(text, findParts(text))
    return results.get(text)
  }
  function findParts(text: string): [string, string] | undefined {
    for (let index = MIN_PART_LENGTH; index <= text.length - MIN_PART_LENGTH; index++) {
      const [first, last] = [text.slice(0, index), text.slice(index)]
      const lastStem = stem(last)
      const { product, isNeutral } = entries.get(lastStem) ?? {}
      // The shortest neutral words are units, such as the `el` of `Klingel`.
      if (!product && !(isNeutral && last.length > MIN_PART_LENGTH)) continue
      const isDistinct = lastStem.length >= MIN_DISTINCT_LENGTH && first.length > MIN_PART_LENGTH
      if (isDistinct || isKnown(first)) return [first, last]
    }
    return undefined
  }
  return split(word)
}
