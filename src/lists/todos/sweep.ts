// A to-do's identity and extras outlive its item: a sync reports the removal by name, and an undo restores the item.
// They are deleted once no valid sync token can be older than the removal.

import { and, asc, eq, inArray, lt } from 'drizzle-orm'
import { groupBy } from '../../shared/group-by.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Database } from '../../store/database.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { items, todoExtras, todoIdentities } from '../../store/tables.ts'
import { historyQueries } from '../history/queries.ts'
import { SYNC_LIMITS } from '../history/scans.ts'

const CHECK_INTERVAL_MS = 90 * DAY_MS
const BATCH_SIZE = 256

/** Returns those of these items that are on no list, and in none of this list's recent changes. */
async function findUnusedIds(db: Db, listId: number, ids: number[]): Promise<number[]> {
  const unused = new Set(ids)
  const existing = await db
    .select({ id: items.id })
    .from(items)
    .where(inArray(items.id, padSqlParamsToPowerOfTwo(ids)))
  for (const { id } of existing) unused.delete(id)
  if (unused.size === 0) return []
  const search = { after: 0, before: Number.MAX_SAFE_INTEGER, ...SYNC_LIMITS }
  for await (const { detail } of historyQueries.iterateBackwards(db, listId, search))
    for (const { id } of detail.items) unused.delete(id)
  return [...unused]
}

/** Checks a batch of the rows that are due, and returns how many it deleted. */
export async function sweepRemovedTodos(store: Database, now: number, signal?: AbortSignal): Promise<number> {
  let count = 0
  for (const table of [todoIdentities, todoExtras]) {
    if (signal?.aborted) break
    const due = await store
      .createJobSession('pruning')
      .select({ listId: table.listId, itemId: table.itemId })
      .from(table)
      .where(lt(table.checkedAt, now - CHECK_INTERVAL_MS))
      .orderBy(asc(table.checkedAt))
      .limit(BATCH_SIZE)
    for (const [listId, rows] of groupBy(due, row => row.listId)) {
      if (signal?.aborted) break
      const db = store.createJobSession('pruning')
      const hasIds = (ids: number[]) =>
        and(eq(table.listId, listId), inArray(table.itemId, padSqlParamsToPowerOfTwo(ids)))
      const ids = rows.map(({ itemId }) => itemId)
      const unused = await findUnusedIds(db, listId, ids)
      await db.withRetry(async () => {
        if (unused.length > 0) count += (await db.delete(table).where(hasIds(unused))).affectedRows
        await db.update(table).set({ checkedAt: now }).where(hasIds(ids))
      })
    }
  }
  return count
}
