// Takes the words for the kitchen off a name that has no punctuation: `minced garlic`, `oil for frying`. In doubt, they
// stay, because a wrong merge is worse than two rows.

import { foldCaseAndAccents } from '../../shared/text.ts'
import { getNumbersByWord } from '../amounts/number-words.ts'
import { isListed, toProductName } from '../items/product-names.ts'
import { isAdverb, isDescriptor } from '../words/descriptions.ts'
import { ITEM_WORDS, PRODUCT_WORDS } from '../words/index.ts'
import { isKitchenRemark, isPreparationWord } from './clauses.ts'

const leadsToPreparation = (word: string): boolean =>
  isAdverb(word) || ITEM_WORDS.and.has(word) || PRODUCT_WORDS.freshly.has(word)

/** Returns how many of the folded words, from the first on, are a preparation: `peeled and finely chopped`. */
function countPreparationWords(words: readonly string[]): number {
  const joined = words.map(
    (word, index) => [`${words[index - 1]} ${word}`, `${word} ${words[index + 1]}`].find(isPreparationWord) ?? word
  )
  const end = joined.findIndex(word => !isPreparationWord(word) && !leadsToPreparation(word))
  return (
    joined
      .slice(0, end < 0 ? undefined : end)
      .map(isPreparationWord)
      .lastIndexOf(true) + 1
  )
}

/** Returns whether any run of the words, or a word together with the last one, is a product that is sold prepared. */
export const isSoldPrepared = (words: readonly string[]): boolean =>
  words.some(
    (first, start) =>
      (isListed('soldPrepared', `${first} ${words[words.length - 1]}`) &&
        !isListed('preparedAtHome', words[words.length - 2] ?? '')) ||
      [2, 3, 4].some(length => isListed('soldPrepared', words.slice(start, start + length).join(' ')))
  )

/** @param noun the word that names the product */
function isDoneAtHome(preparation: readonly string[], noun: string, words: readonly string[]): boolean {
  const isFresh = PRODUCT_WORDS.freshly.has(preparation[0] ?? '')
  const isCertain = [...preparation, preparation.join(' ')].some(word => PRODUCT_WORDS.kitchenOnly.has(word))
  const [hasAdverb, isKnown] = [preparation.some(word => /.ly$/.test(word)), isListed('preparedAtHome', noun)]
  if (isFresh || (hasAdverb && isKnown)) return true
  const isCut =
    preparation.length > 0 && preparation.every(word => PRODUCT_WORDS.cutting.has(word) || leadsToPreparation(word))
  return !isSoldPrepared(words) && (isCertain || hasAdverb || isKnown || isCut)
}

const toWords = (name: string): string[] => name.split(' ').map(word => foldCaseAndAccents(word).replace(/,$/, ''))
const isName = (words: readonly string[]): boolean => !words.every(isDescriptor) && /^\p{L}/u.test(words[0] ?? '')

/** Returns whether the words from `index` on are no part of the product before them. */
function endsName(words: readonly string[], index: number, isTinned: boolean): boolean {
  const [product, rest] = [words.slice(0, index), words.slice(index)]
  if (!isName(product)) return false
  const remark = rest.join(' ').replace(/^(?:or|ou|o|oder) /, '')
  const mayName =
    PRODUCT_WORDS.namingPurposes.has(rest[0] ?? '') && !product.every(word => ITEM_WORDS.staples.has(word))
  if (isKitchenRemark(remark)) return !isSoldPrepared(words) && (!mayName || ITEM_WORDS.closingRemarks.has(remark))
  if (isTinned || ITEM_WORDS.and.has(rest[0] ?? '')) return false
  const noun = [words[0], words[index - 1]].find(word => isListed('preparedAtHome', word ?? '')) ?? ''
  const count = countPreparationWords(rest)
  const after = rest.slice(count)
  const isCut = /^(?:in|into|em|en)$/.test(after[0] ?? '') && ITEM_WORDS.cuts.has(after[1] ?? '')
  const isLast = after.length === 0 || isCut || isKitchenRemark(after.join(' ')) || after.every(isAdverb)
  return (count > 0 || isCut) && isLast && isDoneAtHome(rest.slice(0, count), noun, words)
}

function removeLeadingPreparation(name: string): string {
  const [written, words] = [name.split(' '), toWords(name)]
  const isFresh = [PRODUCT_WORDS.fresh, PRODUCT_WORDS.freshly].some(list => list.has(words[0] ?? ''))
  if (isFresh && PRODUCT_WORDS.ground.has(words[1] ?? '') && words.length > 2) return written.slice(1).join(' ')
  // `fresh chopped oregano` is still fresh.
  const start = Number(isFresh && !PRODUCT_WORDS.freshly.has(words[0] ?? ''))
  const end = start + countPreparationWords(words.slice(start))
  const isDone =
    isName(words.slice(end)) &&
    !ITEM_WORDS.and.has(words[end] ?? '') &&
    isDoneAtHome(words.slice(start, end), words[words.length - 1] ?? '', words)
  return isDone ? [...written.slice(0, start), ...written.slice(end)].join(' ') : name
}

/** @param isTinned a tin's content is prepared already */
export function removePreparation(name: string, isTinned: boolean): string {
  const words = toWords(name)
  const end = words.findIndex((_, index) => endsName(words, index, isTinned))
  // `unsalted melted butter`
  const isInner = (index: number) =>
    index > 0 && PRODUCT_WORDS.kitchenOnly.has(words[index] ?? '') && ITEM_WORDS.varieties.has(words[index - 1] ?? '')
  const rest = name
    .split(' ')
    .slice(0, end < 0 ? undefined : end)
    .filter((_, index) => !isInner(index))
    .join(' ')
  return isTinned ? rest : removeLeadingPreparation(rest)
}

/** Returns whether a word only says which of a product to choose: `ripe`, or `fresh` for one that is fresh anyway. */
export function isQuality(word: string, product: string): boolean {
  const folded = foldCaseAndAccents(word)
  return (
    PRODUCT_WORDS.qualities.has(folded) ||
    (PRODUCT_WORDS.fresh.has(folded) && isListed('soldFresh', toProductName(product)))
  )
}

/** Splits a quality, or a brand with its mark, off the start or the end of a name. */
export function splitOffQuality(name: string): { name: string; quality: string } | undefined {
  const branded = /^.+[®™] (\p{L}.+)/u.exec(name)?.[1]
  const product = branded && (splitOffQuality(branded)?.name ?? branded)
  if (product && name.endsWith(product)) return { name: product, quality: name.slice(0, -product.length - 1) }
  const words = name.split(/ |-(?=\p{Lu})/u)
  const leading = [2, 1]
    .map(count => words.slice(0, count).join(' '))
    .map(quality => ({ quality, name: name.slice(quality.length + 1) }))
  const last = words[words.length - 1] ?? ''
  const splits = [...leading, { quality: last, name: name.slice(0, -last.length - 1) }]
  // `medio maduros` is another quality.
  const [before = ''] = toWords(name).slice(-2)
  if (isAdverb(before) || getNumbersByWord().has(before)) splits.pop()
  return splits.find(split => isName(toWords(split.name)) && isQuality(split.quality, split.name))
}
