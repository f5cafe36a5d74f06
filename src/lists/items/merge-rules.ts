// How each field of an item is combined when an addition is merged into an existing item.

import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { inflectUnit } from '../amounts/quantity.ts'
import type { ItemContent } from '../changes/diff.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'

/** The two items of a merge, for a rule that depends on another field. */
interface MergedPair {
  existing: ItemContent
  added: ItemContent
}

/** Returns a field's value after a merge, or undefined if the two values conflict and the items must stay separate. */
export type ItemFieldMergeRule<V> = (existing: V, added: V, items: MergedPair) => V | undefined

export const keepExistingOnMerge = <V>(existing: V): V => existing

/** Returns the sum of the quantities. An addition that unticks an item replaces its quantity, which was bought. */
function getMergedQuantity({ existing, added }: MergedPair): number {
  const isUnticking = existing.doneAt !== null && added.doneAt === null
  return isUnticking ? added.thousandths : existing.thousandths + added.thousandths
}

export const mergeQuantities: ItemFieldMergeRule<number> = (_existing, _added, items) => getMergedQuantity(items)

/** Keeps the existing unit, in the singular or plural that the new quantity needs. */
export const mergeUnits: ItemFieldMergeRule<string> = (existing, _added, items) =>
  inflectUnit(getMergedQuantity(items), existing)

/** Merges items that have the same shops, or of which one has none. */
export const mergeShops: ItemFieldMergeRule<string> = (existing, added) => {
  const [existingKey, addedKey] = [toShopsComparisonKey(existing), toShopsComparisonKey(added)]
  return existingKey === '' || addedKey === '' || existingKey === addedKey ? existing || added : undefined
}

/** An addition has an aisle only if a user chose it, so that one wins over a guess. */
export const mergeAisles: ItemFieldMergeRule<string> = (existing, added) => added || existing

/** The newer price wins. */
export const mergePrices: ItemFieldMergeRule<number | null> = (existing, added) => added ?? existing

/** The quantity that a price buys goes with the price that wins. */
export const mergePricePer: ItemFieldMergeRule<number | null> = (existing, added, items) =>
  items.added.price === null ? existing : added

/** Appends the lines of the added note that the existing one lacks. Notes that do not fit together conflict. */
export const mergeNotes: ItemFieldMergeRule<string> = (existing, added) => {
  if (existing === '') return added
  const lines = existing.split('\n')
  const newLines = added.split('\n').filter(line => line === '' || !lines.includes(line))
  const newText = newLines.join('\n').trim()
  if (newText === '') return existing
  const merged = `${existing}\n${newText}`
  return hasMoreCodePointsThan(merged, MAX_NOTE_LENGTH) ? undefined : merged
}
