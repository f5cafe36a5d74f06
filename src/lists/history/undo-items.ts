import type { Db } from '../../store/db.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ItemChange, ItemContent } from '../changes/diff.ts'
import { contentOf, type Item, listRows, type OpenList } from '../changes/list-writer.ts'
import { withUniqueUids } from '../items/uids.ts'
import { handOnPictures, picturesOf } from '../pictures/quota.ts'

/** What an undo does to the items of open lists. Each function returns the entries that record it. */

const overtaken = (): CalledOff => new CalledOff({ status: 'overtaken' })

/**
 * Whether the fields that a change set still have its values. Of a tick the moment does not count, as clocks differ. Nor does the
 * uid, which an item loses where another has it.
 */
const isStill = (item: ItemContent, after: Partial<ItemContent>): boolean =>
  Object.entries(after).every(([name, value]) =>
    name === 'doneAt'
      ? (item.doneAt === null) === (value === null)
      : name === 'uid' || item[name as keyof ItemContent] === value
  )

/**
 * Makes these changes to a list.
 * @param isElsewhere whether an item to bring back was moved to another list, where it keeps its id. It gets a new one here.
 * @throws CalledOff when an item is no longer as its change says it was
 */
export async function applyChanges(
  tx: Db,
  list: OpenList,
  wanted: readonly ItemChange[],
  isElsewhere: (id: number) => boolean = () => false
): Promise<ItemChange[]> {
  const found = await listRows.some(
    tx,
    list,
    wanted.flatMap(({ id, before }) => (before || isElsewhere(id) ? id : []))
  )
  const changes = (await withUniqueUids(tx, list, wanted)).map(change => {
    const item = found.get(change.id)
    // An item that was moved away may have been moved back since.
    if (change.before === null && item) throw overtaken()
    if (change.before === null) return change
    if (!item || !isStill(item, change.before)) throw overtaken()
    return 'uid' in change.before ? { ...change, before: { ...change.before, uid: item.uid } } : change
  })
  const removed = changes.flatMap(({ id, after }) => (after === null ? id : []))
  await listRows.remove(tx, list, removed)
  const missing = changes.filter(({ before }) => before === null)
  const copies = missing.filter(({ id }) => isElsewhere(id)).sort((a, b) => a.id - b.id)
  const contents = copies.map(({ after }) => after as ItemContent)
  const newIds = await listRows.add(tx, list, contents)
  const originals = missing.filter(({ id }) => !isElsewhere(id))
  if (!(await listRows.putBack(tx, list, originals))) throw overtaken()
  for (const { id, after } of changes) {
    const item = found.get(id)
    if (item && after) await listRows.set(tx, list, id, { ...contentOf(item), ...after })
  }
  const idOf = new Map(copies.map(({ id }, index) => [id, newIds[index] as number]))
  return changes.map(change => ({ ...change, id: idOf.get(change.id) ?? change.id }))
}

/** One list's part in a move between two. */
export interface MoveHalf {
  list: OpenList
  /** The entries that recorded the move on this list. */
  items: readonly ItemChange[]
}

/** Moves items back to the list that they left. @throws CalledOff when one is no longer as it was moved */
export async function moveBack(
  tx: Db,
  { source, target }: Record<'source' | 'target', MoveHalf>,
  { actorId, at }: { actorId: number; at: number }
): Promise<Record<'source' | 'target', ItemChange[]>> {
  const ids = source.items.map(({ id }) => id)
  const found = await listRows.some(tx, target.list, ids)
  const moved = source.items.map(({ id, before }): Item => {
    const item = found.get(id)
    if (!item || !isStill(item, before as ItemContent)) throw overtaken()
    return item
  })
  const addition = { ownerId: source.list.ownerId, actorId, at, isExempt: true }
  await handOnPictures(tx, picturesOf(moved), target.list.ownerId, addition)
  const formerUids = new Map(source.items.map(({ id, before }) => [id, before?.uid ?? null]))
  return {
    source: await listRows.move(tx, target.list, source.list, moved, ({ id }) => formerUids.get(id) ?? null),
    target: moved.map(item => ({ id: item.id, before: contentOf(item), after: null }))
  }
}
