// Bounded reads of a list's recent changes.

import type { Db } from '../../store/db.ts'
import type { ListAccess } from '../access.ts'
import type { ChangeDetail, ItemChange } from '../changes/diff.ts'
import { type HistoryScanLimits, historyQueries } from './queries.ts'

/** How far back the history is searched for the changes of an item. */
export const ITEM_SEARCH_LIMITS: HistoryScanLimits = { maxRows: 1000, maxSize: 8 * 1024 * 1024 }
/**
 * The limits on the changes that are read to sync a client. A client that has missed more gets the whole list, which is
 * cheaper to read.
 */
export const SYNC_LIMITS = { maxRows: 2000, maxSize: 8 * 1024 * 1024 } satisfies HistoryScanLimits

/**
 * Visits the item entries of the changes after version `since`, latest first. Returns false if a change is missing: it
 * was pruned, was lost when a backup was restored, precedes the actor's history, or is beyond SYNC_LIMITS.
 */
export async function visitChangesSince(
  db: Db,
  list: { id: number; version: number },
  { historyStart }: ListAccess,
  since: number,
  visit: (entry: ItemChange, detail: ChangeDetail) => void
): Promise<boolean> {
  let remaining = list.version - since
  if (since < historyStart || remaining > SYNC_LIMITS.maxRows) return false
  const search = { after: since, before: list.version + 1, ...SYNC_LIMITS }
  for await (const { detail } of historyQueries.iterateBackwards(db, list.id, search)) {
    remaining -= 1
    for (const entry of detail.items) visit(entry, detail)
  }
  return remaining === 0
}
