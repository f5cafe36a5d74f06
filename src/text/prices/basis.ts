/** Works out which quantity a price buys. */

import { isValidQuantity, parseThousandthsWithUnitHint, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { Amount } from '../../model/amounts/units.ts'
import { convertQuantity } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { getNumbersByWord } from '../amounts/number-words.ts'
import { QUANTITY_REGEX_SOURCE } from '../amounts/quantity-pattern.ts'
import { findUnitByAlias, isKnownUnit, isWeightOrVolume, toUnitKey } from '../amounts/units.ts'
import { createLatinRegex, PRICE_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary, cacheRegex } from '../words/vocabulary.ts'

/**
 * What a line says that its price buys. A missing unit is the item's own. `mayBeSize` is set for the bare letter in
 * `t-shirt 10€ L`.
 */
export type WrittenBasis = 'each' | 'total' | { number: string; unit: string | undefined; mayBeSize?: true }

const END = '(?=$|[ ,;)\\]])'
const UNIT = String.raw`((?:fl |c\. )?\p{L}+)\.?`
const getAmountRegex = cacheByVocabulary(() =>
  createLatinRegex(
    String.raw`^(?:( ?/ ?| ${toPattern(PRICE_WORDS.per)} )| ${toPattern(PRICE_WORDS.article)} | (?=\p{L}+(?:$|[,;)]| @)))` +
      `(?:(${QUANTITY_REGEX_SOURCE})(?: ?${UNIT})?|${UNIT})${END}`
  )
)
const getEachRegex = cacheRegex(() => `^(?: ?/ ?| )${toPattern(PRICE_WORDS.each)}${END}`, 'i')
const getTotalRegex = cacheRegex(() => `^ (?:${toPattern(PRICE_WORDS.total)}|total(?=$|[,;)]| @))${END}`, 'i')
export const getDozenWordRegex = cacheRegex(() => String.raw`\b${toPattern(PRICE_WORDS.dozen)}\b`)

/** Parses what follows a price: `/kg`, `/100 g`, `per lb`, `o quilo`, `cada`, `in total`. */
export function parsePriceBasis(text: string): { basis?: WrittenBasis; rest: string } {
  const [amount = '', per, number = '1', counted, unit = counted] = getAmountRegex().exec(text) ?? []
  const hasUnit =
    unit !== undefined &&
    (isKnownUnit(unit) || PRICE_WORDS.piece.has(unit) || getDozenWordRegex().test(foldCaseAndAccents(unit)))
  const [each] = getEachRegex().exec(text) ?? []
  const [total] = getTotalRegex().exec(text) ?? []
  if (total) return { basis: 'total', rest: text.slice(total.length) }
  // `cada 100 g` is an amount, and `cada` before a name is not.
  if (each && !hasUnit) return { basis: 'each', rest: text.slice(each.length) }
  const mayBeSize = /^ [LG]$/.test(amount)
  if (hasUnit || per)
    return { basis: { number, unit, ...(mayBeSize && { mayBeSize }) }, rest: text.slice(amount.length) }
  // A slash before anything else is a basis that fits no item.
  return /^ ?\//.test(text) ? { basis: { number: '', unit }, rest: text } : { rest: text }
}

const getLeadingBasisRegex = cacheByVocabulary(() => {
  // In `half a pound`, the article is a number.
  const articles = toPattern([...PRICE_WORDS.article].filter(word => !getNumbersByWord().has(word)))
  return new RegExp(
    String.raw`(?:^|[ (])(?:${toPattern(PRICE_WORDS.per)}|(${articles})) (?:(\d{1,4}(?:[.,]\d{1,3})?) ?)?([A-Za-zÀ-ÿ]{1,12})\.?$`
  )
})

const getLeadingTotalRegex = cacheRegex(() => `(?:^|[,;:]? )${toPattern(PRICE_WORDS.total)}$`)

/**
 * Parses the end of the text before a price: `per kg`, `je 100 g`, `in total`. Its first word must be in lower case,
 * because of names such as `Whey Pro 100 g`.
 */
export function parseLeadingBasis(
  text: string
): { basis: WrittenBasis; number: string | undefined; rest: string } | undefined {
  const total = getLeadingTotalRegex().exec(text)
  if (total) return { basis: 'total', number: undefined, rest: text.slice(0, total.index) }
  const match = getLeadingBasisRegex().exec(text)
  if (!match) return undefined
  const [written, article, number, unit = ''] = match
  const isUnit = article || number ? isWeightOrVolume(unit) : isKnownUnit(unit) || PRICE_WORDS.piece.has(unit)
  // A single capital letter is a size: `camiseta la L`.
  if (!isUnit || (!number && /^[A-Z]$/.test(unit))) return undefined
  const rest = text.slice(0, match.index)
  return {
    basis: { number: number ?? '1', unit },
    number,
    rest: written.startsWith('(') ? `${rest}(` : rest.replace(/[,;:]$/, '')
  }
}

/**
 * Returns the quantity that a price buys, in thousandths of the item's unit. Returns undefined if the basis does not fit
 * the unit, as in `3 maçãs 1,99 €/kg`.
 */
export function findPricePer(basis: WrittenBasis, { thousandths, unit }: Amount): number | undefined {
  if (basis === 'total') return thousandths
  const word = basis === 'each' ? '' : foldCaseAndAccents(basis.unit ?? unit)
  const basisUnit = PRICE_WORDS.piece.has(word) ? '' : (findUnitByAlias(word) ?? word)
  const count = basis === 'each' ? QUANTITY_SCALE : parseThousandthsWithUnitHint(basis.number, basisUnit)
  if (count === undefined) return undefined
  // `2 l leite 0,89€ cada` are two litres, but the size of a piece in `500 g` or `1,5 l` is unknown.
  const isCounted = !isWeightOrVolume(unit) || (/^(?:kg|l)$/.test(unit) && thousandths % QUANTITY_SCALE === 0)
  const converted =
    unit === '' && getDozenWordRegex().test(word)
      ? count * 12
      : convertQuantity(count, toUnitKey(basisUnit), toUnitKey(unit))
  const pricePer = basisUnit === '' && isCounted ? count : converted
  return pricePer !== undefined && isValidQuantity(pricePer) ? pricePer : undefined
}
