// Works out what items were like earlier, and what was bought since, from changes that are read latest first.

import { isRecentPurchase } from '../../model/items/recent-purchase.ts'
import type { Db } from '../../store/db.ts'
import type { ItemChange, ItemContent } from '../changes/diff.ts'
import type { LockedList } from '../changes/list-writer.ts'
import { type HistoryChange, historyQueries } from './queries.ts'

const SEARCH_LIMITS = { maxRows: 5000, maxSize: 8 * 1024 * 1024 }

/** A ticked item that has left the basket, and still counts as bought. */
export interface EndedPurchase {
  id: number
  /** Its fields then, as far as they differ from those that it has now. A removed item has all. */
  fields: Partial<ItemContent> & { doneAt: number }
}

/** Returns the entries of a change whose items were cleared, deleted from the basket, or needed again after being bought. */
function listBoughtEntries({ kind, at, detail: { items } }: HistoryChange): ItemChange[] {
  const ticked = items.filter(({ before }) => before?.doneAt)
  if (kind === 'clear' || kind === 'remove') return ticked.filter(({ after }) => after === null)
  const returned = kind === 'undo' ? [] : ticked.filter(({ after }) => after?.doneAt === null)
  if (kind !== 'add' && kind !== 'copy') return returned.filter(({ before }) => !isRecentPurchase(before ?? {}, at))
  // The button of release 1.4 that keeps a rest puts the purchase back into the basket.
  const putBack = new Set(items.map(({ before, after }) => !before && after?.doneAt))
  return returned.filter(({ before }) => !putBack.has(before?.doneAt))
}

/** Takes a change back in `earlier`, which has the changed fields of each item. Returns the purchases that it ended. */
export function rewindChange(earlier: Map<number, Partial<ItemContent>>, change: HistoryChange): EndedPurchase[] {
  for (const { id, before } of change.detail.items) if (before) earlier.set(id, { ...earlier.get(id), ...before })
  return listBoughtEntries(change).map(({ id }) => ({ id, fields: earlier.get(id) as EndedPurchase['fields'] }))
}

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
