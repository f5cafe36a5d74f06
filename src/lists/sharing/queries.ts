import { and, asc, count, desc, eq, getTableColumns, gt, inArray, isNull, or, type Placeholder, sql } from 'drizzle-orm'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import {
  accounts,
  directInvitations,
  invitations,
  type ListRole,
  lists,
  type MemberRole,
  members
} from '../../store/tables.ts'
import {
  createOwnerListAccess,
  isFirstListId,
  isInvitationValidSql,
  type ListAccess,
  type ListId,
  type ListRef,
  matchesListSql
} from '../access.ts'
import { selectMemberHistoryStart, selectOwnerHistoryStart } from '../history-start.ts'

export type InvitationRow = typeof invitations.$inferSelect

/** An invitation with its list and that list's owner. */
export interface InvitationWithListAndOwner extends InvitationRow {
  /** The list's name; empty for an unnamed first list. */
  list: string
  /** False if the list was deleted. */
  listExists: boolean
  ownerId: number
  /** The name of the list's owner. */
  owner: string
}

/** A user with access to a list: its owner or a member. */
export interface ListMember {
  id: number
  name: string
  role: ListRole
}

const isMember = (listId: number | typeof lists.id, accountId: number | Placeholder) =>
  and(eq(members.listId, listId), eq(members.accountId, accountId))

const selectRole = definePrebuiltSqlQuery(db =>
  db
    .select({
      ownerId: lists.ownerId,
      owner: accounts.name,
      role: members.role,
      historyStart:
        sql`case when ${members.role} is null then ${selectOwnerHistoryStart(db)} else ${selectMemberHistoryStart(db)} end`.mapWith(
          Number
        )
    })
    .from(lists)
    .innerJoin(accounts, eq(accounts.id, lists.ownerId))
    .leftJoin(members, isMember(lists.id, sql.placeholder('accountId')))
    .where(eq(lists.id, sql.placeholder('listId')))
)

/** Selects a row for each member, valid link and open invitation of these lists. */
function selectGrants(db: Db, listIds: number[], now: number) {
  const isPending = and(eq(directInvitations.status, 'open'), gt(directInvitations.expiresAt, now))
  const joined = db.select({ listId: members.listId }).from(members).where(inArray(members.listId, listIds))
  const linked = db
    .select({ listId: invitations.listId })
    .from(invitations)
    .where(and(inArray(invitations.listId, listIds), isInvitationValidSql(now)))
  const invited = db
    .select({ listId: directInvitations.listId })
    .from(directInvitations)
    .where(and(inArray(directInvitations.listId, listIds), isPending))
  return joined.unionAll(linked).unionAll(invited)
}

