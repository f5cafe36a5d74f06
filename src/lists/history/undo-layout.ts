// Takes back what a change did to its list's aisles.

import { getAisleId, isOwnAisleId } from '../../model/aisles/item-aisle.ts'
import {
  type AisleLayout,
  isLayoutUnchangedSince,
  type LayoutChange,
  revertLayoutChange
} from '../../model/layout/layout.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { type ChangeDetail, type ItemChange, invertItemChanges } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { LockedList } from '../changes/rows.ts'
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

const listAddedAisleIds = ({ names }: LayoutChange): string[] =>
  names.flatMap(({ key, before }) => (before === null && isOwnAisleId(key) ? key : []))

/** Whether the same names and orders are unchanged since, and no aisle that would go has one of these items. */
export function canRevertLayout(
  layout: AisleLayout,
  change: LayoutChange,
  items: readonly { aisle: string }[]
): boolean {
  const addedIds = listAddedAisleIds(change)
  return isLayoutUnchangedSince(layout, change) && !items.some(({ aisle }) => addedIds.includes(getAisleId(aisle)))
}

/**
 * Reverts a change of the layout, after that of the items. Returns the members of the undo's detail.
 * @throws `Rollback` unless `canRevertLayout`
 */
export async function revertLayout(tx: Db, list: LockedList, change: LayoutChange): Promise<Partial<ChangeDetail>> {
  const items = listAddedAisleIds(change).length > 0 ? await listWriter.findAll(tx, list) : []
  return updateLayout(tx, list, layout => {
    if (!canRevertLayout(layout, change, items)) throw new Rollback({ status: 'overtaken' })
    revertLayoutChange(layout, change)
  })
}
