import { and, eq, exists, gt, isNull, or, type Placeholder, type SQL, sql } from 'drizzle-orm'
import type { Language } from '../i18n/index.ts'
import type { Db } from '../store/db.ts'
import { invitations, type ListRole, lists, members } from '../store/tables.ts'

export type { ListRole, MemberRole } from '../store/tables.ts'

/**
 * A list's id, or `first` for the account's first list. The id 0 also means the first list, which may not have a row
 * yet.
 */
export type ListId = 'first' | number

/** Identifies a list in a request by its owner and its id. */
export interface ListRef {
  ownerId: number
  id: ListId
  /** The account that changes the list: its owner, or a member with the writer role. */
  actorId?: number
  /** The id of the guest link, when the change comes from a guest rather than a member. */
  guestLink?: string
  /**
   * The earliest version that the actor may see: 0, or that of their joining. Whatever is read on their behalf uses
   * only the changes after it, also when they own the list by now.
   */
  historyStart?: number
  /** The language that the actor writes in, if known. It decides what is one product, and the aisle of some words. */
  language?: Language | undefined
}

/**
 * A list with the account that accesses it and that account's role. Queries filter by the owner; changes and
 * idempotency keys belong to the actor.
 */
export interface ListAccess extends ListRef {
  actorId: number
  role: ListRole
  historyStart: number
  /** The owner's name, if the actor is not the owner. */
  owner?: string
  /** The currency of the actor's locale, if known. A list takes it with a first price that names no currency. */
  localeCurrency?: string
  /** Set if the account has no access to a list with this id, so no query will find it. */
  isForeign?: true
}

/** The actor id recorded for changes that come through a guest link. No account has this id. */
export const GUEST_ACTOR_ID = 0

/** Builds the `ListAccess` of an account to a list that it made, by default its first list. */
export const createOwnerListAccess = (accountId: number, id: ListId = 'first'): ListAccess => ({
  ownerId: accountId,
  id,
  actorId: accountId,
  role: 'owner',
  historyStart: 0
})

const ROLES_ASCENDING: readonly ListRole[] = ['reader', 'writer', 'owner']

/** Returns whether `role` allows everything that the role `required` allows. */
export const hasRole = (role: ListRole, required: ListRole): boolean =>
  ROLES_ASCENDING.indexOf(role) >= ROLES_ASCENDING.indexOf(required)

/** Returns whether an id stands for the list that every account starts with, and that `/carrinho` shows. */
export const isFirstListId = (list: ListId | Placeholder): list is 'first' | 0 => list === 'first' || list === 0

export type ListRefParams = { [K in keyof ListRef]: ListRef[K] | Placeholder }

/** Builds the SQL condition that selects the referenced list from `lists`. Deleted lists do not match. */
export const matchesListSql = ({ ownerId, id }: ListRefParams): SQL | undefined =>
  isFirstListId(id)
    ? eq(lists.firstOf, ownerId)
    : and(eq(lists.id, id), eq(lists.ownerId, ownerId), isNull(lists.removedAt))

/** Builds the SQL condition that an invitation or guest link is not revoked, expired or used up. */
export const isInvitationValidSql = (now: number | Placeholder): SQL | undefined =>
  and(
    isNull(invitations.revokedAt),
    gt(invitations.expiresAt, now),
    or(isNull(invitations.usedAt), eq(invitations.isReusable, 1))
  )

/**
 * Builds the SQL condition that the actor may write to the current row of `lists`; undefined for the owner. The writing
 * transaction checks this again, because a member may have been removed or a link revoked since the request began.
 */
export function canWriteListSql(
  tx: Db,
  { ownerId, actorId = ownerId, guestLink }: ListRefParams,
  now: number | Placeholder = Date.now()
): SQL | undefined {
  if (actorId === ownerId) return undefined
  if (guestLink !== undefined) {
    const isWriterLink = and(
      eq(invitations.id, guestLink),
      eq(invitations.listId, lists.id),
      eq(invitations.role, 'writer')
    )
    const isValid = and(isWriterLink, isInvitationValidSql(now))
    return exists(tx.select({ role: invitations.role }).from(invitations).where(isValid))
  }
  const isWriter = and(eq(members.listId, lists.id), eq(members.accountId, actorId), eq(members.role, 'writer'))
  return exists(tx.select({ role: members.role }).from(members).where(isWriter))
}

/**
 * Builds the SQL condition that the current row of `lists` has a member or a guest link, even an expired one, so that its
 * changes may have several authors. Never use it for privacy, which `memberQueries.findVisibleToOthers` decides.
 */
export const hasMemberOrGuestLinkSql = (db: Db): SQL => {
  const isGuestLink = and(eq(invitations.listId, lists.id), eq(invitations.isGuest, 1))
  const hasMember = exists(db.select({ id: members.listId }).from(members).where(eq(members.listId, lists.id)))
  return sql`(${hasMember} or ${exists(db.select({ id: invitations.listId }).from(invitations).where(isGuestLink))})`
}

/**
 * SQL for the `listId` that the items of the current row of `lists` carry: 0 for a first list, otherwise the list's id.
 */
export const itemListIdSql: SQL = sql`case when ${lists.firstOf} is null then ${lists.id} else 0 end`
