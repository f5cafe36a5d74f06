import { and, eq, inArray } from 'drizzle-orm'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { items } from '../../store/tables.ts'
import type { ItemChange } from './diff.ts'

/** A uid is the id that an API client chose for an item. It is unique within its list, and reveals nothing about other lists. */

/** The values that select the items of a locked list. */
interface ItemScope {
  ownerId: number
  itemListId: number
}

/** Maps each of these uids that is in use on the list to its item's id. */
export async function findItemIdsByUid(
  tx: Db,
  { ownerId, itemListId }: ItemScope,
  uids: readonly string[]
): Promise<Map<string, number>> {
  const idsByUid = new Map<string, number>()
  for (const chunk of chunkSqlParams(uids)) {
    const matchesChunk = and(
      eq(items.accountId, ownerId),
      eq(items.listId, itemListId),
      inArray(items.uid, padSqlParamsToPowerOfTwo(chunk))
    )
    const found = await tx.select({ id: items.id, uid: items.uid }).from(items).where(matchesChunk)
    for (const { id, uid } of found) idsByUid.set(uid as string, id)
  }
  return idsByUid
}

/**
 * Returns these item changes without the uids that would be duplicated on the list. Such an item is then identified by
 * its id.
 */
export async function dropConflictingUids(
  tx: Db,
  list: ItemScope,
  changes: readonly ItemChange[]
): Promise<ItemChange[]> {
  const idsByUid = await findItemIdsByUid(
    tx,
    list,
    changes.flatMap(({ after }) => after?.uid ?? [])
  )
  const releasing = new Set(changes.filter(({ after }) => after === null || 'uid' in after).map(({ id }) => id))
  const taken = new Set([...idsByUid].filter(([, id]) => !releasing.has(id)).map(([uid]) => uid))
  return changes.map(change => {
    const uid = change.after?.uid
    if (!uid) return change
    if (taken.has(uid)) return { ...change, after: { ...change.after, uid: null } }
    taken.add(uid)
    return change
  })
}
