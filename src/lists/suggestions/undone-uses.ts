import { foldItemName } from '../../model/names/fold.ts'
import { listStoredDishes } from '../../model/row/columns.ts'
import type { Db } from '../../store/db.ts'
import type { ListChangeKind } from '../../store/tables.ts'
import type { ListChangeEvent } from '../changes/change-log.ts'
import type { ListStore } from '../store.ts'
import type { NameUse } from './uses.ts'

/** The kinds of change that may count as a use of a name. */
const COUNTED_KINDS: ListChangeKind[] = ['add', 'copy', 'edit', 'clear', 'remove', 'undo']
const SCAN_LIMITS = { maxRows: 300, maxSize: 400_000 }

/** Identifies a use that an account's suggestions must not count. */
export interface UseRemoval {
  accountId: number
  folded: string
  isMatch(use: NameUse): boolean
}

/** Identifies the addition of an item that left its list, or lost its name, without being bought. */
export const toUseRemoval = (accountId: number, { name = '', shop }: Partial<NameUse>): UseRemoval => ({
  accountId,
  folded: foldItemName(name),
  isMatch: use => use.listShop === shop
})

/** Reads, for each author of the changes that an undo reverted, their times and the ids of the items that they added. */
async function findUndoneChanges({ history }: ListStore, db: Db, { listId, version, detail }: ListChangeEvent) {
  const last = detail.undoes ?? version - 1
  const search = { after: detail.since ?? last - 1, before: last + 1, kinds: COUNTED_KINDS, ...SCAN_LIMITS }
  const byAuthor = new Map<number, { times: Set<number>; addedIds: Set<number> }>()
  for await (const change of history.iterateBackwards(db, listId, search)) {
    const undone = byAuthor.get(change.accountId) ?? { times: new Set(), addedIds: new Set() }
    byAuthor.set(change.accountId, undone)
    undone.times.add(change.at)
    if (change.kind !== 'add') continue
    for (const { id, before } of change.detail.items) if (before === null) undone.addedIds.add(id)
  }
  return byAuthor
}

/** Finds the uses that an undo reverts. They belong to the authors of the undone changes, not to the author of the undo. */
export async function findUndoneUses(store: ListStore, db: Db, undo: ListChangeEvent): Promise<UseRemoval[]> {
  const removals: UseRemoval[] = []
  for (const [accountId, { times, addedIds }] of await findUndoneChanges(store, db, undo)) {
    const isMatch = ({ boughtAt }: NameUse) => times.has(boughtAt)
    const uses = await store.suggestions.findUsesSince(db, accountId, Math.min(...times))
    const names = uses.filter(isMatch).map(({ name }) => foldItemName(name))
    // An item's use has another time if the item was deleted and restored, or if an older release added it.
    const others = undo.detail.items
      .flatMap(({ id, before }) =>
        before && listStoredDishes(before).length === 0 && addedIds.has(id) ? toUseRemoval(accountId, before) : []
      )
      .filter(({ folded }) => !names.includes(folded))
    removals.push(...names.map(folded => ({ accountId, folded, isMatch })), ...others)
  }
  return removals
}
