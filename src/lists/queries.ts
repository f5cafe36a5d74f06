import { and, asc, count, desc, eq, getTableColumns, gt, gte, isNotNull, isNull, or, type SQL, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { lockAccountRow } from '../store/lock-account.ts'
import { accounts, items, lists, type MemberRole, members } from '../store/tables.ts'
import { itemListIdSql, type ListRef, matchesListSql } from './access.ts'
import { type ListRow, type LockedList, toLockedList } from './changes/rows.ts'

/** A list row with its numbers of unticked (`open`) and ticked (`done`) items. */
export interface ListRowWithItemCounts extends ListRow {
  open: number
  done: number
  /** How many of the unticked items are under *Later*. */
  later: number
}

const isLater = () => and(isNull(items.doneAt), gt(items.snoozedUntil, Date.now()))

interface NewList extends Pick<ListRow, 'ownerId' | 'name' | 'version' | 'createdAt'> {
  isTemplate: boolean
  currency?: string | undefined
  putAwayAt?: number | null
}

const isRemoved = (accountId: number, id: number) =>
  and(eq(lists.id, id), eq(lists.ownerId, accountId), isNotNull(lists.removedAt))

/** Queries for the `lists` table. Writes to a locked list are in `listWriter`. */
export const listQueries = {
  /** Returns an account's own lists, starting with its first list if that has a row. */
  async findOwned(db: Db, accountId: number): Promise<ListRowWithItemCounts[]> {
    const counts = db
      .select({
        place: items.listId,
        n: count().as('n'),
        done: count(items.doneAt).as('done'),
        later: count(sql`case when ${isLater()} then 1 end`).as('later')
      })
      .from(items)
      .where(eq(items.accountId, accountId))
      .groupBy(items.listId)
      .as('counts')
    const rows = await db
      .select({ list: lists, n: counts.n, done: counts.done, later: counts.later })
      .from(lists)
      .leftJoin(counts, eq(counts.place, itemListIdSql))
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
      .orderBy(isNull(lists.firstOf), asc(lists.id))
    return rows.map(({ list, n, done, later }) => ({
      ...list,
      open: (n ?? 0) - (done ?? 0),
      done: done ?? 0,
      later: later ?? 0
    }))
  },

  /** Returns the lists that other users share with an account. */
  findShared: async (
    db: Db,
    accountId: number
  ): Promise<(ListRowWithItemCounts & { role: MemberRole; owner: string })[]> =>
    db
      .select({ ...columnsWithCounts(db), role: members.role, owner: accounts.name })
      .from(lists)
      .innerJoin(members, and(eq(members.listId, lists.id), eq(members.accountId, accountId)))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(isNull(lists.removedAt))
      .orderBy(asc(members.joinedAt), asc(lists.id)),

  /** Returns undefined for a deleted list, and for a first list that has no row yet. */
  find: (db: Db, list: ListRef): Promise<ListRowWithItemCounts | undefined> => findWithCounts(db, matchesListSql(list)),

  /** Finds an account's list by id, even if it is deleted. */
  findIncludingRemoved: (db: Db, accountId: number, listId: number): Promise<ListRowWithItemCounts | undefined> =>
    findWithCounts(db, and(eq(lists.id, listId), eq(lists.ownerId, accountId))),

  /** Counts the items of an account's first list, for use while that list has no row. */
  async countFirstListItems(db: Db, accountId: number): Promise<number> {
    const isOnFirst = and(eq(items.accountId, accountId), eq(items.listId, 0))
    const [found] = await db.select({ n: count() }).from(items).where(isOnFirst)
    return found?.n ?? 0
  },

  /** Returns the lists deleted since a time, latest first. */
  findRemovedSince: async (db: Db, accountId: number, since: number, limit: number): Promise<ListRow[]> =>
    db
      .select()
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), gte(lists.removedAt, since)))
      .orderBy(desc(lists.removedAt))
      .limit(limit),

  /**
   * Counts an account's lists and those it deleted since a time. Locks the account, so that the counts hold until the
   * commit.
   */
  async count(tx: Db, accountId: number, deletedSince: number): Promise<{ present: number; deleted: number }> {
    await lockAccountRow(tx, accountId)
    const [{ all, deleted } = { all: 0, deleted: 0 }] = await tx
      .select({ all: count(), deleted: count(lists.removedAt) })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), or(isNull(lists.removedAt), gte(lists.removedAt, deletedSince))))
    return { present: all - deleted, deleted }
  },

  /** Locks an account and counts the lists that it is a member of. */
  async countJoined(tx: Db, accountId: number): Promise<number> {
    await lockAccountRow(tx, accountId)
    const [found] = await tx
      .select({ n: count() })
      .from(members)
      .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
      .where(eq(members.accountId, accountId))
    return found?.n ?? 0
  },

  /** Inserts a list, and returns it ready for its first change. */
  async add(tx: Db, { isTemplate, currency = '', putAwayAt = null, ...list }: NewList): Promise<LockedList> {
    const row = {
      ...list,
      isTemplate: Number(isTemplate),
      hasAisles: 1,
      currency,
      firstOf: null,
      putAwayAt,
      removedAt: null,
      historyOwnerId: list.ownerId,
      ownerHistoryStart: 0,
      handedOverIn: null
    }
    return toLockedList({ ...row, id: await tx.insertReturningId(lists, row) })
  },

  /** Locks a deleted list by incrementing its version. Returns undefined if there is no such list. */
  async lockRemoved(tx: Db, accountId: number, id: number): Promise<LockedList | undefined> {
    const incremented = { version: sql`${lists.version} + 1` }
    if ((await tx.update(lists).set(incremented).where(isRemoved(accountId, id))).affectedRows === 0) return undefined
    const [list] = await tx.select().from(lists).where(isRemoved(accountId, id))
    return list && toLockedList(list)
  }
}

async function findWithCounts(db: Db, condition: SQL | undefined): Promise<ListRowWithItemCounts | undefined> {
  const [found] = await db.select(columnsWithCounts(db)).from(lists).where(condition)
  return found
}

function columnsWithCounts(db: Db) {
  const belongsToList = and(eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql))
  const countItems = (condition: SQL | undefined) =>
    sql`${db.select({ n: count() }).from(items).where(and(belongsToList, condition))}`.mapWith(Number)
  return {
    ...getTableColumns(lists),
    open: countItems(isNull(items.doneAt)),
    done: countItems(isNotNull(items.doneAt)),
    later: countItems(isLater())
  }
}
