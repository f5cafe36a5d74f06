import type { Db } from '../../store/db.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { EndedPurchase } from '../changes/rewind.ts'
import { rewindChange } from '../changes/rewind.ts'
import type { LockedList } from '../changes/rows.ts'
import { type HistoryChange, historyQueries } from './queries.ts'

const SEARCH_LIMITS = { maxRows: 5000, maxSize: 8 * 1024 * 1024 }

export interface ChangesSince {
  /** If false, the other members cover only the changes that could be read. */
  isFound: boolean
  /** Latest first. */
  changes: HistoryChange[]
  /** For each item that has changed, the values that its changed fields had at the version. */
  earlier: ReadonlyMap<number, Partial<ItemContent>>
  purchases: EndedPurchase[]
}

/** Reads what has happened to a locked list after a version. */
export async function readChangesSince(
  tx: Db,
  list: LockedList,
  version: number,
  isIgnored?: (change: HistoryChange) => boolean
): Promise<ChangesSince> {
  const [changes, purchases]: [HistoryChange[], EndedPurchase[]] = [[], []]
  const earlier = new Map<number, Partial<ItemContent>>()
  const range = { after: Math.max(version, list.historyStart), before: list.version, ...SEARCH_LIMITS }
  let [reached, count, size] = [list.version - 1, 0, 0]
  for await (const change of historyQueries.iterateBackwards(tx, list.id, range)) {
    reached = change.version - 1
    count += 1
    size += change.size
    if (isIgnored?.(change)) continue
    await tx.expectRows(change.detail.items.length)
    changes.push(change)
    const ended = rewindChange(earlier, change)
    if (change.undoneBy === null) for (const purchase of ended) purchases.push(purchase)
  }
  // Versions are skipped by a restore, and by the first change of an adopted list, which has version 0 until then.
  const hasReadAll = version >= list.historyStart && count < SEARCH_LIMITS.maxRows && size < SEARCH_LIMITS.maxSize
  const isFound =
    reached === version ||
    (hasReadAll &&
      ((version === 0 && list.version - reached <= SEARCH_LIMITS.maxRows) ||
        (await historyQueries.exists(tx, list.id, version))))
  return { isFound, changes, earlier, purchases }
}
