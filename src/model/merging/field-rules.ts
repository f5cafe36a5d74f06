// How each field of an item is combined when an addition is merged into an existing item.

import { withAisleId } from '../aisles/item-aisle.ts'
import type { RowColumns } from '../row/columns.ts'
import type { ItemTiming } from '../row/timing.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'

/** The fields of an item that both the server and a page know. */
export interface MergeableItem extends RowColumns, Partial<ItemTiming> {
  name: string
  shop: string
  doneAt: number | null
}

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
export const mergeAisles: ItemFieldMergeRule<string> = (existing, added) =>
  added ? withAisleId(existing, added) : existing
