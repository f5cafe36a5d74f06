import type { Store } from '../../open-store.ts'
import { computeDigest, deriveSecrets, generateUniqueKey } from '../../shared/crypto.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import { GUEST_ACTOR_ID, type ListAccess } from '../access.ts'
import { type ChangeApplied, type ChangeRejected, createChangeRequest, toChangeResult } from '../changes/change-log.ts'
import { buildMemberChangeDetail } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { assertCanJoinList, type JoinLimitExceeded } from '../limits.ts'
import type { FoundInvitation, InvitationRow } from './queries.ts'

/** People on one list, its owner not counted. */
export const MAX_MEMBERS = 50
/** Links of one list that can be used at one time, those of guests among them. */
export const MAX_INVITATIONS = 20
/** How long a link can be accepted, unless said otherwise. */
export const DEFAULT_INVITATION_DAYS = 7
/** How long a guest's link opens the list: it hangs in a kitchen. */
export const GUEST_LINK_DAYS = 365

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
type ClosedReason = 'used' | 'revoked' | 'expired'
export interface Invitation extends FoundInvitation {
  /** Undefined while it can be accepted. */
  closed: ClosedReason | undefined
}

type JoinRejection =
  | { status: 'member'; listId: number }
  | { status: ClosedReason | 'tooManyMembers' }
  | JoinLimitExceeded

const findClosedReason = (
  { revokedAt, usedAt, isReusable, expiresAt }: InvitationRow,
  now: number
): ClosedReason | undefined => {
  if (revokedAt !== null) return 'revoked'
  if (usedAt !== null && isReusable === 0) return 'used'
  return expiresAt <= now ? 'expired' : undefined
}

