import { MAX_ITEMS_AFTER_UNDO } from '../../model/limits.ts'
import { decodeRow } from '../../model/row/columns.ts'
import { divideRow, hasSameAmounts } from '../../model/row/rest.ts'
import { listDishNeeds } from '../../model/row/row.ts'
import { hasSnoozes } from '../../model/row/timing.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import {
  diffItemContent,
  type ItemChange,
  type ItemContent,
  isEffectiveChange,
  isUnchangedSince
} from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { Item } from '../changes/rows.ts'
import { type LockedList, toItemContent } from '../changes/rows.ts'
import { dropConflictingUids } from '../changes/uids.ts'
import { resolveItemAisles } from '../layout/queries.ts'
import { collectPictureHashes, copyPicturesToAccount } from '../pictures/quota.ts'
import { readChangesSince } from './changes-since.ts'

/** Applies an undo to the items of locked lists. Each function returns the detail entries that record it. */

const overtakenError = (): Rollback => new Rollback({ status: 'overtaken' })

/** @throws `Rollback` with status `undoFull` if an undo that adds `growth` items would exceed MAX_ITEMS_AFTER_UNDO */
async function assertUndoCapacity(tx: Db, list: LockedList, growth: number): Promise<void> {
  if (growth > 0 && (await listWriter.count(tx, list)) + growth > MAX_ITEMS_AFTER_UNDO)
    throw new Rollback({ status: 'undoFull' })
}

/** Whether a change of only the amounts would no longer fit the needs that an item has got since. */
const dropsLaterDishes = (item: ItemContent, after: Partial<ItemContent> | null): boolean =>
  after !== null &&
  after.needs === undefined &&
  item.needs !== '' &&
  listDishNeeds(decodeRow({ ...item, ...after })).length < listDishNeeds(decodeRow(item)).length

/** Whether an entry of an undo fits the item that has its id. An item that was moved away may have been moved back. */
export const fitsItem = ({ before, after }: ItemChange, item: ItemContent | undefined): boolean =>
  before === null ? !item : item !== undefined && isUnchangedSince(item, before) && !dropsLaterDishes(item, after)

/**
 * Whether undoing an entry would hide a need that came later, or alter a later purchase. An item's tick and its amounts
 * belong together, although a change records only one of them.
 * @param later what has happened to the list after the entry's change
 */
export function hidesLaterNeed(entry: ItemChange, item: Item | undefined, later: LaterChanges): boolean {
  const { id, before, after } = entry
  if (!item || !before || !after || !later.earlier.has(id) || !isEffectiveChange(entry)) return false
  const [seen, reverted] = [
    { ...item, ...later.earlier.get(id) },
    { ...item, ...before }
  ]
  const changesAmounts = !hasSameAmounts(decodeRow(item), decodeRow(reverted))
  const [wasTicked, isTicked, willBeTicked] = [seen, item, reverted].map(({ doneAt }) => doneAt !== null)
  if (changesAmounts && isTicked !== wasTicked) return true
  if (later.purchasedIds.has(id) && (changesAmounts || willBeTicked !== isTicked)) return true
  const willBeFolded = hasSnoozes(before)
  if (willBeFolded && item.urgentAt !== seen.urgentAt) return true
  const willBeHidden = willBeFolded || (willBeTicked && !isTicked)
  return Boolean(willBeHidden && divideRow(decodeRow(item), decodeRow(seen), 'needs').rest)
}

/** What has happened to a list's items after a version. */
export interface LaterChanges {
  /** @see ChangesSince */
  earlier: Map<number, Partial<ItemContent>>
  /** The items that have left the basket, and still count as bought. */
  purchasedIds: Set<number>
}

export async function readLaterChanges(db: Db, list: LockedList, version: number): Promise<LaterChanges> {
  const { earlier, purchases } = await readChangesSince(db, list, version)
  return { earlier: new Map(earlier), purchasedIds: new Set(purchases.map(({ id }) => id)) }
}

/** @throws `Rollback` if one of the entries of the change with this version `hidesLaterNeed` */
export async function assertUndoKeepsNeeds(
  tx: Db,
  list: LockedList,
  entries: readonly ItemChange[],
  version: number
): Promise<void> {
  if (version === list.version - 1) return
  const editedIds = entries.flatMap(({ id, before, after }) => (before && after ? id : []))
  const found = await listWriter.findByIds(tx, list, editedIds)
  if ([...found.values()].every(item => item.version <= version)) return
  const later = await readLaterChanges(tx, list, version)
  if (entries.some(entry => hidesLaterNeed(entry, found.get(entry.id), later))) throw overtakenError()
}

