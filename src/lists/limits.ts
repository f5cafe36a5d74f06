import type { Db } from '../store/db.ts'
import { CalledOff } from '../store/errors.ts'
import { UNDO_MS } from './history/undo.ts'
import { listStore } from './queries.ts'

/** Lists an account may own, archived ones included. */
export const MAX_LISTS = 200
/** The same together with the deleted ones that can still be restored. Deleting is never refused, so this limits new lists. */
export const MAX_WITH_DELETED = 1000
/** Lists of other people that an account may be on. */
export const MAX_JOINED = 200

export type NoRoomForLists = { status: 'tooManyLists' | 'tooManyDeleted' }
export type NoRoomToJoin = { status: 'tooManyJoined' }

/** Checks that an account may own `more` lists, and locks it. @throws CalledOff<NoRoomForLists> */
export async function checkRoomForLists(tx: Db, accountId: number, more: number, now: number): Promise<void> {
  const { present, deleted } = await listStore.count(tx, accountId, now - UNDO_MS)
  if (present + more > MAX_LISTS) throw new CalledOff<NoRoomForLists>({ status: 'tooManyLists' })
  if (present + deleted + more > MAX_WITH_DELETED) throw new CalledOff<NoRoomForLists>({ status: 'tooManyDeleted' })
}

/** Checks that an account may be on one more list of somebody else, and locks it. @throws CalledOff<NoRoomToJoin> */
export async function checkRoomToJoin(tx: Db, accountId: number): Promise<void> {
  if ((await listStore.countJoined(tx, accountId)) >= MAX_JOINED) {
    throw new CalledOff<NoRoomToJoin>({ status: 'tooManyJoined' })
  }
}
