import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import { isFirstListId, type ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { buildMemberChangeDetail } from '../changes/diff.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import { createDirectInvitationOperations } from './direct-invitations.ts'
import { createListHandOverOperations } from './hand-over.ts'
import { createInvitationOperations } from './invitations.ts'
import type { ListMember } from './queries.ts'

export type SharingService = ReturnType<typeof createSharingService>

/**
 * Creates the service for a list's members, links and ownership. Joining, leaving and role changes are versioned
 * changes, so they appear in the list's history.
 */
export function createSharingService(store: ListStore, secrets: readonly string[]) {
  const { changes, members, accounts } = store

  return {
    ...createInvitationOperations(store, secrets),
    ...createDirectInvitationOperations(store),
    ...createListHandOverOperations(store),

    resolveAccess: (db: DbSession, accountId: number, listId: number): Promise<ListAccess> =>
      members.resolveAccess(db, accountId, listId),

    /** Returns a list's owner and then its members, or undefined if the list does not exist. */
    async findMembers(db: DbSession, list: ListAccess): Promise<ListMember[] | undefined> {
      const id = await members.findListId(db, list)
      if (id !== undefined) return members.findByList(db, id)
      if (!isFirstListId(list.id)) return undefined
      // The first list has no row yet, so it has no members.
      const owner = await accounts.findIdentity(db, list.ownerId)
      return [{ id: list.ownerId, name: owner?.name ?? '', role: 'owner' }]
    },

    /**
     * Changes a member's role, or removes the member if `role` is null; members may also remove themselves. Withdrawing
     * access revokes every valid link that grants it, because it is unknown which links the member holds or under which
     * account they would use one. A former owner who leaves takes their links along.
     */
    async setRole(
      db: DbSession,
      { ownerId, id, actorId }: ListAccess,
      memberId: number,
      role: MemberRole | null,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | { status: 'notFound' | 'lastOwner' }> {
      const changeRequest = createChangeRequest(actorId, key, 'role', id, memberId, role ?? '')
      // Lock the list without an actor, because readers may leave although they may not write.
      const listRef = { ownerId, id }
      const outcome = await changes.applyToList<{ status: 'notFound' | 'lastOwner' }>(
        db,
        changeRequest,
        listRef,
        async (tx, locked) => {
          if (memberId === locked.ownerId) throw new Rollback({ status: 'lastOwner' })
          const previousRole = await members.findMemberRole(tx, locked.id, memberId)
          if (previousRole === undefined) throw new Rollback({ status: 'notFound' })
          if (role === null) {
            await members.remove(tx, locked.id, memberId)
            await members.revokeCreatedBy(tx, memberId, changeRequest.at, locked.id)
          } else await members.setRole(tx, locked.id, memberId, role)
          if (role === null && actorId !== memberId) await members.revokeAll(tx, locked.id, changeRequest.at)
          if (role === 'reader' && previousRole === 'writer')
            await members.revokeAll(tx, locked.id, changeRequest.at, 'writer')
          return { kind: 'member', detail: buildMemberChangeDetail(memberId, previousRole, role) }
        }
      )
      return toChangeResult(outcome)
    },

    findMembersWithoutHistory: members.findWithoutHistory,

    /** Lets a member see as much of the list's past as its owner does. */
    async shareHistory(
      db: DbSession,
      list: ListAccess,
      memberId: number,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | { status: 'notFound' }> {
      const changeRequest = createChangeRequest(list.actorId, key, 'share history', list.id, memberId)
      const outcome = await changes.applyToList<{ status: 'notFound' }>(db, changeRequest, list, async (tx, locked) => {
        const member = await members.findAccess(tx, locked.id, memberId)
        if (!member || member.role === 'owner') throw new Rollback({ status: 'notFound' })
        await members.setHistoryStart(tx, locked.id, memberId, Math.min(member.historyStart, locked.historyStart))
        const detail = buildMemberChangeDetail(memberId, member.role, member.role)
        return { kind: 'member', detail: { ...detail, sharesHistory: true } }
      })
      return toChangeResult(outcome)
    }
  }
}
