import type { Store } from '../../open-store.ts'
import { deriveSecrets, digest, newKey } from '../../shared/crypto.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import { GUEST, type ListAccess } from '../access.ts'
import { askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import { memberChange } from '../changes/diff.ts'
import { listRows } from '../changes/list-writer.ts'
import { checkRoomToJoin, type NoRoomToJoin } from '../limits.ts'
import type { FoundInvitation, InvitationRow } from './queries.ts'

/** People on one list, its owner not counted. */
export const MAX_MEMBERS = 50
/** Links of one list that can be used at one time, those of guests among them. */
export const MAX_INVITATIONS = 20
/** How long a link can be accepted, unless said otherwise. */
export const INVITED_DAYS = 7
/** How long a guest's link opens the list: it hangs in a kitchen. */
export const GUEST_DAYS = 365

const DAY_MS = 86_400_000
const TOKEN_BYTES = 16

export interface NewInvitation {
  role: MemberRole
  days: number
  /** Several people may accept it. */
  isReusable: boolean
  /** It is for guests: whoever has it may do as `role` says, without an account. */
  isGuest?: boolean
}

/** Why an invitation cannot be accepted. */
type Closed = 'used' | 'revoked' | 'expired'
export interface Invitation extends FoundInvitation {
  /** Undefined while it can be accepted. */
  closed: Closed | undefined
}

type NotJoined = { status: 'member'; listId: number } | { status: Closed | 'tooManyMembers' } | NoRoomToJoin

const closedOf = ({ revokedAt, usedAt, isReusable, expiresAt }: InvitationRow, now: number): Closed | undefined => {
  if (revokedAt !== null) return 'revoked'
  if (usedAt !== null && isReusable === 0) return 'used'
  return expiresAt <= now ? 'expired' : undefined
}

/** The links to a list: invitations and guest links. @param secrets the site's secrets, from which the links are derived */
export function invitationRules({ changes, members }: Store, secrets: readonly string[]) {
  const findInvitation = async (db: DbSession, token: string): Promise<Invitation | undefined> => {
    const found = await members.findInvitation(db, digest(token), 0)
    return found?.isThere ? { ...found, closed: closedOf(found, Date.now()) } : undefined
  }

  return {
    /** The links that can still be used. Their tokens are not stored, so they cannot be shown again. */
    async invitations(db: DbSession, list: ListAccess): Promise<Omit<InvitationRow, 'hash'>[]> {
      const id = await members.numberOf(db, list)
      if (id === undefined) return []
      return (await members.openInvitations(db, id, Date.now())).map(({ hash: _, ...row }) => row)
    },

    /**
     * Creates a link. Only a hash of its token is stored. The token is derived from the request's key, so a repeated request, such as a
     * reload, gets the same link; `reused` if that is no longer open, or had other terms.
     */
    async invite(
      db: DbSession,
      list: ListAccess,
      { role, days, isReusable, isGuest = false }: NewInvitation,
      key: string = newKey()
    ): Promise<
      | { status: 'done'; id: string; token: string; expiresAt: number }
      | Refused
      | { status: 'tooManyInvitations' | 'tooManyMembers' }
    > {
      const now = Date.now()
      const id = digest(list.actorId, isGuest ? 'guest link' : 'invite', key)
      const lastsMs = days * DAY_MS
      const unit = async (tx: Db): Promise<{ token: string; expiresAt: number }> => {
        const listId = await listRows.ensure(tx, list, now)
        const tokensAt = (createdAt: number) =>
          deriveSecrets('link', secrets, digest(id, key, listId, createdAt), TOKEN_BYTES).map(bytes =>
            bytes.toString('base64url')
          )
        const [token] = tokensAt(now) as [string]
        const open = await members.openInvitations(tx, listId, now)
        const row = {
          ...{ id, hash: digest(token), listId, role, createdAt: now, expiresAt: now + lastsMs },
          isReusable: isReusable || isGuest ? 1 : 0,
          isGuest: isGuest ? 1 : 0,
          usedAt: null,
          revokedAt: null
        }
        const earlier = open.find(one => one.id === id)
        if (earlier) {
          const isSame =
            earlier.role === role &&
            earlier.isReusable === row.isReusable &&
            earlier.expiresAt - earlier.createdAt === lastsMs
          const shown = tokensAt(earlier.createdAt).find(one => digest(one) === earlier.hash)
          if (isSame && shown) return { token: shown, expiresAt: earlier.expiresAt }
          throw new CalledOff({ status: 'reused' })
        }
        if (open.length >= MAX_INVITATIONS) throw new CalledOff({ status: 'tooManyInvitations' })
        if (!isGuest && (await members.count(tx, listId)) >= MAX_MEMBERS) {
          throw new CalledOff({ status: 'tooManyMembers' })
        }
        await members.addInvitation(tx, row)
        return { token, expiresAt: row.expiresAt }
      }
      try {
        return { status: 'done', id, ...(await db.repeatable(() => db.transaction(unit))) }
      } catch (error) {
        if (error instanceof CalledOff)
          return error.outcome as Refused | { status: 'tooManyInvitations' | 'tooManyMembers' }
        if (db.isDuplicate(error)) return { status: 'reused' }
        throw error
      }
    },

    /** Cancels a link. Returns whether it was still open. */
    async revoke(db: DbSession, list: ListAccess, id: string): Promise<boolean> {
      const listId = await members.numberOf(db, list)
      if (listId === undefined) return false
      return db.repeatable(async maybeDone => (await members.revoke(db, listId, id, Date.now())) || maybeDone)
    },

    /** What a link invites to; undefined where there is no such link, or no such list any more. */
    findInvitation,

    /** The list of a guest's link, as the guest may use it, or why it opens nothing any more; undefined where there is no such link. */
    async guestList(db: DbSession, token: string): Promise<ListAccess | { closed: Closed } | undefined> {
      const found = await members.findInvitation(db, digest(token), 1)
      if (!found?.isThere) return undefined
      const closed = closedOf(found, Date.now())
      if (closed) return { closed }
      const { id, listId, ownerId, role } = found
      return { ownerId, id: listId, actorId: GUEST, role, guestLink: id }
    },

    /** Whether somebody uses the list of an invitation already. */
    isMember: async (db: DbSession, { listId }: Invitation, accountId: number): Promise<boolean> =>
      (await members.roleOn(db, listId, accountId)) !== undefined,

    /** Adds the holder of a link to the list. Somebody who is a member already keeps their role, and does not use the link up. */
    async accept(db: DbSession, accountId: number, token: string, key?: string): Promise<Done | Refused | NotJoined> {
      const invitation = await findInvitation(db, token)
      if (!invitation) return { status: 'noList' }
      const { id, listId, ownerId, role } = invitation
      if (await members.roleOn(db, listId, accountId)) return { status: 'member', listId }
      const asked = askedBy(accountId, key, 'join', id)
      const outcome = await changes.decide<NotJoined>(db, asked, { ownerId, id: listId }, async (tx, open) => {
        // Another request of the same person may have been faster.
        if (await members.roleIn(tx, listId, accountId)) throw new CalledOff({ status: 'member', listId })
        if (!(await members.use(tx, id, asked.at))) throw new CalledOff({ status: invitation.closed ?? 'used' })
        if ((await members.count(tx, open.id)) >= MAX_MEMBERS) throw new CalledOff({ status: 'tooManyMembers' })
        await checkRoomToJoin(tx, accountId)
        await members.add(tx, { listId, accountId, role, joinedAt: asked.at })
        return { kind: 'member', detail: memberChange(accountId, null, role) }
      })
      return resultOf(outcome)
    }
  }
}
