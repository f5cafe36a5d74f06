/** Recognises a count that is the content of one pack, which has one price: `12 eggs`, `cerveja pack x6`. */

import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { NamedAmount } from '../../model/amounts/units.ts'
import type { PriceBasis } from '../../model/prices/basis.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { MIN_PACK_SIZE } from '../amounts/sizes.ts'
import { getAllUnitWords, isContainer, toUnitKey } from '../amounts/units.ts'
import { ITEM_WORDS, PRICE_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary, cacheRegex } from '../words/vocabulary.ts'

const getPackWords = cacheByVocabulary(() => new Set([...ITEM_WORDS.packs, ...PRICE_WORDS.packs]))

/** In these patterns, `#` is the item's count. */
const PACK_OF_ANY_SIZE = /\b(?:multi)?pack #/
const listPackNotations = (): string[] => [
  String.raw`\b${toPattern(getPackWords())}\.? #`,
  String.raw`\b${toPattern(ITEM_WORDS.packs)} [x×] ?#`,
  String.raw`# (?:${toPattern(getAllUnitWords())} )?(?:pack|pck|pak|case)\b`,
  String.raw`# .*(?:\(pack\)|\b${toPattern(PRICE_WORDS.inOnePack)}\b)`,
  String.raw`\b(?:pape[rl]|toilet|loo|kitchen)\b[^(]{0,40}\(# roll?o?s\)`,
  String.raw`# (?:roll?o?s? .*\bpape[rl]|(?:toilet|loo) rolls)\b`
]
const getPackNotationRegex = cacheRegex(() => listPackNotations().join('|'))

/** Returns whether a name has a count of its own, as in `2 x 12 eggs`, but not in `eggs size 6` or `eggs 63 g`. */
const hasPackSize = (words: readonly string[]): boolean =>
  words.some(
    (word, index) =>
      Number(word) >= MIN_PACK_SIZE &&
      !ITEM_WORDS.beforeNumber.has(words[index - 1] ?? '') &&
      !/^(?:%|gr?|[mc]l|oz)$/.test(words[index + 1] ?? '')
  )

function areEggs(words: readonly string[]): boolean {
  if (words.some(word => PRICE_WORDS.notEggs.has(word))) return false
  if (PRICE_WORDS.leadingEggs.has(words[0] ?? '') || words.some(word => PRICE_WORDS.eggs.has(word))) return true
  // English qualifiers come first, and a singular before another word is one itself: `egg noodles`.
  const index = words[words.length - 1] === 'egg' ? words.length - 1 : words.indexOf('eggs')
  const isQualifier = (word: string) =>
    (word === 'x' || !ITEM_WORDS.prepositions.has(word)) &&
    !isContainer(word, true) &&
    !getPackWords().has(word.replace(/s$/, ''))
  return index >= 0 && words.slice(0, index).every(isQualifier)
}

/** @param text the item as written, with its count */
export function isOnePack({ name, thousandths, unit }: NamedAmount, text: string): boolean {
  const words = foldCaseAndAccents(name).match(/\p{L}+|\d+|%/gu) ?? []
  const unitKey = toUnitKey(unit)
  if (getPackWords().has(unitKey) || hasPackSize(words)) return false
  if ((unit === '' || PRICE_WORDS.piece.has(unitKey)) && areEggs(words)) return true
  const count = thousandths / QUANTITY_SCALE
  const marked = foldCaseAndAccents(text).replace(/\d+/g, digits => (Number(digits) === count ? '#' : digits))
  // In `3 atum pack 3`, the count is that of the packs.
  if (words.some(word => Number(word) === count)) return false
  return PACK_OF_ANY_SIZE.test(marked) || (count >= MIN_PACK_SIZE && getPackNotationRegex().test(marked))
}

export const guessPriceBasis = (item: NamedAmount): PriceBasis => (isOnePack(item, item.name) ? 'all' : 'each')
