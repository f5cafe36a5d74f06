// How each field of an item is combined when an addition is merged into an existing item.

import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { withAisleId } from '../aisles/item-aisle.ts'
import { inflectUnit } from '../amounts/quantity.ts'
import { type Amount, toCanonicalUnit } from '../amounts/units.ts'
import type { ItemFacts } from '../items/facts.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import type { PricedItem } from '../prices/conversion.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'

/** The fields of an item that both the server and a page know. */
export interface MergeableItem extends PricedItem, ItemFacts {
  name: string
  shop: string
  note: string
  doneAt: number | null
  /** See ../recipes/marks.ts. */
  recipes: string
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

/** Returns the added amount, with the row's spelling if the unit is the same. */
export function replaceAmount(existing: Amount, { thousandths, unit }: Amount): Amount {
  const isSameUnit = toCanonicalUnit(existing.unit) === toCanonicalUnit(unit)
  return { thousandths, unit: inflectUnit(thousandths, isSameUnit ? existing.unit : unit) }
}
