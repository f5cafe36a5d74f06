import { and, eq, gt, inArray, isNull, sql } from 'drizzle-orm'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { invitations, directInvitations as invited, lists, members } from '../../store/tables.ts'
import { isInvitationValidSql } from '../access.ts'

/** Who receives live updates: the id of an account (a number) or of a guest link (a string). */
export type SubscriberId = number | string

interface VersionRow {
  subscriber: SubscriberId
  list: number
  version: number
}

/** An open invitation is watched like a list, under the negated id of its list. Its version never changes. */
export const isInvitation = ({ list }: { list: number }): boolean => list < 0

/** Returns the version of each list that one of the subscribers may read, and their invitations. */
export async function findReadableVersions(db: Db, subscribers: readonly SubscriberId[]): Promise<VersionRow[]> {
  const accountIds = padSqlParamsToPowerOfTwo(subscribers.filter(id => typeof id === 'number'))
  const linkIds = padSqlParamsToPowerOfTwo(subscribers.filter(id => typeof id === 'string'))
  return [
    ...(accountIds.length > 0 ? await findForAccounts(db, accountIds) : []),
    ...(linkIds.length > 0 ? await findForGuestLinks(db, linkIds) : [])
  ]
}

const findForAccounts = (db: Db, accountIds: number[]): PromiseLike<VersionRow[]> =>
  db
    .select({ subscriber: lists.ownerId, list: lists.id, version: lists.version })
    .from(lists)
    .where(and(inArray(lists.ownerId, accountIds), isNull(lists.removedAt)))
    .unionAll(
      db
        .select({ subscriber: members.accountId, list: lists.id, version: lists.version })
        .from(members)
        .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
        .where(inArray(members.accountId, accountIds))
    )
    .unionAll(
      db
        .select({ subscriber: invited.accountId, list: sql<number>`-${invited.listId}`, version: invited.listId })
        .from(invited)
        .where(
          and(inArray(invited.accountId, accountIds), eq(invited.status, 'open'), gt(invited.expiresAt, Date.now()))
        )
    )

const findForGuestLinks = (db: Db, linkIds: string[]): PromiseLike<VersionRow[]> =>
  db
    .select({ subscriber: invitations.id, list: lists.id, version: lists.version })
    .from(invitations)
    .innerJoin(lists, and(eq(lists.id, invitations.listId), isNull(lists.removedAt)))
    .where(and(inArray(invitations.id, linkIds), isInvitationValidSql(Date.now())))
