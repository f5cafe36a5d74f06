// Takes back what a change did to its list's aisles.

import { getAisleId, isOwnAisleId } from '../../model/aisles/item-aisle.ts'
import { isLayoutUnchangedSince, type LayoutChange, revertLayoutChange } from '../../model/layout/layout.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { type ChangeDetail, type ItemChange, invertItemChanges } from '../changes/diff.ts'
import { type LockedList, listWriter } from '../changes/list-writer.ts'
import { updateLayout } from '../layout/queries.ts'

/** Returns whether a change only added, renamed, ordered or deleted aisles, and moved the items of those. */
export const isLayoutOnly = ({ layout, items }: ChangeDetail): boolean =>
  layout !== undefined && items.every(({ after }) => Object.keys(after ?? {}).join() === 'aisle')

/** Moves items back to their aisles. Those that have been bought or moved since do not prevent an aisle's return. */
export async function revertItemAisles(tx: Db, list: LockedList, moved: readonly ItemChange[]): Promise<ItemChange[]> {
  const ids = moved.map(({ id }) => id)
  const found = await listWriter.findByIds(tx, list, ids)
  const reverted = invertItemChanges(moved).filter(({ id, before }) => found.get(id)?.aisle === before?.aisle)
  await listWriter.setAisles(tx, list, reverted)
  return reverted
}

/**
 * Reverts a change of the layout, after that of the items. Returns the members of the undo's detail.
 * @throws `Rollback` if the same names or orders were changed since, or an aisle that would go has items
 */
export async function revertLayout(tx: Db, list: LockedList, change: LayoutChange): Promise<Partial<ChangeDetail>> {
  const addedIds = change.names.flatMap(({ key, before }) => (before === null && isOwnAisleId(key) ? key : []))
  const items = addedIds.length > 0 ? await listWriter.findAll(tx, list) : []
  const isInUse = items.some(({ aisle }) => addedIds.includes(getAisleId(aisle)))
  return updateLayout(tx, list, layout => {
    if (isInUse || !isLayoutUnchangedSince(layout, change)) throw new Rollback({ status: 'overtaken' })
    revertLayoutChange(layout, change)
  })
}
