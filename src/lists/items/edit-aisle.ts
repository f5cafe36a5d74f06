// What an edit does to an item's aisle, and to the one that the list remembers for its product.

import type { Language } from '../../i18n/index.ts'
import { isAisle } from '../../model/aisles/aisle.ts'
import { getAisleId, getBuiltInAisle, toExistingAisle, withAisleId } from '../../model/aisles/item-aisle.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import type { Db } from '../../store/db.ts'
import { listProductSpellings } from '../../text/items/product-names.ts'
import { findAisleAfterRename } from '../aisles/assign.ts'
import { type AisleCorrectionChange, aisleCorrectionQueries } from '../aisles/corrections.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { LockedList } from '../changes/rows.ts'
import { readNamesToResolve } from '../layout/queries.ts'

interface AisleEdit {
  seen?: string | undefined
  value: string
}

interface RequestedAisle {
  aisle?: AisleEdit | undefined
  aisleId?: AisleEdit | undefined
  /** The aisle that a page showed. Without it, the sender knows only built-in aisles. */
  seenAisleId?: string | undefined
}

/** Returns the id of the aisle that a request moves an item to. A client may send back the value that it has read. */
function findRequestedId(current: string, { aisle, aisleId, seenAisleId }: RequestedAisle): string {
  const currentId = getAisleId(current)
  if (aisleId && aisleId.value !== currentId) return aisleId.value
  return aisle && (seenAisleId !== undefined || aisle.value !== getBuiltInAisle(current)) ? aisle.value : currentId
}

/** Converts a request to an edit of the item's stored aisle. Returns undefined if it names no aisle. */
export async function toStoredAisleEdit(
  tx: Db,
  list: LockedList,
  stored: string,
  request: RequestedAisle
): Promise<AisleEdit | undefined> {
  const { aisle, aisleId, seenAisleId } = request
  if (!aisle && !aisleId) return undefined
  const names = await readNamesToResolve(tx, list, [stored, aisle?.value, aisleId?.value, seenAisleId])
  const current = toExistingAisle(stored, names)
  const fallback = isAisle(aisle?.value) ? aisle.value : current
  const value = toExistingAisle(withAisleId(fallback, findRequestedId(current, request)), names)
  // The deletion of the aisle that the user saw is no rival choice.
  const seen = aisle?.seen ?? toExistingAisle(seenAisleId ?? '', names)
  const isCurrent = seen === getAisleId(current) || (seenAisleId === undefined && seen === getBuiltInAisle(current))
  return { value, seen: seen === '' || isCurrent ? stored : seen }
}

/**
 * Stores a changed aisle as the list's correction for the item's name, and returns that change. If the edit only renames
 * the item, sets `after.aisle` to suit the new name.
 */
export async function updateAisle(
  tx: Db,
  list: LockedList,
  { before, after }: Record<'before' | 'after', ItemContent>,
  hasAisleEdit: boolean,
  language: Language | undefined
): Promise<AisleCorrectionChange[] | undefined> {
  if (after.aisle !== before.aisle)
    return aisleCorrectionQueries.set(tx, list, listProductSpellings(after.name, language).map(toNameKey), after.aisle)
  if (after.name !== before.name && !hasAisleEdit)
    after.aisle = await findAisleAfterRename(tx, list.id, before, after.name, language)
  return undefined
}
