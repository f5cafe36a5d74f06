// Makes an item urgent, puts it off, or sends it to another shop.

import { decodeRow } from '../../model/row/columns.ts'
import { divideRow } from '../../model/row/rest.ts'
import { addSnooze, getUsualShop, NO_SNOOZES, SNOOZE_MS, setUrgency } from '../../model/row/timing.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ItemContent } from '../changes/diff.ts'
import { getChangedItemId } from '../changes/diff.ts'
import type { ItemNotFound } from '../changes/item-change.ts'
import { listWriter } from '../changes/list-writer.ts'
import { toChangeResult } from '../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import { readChangesSince } from '../history/changes-since.ts'
import { type ItemTrace, type SeenState, traceItem } from '../history/item-trace.ts'
import type { HistoryChange } from '../history/queries.ts'
import type { ListStore } from '../store.ts'
import { type ButtonConflict, outdatedError } from './buttons/guard.ts'
import { isOtherProduct } from './seen/rule.ts'

export type TimingWish =
  | { kind: 'urgent' | 'notUrgent' | 'today' }
  // `tappedAt` is by the clock of a device, whose change may have waited. `shop` is the view that it was made in.
  | { kind: 'notToday'; tappedAt: number | undefined; shop: string | undefined }
  | { kind: 'until'; until: number }
  | { kind: 'tryAt'; shop: string }

type AlreadyBought = { status: 'bought'; name: string }

function applyWish(item: Item, wish: TimingWish, at: number): Partial<ItemContent> {
  switch (wish.kind) {
    case 'urgent':
    case 'notUrgent':
      return setUrgency(item, wish.kind === 'urgent', at)
    case 'today':
      return NO_SNOOZES
    case 'notToday': {
      const until = Math.min(wish.tappedAt ?? at, at) + SNOOZE_MS
      // A partner may have chosen a later date meanwhile.
      return until < (item.snoozedUntil ?? 0) ? {} : addSnooze(item, until, at, wish.shop)
    }
    case 'until':
      return addSnooze(item, wish.until, at)
    case 'tryAt':
      return { ...NO_SNOOZES, shop: wish.shop, usualShop: getUsualShop(item) }
  }
}

/** Whether a row has an urgency that the author has neither seen nor given it. */
const hasUnseenUrgency = ({ seen, atVersion }: ItemTrace, { urgentAt }: Item): boolean =>
  urgentAt !== null && (seen.urgentAt === null || (atVersion.urgentAt ?? urgentAt) !== urgentAt)

const hasUnseenNeed = (list: LockedList, { seen, purchases }: ItemTrace, item: Item): boolean =>
  purchases.length > 0 ||
  isOtherProduct(list, seen, item) ||
  divideRow(decodeRow(item), decodeRow(seen), 'needs').rest !== undefined

/** Returns what other users have done since a version, unless it was undone. */
async function readOthersChanges(
  tx: Db,
  list: LockedList,
  actorId: number,
  version = Infinity
): Promise<HistoryChange[]> {
  if (version >= list.version - 1) return []
  const { changes } = await readChangesSince(tx, list, version)
  return changes.filter(({ accountId, undoneBy }) => accountId !== actorId && undoneBy === null)
}

/** An addition asks for a product even if its row stays as it is. */
const asksFor = ({ kind, detail: { items, present = [] } }: HistoryChange, id: number): boolean =>
  kind === 'add' && [...items, ...present.map(({ item }) => item)].some(item => item.id === id)

const changesShop = ({ detail }: HistoryChange, id: number): boolean =>
  detail.items.some(item => item.id === id && item.before?.shop !== undefined)

/** @throws `Rollback` with status `outdated` if the wish would hide or overwrite what its author has not seen */
function assertSeen(
  list: LockedList,
  item: Item,
  { kind }: TimingWish,
  trace: ItemTrace | undefined,
  others: HistoryChange[]
): void {
  // The author's own unsent edit may have changed the shop.
  const hasOtherShop =
    trace &&
    trace.seen.shop !== item.shop &&
    (trace.seen === trace.atVersion || others.some(change => changesShop(change, item.id)))
  if (kind === 'tryAt' && hasOtherShop) throw outdatedError('shop', item.name)
  const folds = kind === 'notToday' || kind === 'until'
  const hidesUrgency = (folds || kind === 'notUrgent') && trace && hasUnseenUrgency(trace, item)
  const hidesNeed =
    folds && ((trace && hasUnseenNeed(list, trace, item)) || others.some(change => asksFor(change, item.id)))
  if (hidesUrgency || hidesNeed) throw outdatedError('wanted', item.name)
}

export function createTimingOperations({ changes }: ListStore) {
  return {
    /** Applies a wish to the row that is to buy, unless that would hide what its author has not seen. */
    async setTiming(
      db: DbSession,
      access: ListAccess,
      id: number,
      wish: TimingWish,
      key: string | undefined,
      seen: SeenState
    ) {
      const request = createChangeRequest(access.actorId, key, 'timing', access.id, id, JSON.stringify(wish))
      type Rejection = ItemNotFound | AlreadyBought | ButtonConflict
      const outcome = await changes.applyToList<Rejection>(db, request, access, async (tx, list) => {
        const listed = (await listWriter.findByIds(tx, list, [id])).get(id)
        const trace = await traceItem(tx, list, id, listed, seen)
        const item = trace?.toBuy ?? listed ?? trace?.purchases[0]
        if (!item) throw new Rollback<Rejection>({ status: 'notFound' })
        if (item.doneAt !== null) throw new Rollback<Rejection>({ status: 'bought', name: item.name })
        const row = item as Item
        assertSeen(list, row, wish, trace, await readOthersChanges(tx, list, access.actorId, seen.version))
        const content = { ...toItemContent(row), ...applyWish(row, wish, request.at) }
        return { kind: 'edit', detail: { items: [await listWriter.replace(tx, list, row, content)] } }
      })
      return toChangeResult(outcome, change => ({ id: getChangedItemId(change) }))
    }
  }
}
