import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import { isFirst, type ListAccess } from '../access.ts'
import { askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import { memberChange } from '../changes/diff.ts'
import { handOverRules } from './hand-over.ts'
import { invitationRules } from './invitations.ts'
import type { Member } from './queries.ts'

export type { Member } from './queries.ts'

export type Sharing = ReturnType<typeof sharingRules>

/** Who uses a list. Joining, leaving and each change of role is a numbered change of the list, and so part of its history. */
export function sharingRules(store: Store, secrets: readonly string[]) {
  const { changes, members, accounts } = store

  return {
    ...invitationRules(store, secrets),
    ...handOverRules(store),

    accessTo: (db: DbSession, accountId: number, listId: number): Promise<ListAccess> =>
      members.accessTo(db, accountId, listId),

    /** Who uses a list, its owner first; undefined where there is no such list. */
    async people(db: DbSession, list: ListAccess): Promise<Member[] | undefined> {
      const id = await members.numberOf(db, list)
      if (id !== undefined) return members.ofList(db, id)
      if (!isFirst(list.id)) return undefined
      // A first list that was never written to.
      const owner = await accounts.findIdentity(db, list.ownerId)
      return [{ id: list.ownerId, name: owner?.name ?? '', role: 'owner' }]
    },

    /**
     * Gives a member another role, or, with null, takes them off the list; they may also leave by themselves. Taking access away
     * cancels every open link that gives it: nobody can tell which links the member holds, or under which account they would use one.
     */
    async setRole(
      db: DbSession,
      { ownerId, id, actorId }: ListAccess,
      memberId: number,
      role: MemberRole | null,
      key?: string
    ): Promise<Done | Refused | { status: 'notThere' | 'lastOwner' }> {
      const asked = askedBy(actorId, key, 'role', id, memberId, role ?? '')
      // Opened without an actor, because readers may leave although they may not write.
      const where = { ownerId, id }
      const outcome = await changes.decide<{ status: 'notThere' | 'lastOwner' }>(db, asked, where, async (tx, open) => {
        if (memberId === open.ownerId) throw new CalledOff({ status: 'lastOwner' })
        const before = await members.roleIn(tx, open.id, memberId)
        if (before === undefined) throw new CalledOff({ status: 'notThere' })
        if (role === null) await members.remove(tx, open.id, memberId)
        else await members.setRole(tx, open.id, memberId, role)
        if (role === null && actorId !== memberId) await members.revokeAll(tx, open.id, asked.at)
        if (role === 'reader' && before === 'writer') await members.revokeAll(tx, open.id, asked.at, 'writer')
        return { kind: 'member', detail: memberChange(memberId, before, role) }
      })
      return resultOf(outcome)
    }
  }
}
