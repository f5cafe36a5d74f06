import type { Db } from '../store/db.ts'
import { Rollback } from '../store/errors.ts'
import { UNDO_WINDOW_MS } from './history/undo.ts'
import { listQueries } from './queries.ts'

/** Lists an account may own, archived ones included. */
export const MAX_LISTS = 200
/** The same together with the deleted ones that can still be restored. Deleting is never refused, so this limits new lists. */
export const MAX_LISTS_WITH_DELETED = 1000
/** Lists of other people that an account may be on. */
export const MAX_JOINED_LISTS = 200

export type ListLimitExceeded = { status: 'tooManyLists' | 'tooManyDeleted' }
export type JoinLimitExceeded = { status: 'tooManyJoined' }

/** Checks that an account may own `more` lists, and locks it. @throws CalledOff<NoRoomForLists> */
export async function assertCanOwnLists(tx: Db, accountId: number, count: number, now: number): Promise<void> {
  const { present, deleted } = await listQueries.count(tx, accountId, now - UNDO_WINDOW_MS)
  if (present + count > MAX_LISTS) throw new Rollback<ListLimitExceeded>({ status: 'tooManyLists' })
  if (present + deleted + count > MAX_LISTS_WITH_DELETED)
    throw new Rollback<ListLimitExceeded>({ status: 'tooManyDeleted' })
}

/** Checks that an account may be on one more list of somebody else, and locks it. @throws CalledOff<NoRoomToJoin> */
export async function assertCanJoinList(tx: Db, accountId: number): Promise<void> {
  if ((await listQueries.countJoined(tx, accountId)) >= MAX_JOINED_LISTS) {
    throw new Rollback<JoinLimitExceeded>({ status: 'tooManyJoined' })
  }
}
