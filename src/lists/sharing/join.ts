import { MAX_MEMBERS_PER_LIST } from '../../model/limits.ts'
import type { Db } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import type { ChangeDraft, ChangeRequest } from '../changes/change-log.ts'
import { buildMemberChangeDetail } from '../changes/diff.ts'
import type { LockedList } from '../changes/rows.ts'
import { assertCanJoinList, type JoinedListLimitExceeded } from '../list-quota.ts'
import type { ListStore } from '../store.ts'

export type JoinLimitExceeded = { status: 'tooManyMembers' } | JoinedListLimitExceeded

/**
 * Adds the actor to a locked list on the terms of an invitation. It becomes the list that they used last.
 * @throws `Rollback` with JoinLimitExceeded
 */
export async function joinList(
  { members, directInvitations, lastLists }: ListStore,
  tx: Db,
  { id: listId, version }: LockedList,
  { actorId: accountId, at: joinedAt }: ChangeRequest,
  { role, historyStart }: { role: MemberRole; historyStart: number | null }
): Promise<ChangeDraft> {
  if ((await members.count(tx, listId)) >= MAX_MEMBERS_PER_LIST) throw new Rollback({ status: 'tooManyMembers' })
  await assertCanJoinList(tx, accountId)
  await members.add(tx, { listId, accountId, role, joinedAt, historyStart: historyStart ?? version })
  // An invitation that stayed open would let the member return after being removed.
  await directInvitations.closeAll(tx, listId, accountId)
  await lastLists.set(tx, accountId, listId)
  return { kind: 'member', detail: buildMemberChangeDetail(accountId, null, role) }
}
