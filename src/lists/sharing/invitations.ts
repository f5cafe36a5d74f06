import { MAX_MEMBERS_PER_LIST, MAX_VALID_LINKS_PER_LIST } from '../../model/limits.ts'
import { computeSha256Digest, deriveSecretsFromSeed, generateRandomId } from '../../shared/crypto.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { MemberRole } from '../../store/tables.ts'
import { GUEST_ACTOR_ID, type ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import { type JoinLimitExceeded, joinList } from './join.ts'
import type { InvitationRow, InvitationWithListAndOwner } from './queries.ts'

/** How many days an invitation stays valid by default. */
export const DEFAULT_INVITATION_DAYS = 7
/** How many days a guest link stays valid. The period is long because such a link may be pinned up in a kitchen. */
export const GUEST_LINK_VALID_DAYS = 365

const TOKEN_BYTES = 16

export interface NewInvitationOptions {
  role: MemberRole
  days: number
  /** Lets several users accept the invitation. */
  isReusable: boolean
  /** Creates a guest link, which gives its holder `role` without an account. */
  isGuest?: boolean
  /** Lets the invitees see as much of the list's past as the owner does. */
  sharesHistory?: boolean
}

/** The reason why a link is no longer valid. */
type ClosedReason = 'used' | 'revoked' | 'expired'
export interface InvitationWithStatus extends InvitationWithListAndOwner {
  /** The reason why the invitation cannot be accepted; undefined while it is valid. */
  closed: ClosedReason | undefined
}

type JoinRejection =
  // `isRetry` means that an earlier request with the same idempotency key joined the list.
  { status: 'member'; listId: number; isRetry: boolean } | { status: ClosedReason } | JoinLimitExceeded

const findClosedReason = (
  { revokedAt, usedAt, isReusable, expiresAt }: InvitationRow,
  now: number
): ClosedReason | undefined => {
  if (revokedAt !== null) return 'revoked'
  if (usedAt !== null && isReusable === 0) return 'used'
  return expiresAt <= now ? 'expired' : undefined
}

/**
 * Creates the operations for a list's invitations and guest links.
 * @param secrets the site's secrets, from which the links' tokens are derived
 */
export function createInvitationOperations(store: ListStore, secrets: readonly string[]) {
  const { changes, members } = store

  const findInvitation = async (db: DbSession, token: string): Promise<InvitationWithStatus | undefined> => {
    const found = await members.findInvitation(db, computeSha256Digest(token), 0)
    return found?.listExists ? { ...found, closed: findClosedReason(found, Date.now()) } : undefined
  }

  return {
    /** Returns a list's valid links. Their tokens are not stored, so they cannot be shown again. */
    async listValidLinks(db: DbSession, list: ListAccess): Promise<Omit<InvitationRow, 'hash'>[]> {
      const id = await members.findListId(db, list)
      if (id === undefined) return []
      return (await members.findValidInvitations(db, id, Date.now())).map(({ hash: _, ...row }) => row)
    },

    /**
     * Creates a link, storing only a hash of its token. The token is derived from the idempotency key, so a retry, such
     * as a reload, gets the same link. Returns `keyReused` if that link is no longer valid or had different terms.
     */
    async invite(
      db: DbSession,
      list: ListAccess,
      { role, days, isReusable, isGuest = false, sharesHistory = false }: NewInvitationOptions,
      key: string = generateRandomId()
    ): Promise<
      | { status: 'applied' | 'replayed'; id: string; token: string; expiresAt: number }
      | ChangeRejected
      | { status: 'tooManyInvitations' | 'tooManyMembers' }
    > {
      const now = Date.now()
      const id = computeSha256Digest(list.actorId, isGuest ? 'guest link' : 'invite', key)
      const lifetimeMs = days * DAY_MS
      const work = async (tx: Db): Promise<{ token: string; expiresAt: number; isNew: boolean }> => {
        const { id: listId, version } = await listWriter.lockWithoutChange(tx, list, now)
        const deriveTokens = (createdAt: number) =>
          deriveSecretsFromSeed('link', secrets, computeSha256Digest(id, key, listId, createdAt), TOKEN_BYTES).map(
            bytes => bytes.toString('base64url')
          )
        const [token] = deriveTokens(now) as [string]
        const validLinks = await members.findValidInvitations(tx, listId, now)
        const row = {
          id,
          hash: computeSha256Digest(token),
          listId,
          role,
          createdAt: now,
          expiresAt: now + lifetimeMs,
          isReusable: isReusable || isGuest ? 1 : 0,
          isGuest: isGuest ? 1 : 0,
          usedAt: null,
          revokedAt: null,
          historyStart: isGuest ? version : sharesHistory ? list.historyStart : null,
          createdBy: list.actorId,
          signedUpAt: null
        }
        const existing = validLinks.find(link => link.id === id)
        if (existing) {
          const hasSameTerms =
            existing.role === role &&
            existing.isReusable === row.isReusable &&
            (isGuest || existing.historyStart === row.historyStart) &&
            existing.expiresAt - existing.createdAt === lifetimeMs
          const existingToken = deriveTokens(existing.createdAt).find(
            candidate => computeSha256Digest(candidate) === existing.hash
          )
          if (hasSameTerms && existingToken)
            return { token: existingToken, expiresAt: existing.expiresAt, isNew: false }
          throw new Rollback({ status: 'keyReused' })
        }
        if (validLinks.length >= MAX_VALID_LINKS_PER_LIST) throw new Rollback({ status: 'tooManyInvitations' })
        if (!isGuest && (await members.count(tx, listId)) >= MAX_MEMBERS_PER_LIST) {
          throw new Rollback({ status: 'tooManyMembers' })
        }
        await members.addInvitation(tx, row)
        return { token, expiresAt: row.expiresAt, isNew: true }
      }
      try {
        return await db.withRetry(async maybeDone => {
          const { isNew, token, expiresAt } = await db.transaction(work)
          return { status: isNew || maybeDone ? 'applied' : 'replayed', id, token, expiresAt } as const
        })
      } catch (error) {
        if (error instanceof Rollback)
          return error.outcome as ChangeRejected | { status: 'tooManyInvitations' | 'tooManyMembers' }
        if (db.isDuplicate(error)) return { status: 'keyReused' }
        throw error
      }
    },

    /** Revokes a link. Returns whether it was still valid. */
    async revoke(db: DbSession, list: ListAccess, id: string): Promise<boolean> {
      const listId = await members.findListId(db, list)
      if (listId === undefined) return false
      return db.withRetry(async maybeDone => (await members.revoke(db, listId, id, Date.now())) || maybeDone)
    },

    /** Finds an invitation by its token. Returns undefined if the token is unknown or the list was deleted. */
    findInvitation,

    /** Returns the list access that a guest link grants. `notFound` means an unknown token or a deleted list. */
    async findGuestAccess(
      db: DbSession,
      token: string
    ): Promise<{ status: 'valid'; access: ListAccess } | { status: 'notFound' | ClosedReason }> {
      const found = await members.findInvitation(db, computeSha256Digest(token), 1)
      if (!found?.listExists) return { status: 'notFound' }
      const closed = findClosedReason(found, Date.now())
      if (closed) return { status: closed }
      const { id, listId, ownerId, role } = found
      const historyStart = found.historyStart ?? 0
      return {
        status: 'valid',
        access: { ownerId, id: listId, actorId: GUEST_ACTOR_ID, role, guestLink: id, historyStart }
      }
    },

    /** Returns whether an account is already the owner or a member of the invitation's list. */
    isMember: async (db: DbSession, { listId }: InvitationWithStatus, accountId: number): Promise<boolean> =>
      (await members.findAccess(db, listId, accountId)) !== undefined,

    /** Adds the account to the invitation's list. An existing member keeps their role and does not use up the link. */
    async accept(
      db: DbSession,
      accountId: number,
      token: string,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | JoinRejection> {
      const invitation = await findInvitation(db, token)
      if (!invitation) return { status: 'listNotFound' }
      const { id, listId, ownerId } = invitation
      const changeRequest = createChangeRequest(accountId, key, 'join', id)
      if (await members.findAccess(db, listId, accountId)) {
        const earlier = await changes.findEarlierOutcome(db, changeRequest, () => changeRequest.digest)
        return { status: 'member', listId, isRetry: earlier?.status === 'replayed' }
      }
      const outcome = await changes.applyToList<JoinRejection>(
        db,
        changeRequest,
        { ownerId, id: listId },
        async (tx, locked) => {
          // A concurrent request from the same user may have joined first.
          if (await members.findMemberRole(tx, listId, accountId))
            throw new Rollback({ status: 'member', listId, isRetry: false })
          if (!(await members.markInvitationUsed(tx, id, changeRequest.at)))
            throw new Rollback({ status: invitation.closed ?? 'used' })
          return joinList(store, tx, locked, changeRequest, invitation)
        }
      )
      return toChangeResult(outcome)
    }
  }
}
