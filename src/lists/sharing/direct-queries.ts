import {
  aliasedTable,
  and,
  desc,
  eq,
  getTableColumns,
  gt,
  isNull,
  max,
  ne,
  type Placeholder,
  type SQL
} from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { accounts, directInvitations, lists, members } from '../../store/tables.ts'

export type DirectInvitationRow = typeof directInvitations.$inferSelect

/** An invitation as its invitee sees it. */
export interface ReceivedInvitation extends DirectInvitationRow {
  /** The list's name; empty for an unnamed first list. */
  list: string
  ownerId: number
  /** The name of the list's owner. */
  owner: string
}

/** A user with whom an account shares a list. */
export interface Contact {
  id: number
  name: string
}

const isOpen = eq(directInvitations.status, 'open')
const isUnexpired = (now: number) => gt(directInvitations.expiresAt, now)
const isFor = (listId: number, accountId: number) =>
  and(eq(directInvitations.listId, listId), eq(directInvitations.accountId, accountId))

/** Builds a subquery for the time at which the last of an account's open invitations expires. */
export const selectLatestInvitationExpiry = (db: Db, accountId: Placeholder) =>
  db
    .select({ at: max(directInvitations.expiresAt) })
    .from(directInvitations)
    .where(and(eq(directInvitations.accountId, accountId), isOpen))

const selectReceived = (db: Db, accountId: number, condition: SQL | undefined) =>
  db
    .select({ ...getTableColumns(directInvitations), list: lists.name, ownerId: lists.ownerId, owner: accounts.name })
    .from(directInvitations)
    .innerJoin(lists, and(eq(lists.id, directInvitations.listId), isNull(lists.removedAt)))
    .innerJoin(accounts, eq(accounts.id, lists.ownerId))
    .where(and(eq(directInvitations.accountId, accountId), condition))

/** Queries for the table `direct_invitations`, and for the users who can be invited. */
export const directInvitationQueries = {
  /** Returns the owners and members of the lists that an account owns or is a member of, without the account itself. */
  async findContacts(db: Db, accountId: number): Promise<Contact[]> {
    const contact = { id: accounts.id, name: accounts.name }
    const own = aliasedTable(members, 'own')
    const isJoined = and(eq(own.accountId, accountId), isNull(lists.removedAt))
    return db
      .select(contact)
      .from(lists)
      .innerJoin(members, eq(members.listId, lists.id))
      .innerJoin(accounts, eq(accounts.id, members.accountId))
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
      .union(
        db
          .select(contact)
          .from(own)
          .innerJoin(lists, eq(lists.id, own.listId))
          .innerJoin(accounts, eq(accounts.id, lists.ownerId))
          .where(isJoined)
      )
      .union(
        db
          .select(contact)
          .from(own)
          .innerJoin(lists, eq(lists.id, own.listId))
          .innerJoin(members, and(eq(members.listId, own.listId), ne(members.accountId, accountId)))
          .innerJoin(accounts, eq(accounts.id, members.accountId))
          .where(isJoined)
      )
  },

  /** Returns a list's unexpired invitations in any status, each with its invitee's name. */
  findByList: async (db: Db, listId: number, now: number): Promise<(DirectInvitationRow & { name: string })[]> =>
    db
      .select({ ...getTableColumns(directInvitations), name: accounts.name })
      .from(directInvitations)
      .innerJoin(accounts, eq(accounts.id, directInvitations.accountId))
      .where(and(eq(directInvitations.listId, listId), isUnexpired(now))),

  /** Returns the invitations that an account can accept, newest first. */
  findOpenReceived: async (db: Db, accountId: number, now: number, limit: number): Promise<ReceivedInvitation[]> =>
    selectReceived(db, accountId, and(isOpen, isUnexpired(now)))
      .orderBy(desc(directInvitations.createdAt))
      .limit(limit),

  /** Finds one of an account's invitations in any status. Returns undefined if its list was deleted. */
  findReceived: async (db: Db, accountId: number, id: string): Promise<ReceivedInvitation | undefined> =>
    (await selectReceived(db, accountId, eq(directInvitations.id, id)))[0],

  /** Inserts an invitation in place of any earlier one for its list and account. The list must be locked. */
  async replace(tx: Db, row: DirectInvitationRow): Promise<void> {
    await tx.insertIfAbsent(directInvitations, row)
    await tx.update(directInvitations).set(row).where(isFor(row.listId, row.accountId))
  },

  /** Ends an invitation. Returns whether it was open and unexpired. */
  async end(
    db: Db,
    { listId, accountId, id }: Pick<DirectInvitationRow, 'listId' | 'accountId' | 'id'>,
    status: 'declined' | 'closed',
    now: number
  ): Promise<boolean> {
    const isValid = and(isFor(listId, accountId), eq(directInvitations.id, id), isOpen, isUnexpired(now))
    return (await db.update(directInvitations).set({ status }).where(isValid)).affectedRows > 0
  },

  /**
   * Closes a list's open invitations.
   * @param accountId if given, closes only this account's
   */
  async closeAll(tx: Db, listId: number, accountId?: number): Promise<void> {
    const isAffected = accountId === undefined ? eq(directInvitations.listId, listId) : isFor(listId, accountId)
    await tx.update(directInvitations).set({ status: 'closed' }).where(and(isAffected, isOpen))
  }
}
