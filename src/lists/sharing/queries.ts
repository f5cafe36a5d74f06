import { and, asc, count, desc, eq, getTableColumns, inArray, isNull, type Placeholder, sql } from 'drizzle-orm'
import { builtOnce, type Db, padded } from '../../store/db.ts'
import { accounts, invitations, lists, type MemberRole, members, type Role } from '../../store/tables.ts'
import { isFirst, isList, isOpenLink, type ListAccess, type ListId, type ListRef, ownList } from '../access.ts'

export type InvitationRow = typeof invitations.$inferSelect

/** An invitation with its list and that list's owner. */
export interface FoundInvitation extends InvitationRow {
  /** The list's name; empty for a first list that nobody named. */
  list: string
  /** Whether the list was not removed. */
  isThere: boolean
  ownerId: number
  /** The name of the list's owner. */
  owner: string
}

/** Somebody who uses a list. */
export interface Member {
  id: number
  name: string
  role: Role
}

const isMember = (listId: number | typeof lists.id, accountId: number | Placeholder) =>
  and(eq(members.listId, listId), eq(members.accountId, accountId))

const roles = builtOnce(db =>
  db
    .select({ ownerId: lists.ownerId, owner: accounts.name, role: members.role })
    .from(lists)
    .innerJoin(accounts, eq(accounts.id, lists.ownerId))
    .leftJoin(members, isMember(lists.id, sql.placeholder('accountId')))
    .where(eq(lists.id, sql.placeholder('listId')))
)

/** `list_members` and `invitations`. */
export const memberStore = {
  /** A list's number; undefined where there is no such list, and for a first one that was never written to. */
  async numberOf(db: Db, list: ListRef): Promise<number | undefined> {
    const [found] = await db.select({ id: lists.id }).from(lists).where(isList(list))
    return found?.id
  },

  /** Whose a list is, and what somebody may do with it; undefined for a stranger, and where there is none. */
  async roleOn(
    db: Db,
    listId: number,
    accountId: number
  ): Promise<Pick<ListAccess, 'ownerId' | 'role' | 'owner'> | undefined> {
    const [found] = await roles(db, { listId, accountId })
    if (!found) return undefined
    const [ownerId, owner, role] = found as [number, string, MemberRole | null]
    if (ownerId === accountId) return { ownerId, role: 'owner' }
    return role === null ? undefined : { ownerId, owner, role }
  },

  /**
   * A list as this account may use it. One that is not there, or not for them, is taken for one of their own: the query that
   * reads it, or the transaction that changes it, then finds nothing.
   */
  async accessTo(db: Db, accountId: number, id: ListId): Promise<ListAccess> {
    if (isFirst(id)) return ownList(accountId, id)
    return { ...ownList(accountId, id), ...((await memberStore.roleOn(db, id, accountId)) ?? { isForeign: true }) }
  },

  /** The people on a list: its owner, then the members in the order in which they joined. */
  async ofList(db: Db, listId: number): Promise<Member[]> {
    const [owner] = await db
      .select({ id: accounts.id, name: accounts.name })
      .from(lists)
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(eq(lists.id, listId))
    const others = await db
      .select({ id: accounts.id, name: accounts.name, role: members.role })
      .from(members)
      .innerJoin(accounts, eq(accounts.id, members.accountId))
      .where(eq(members.listId, listId))
      .orderBy(asc(members.joinedAt), asc(members.accountId))
    return [...(owner ? [{ ...owner, role: 'owner' as const }] : []), ...others]
  },

  /** The names of those who use each of these lists, its owner not counted. */
  async names(db: Db, listIds: readonly number[]): Promise<{ listId: number; id: number; name: string }[]> {
    if (listIds.length === 0) return []
    return db
      .select({ listId: members.listId, id: accounts.id, name: accounts.name })
      .from(members)
      .innerJoin(accounts, eq(accounts.id, members.accountId))
      .where(inArray(members.listId, padded(listIds)))
      .orderBy(asc(members.joinedAt), asc(members.accountId))
  },

  async count(tx: Db, listId: number): Promise<number> {
    const [row] = await tx.select({ n: count() }).from(members).where(eq(members.listId, listId))
    return row?.n ?? 0
  },

  async add(tx: Db, row: typeof members.$inferSelect): Promise<void> {
    await tx.insertNew(members, row)
  },

  async roleIn(tx: Db, listId: number, accountId: number): Promise<MemberRole | undefined> {
    const [found] = await tx.select({ role: members.role }).from(members).where(isMember(listId, accountId))
    return found?.role
  },

  /** Maps each shared list of an account to its next owner: the earliest writer, or else the earliest reader. */
  async heirs(db: Db, ownerId: number): Promise<Map<number, number>> {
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

  async remove(tx: Db, listId: number, accountId: number): Promise<void> {
    await tx.delete(members).where(isMember(listId, accountId))
  },

  /** Links that can still be used, the newest first. */
  openInvitations: async (db: Db, listId: number, now: number): Promise<InvitationRow[]> =>
    db
      .select()
      .from(invitations)
      .where(and(eq(invitations.listId, listId), isOpenLink(now)))
      .orderBy(desc(invitations.createdAt)),

  /** @throws an error with verdict `duplicate` when its id is taken */
  async addInvitation(db: Db, row: InvitationRow): Promise<void> {
    await db.insert(invitations).values(row)
  },

  /** @param isGuest 1: a guest's link, which invites nobody; 0: an invitation, which shows nothing */
  async findInvitation(db: Db, hash: string, isGuest: 0 | 1): Promise<FoundInvitation | undefined> {
    const [found] = await db
      .select({
        ...getTableColumns(invitations),
        list: lists.name,
        isThere: isNull(lists.removedAt).mapWith(Boolean),
        ownerId: lists.ownerId,
        owner: accounts.name
      })
      .from(invitations)
      .innerJoin(lists, eq(lists.id, invitations.listId))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(and(eq(invitations.hash, hash), eq(invitations.isGuest, isGuest)))
    return found
  },

  /** Marks a link as used. False if it was used up, revoked or expired meanwhile. */
  use: async (tx: Db, id: string, now: number): Promise<boolean> =>
    (
      await tx
        .update(invitations)
        .set({ usedAt: now })
        .where(and(eq(invitations.id, id), isOpenLink(now)))
    ).affectedRows > 0,

  /** Revokes all open links of a list. @param role revokes only the links that give this role */
  revokeAll: async (tx: Db, listId: number, now: number, role?: MemberRole): Promise<void> => {
    await tx
      .update(invitations)
      .set({ revokedAt: now })
      .where(and(eq(invitations.listId, listId), isOpenLink(now), role && eq(invitations.role, role)))
  },

  /** Revokes a link. Returns whether it belonged to this list and was still open. */
  revoke: async (db: Db, listId: number, id: string, now: number): Promise<boolean> =>
    (
      await db
        .update(invitations)
        .set({ revokedAt: now })
        .where(and(eq(invitations.id, id), eq(invitations.listId, listId), isOpenLink(now)))
    ).affectedRows > 0
}