/** Queries for the tables `list_members` and `invitations`. */
export const memberQueries = {
  /** Returns a list's numeric id. Undefined if the list does not exist, or is a first list that has no row yet. */
  async findListId(db: Db, list: ListRef): Promise<number | undefined> {
    const [found] = await db.select({ id: lists.id }).from(lists).where(matchesListSql(list))
    return found?.id
  },

  /**
   * Returns a list's owner and the account's role on it. Undefined if the list does not exist or the account has no
   * access.
   */
  async findAccess(
    db: Db,
    listId: number,
    accountId: number
  ): Promise<Pick<ListAccess, 'ownerId' | 'role' | 'owner' | 'historyStart'> | undefined> {
    const [found] = await selectRole(db, { listId, accountId })
    if (!found) return undefined
    const { ownerId, owner, role, historyStart } = found
    if (ownerId === accountId) return { ownerId, role: 'owner', historyStart }
    return role === null ? undefined : { ownerId, owner, role, historyStart }
  },

  /**
   * Returns an account's access to a list. A missing or inaccessible list is treated as the account's own, so that the
   * later query or transaction finds nothing.
   */
  async resolveAccess(db: Db, accountId: number, id: ListId): Promise<ListAccess> {
    if (isFirstListId(id)) return createOwnerListAccess(accountId, id)
    return {
      ...createOwnerListAccess(accountId, id),
      ...((await memberQueries.findAccess(db, id, accountId)) ?? { isForeign: true })
    }
  },

  /** Returns a list's owner, then its members in the order in which they joined. */
  async findByList(db: Db, listId: number): Promise<ListMember[]> {
    const [owner] = await db
      .select({ id: accounts.id, name: accounts.name })
      .from(lists)
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(eq(lists.id, listId))
    const memberRows = await db
      .select({ id: accounts.id, name: accounts.name, role: members.role })
      .from(members)
      .innerJoin(accounts, eq(accounts.id, members.accountId))
      .where(eq(members.listId, listId))
      .orderBy(asc(members.joinedAt), asc(members.accountId))
    return [...(owner ? [{ ...owner, role: 'owner' as const }] : []), ...memberRows]
  },

  /** Returns the ids of the members who see less of a list's past than its owner. */
  async findWithoutHistory(db: Db, list: ListAccess): Promise<number[]> {
    const rows = await db
      .select({ id: members.accountId })
      .from(lists)
      .innerJoin(members, eq(members.listId, lists.id))
      .where(and(matchesListSql(list), gt(selectMemberHistoryStart(db), list.historyStart)))
    return rows.map(({ id }) => id)
  },

  /** Returns the names of the members of these lists, without the owners. */
  async findNames(db: Db, listIds: readonly number[]): Promise<{ listId: number; id: number; name: string }[]> {
    if (listIds.length === 0) return []
    return db
      .select({ listId: members.listId, id: accounts.id, name: accounts.name })
      .from(members)
      .innerJoin(accounts, eq(accounts.id, members.accountId))
      .where(inArray(members.listId, padSqlParamsToPowerOfTwo(listIds)))
      .orderBy(asc(members.joinedAt), asc(members.accountId))
  },

  /**
   * Returns the ids of those lists that someone besides the owner can see, or has a valid link or invitation to. Every
   * decision about privacy rests on this definition.
   */
  async findVisibleToOthers(db: Db, listIds: readonly number[]): Promise<Set<number>> {
    if (listIds.length === 0) return new Set()
    const grants = await selectGrants(db, padSqlParamsToPowerOfTwo(listIds), Date.now())
    return new Set(grants.map(({ listId }) => listId))
  },

  /** Applies `findVisibleToOthers` to one list. An actor other than the owner needs no query. */
  async isVisibleToOthers(db: Db, list: { id: number; ownerId: number }, actorId: number): Promise<boolean> {
    return actorId !== list.ownerId || (await memberQueries.findVisibleToOthers(db, [list.id])).has(list.id)
  },

  async count(tx: Db, listId: number): Promise<number> {
    const [row] = await tx.select({ n: count() }).from(members).where(eq(members.listId, listId))
    return row?.n ?? 0
  },

  async add(tx: Db, row: typeof members.$inferSelect): Promise<void> {
    await tx.insertIfAbsent(members, row)
  },

  async findMemberRole(tx: Db, listId: number, accountId: number): Promise<MemberRole | undefined> {
    const [found] = await tx.select({ role: members.role }).from(members).where(isMember(listId, accountId))
    return found?.role
  },

  /** Maps each shared list of an account to its next owner: the earliest writer, or else the earliest reader. */
  async findHeirs(db: Db, ownerId: number): Promise<Map<number, number>> {
    const rows = await db
      .select({ listId: members.listId, accountId: members.accountId })
      .from(members)
      .innerJoin(lists, eq(lists.id, members.listId))
      .where(and(eq(lists.ownerId, ownerId), isNull(lists.removedAt)))
      .orderBy(desc(members.role), asc(members.joinedAt), asc(members.accountId))
    return new Map(rows.toReversed().map(({ listId, accountId }) => [listId, accountId]))
  },

  async setRole(tx: Db, listId: number, accountId: number, role: MemberRole): Promise<void> {
    await tx.update(members).set({ role }).where(isMember(listId, accountId))
  },

  async setHistoryStart(tx: Db, listId: number, accountId: number, historyStart: number): Promise<void> {
    await tx.update(members).set({ historyStart }).where(isMember(listId, accountId))
  },

  async remove(tx: Db, listId: number, accountId: number): Promise<void> {
    await tx.delete(members).where(isMember(listId, accountId))
  },

  /** Returns a list's valid links, newest first. */
  findValidInvitations: async (db: Db, listId: number, now: number): Promise<InvitationRow[]> =>
    db
      .select()
      .from(invitations)
      .where(and(eq(invitations.listId, listId), isInvitationValidSql(now)))
      .orderBy(desc(invitations.createdAt)),

  /**
   * Inserts an invitation or guest link.
   * @throws a duplicate-key error if its id is taken
   */
  async addInvitation(db: Db, row: InvitationRow): Promise<void> {
    await db.insert(invitations).values(row)
  },

  /**
   * Finds a link by the hash of its token.
   * @param isGuest 1 finds only guest links, which cannot be used to join; 0 finds only invitations, which do not show
   * the list
   */
  async findInvitation(db: Db, hash: string, isGuest: 0 | 1): Promise<InvitationWithListAndOwner | undefined> {
    const [found] = await db
      .select({
        ...getTableColumns(invitations),
        list: lists.name,
        listExists: isNull(lists.removedAt).mapWith(Boolean),
        ownerId: lists.ownerId,
        owner: accounts.name
      })
      .from(invitations)
      .innerJoin(lists, eq(lists.id, invitations.listId))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(and(eq(invitations.hash, hash), eq(invitations.isGuest, isGuest)))
    return found
  },

  /** Marks a link as used. Returns false if it has been used up, revoked or has expired in the meantime. */
  markInvitationUsed: async (tx: Db, id: string, now: number): Promise<boolean> =>
    (
      await tx
        .update(invitations)
        .set({ usedAt: now })
        .where(and(eq(invitations.id, id), isInvitationValidSql(now)))
    ).affectedRows > 0,

  /** Records that an invitation has let somebody sign up. Returns false if it is no longer valid for that. */
  async markSignedUp(tx: Db, id: string, now: number): Promise<boolean> {
    const admitsAnother = or(eq(invitations.isReusable, 1), isNull(invitations.signedUpAt))
    const isValid = and(eq(invitations.id, id), isInvitationValidSql(now), admitsAnother)
    return (await tx.update(invitations).set({ signedUpAt: now }).where(isValid)).affectedRows > 0
  },

  /**
   * Revokes all valid links of a list.
   * @param role if given, revokes only the links that grant this role
   */
  revokeAll: async (tx: Db, listId: number, now: number, role?: MemberRole): Promise<void> => {
    await tx
      .update(invitations)
      .set({ revokedAt: now })
      .where(and(eq(invitations.listId, listId), isInvitationValidSql(now), role && eq(invitations.role, role)))
  },

  /** Names the owner as the maker of the list's links that have none, before the list gets another owner. */
  async setMissingLinkCreators(tx: Db, { id, ownerId }: { id: number; ownerId: number }): Promise<void> {
    await tx
      .update(invitations)
      .set({ createdBy: ownerId })
      .where(and(eq(invitations.listId, id), isNull(invitations.createdBy)))
  },

  /**
   * Revokes the valid links that an account made.
   * @param listId if given, revokes only those of this list
   */
  async revokeCreatedBy(tx: Db, accountId: number, now: number, listId?: number): Promise<void> {
    const isOfList = listId === undefined ? undefined : eq(invitations.listId, listId)
    await tx
      .update(invitations)
      .set({ revokedAt: now })
      .where(and(eq(invitations.createdBy, accountId), isOfList, isInvitationValidSql(now)))
  },

  /** Revokes a link. Returns whether it belonged to this list and was still valid. */
  revoke: async (db: Db, listId: number, id: string, now: number): Promise<boolean> =>
    (
      await db
        .update(invitations)
        .set({ revokedAt: now })
        .where(and(eq(invitations.id, id), eq(invitations.listId, listId), isInvitationValidSql(now)))
    ).affectedRows > 0
}