/**
 * Applies item changes to a locked list.
 * @param wasMovedAway returns whether an item to restore was moved to another list, where it keeps its id. It gets a
 * new id here.
 * @throws `Rollback` if an item no longer matches its change's `before`, or the list would grow too long
 */
export async function applyItemChanges(
  tx: Db,
  list: LockedList,
  requested: readonly ItemChange[],
  wasMovedAway: (id: number) => boolean = () => false
): Promise<ItemChange[]> {
  await tx.expectRows(requested.length)
  const found = await listWriter.findByIds(
    tx,
    list,
    requested.flatMap(({ id, before }) => (before || wasMovedAway(id) ? id : []))
  )
  const changes = (await dropConflictingUids(tx, list, requested)).map(change => {
    const item = found.get(change.id)
    if (!fitsItem(change, item)) throw overtakenError()
    return item && change.before && 'uid' in change.before
      ? { ...change, before: { ...change.before, uid: item.uid } }
      : change
  })
  const removed = changes.flatMap(({ id, after }) => (after === null ? id : []))
  const missing = changes.filter(({ before }) => before === null)
  await assertUndoCapacity(tx, list, missing.length - removed.length)
  await listWriter.remove(tx, list, removed)
  const copies = missing.filter(({ id }) => wasMovedAway(id)).sort((a, b) => a.id - b.id)
  const contents = copies.map(({ after }) => after as ItemContent)
  const newIds = await listWriter.add(tx, list, contents)
  const originals = missing.filter(({ id }) => !wasMovedAway(id))
  if (!(await listWriter.restore(tx, list, originals))) throw overtakenError()
  for (const { id, after } of changes) {
    const item = found.get(id)
    if (item && after) await listWriter.update(tx, list, id, { ...toItemContent(item), ...after })
  }
  const newIdsByOldId = new Map(copies.map(({ id }, index) => [id, newIds[index] as number]))
  return changes.map(change => ({ ...change, id: newIdsByOldId.get(change.id) ?? change.id }))
}

/** The source or target side of a move between two lists. */
interface ItemMoveSide {
  list: LockedList
  /** The entries that recorded the move on this list. */
  items: readonly ItemChange[]
}

/** Whether the items of a move are on its target list as they arrived. */
export const areUnchangedSinceArrival = (arrivals: readonly ItemChange[], items: readonly Item[]): boolean => {
  const itemsById = new Map(items.map(item => [item.id, item]))
  return arrivals.every(
    ({ id, after }) => itemsById.has(id) && isUnchangedSince(itemsById.get(id) as Item, after ?? {})
  )
}

/**
 * Moves items back to their source list.
 * @throws `Rollback` if an item has changed since the move, or the source list would grow too long
 */
export async function revertItemMove(
  tx: Db,
  { source, target }: Record<'source' | 'target', ItemMoveSide>,
  { actorId, at }: { actorId: number; at: number }
): Promise<Record<'source' | 'target', ItemChange[]>> {
  const ids = source.items.map(({ id }) => id)
  const found = await listWriter.findByIds(tx, target.list, ids)
  const departures = new Map(source.items.map(({ id, before }) => [id, before as ItemContent]))
  const arrivals = new Map(target.items.map(({ id, after }) => [id, after as ItemContent]))
  const moved = ids.flatMap(id => found.get(id) ?? [])
  // An older server leaves an item's own aisle in its row, and does not record it.
  const resolved = await resolveItemAisles(tx, target.list, moved)
  if (!areUnchangedSinceArrival(target.items, resolved)) throw overtakenError()
  await assertUndoCapacity(tx, source.list, moved.length)
  const addition = { ownerId: source.list.ownerId, actorId, at, isExempt: true }
  await copyPicturesToAccount(tx, collectPictureHashes(moved), target.list.ownerId, addition)
  const returning = moved.map(item => {
    const departure = departures.get(item.id) ?? item
    // The move may have changed the item's aisle and dishes, or put its price into its note.
    const reverted = diffItemContent(arrivals.get(item.id) ?? item, departure)?.after
    return { ...item, ...reverted, uid: departure.uid ?? null, shares: departure.shares }
  })
  return {
    source: await listWriter.move(tx, target.list, source.list, moved, returning),
    target: moved.map(item => ({ id: item.id, before: toItemContent(item), after: null }))
  }
}
