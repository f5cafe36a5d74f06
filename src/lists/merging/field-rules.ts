// How each field of an item is combined when an addition is merged into an existing item.

import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { inflectUnit, isValidQuantity, QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amount, addAmounts, areUnitsRelated, toCanonicalUnit } from '../amounts/units.ts'
import type { ItemContent } from '../changes/diff.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import { canApplyShelfPrice, convertPrice, normalizePrice } from '../prices/conversion.ts'
import type { ItemPrice, ShelfPrice } from '../prices/price.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'

/** Returns a field's value after a merge, or undefined if the two values conflict and the items must stay separate. */
export type ItemFieldMergeRule<V> = (existing: V, added: V) => V | undefined

export const keepExistingOnMerge = <V>(existing: V): V => existing

/** Merges items that have the same shops, or of which one has none. */
export const mergeShops: ItemFieldMergeRule<string> = (existing, added) => {
  if (existing === added || existing === '' || added === '') return existing || added
  const [existingKey, addedKey] = [toShopsComparisonKey(existing), toShopsComparisonKey(added)]
  return existingKey === '' || addedKey === '' || existingKey === addedKey ? existing || added : undefined
}

/** An addition has an aisle only if a user chose it, so that one wins over a guess. */
export const mergeAisles: ItemFieldMergeRule<string> = (existing, added) => added || existing

/** Appends the lines of the added note that the existing one lacks. Notes that do not fit together conflict. */
export const mergeNotes: ItemFieldMergeRule<string> = (existing, added) => {
  if (existing === '' || added === '' || existing === added) return existing || added
  const lines = new Set(existing.split('\n'))
  const newLines = added.split('\n').filter(line => line === '' || !lines.has(line))
  const newText = newLines.join('\n').trim()
  if (newText === '') return existing
  const merged = `${existing}\n${newText}`
  return hasMoreCodePointsThan(merged, MAX_NOTE_LENGTH) ? undefined : merged
}

/** Returns whether an item has no amount but a shelf price that suits the unit of another: `fiambre 8,99 €/kg`. */
export const awaitsAmount = (item: ItemContent, other: Amount): boolean =>
  item.unit === '' && item.thousandths === QUANTITY_SCALE && canApplyShelfPrice(item, other.unit)

export const canMergeAmounts = (a: ItemContent, b: ItemContent): boolean =>
  areUnitsRelated(a.unit, b.unit) || awaitsAmount(a, b) || awaitsAmount(b, a)

/**
 * Returns the sum of two amounts that can be merged. An addition that unticks an item replaces its amount, which was
 * bought. Returns undefined if the sum of two units is too large for both.
 */
export function mergeAmounts(existing: ItemContent, added: ItemContent): Amount | undefined {
  const isSameUnit = toCanonicalUnit(existing.unit) === toCanonicalUnit(added.unit)
  if ((existing.doneAt !== null && added.doneAt === null) || awaitsAmount(existing, added)) {
    const { thousandths } = added
    return { thousandths, unit: inflectUnit(thousandths, isSameUnit ? existing.unit : added.unit) }
  }
  if (awaitsAmount(added, existing)) return existing
  const sum = addAmounts(existing, added)
  return isSameUnit || isValidQuantity(sum.thousandths) ? sum : undefined
}

/** Restates the prices of two items for their merged amount. Of each kind of price, the newer one wins. */
export function mergePrices(
  older: ItemContent,
  newer: ItemContent,
  { thousandths, unit }: Amount
): ItemPrice & ShelfPrice {
  const restate = (item: ItemContent) =>
    normalizePrice({ ...item, thousandths, unit, ...convertPrice(item, { thousandths, unit }) })
  const [fallback, preferred] = [restate(older), restate(newer)]
  const { price, pricePer } = preferred.price === null ? fallback : preferred
  const { shelfPrice, shelfUnit } = preferred.shelfPrice === null ? fallback : preferred
  return { price, pricePer, shelfPrice, shelfUnit }
}
