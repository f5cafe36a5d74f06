import { MAX_MEMBERS_PER_LIST } from '../../model/limits.ts'
import { computeSha256Digest, generateRandomId } from '../../shared/crypto.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { ChangeRejected } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import type { Contact, DirectInvitationRow, ReceivedInvitation } from './direct-queries.ts'
import { DEFAULT_INVITATION_DAYS } from './invitations.ts'
import { type JoinLimitExceeded, joinList } from './join.ts'

/** How many invitations a user sees at once, so that they cannot bury the list. Older ones appear as these close. */
const MAX_SHOWN_INVITATIONS = 3

/** A user who is not on a list, with the invitation to it that is open or was declined, if there is one. */
interface Invitee extends Contact {
  invitation?: DirectInvitationRow
}

type InviteRejection = ChangeRejected | { status: 'notContact' | 'alreadyMember' | 'declined' | 'tooManyMembers' }
type AcceptRejection = { status: 'invitationGone' } | JoinLimitExceeded

/** Creates the operations for invitations without a link, to users with whom a list's owner already shares a list. */
export function createDirectInvitationOperations(store: ListStore) {
  const { changes, members, directInvitations } = store

  return {
    /** Returns the users whom the owner can invite to a list or has invited, in no particular order. */
    async findInvitees(db: DbSession, list: ListAccess): Promise<Invitee[]> {
      const contacts = await directInvitations.findContacts(db, list.ownerId)
      const listId = await members.findListId(db, list)
      if (listId === undefined) return contacts
      const invitees = new Map<number, Invitee>(contacts.map(contact => [contact.id, contact]))
      for (const { name, ...invitation } of await directInvitations.findByList(db, listId, Date.now())) {
        const id = invitation.accountId
        if (invitation.status !== 'closed') invitees.set(id, { id, name, invitation })
      }
      for (const { id } of await members.findNames(db, [listId])) invitees.delete(id)
      return [...invitees.values()]
    },

    /**
     * Invites a user, in place of any open invitation. A user who declined cannot be invited again until that
     * invitation expires. Returns `keyReused` for the retry of an invitation that has since been closed.
     */
    async inviteDirectly(
      db: DbSession,
      list: ListAccess,
      accountId: number,
      { role, sharesHistory }: { role: MemberRole; sharesHistory: boolean },
      key: string = generateRandomId()
    ): Promise<{ status: 'applied' | 'replayed'; name: string } | InviteRejection> {
      const now = Date.now()
      const work = async (tx: Db): Promise<{ name: string; isNew: boolean }> => {
        const { id: listId } = await listWriter.lockWithoutChange(tx, list, now)
        const historyStart = sharesHistory ? list.historyStart : null
        const id = computeSha256Digest(listId, accountId, role, key)
        const contacts = await directInvitations.findContacts(tx, list.ownerId)
        const name = contacts.find(contact => contact.id === accountId)?.name
        if (name === undefined) throw new Rollback({ status: 'notContact' })
        if (await members.findMemberRole(tx, listId, accountId)) throw new Rollback({ status: 'alreadyMember' })
        const invitations = await directInvitations.findByList(tx, listId, now)
        const earlier = invitations.find(invitation => invitation.accountId === accountId)
        if (earlier?.status === 'declined') throw new Rollback({ status: 'declined' })
        if (earlier?.id === id) {
          if (earlier.status === 'closed' || earlier.historyStart !== historyStart)
            throw new Rollback({ status: 'keyReused' })
          return { name, isNew: false }
        }
        const otherOpen = invitations.filter(invitation => invitation.status === 'open' && invitation !== earlier)
        if ((await members.count(tx, listId)) + otherOpen.length >= MAX_MEMBERS_PER_LIST)
          throw new Rollback({ status: 'tooManyMembers' })
        const expiresAt = now + DEFAULT_INVITATION_DAYS * DAY_MS
        await directInvitations.replace(tx, {
          listId,
          accountId,
          id,
          role,
          status: 'open',
          createdAt: now,
          expiresAt,
          historyStart
        })
        return { name, isNew: true }
      }
      try {
        return await db.withRetry(async maybeDone => {
          const { name, isNew } = await db.transaction(work)
          return { status: isNew || maybeDone ? 'applied' : 'replayed', name } as const
        })
      } catch (error) {
        if (error instanceof Rollback) return error.outcome as InviteRejection
        throw error
      }
    },

    /** Withdraws an invitation. Returns whether it was still open. */
    async withdrawInvitation(db: DbSession, list: ListAccess, accountId: number, id: string): Promise<boolean> {
      const listId = await members.findListId(db, list)
      if (listId === undefined) return false
      return db.withRetry(
        async maybeDone =>
          (await directInvitations.end(db, { listId, accountId, id }, 'closed', Date.now())) || maybeDone
      )
    },

    /** Returns the latest invitations that an account has neither accepted nor declined. */
    findReceivedInvitations: (db: DbSession, accountId: number): Promise<ReceivedInvitation[]> =>
      directInvitations.findOpenReceived(db, accountId, Date.now(), MAX_SHOWN_INVITATIONS),

    /** Adds an account to the list that it was invited to. Returns `replayed` if it is on that list. */
    async acceptReceivedInvitation(
      db: DbSession,
      accountId: number,
      id: string
    ): Promise<{ status: 'applied' | 'replayed'; listId: number; owner: string } | AcceptRejection> {
      const invitation = await directInvitations.findReceived(db, accountId, id)
      if (!invitation) return { status: 'invitationGone' }
      const { listId, ownerId, owner } = invitation
      // The invitation can be used once, so the request needs no idempotency key from the client.
      const changeRequest = createChangeRequest(accountId, undefined, 'join', id)
      const list = { ownerId, id: listId }
      const { status } = await changes.applyToList<AcceptRejection>(db, changeRequest, list, async (tx, locked) => {
        if (!(await directInvitations.end(tx, invitation, 'closed', changeRequest.at)))
          throw new Rollback({ status: 'invitationGone' })
        return joinList(store, tx, locked, changeRequest, invitation)
      })
      if (status === 'applied') return { status, listId, owner }
      db.requireFreshRead()
      if (await members.findAccess(db, listId, accountId)) return { status: 'replayed', listId, owner }
      return { status: status === 'tooManyMembers' || status === 'tooManyJoined' ? status : 'invitationGone' }
    },

    /** Declines an invitation. Returns false if it was accepted, was withdrawn or has expired. */
    async declineReceivedInvitation(db: DbSession, accountId: number, id: string): Promise<boolean> {
      return db.withRetry(async () => {
        const invitation = await directInvitations.findReceived(db, accountId, id)
        if (!invitation) return false
        return invitation.status === 'declined' || directInvitations.end(db, invitation, 'declined', Date.now())
      })
    }
  }
}
