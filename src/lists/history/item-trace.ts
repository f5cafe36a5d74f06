// Finds out what has become of items since a user saw them. ../items/seen/rule.ts decides what their changes then do.

import { isOnePiece } from '../../model/amounts/units.ts'
import { completeEdit } from '../../model/items/edits.ts'
import type { SeenFields } from '../../model/items/seen-fields.ts'
import { decodeRow, splitSeenNote, toWrittenRow, withRow } from '../../model/row/columns.ts'
import { withTotal } from '../../model/row/edit.ts'
import { hasSameAmounts } from '../../model/row/rest.ts'
import { groupBy } from '../../shared/group-by.ts'
import type { Db } from '../../store/db.ts'
import type { ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import { type ChangesSince, readChangesSince } from './changes-since.ts'

/** What the author of a change saw. With neither member, the change acts on the item as it is. */
export interface SeenState {
  /** The version of the list. */
  version?: number | undefined
  /** How the item differed from that version, such as by its author's own unsent changes. */
  fields?: SeenFields | undefined
}

export interface ItemTrace {
  id: number
  /** The item at the version that was seen, or as it was added after that. */
  atVersion: ItemContent
  seen: ItemContent
  /** Undefined if it has left the list. */
  item: Item | undefined
  /** The item as it left the list, unless it went to another. */
  removed: ItemContent | undefined
  /** The row that has what is left of its need: the item itself, its rest, or the row that it was joined with. */
  toBuy: Item | undefined
  /** What was bought of it since. */
  purchases: ItemContent[]
  /** Set if it has left the basket since, and still counts as bought. */
  hasLeftBasket: boolean
  /** The account that has ticked the item, if that happened since. */
  tickedBy: number | undefined
}

function applySeenFields(content: ItemContent, fields: SeenFields, { language = 'en' }: LockedList): ItemContent {
  const { needs, isTicked = content.doneAt !== null, isUrgent, isPutOff, ...columns } = fields
  const seen = {
    ...content,
    doneAt: isTicked ? (content.doneAt ?? 1) : null,
    ...(isUrgent && { urgentAt: content.urgentAt ?? 1 }),
    ...(isPutOff && { snoozedUntil: Number.MAX_SAFE_INTEGER })
  }
  const row = decodeRow(content)
  if (columns.note !== undefined) {
    const quantity = { thousandths: columns.thousandths ?? seen.thousandths, unit: columns.unit ?? seen.unit }
    const written = toWrittenRow(isOnePiece(quantity) ? undefined : quantity, splitSeenNote(content, columns.note))
    // Only the item knows who needs its amounts.
    const shown = hasSameAmounts(row, written) ? seen : withRow(seen, { ...written, price: row.price }, language)
    return { ...shown, name: columns.name ?? seen.name }
  }
  if (!needs)
    return {
      ...seen,
      ...(content.needs && columns.amountFact !== undefined && { needs: '', note: row.note }),
      ...columns
    }
  const withNeeds = withRow(seen, withTotal({ ...row, needs: needs.needs }, needs.total), language)
  // A page that has not loaded the editor shows a step without updating the needs.
  const { name = seen.name, thousandths = withNeeds.thousandths, unit = withNeeds.unit } = columns
  return completeEdit(withNeeds, { ...withNeeds, name, thousandths, unit }, { language }) ?? withNeeds
}

/** Indexes changes by what they did to each item. */
function indexChanges({ changes, purchases, earlier }: Omit<ChangesSince, 'isFound'>) {
  const tickAuthors = new Map<string, number>()
  const removed = new Map<number, ItemContent | undefined>()
  const restoredTicks = new Set<string>()
  const oldestFirst = changes.toReversed()
  for (const { accountId, kind, detail } of oldestFirst)
    for (const { id, before, after } of detail.items) {
      // A tick that an undo restores is no news if the item had it at the version, or is needed again afterwards.
      const [oldTick, tick] = [`${id} ${before?.doneAt}`, `${id} ${after?.doneAt}`]
      if (after?.doneAt && tick !== oldTick && after.doneAt !== earlier.get(id)?.doneAt) {
        if (kind === 'undo' && !tickAuthors.has(tick)) restoredTicks.add(tick)
        tickAuthors.set(tick, accountId)
      }
      if (after?.doneAt === null && restoredTicks.has(oldTick)) tickAuthors.delete(oldTick)
      if (!after) removed.set(id, detail.pair ? undefined : (before as ItemContent))
    }
  const moves = oldestFirst.flatMap(({ undoneBy, detail }) => (undoneBy === null && detail.needMoves) || [])
  return {
    removed,
    ended: groupBy(purchases, ({ id }) => id),
    findTickAuthor: (id: number, { doneAt }: Partial<ItemContent> = {}) => tickAuthors.get(`${id} ${doneAt}`),
    /** Returns an item's id, and those of the rows that its need has gone to, the latest first. */
    listSuccessors(id: number): number[] {
      const ids = [id]
      for (const [from, to] of moves) if (ids.includes(from) && !ids.includes(to)) ids.splice(1, 0, to)
      return ids
    }
  }
}

/**
 * Traces the items that may differ from what was seen. The result lacks the others, and those that are unknown.
 * @param found those of the items that are on the list
 */
export async function traceItems(
  tx: Db,
  list: LockedList,
  ids: readonly number[],
  found: ReadonlyMap<number, Item>,
  { version = Infinity, fields }: SeenState
): Promise<Map<number, ItemTrace>> {
  const changedIds = ids.filter(id => (found.get(id)?.version ?? list.version) > version)
  const since =
    changedIds.length > 0
      ? await readChangesSince(tx, list, version)
      : { changes: [], purchases: [], earlier: new Map() }
  const { removed, ended, findTickAuthor, listSuccessors } = indexChanges(since)
  const successors = new Map((fields ? ids : changedIds).map(id => [id, listSuccessors(id)]))
  const otherIds = [...successors.values()].flatMap(([, ...others]) => others)
  const rows = new Map([...found, ...(await listWriter.findByIds(tx, list, otherIds))])

  const traces = new Map<number, ItemTrace>()
  for (const [id, rowIds] of successors) {
    const item = rows.get(id)
    if (!item && !removed.has(id)) continue
    const atVersion = toItemContent({ ...(item as Item), ...since.earlier.get(id) })
    const purchases = rowIds.flatMap(rowId => {
      const row = rows.get(rowId)
      const past = (ended.get(rowId) ?? []).map(purchase => ({ ...(row as Item), ...purchase.fields }))
      const isUnseen = (bought: Item) =>
        findTickAuthor(rowId, bought) !== undefined || (bought === item && item.doneAt !== null)
      return [...past, ...(row ? [row] : [])].filter(isUnseen)
    })
    const tickedBy = findTickAuthor(id, item)
    traces.set(id, {
      id,
      atVersion,
      seen: fields ? applySeenFields(atVersion, fields, list) : atVersion,
      item,
      removed: item ? undefined : removed.get(id),
      toBuy: rowIds.map(rowId => rows.get(rowId)).find(row => row?.doneAt === null),
      purchases,
      // A row that the author has ticked since then shows the next purchase.
      hasLeftBasket: ended.has(id) && !(fields && tickedBy !== undefined),
      tickedBy
    })
  }
  return traces
}

export const traceItem = async (
  tx: Db,
  list: LockedList,
  id: number,
  item: Item | undefined,
  seen: SeenState
): Promise<ItemTrace | undefined> => (await traceItems(tx, list, [id], new Map(item ? [[id, item]] : []), seen)).get(id)
