import type { Db } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { isEffectiveChange } from '../changes/diff.ts'
import type { RecordedChange } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import type { ChangeAuthor } from './authors.ts'

/** Enough for a long trip, and small enough that the search needs no limit on concurrency. */
const SCAN_LIMITS = { maxRows: 1000, maxSize: 500_000, maxChangeSize: 200_000 }

export interface EarlierTick extends ChangeAuthor {
  id: number
  /** The item's last name, if it had also left the list. */
  removedName: string | undefined
}

/**
 * Finds who had already ticked these items, which a change tried to tick. It reads only earlier changes, so a retry
 * gets the same result.
 */
export async function findEarlierTicks(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  { historyStart }: ListAccess,
  { listId, version, detail }: RecordedChange,
  ids: readonly number[]
): Promise<EarlierTick[]> {
  const pending = new Set(ids)
  const states = new Map(detail.items.map(({ id, before }) => [id, before]))
  for (const [id, state] of states) if (!state?.doneAt) pending.delete(id)
  if (pending.size === 0) return []
  const ticks: EarlierTick[] = []
  const search = { after: historyStart, before: version, ...SCAN_LIMITS, ...(ids.length === 1 && { itemId: ids[0] }) }
  for await (const { accountId, who, at, detail } of history.iterateBackwards(db, listId, search)) {
    for (const { id, before, after } of detail.items.filter(item => pending.has(item.id) && isEffectiveChange(item))) {
      // The latest change of a missing item is its removal.
      if (!states.has(id)) states.set(id, before)
      const { doneAt, name } = states.get(id) ?? {}
      // An undo may bring back another user's tick, which keeps its time.
      const isOrigin = at === doneAt && after?.doneAt === doneAt
      if (isOrigin) ticks.push({ id, accountId, who, removedName: name })
      if (isOrigin || !doneAt) pending.delete(id)
    }
    if (pending.size === 0) break
  }
  return ticks.sort((a, b) => a.id - b.id)
}
