import { and, asc, eq, isNotNull, isNull, or, type Placeholder } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { lastLists, lists, members } from '../../store/tables.ts'
import type { ListId } from '../access.ts'

const isActive = and(isNull(lists.removedAt), isNull(lists.putAwayAt), eq(lists.isTemplate, 0))

/** Builds a subquery for the id of the list that an account used last, which may no longer be accessible. */
export const selectLastListId = (db: Db, accountId: Placeholder) =>
  db.select({ id: lastLists.listId }).from(lastLists).where(eq(lastLists.accountId, accountId))

/** Queries for the table `last_lists`. */
export const lastListQueries = {
  /** Finds the list that an account used last, unless it is deleted, archived, a template or no longer shared with the account. */
  async find(db: Db, accountId: number): Promise<ListId | undefined> {
    const isAccessible = and(isActive, or(eq(lists.ownerId, accountId), isNotNull(members.role)))
    const [found] = await db
      .select({ id: lastLists.listId, firstOf: lists.firstOf })
      .from(lastLists)
      .leftJoin(lists, eq(lists.id, lastLists.listId))
      .leftJoin(members, and(eq(members.listId, lastLists.listId), eq(members.accountId, accountId)))
      .where(and(eq(lastLists.accountId, accountId), or(eq(lastLists.listId, 0), isAccessible)))
    return found && (found.id === 0 || found.firstOf === accountId ? 'first' : found.id)
  },

  /** Finds the id of the list that an account joined first, among those that are in use for shopping. */
  async findFirstJoined(db: Db, accountId: number): Promise<number | undefined> {
    const [found] = await db
      .select({ id: lists.id })
      .from(members)
      .innerJoin(lists, eq(lists.id, members.listId))
      .where(and(eq(members.accountId, accountId), isActive))
      .orderBy(asc(members.joinedAt), asc(members.listId))
      .limit(1)
    return found?.id
  },

  /** Finds the oldest list of an account's own that is in use for shopping. That is its first list, unless that is a template. */
  async findOldestOwned(db: Db, accountId: number): Promise<ListId | undefined> {
    const owned = await db
      .select({ id: lists.id, firstOf: lists.firstOf, isTemplate: lists.isTemplate })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt), isNull(lists.putAwayAt)))
      .orderBy(asc(lists.id))
    if (!owned.some(({ firstOf, isTemplate }) => firstOf !== null && isTemplate)) return 'first'
    return owned.find(({ isTemplate }) => !isTemplate)?.id
  },

  async set(db: Db, accountId: number, listId: number): Promise<void> {
    // Inserting first avoids the gap lock that MariaDB takes for an update of a missing row.
    await db.insertIfAbsent(lastLists, { accountId, listId })
    await db.update(lastLists).set({ listId }).where(eq(lastLists.accountId, accountId))
  }
}
