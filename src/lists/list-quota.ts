import { MAX_JOINED_LISTS, MAX_LISTS_WITH_DELETED, MAX_OWNED_LISTS } from '../model/limits.ts'
import type { Db } from '../store/db.ts'
import { Rollback } from '../store/errors.ts'
import { UNDO_WINDOW_MS } from './history/undo.ts'
import { listQueries } from './queries.ts'

export type ListLimitExceeded = { status: 'tooManyLists' | 'tooManyDeleted' }
export type JoinedListLimitExceeded = { status: 'tooManyJoined' }

/**
 * Locks an account and checks that it may own `count` more lists.
 * @throws `Rollback` with ListLimitExceeded
 */
export async function assertCanOwnMoreLists(tx: Db, accountId: number, count: number, now: number): Promise<void> {
  const { present, deleted } = await listQueries.count(tx, accountId, now - UNDO_WINDOW_MS)
  if (present + count > MAX_OWNED_LISTS) throw new Rollback<ListLimitExceeded>({ status: 'tooManyLists' })
  if (present + deleted + count > MAX_LISTS_WITH_DELETED)
    throw new Rollback<ListLimitExceeded>({ status: 'tooManyDeleted' })
}

/**
 * Locks an account and checks that it may join one more list.
 * @throws `Rollback` with JoinedListLimitExceeded
 */
export async function assertCanJoinList(tx: Db, accountId: number): Promise<void> {
  if ((await listQueries.countJoined(tx, accountId)) >= MAX_JOINED_LISTS) {
    throw new Rollback<JoinedListLimitExceeded>({ status: 'tooManyJoined' })
  }
}
