import { and, eq, exists, gt, isNull, or, type Placeholder, type SQL, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { invitations, type ListRole, lists, members } from '../store/tables.ts'

export type { ListRole, MemberRole } from '../store/tables.ts'

/** A list by its number, or the account's first one, which also has the number 0 as it may not be there yet. */
export type ListId = 'first' | number

/** A list as somebody asks for it: whose it is, and which of that account's lists. */
export interface ListRef {
  ownerId: number
  id: ListId
  /** The account that changes it: its owner, or a member who is a writer. */
  actorId?: number
  /** The id of the link by which a guest changes it, who is no member. */
  guestLink?: string
}

/** A list and who asks for it. Queries filter by the owner; changes and idempotency keys belong to the actor. */
export interface ListAccess extends ListRef {
  actorId: number
  role: ListRole
  /** The owner's name, where that is somebody else. */
  owner?: string
  /** The account has no such list, so no query will find it. */
  isForeign?: true
}

/** The actor of changes made through a guest link. No account has this id. */
export const GUEST_ACTOR_ID = 0

/** One of an account's own lists. */
export const createOwnerAccess = (accountId: number, id: ListId = 'first'): ListAccess => ({
  ownerId: accountId,
  id,
  actorId: accountId,
  role: 'owner'
})

const ROLES_ASCENDING: readonly ListRole[] = ['reader', 'writer', 'owner']

/** Whether `role` allows everything that `needed` does. */
export const hasRole = (role: ListRole, required: ListRole): boolean =>
  ROLES_ASCENDING.indexOf(role) >= ROLES_ASCENDING.indexOf(required)

export const isFirstList = (list: ListId | Placeholder): list is 'first' | 0 => list === 'first' || list === 0

type ListRefParams = { [K in 'ownerId' | 'id']: ListRef[K] | Placeholder }

/** Condition: the row of `lists` is the list asked for. */
export const matchesList = ({ ownerId, id }: ListRefParams): SQL | undefined =>
  isFirstList(id)
    ? eq(lists.firstOf, ownerId)
    : and(eq(lists.id, id), eq(lists.ownerId, ownerId), isNull(lists.removedAt))

/** Condition: the link can still be used. */
export const isValidLink = (now: number): SQL | undefined =>
  and(
    isNull(invitations.revokedAt),
    gt(invitations.expiresAt, now),
    or(isNull(invitations.usedAt), eq(invitations.isReusable, 1))
  )

/**
 * Condition: the actor may write on the row of `lists`. The writing transaction checks this again, as a member may have been
 * removed or a link revoked since the request began.
 */
export function canWriteList(tx: Db, { ownerId, actorId = ownerId, guestLink }: ListRef): SQL | undefined {
  if (actorId === ownerId) return undefined
  if (guestLink !== undefined) {
    const isWriterLink = and(
      eq(invitations.id, guestLink),
      eq(invitations.listId, lists.id),
      eq(invitations.role, 'writer')
    )
    const isValid = and(isWriterLink, isValidLink(Date.now()))
    return exists(tx.select({ role: invitations.role }).from(invitations).where(isValid))
  }
  const isWriter = and(eq(members.listId, lists.id), eq(members.accountId, actorId), eq(members.role, 'writer'))
  return exists(tx.select({ role: members.role }).from(members).where(isWriter))
}

/** Whether anybody but its owner uses the list in `lists`, or may by a guest's link. */
export const isListShared = (db: Db): SQL => {
  const isGuestLink = and(eq(invitations.listId, lists.id), eq(invitations.isGuest, 1))
  const hasMember = exists(db.select({ id: members.listId }).from(members).where(eq(members.listId, lists.id)))
  return sql`(${hasMember} or ${exists(db.select({ id: invitations.listId }).from(invitations).where(isGuestLink))})`
}

/** `OpenList.place` in SQL, for the current row of `lists`. */
export const itemListIdSql: SQL = sql`case when ${lists.firstOf} is null then ${lists.id} else 0 end`
