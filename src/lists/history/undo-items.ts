import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { ItemChange, ItemContent } from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import { dropConflictingUids } from '../items/uids.ts'
import { collectPictureHashes, copyPicturesToAccount } from '../pictures/quota.ts'

/** What an undo does to the items of open lists. Each function returns the entries that record it. */

const overtakenError = (): Rollback => new Rollback({ status: 'overtaken' })

/**
 * Whether the fields that a change set still have its values. Of a tick the moment does not count, as clocks differ. Nor does the
 * uid, which an item loses where another has it.
 */
const isUnchangedSince = (item: ItemContent, after: Partial<ItemContent>): boolean =>
  Object.entries(after).every(([field, value]) =>
    field === 'doneAt'
      ? (item.doneAt === null) === (value === null)
      : field === 'uid' || item[field as keyof ItemContent] === value
  )

/**
 * Makes these changes to a list.
 * @param isElsewhere whether an item to bring back was moved to another list, where it keeps its id. It gets a new one here.
 * @throws CalledOff when an item is no longer as its change says it was
 */
export async function applyItemChanges(
  tx: Db,
  list: LockedList,
  requested: readonly ItemChange[],
  wasMovedAway: (id: number) => boolean = () => false
): Promise<ItemChange[]> {
  const found = await listWriter.findByIds(
    tx,
    list,
    requested.flatMap(({ id, before }) => (before || wasMovedAway(id) ? id : []))
  )
  const changes = (await dropConflictingUids(tx, list, requested)).map(change => {
    const item = found.get(change.id)
    // An item that was moved away may have been moved back since.
    if (change.before === null && item) throw overtakenError()
    if (change.before === null) return change
    if (!item || !isUnchangedSince(item, change.before)) throw overtakenError()
    return 'uid' in change.before ? { ...change, before: { ...change.before, uid: item.uid } } : change
  })
  const removed = changes.flatMap(({ id, after }) => (after === null ? id : []))
  await listWriter.remove(tx, list, removed)
  const missing = changes.filter(({ before }) => before === null)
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

/** One list's part in a move between two. */
export interface MoveSide {
  list: LockedList
  /** The entries that recorded the move on this list. */
  items: readonly ItemChange[]
}

/** Moves items back to the list that they left. @throws CalledOff when one is no longer as it was moved */
export async function revertMove(
  tx: Db,
  { source, target }: Record<'source' | 'target', MoveSide>,
  { actorId, at }: { actorId: number; at: number }
): Promise<Record<'source' | 'target', ItemChange[]>> {
  const ids = source.items.map(({ id }) => id)
  const found = await listWriter.findByIds(tx, target.list, ids)
  const moved = source.items.map(({ id, before }): Item => {
    const item = found.get(id)
    if (!item || !isUnchangedSince(item, before as ItemContent)) throw overtakenError()
    return item
  })
  const addition = { ownerId: source.list.ownerId, actorId, at, isExempt: true }
  await copyPicturesToAccount(tx, collectPictureHashes(moved), target.list.ownerId, addition)
  const formerUids = new Map(source.items.map(({ id, before }) => [id, before?.uid ?? null]))
  return {
    source: await listWriter.move(tx, target.list, source.list, moved, ({ id }) => formerUids.get(id) ?? null),
    target: moved.map(item => ({ id: item.id, before: toItemContent(item), after: null }))
  }
}