/** The links to a list: invitations and guest links. @param secrets the site's secrets, from which the links are derived */
export function invitationOperations({ changes, members }: Store, secrets: readonly string[]) {
  const findInvitation = async (db: DbSession, token: string): Promise<Invitation | undefined> => {
    const found = await members.findInvitation(db, computeDigest(token), 0)
    return found?.listExists ? { ...found, closed: findClosedReason(found, Date.now()) } : undefined
  }

  return {
    /** The links that can still be used. Their tokens are not stored, so they cannot be shown again. */
    async listValidLinks(db: DbSession, list: ListAccess): Promise<Omit<InvitationRow, 'hash'>[]> {
      const id = await members.findListId(db, list)
      if (id === undefined) return []
      return (await members.findValidInvitations(db, id, Date.now())).map(({ hash: _, ...row }) => row)
    },

    /**
     * Creates a link. Only a hash of its token is stored. The token is derived from the request's key, so a repeated request, such as a
     * reload, gets the same link; `reused` if that is no longer open, or had other terms.
     */
    async invite(
      db: DbSession,
      list: ListAccess,
      { role, days, isReusable, isGuest = false }: NewInvitation,
      key: string = generateUniqueKey()
    ): Promise<
      | { status: 'done'; id: string; token: string; expiresAt: number }
      | ChangeRejected
      | { status: 'tooManyInvitations' | 'tooManyMembers' }
    > {
      const now = Date.now()
      const id = computeDigest(list.actorId, isGuest ? 'guest link' : 'invite', key)
      const lifetimeMs = days * DAY_MS
      const work = async (tx: Db): Promise<{ token: string; expiresAt: number }> => {
        const listId = await listWriter.lockWithoutChange(tx, list, now)
        const deriveTokens = (createdAt: number) =>
          deriveSecrets('link', secrets, computeDigest(id, key, listId, createdAt), TOKEN_BYTES).map(bytes =>
            bytes.toString('base64url')
          )
        const [token] = deriveTokens(now) as [string]
        const validLinks = await members.findValidInvitations(tx, listId, now)
        const row = {
          ...{ id, hash: computeDigest(token), listId, role, createdAt: now, expiresAt: now + lifetimeMs },
          isReusable: isReusable || isGuest ? 1 : 0,
          isGuest: isGuest ? 1 : 0,
          usedAt: null,
          revokedAt: null
        }
        const existing = validLinks.find(link => link.id === id)
        if (existing) {
          const hasSameTerms =
            existing.role === role &&
            existing.isReusable === row.isReusable &&
            existing.expiresAt - existing.createdAt === lifetimeMs
          const existingToken = deriveTokens(existing.createdAt).find(
            candidate => computeDigest(candidate) === existing.hash
          )
          if (hasSameTerms && existingToken) return { token: existingToken, expiresAt: existing.expiresAt }
          throw new Rollback({ status: 'reused' })
        }
        if (validLinks.length >= MAX_INVITATIONS) throw new Rollback({ status: 'tooManyInvitations' })
        if (!isGuest && (await members.count(tx, listId)) >= MAX_MEMBERS) {
          throw new Rollback({ status: 'tooManyMembers' })
        }
        await members.addInvitation(tx, row)
        return { token, expiresAt: row.expiresAt }
      }
      try {
        return { status: 'done', id, ...(await db.withRetry(() => db.transaction(work))) }
      } catch (error) {
        if (error instanceof Rollback)
          return error.outcome as ChangeRejected | { status: 'tooManyInvitations' | 'tooManyMembers' }
        if (db.isDuplicate(error)) return { status: 'reused' }
        throw error
      }
    },

    /** Cancels a link. Returns whether it was still open. */
    async revoke(db: DbSession, list: ListAccess, id: string): Promise<boolean> {
      const listId = await members.findListId(db, list)
      if (listId === undefined) return false
      return db.withRetry(async maybeDone => (await members.revoke(db, listId, id, Date.now())) || maybeDone)
    },

    /** What a link invites to; undefined where there is no such link, or no such list any more. */
    findInvitation,

    /** The list of a guest's link, as the guest may use it, or why it opens nothing any more; undefined where there is no such link. */
    async findGuestAccess(db: DbSession, token: string): Promise<ListAccess | { closed: ClosedReason } | undefined> {
      const found = await members.findInvitation(db, computeDigest(token), 1)
      if (!found?.listExists) return undefined
      const closed = findClosedReason(found, Date.now())
      if (closed) return { closed }
      const { id, listId, ownerId, role } = found
      return { ownerId, id: listId, actorId: GUEST_ACTOR_ID, role, guestLink: id }
    },

    /** Whether somebody uses the list of an invitation already. */
    isMember: async (db: DbSession, { listId }: Invitation, accountId: number): Promise<boolean> =>
      (await members.findAccess(db, listId, accountId)) !== undefined,

    /** Adds the holder of a link to the list. Somebody who is a member already keeps their role, and does not use the link up. */
    async accept(
      db: DbSession,
      accountId: number,
      token: string,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | JoinRejection> {
      const invitation = await findInvitation(db, token)
      if (!invitation) return { status: 'noList' }
      const { id, listId, ownerId, role } = invitation
      if (await members.findAccess(db, listId, accountId)) return { status: 'member', listId }
      const changeRequest = createChangeRequest(accountId, key, 'join', id)
      const outcome = await changes.applyToList<JoinRejection>(
        db,
        changeRequest,
        { ownerId, id: listId },
        async (tx, locked) => {
          // Another request of the same person may have been faster.
          if (await members.findMemberRole(tx, listId, accountId)) throw new Rollback({ status: 'member', listId })
          if (!(await members.markInvitationUsed(tx, id, changeRequest.at)))
            throw new Rollback({ status: invitation.closed ?? 'used' })
          if ((await members.count(tx, locked.id)) >= MAX_MEMBERS) throw new Rollback({ status: 'tooManyMembers' })
          await assertCanJoinList(tx, accountId)
          await members.add(tx, { listId, accountId, role, joinedAt: changeRequest.at })
          return { kind: 'member', detail: buildMemberChangeDetail(accountId, null, role) }
        }
      )
      return toChangeResult(outcome)
    }
  }
}
