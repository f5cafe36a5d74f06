import { MAX_MEMBERS_PER_LIST } from '../../model/limits.ts'
import type { Db } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { members as membersTable } from '../../store/tables.ts'
import type { ChangeDraft } from '../changes/change-log.ts'
import { buildMemberChangeDetail } from '../changes/diff.ts'
import { assertCanJoinList, type JoinedListLimitExceeded } from '../list-quota.ts'
import type { ListStore } from '../store.ts'

export type JoinLimitExceeded = { status: 'tooManyMembers' } | JoinedListLimitExceeded

/**
 * Adds a member to a locked list, which becomes the list that the member used last.
 * @throws `Rollback` with JoinLimitExceeded
 */
export async function joinList(
  { members, directInvitations, lastLists }: ListStore,
  tx: Db,
  member: typeof membersTable.$inferSelect
): Promise<ChangeDraft> {
  const { listId, accountId, role } = member
  if ((await members.count(tx, listId)) >= MAX_MEMBERS_PER_LIST) throw new Rollback({ status: 'tooManyMembers' })
  await assertCanJoinList(tx, accountId)
  await members.add(tx, member)
  // An invitation that stayed open would let the member return after being removed.
  await directInvitations.closeAll(tx, listId, accountId)
  await lastLists.set(tx, accountId, listId)
  return { kind: 'member', detail: buildMemberChangeDetail(accountId, null, role) }
}
