// Works out what items were like earlier, and what was bought since, from changes that are read latest first.

import { isRecentPurchase } from '../../model/row/recent-purchase.ts'
import type { ListChangeKind } from '../../store/tables.ts'
import type { ChangeDetail, ItemChange, ItemContent } from './diff.ts'

interface Change {
  kind: ListChangeKind
  at: number
  detail: ChangeDetail
}

/** A ticked item that has left the basket, and still counts as bought. */
export interface EndedPurchase {
  id: number
  /** Its fields then, as far as they differ from those that it has now. A removed item has all. */
  fields: Partial<ItemContent> & { doneAt: number }
}

/** Returns the entries of a change whose items were cleared, deleted from the basket, or needed again after being bought. */
function listBoughtEntries({ kind, at, detail: { items } }: Change): ItemChange[] {
  const ticked = items.filter(({ before }) => before?.doneAt)
  if (kind === 'clear' || kind === 'remove') return ticked.filter(({ after }) => after === null)
  const returned = kind === 'undo' ? [] : ticked.filter(({ after }) => after?.doneAt === null)
  if (kind !== 'add' && kind !== 'copy') return returned.filter(({ before }) => !isRecentPurchase(before ?? {}, at))
  // The button of release 1.4 that keeps a rest puts the purchase back into the basket.
  const putBack = new Set(items.map(({ before, after }) => !before && after?.doneAt))
  return returned.filter(({ before }) => !putBack.has(before?.doneAt))
}

/** Takes a change back in `earlier`, which has the changed fields of each item. Returns the purchases that it ended. */
export function rewindChange(earlier: Map<number, Partial<ItemContent>>, change: Change): EndedPurchase[] {
  for (const { id, before } of change.detail.items) if (before) earlier.set(id, { ...earlier.get(id), ...before })
  return listBoughtEntries(change).map(({ id }) => ({ id, fields: earlier.get(id) as EndedPurchase['fields'] }))
}
