/** Decides when a price is that of a whole pack. */

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { Amount, NamedAmount } from '../amounts/units.ts'
import { type PriceBasis, toPricePer } from './basis.ts'
import type { PriceInUnit } from './conversion.ts'
import type { ItemPrice } from './price.ts'

/** Returns the basis that the list's users chose for an item's product, or else a guess. */
export type PriceBasisFinder = (item: NamedAmount) => PriceBasis

/** Two are more likely two packs. */
const MIN_COUNT = 3 * QUANTITY_SCALE

/** Returns whether a quantity is a count of pieces; undefined if it is neither that nor a single piece. */
export function hasCount(thousandths: number | null, unit: string): boolean | undefined {
  if (unit !== '' || thousandths === null) return undefined
  return thousandths === QUANTITY_SCALE ? false : thousandths >= MIN_COUNT || undefined
}

/** Returns whether one of a price and an amount has a count, and the other has none. See `toPriceInUnit`. */
export function mayBeSamePack({ unit, pricePer }: PriceInUnit, amount: Amount): boolean {
  const isCounted = hasCount(amount.thousandths, amount.unit)
  return isCounted !== undefined && hasCount(pricePer, unit) === !isCounted
}

/**
 * If a product is priced for all, an item without a count is one pack: `eggs £2.80` and `12 eggs` cost the same.
 * @param origin the price that the row got, as it was stated
 */
export function applyPackPrice<R extends NamedAmount & ItemPrice>(
  row: R,
  origin: PriceInUnit,
  findBasis: PriceBasisFinder
): R {
  if (row.price === null || !mayBeSamePack(origin, row)) return row
  return findBasis(row) === 'all' ? { ...row, pricePer: toPricePer('all', row) } : row
}
