/** Decides when a price is that of a whole pack, and how many packs a row needs. */

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amount, areUnitsRelated, convertQuantity, isOnePiece, type NamedAmount } from '../amounts/units.ts'
import type { PriceBasis } from './basis.ts'
import { getPricePer } from './price.ts'
import { isPackPrice, type StatedPrice } from './stated-price.ts'

/** Returns the basis that the list's users chose for an item's product, or else a guess. */
export type PriceBasisFinder = (item: NamedAmount) => PriceBasis

/** Two are more likely two packs. */
const MIN_COUNT = 3 * QUANTITY_SCALE

/** Returns whether a quantity is a count of pieces; undefined if it is neither that nor a single piece. */
export function hasCount(thousandths: number | null, unit: string): boolean | undefined {
  if (unit !== '' || thousandths === null) return undefined
  return thousandths === QUANTITY_SCALE ? false : thousandths >= MIN_COUNT || undefined
}

/**
 * Returns whether an amount is one pack if its product is priced for all: `eggs £2.80` and `12 eggs` cost the same, in
 * either order.
 */
export function mayBeSamePack(stated: StatedPrice, amount: Amount): boolean {
  const isCounted = hasCount(amount.thousandths, amount.unit)
  if (isPackPrice(stated)) return isCounted === true
  return isCounted !== undefined && hasCount(stated.pricePer, stated.unit) === !isCounted
}

/**
 * Returns how many packs the household's count is. One in another unit says nothing about them.
 * @param forDishes what recipes need besides. They fill at most the first pack.
 */
export function countPacks(
  pack: StatedPrice,
  count: NamedAmount,
  forDishes: Amount | undefined,
  findBasis: PriceBasisFinder
): number {
  if (!areUnitsRelated(pack.unit, count.unit) || (mayBeSamePack(pack, count) && findBasis(count) === 'all')) return 1
  const size = getPricePer(pack)
  // A dozen is a pack, and not twelve.
  if (isOnePiece({ thousandths: size, unit: pack.unit })) return count.thousandths / QUANTITY_SCALE
  const toPacks = ({ thousandths, unit }: Amount) => (convertQuantity(thousandths, unit, pack.unit) as number) / size
  return Math.max(1, toPacks(count) + (forDishes ? Math.min(1, toPacks(forDishes)) : 0))
}
