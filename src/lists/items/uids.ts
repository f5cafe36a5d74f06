import { and, eq, inArray } from 'drizzle-orm'
import { chunks, type Db, padded } from '../../store/db.ts'
import { items } from '../../store/tables.ts'
import type { ItemChange } from '../changes/diff.ts'

/** A uid is the id that an API client chose for an item. It is unique within its list, and reveals nothing about other lists. */

/** The columns by which items belong to a locked list. */
interface Place {
  ownerId: number
  place: number
}

/** Maps those of these uids that are in use on the list to the ids of their items. */
export async function findUidHolders(
  tx: Db,
  { ownerId, place }: Place,
  uids: readonly string[]
): Promise<Map<string, number>> {
  const holders = new Map<string, number>()
  for (const part of chunks(uids)) {
    const isNamed = and(eq(items.accountId, ownerId), eq(items.listId, place), inArray(items.uid, padded(part)))
    const found = await tx.select({ id: items.id, uid: items.uid }).from(items).where(isNamed)
    for (const { id, uid } of found) holders.set(uid as string, id)
  }
  return holders
}

/** Returns these changes without the uids that would be on the list twice afterwards. Such an item goes by its id. */
export async function withUniqueUids(tx: Db, list: Place, wanted: readonly ItemChange[]): Promise<ItemChange[]> {
  const holders = await findUidHolders(
    tx,
    list,
    wanted.flatMap(({ after }) => after?.uid ?? [])
  )
  const releasing = new Set(wanted.filter(({ after }) => after === null || 'uid' in after).map(({ id }) => id))
  const taken = new Set([...holders].filter(([, id]) => !releasing.has(id)).map(([uid]) => uid))
  return wanted.map(change => {
    const uid = change.after?.uid
    if (!uid) return change
    if (taken.has(uid)) return { ...change, after: { ...change.after, uid: null } }
    taken.add(uid)
    return change
  })
}
