/** Finds the numbers that describe a product instead of counting it: `12 pack cola`, `sacos do lixo 30L`, `5 spice`. */

import { areUnitsRelated } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { ITEM_WORDS, toPattern } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import { toDigits } from './number-words.ts'
import { isWeightOrVolume, toUnitKey } from './units.ts'

/** A word of no language. No notation reads the number after it as an amount. */
const MASK = 'ʬʬ'
const getNumberedNameRegex = cacheRegex(() => `^${toPattern(ITEM_WORDS.numberedNames).replace(/#/g, '(?!1 )\\d+')}\\b`)
const getByVolumeRegex = cacheRegex(() => `\\b${toPattern(ITEM_WORDS.sizedByVolume)}\\b`)
const getByWeightRegex = cacheRegex(() => `\\b${toPattern(ITEM_WORDS.sizedByWeight)}\\b`)
/** A quick test for a word that any of the rules needs. */
const getKeywordRegex = cacheRegex(() =>
  toPattern([
    ...ITEM_WORDS.numberedNames,
    ...ITEM_WORDS.packs,
    ...ITEM_WORDS.sizedByVolume,
    ...ITEM_WORDS.sizedByWeight
  ]).replace(/[#\d]+ /g, '')
)
/** A lower number after `box` or before `rolls` is a count. */
export const MIN_PACK_SIZE = 4

/** @param phrase the folded words from the possible number on */
function isSize(previous: string, phrase: string, product: string): boolean {
  const [, number, rest = '', word = ''] = /^(?:[\d.,]+[–-])?([\d.,]+)[ -]?(([a-z]*).*)/.exec(toDigits(phrase)) ?? []
  if (number === undefined) return false
  if (isWeightOrVolume(word)) {
    const isVolume = ['l', 'gallon'].some(unit => areUnitsRelated(toUnitKey(word), unit))
    const isSized = isVolume ? getByVolumeRegex().test(product) : word !== 'g' && getByWeightRegex().test(product)
    return isSized && !/^\S+ (?:de|of) /.test(rest)
  }
  // `1 little gem`, `2 pack de leite`, `5 spice jars` and `3 cheese` are counted.
  const isCount = /^(?:1 |12 frutos|[23] pack de |\d (?:spice|bean|seed|cheese) \w+s\b|\d cheese$)/.test(phrase)
  const isPackSize = ITEM_WORDS.packs.has(previous) && Number(number) >= MIN_PACK_SIZE && word !== 'x'
  return isPackSize || (getNumberedNameRegex().test(`${number} ${rest}`) && !isCount)
}

/** Hides the numbers that are part of the name, until `unmaskSizes`. */
export function maskSizes(text: string): string {
  const line = foldCaseAndAccents(text)
  if (!getKeywordRegex().test(line) || text.includes(MASK)) return text
  const words = text.split(' ')
  const folded = words.map(word => foldCaseAndAccents(word).replace(/^[([]/, ''))
  // In `500 ml water from the kettle`, the product is the water.
  const [product = ''] = line.split(/, | (?:from|in|for|para|en|em|na|numa) /, 1)
  const isSizeAt = (index: number) => isSize(folded[index - 1] ?? '', folded.slice(index, index + 4).join(' '), product)
  return words.map((word, index) => (isSizeAt(index) ? word.replace(/^[([]?/, `$&${MASK}`) : word)).join(' ')
}

export const unmaskSizes = (text: string): string => text.split(MASK).join('')

/** Matches what follows the number in `4 x 125 g`, `30 m roll` and `60 W`. */
const OTHER_SIZE_UNIT = /^(?:x ?\d|(?:[cm]?m|ft|metr[eo]s?) \p{L}|(?:w|watts?|v)$)/iu

/** Returns whether the number before a unit is a size, as before a weight or volume with further words: `g bag`. */
export const isSizeUnit = (unit: string): boolean =>
  OTHER_SIZE_UNIT.test(unit) ||
  (!isWeightOrVolume(unit) && isWeightOrVolume(unit.replace(/^fl\.? /i, '').split(/[ ./-]/)[0] ?? ''))
