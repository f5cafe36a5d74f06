/** Finds the prices that may be for a whole pack, but were multiplied by its count. */

import { hasUnitForms, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { Amount } from '../../model/amounts/units.ts'
import { getPricePer, type PricedAmount } from '../../model/prices/price.ts'
import { MIN_PACK_SIZE } from '../amounts/sizes.ts'
import { getAllUnitWords, getUnitsByShorthand, toUnitKey } from '../amounts/units.ts'
import type { LineRemark } from '../markup/remarks.ts'
import type { ParsedLine } from './line.ts'

export const PRICE_FOR_EACH_DOUBT = { key: 'doubt.js.priceForEach' } as const
const MIN_DOUBTFUL_COUNT = 6

/** Returns whether an entry's price is multiplied, by assumption, by a number that may be the size of its pack. */
export function isPriceForEachDoubtful(entry: Amount & Partial<PricedAmount> & { isBasisAssumed?: boolean }): boolean {
  const { isBasisAssumed, price, pricePer = null, thousandths, unit } = entry
  if (!isBasisAssumed || !price || getPricePer({ pricePer, unit }) !== QUANTITY_SCALE) return false
  const key = toUnitKey(unit)
  // An unknown unit may not count anything: `foil (5 m)`, `lasagne (4 servings)`.
  if (key !== '' && !hasUnitForms(unit) && !getAllUnitWords().has(key) && !getUnitsByShorthand().has(key))
    return thousandths !== QUANTITY_SCALE
  return thousandths >= (unit === 'pack' ? MIN_PACK_SIZE : MIN_DOUBTFUL_COUNT) * QUANTITY_SCALE
}

/**
 * Removes the doubts about prices that the list settles.
 * @param chosen the products for which the list remembers a price basis
 * @param completed the entries with known names, whose number is no count: `19 Crimes`
 */
export function dropSettledPriceDoubts<Reading extends { entries: ParsedLine[]; doubts: LineRemark[] }>(
  reading: Reading,
  chosen: readonly { name: string; unit: string }[],
  completed: readonly Amount[] = []
): Reading {
  const isChosen = (entry: ParsedLine) => chosen.some(({ name, unit }) => name === entry.name && unit === entry.unit)
  const settled = reading.entries.filter(
    (entry, index) => entry.isBasisAssumed && (isChosen(entry) || !isPriceForEachDoubtful(completed[index] ?? entry))
  )
  const isOpen = ({ why, line, text }: LineRemark) =>
    why.key !== PRICE_FOR_EACH_DOUBT.key || !settled.some(entry => entry.line === line && entry.name === text)
  return { ...reading, doubts: reading.doubts.filter(isOpen) }
}
