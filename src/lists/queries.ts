import {
  and,
  asc,
  count,
  desc,
  eq,
  getTableColumns,
  gte,
  inArray,
  isNotNull,
  isNull,
  or,
  type SQL,
  sql
} from 'drizzle-orm'
import { type Db, padded } from '../store/db.ts'
import { lockAccount } from '../store/lock-account.ts'
import { accounts, items, lists, type MemberRole, members } from '../store/tables.ts'
import { isList, type ListRef, placeOfItems } from './access.ts'
import { type ListRow, type OpenList, withPlace } from './changes/list-writer.ts'

/** A list, and how much is on it. */
export interface CountedList extends ListRow {
  open: number
  done: number
}

const isRemoved = (accountId: number, id: number) =>
  and(eq(lists.id, id), eq(lists.ownerId, accountId), isNotNull(lists.removedAt))

/** Queries of `lists`. rows.ts has those that change an open list. */
export const listStore = {
  /** An account's lists, the first one first; that one only once it was written to. */
  async all(db: Db, accountId: number): Promise<CountedList[]> {
    const counts = db
      .select({ place: items.listId, n: count().as('n'), done: count(items.doneAt).as('done') })
      .from(items)
      .where(eq(items.accountId, accountId))
      .groupBy(items.listId)
      .as('counts')
    const rows = await db
      .select({ list: lists, n: counts.n, done: counts.done })
      .from(lists)
      .leftJoin(counts, eq(counts.place, placeOfItems))
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
      .orderBy(isNull(lists.firstOf), asc(lists.id))
    return rows.map(({ list, n, done }) => ({ ...list, open: (n ?? 0) - (done ?? 0), done: done ?? 0 }))
  },

  /** The lists that others share with an account. */
  shared: async (db: Db, accountId: number): Promise<(CountedList & { role: MemberRole; owner: string })[]> =>
    db
      .select({ ...countedColumns(db), role: members.role, owner: accounts.name })
      .from(lists)
      .innerJoin(members, and(eq(members.listId, lists.id), eq(members.accountId, accountId)))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(isNull(lists.removedAt))
      .orderBy(asc(members.joinedAt), asc(lists.id)),

  /** The version of each list that one of these accounts may use. */
  versions: async (
    db: Db,
    accountIds: readonly number[]
  ): Promise<{ accountId: number; list: number; version: number }[]> => {
    const asked = padded(accountIds)
    return db
      .select({ accountId: lists.ownerId, list: lists.id, version: lists.version })
      .from(lists)
      .where(and(inArray(lists.ownerId, asked), isNull(lists.removedAt)))
      .unionAll(
        db
          .select({ accountId: members.accountId, list: lists.id, version: lists.version })
          .from(members)
          .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
          .where(inArray(members.accountId, asked))
      )
  },

  /** One that was not removed; undefined for the first list, too, until it was written to. */
  find: (db: Db, list: ListRef): Promise<CountedList | undefined> => findCounted(db, isList(list)),

  /** One by its number, removed or not. */
  findAny: (db: Db, accountId: number, listId: number): Promise<CountedList | undefined> =>
    findCounted(db, and(eq(lists.id, listId), eq(lists.ownerId, accountId))),

  /** Items of the first list while it has no row. */
  async countOfFirst(db: Db, accountId: number): Promise<number> {
    const isOnFirst = and(eq(items.accountId, accountId), eq(items.listId, 0))
    const [found] = await db.select({ n: count() }).from(items).where(isOnFirst)
    return found?.n ?? 0
  },

  /** Those that were removed since, the latest first. */
  removedSince: async (db: Db, accountId: number, since: number, limit: number): Promise<ListRow[]> =>
    db
      .select()
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), gte(lists.removedAt, since)))
      .orderBy(desc(lists.removedAt))
      .limit(limit),

  /** Counts an account's lists and those it deleted since a moment. Locks the account, so that the counts hold until the commit. */
  async count(tx: Db, accountId: number, deletedSince: number): Promise<{ present: number; deleted: number }> {
    await lockAccount(tx, accountId)
    const [{ all, deleted } = { all: 0, deleted: 0 }] = await tx
      .select({ all: count(), deleted: count(lists.removedAt) })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), or(isNull(lists.removedAt), gte(lists.removedAt, deletedSince))))
    return { present: all - deleted, deleted }
  },

  /** Counts the lists of others that an account is on, and locks the account. */
  async countJoined(tx: Db, accountId: number): Promise<number> {
    await lockAccount(tx, accountId)
    const [found] = await tx
      .select({ n: count() })
      .from(members)
      .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
      .where(eq(members.accountId, accountId))
    return found?.n ?? 0
  },

  /** A new list, which begins with its first change. */
  async add(
    tx: Db,
    { isTemplate, ...list }: Pick<ListRow, 'ownerId' | 'name' | 'version' | 'createdAt'> & { isTemplate: boolean }
  ): Promise<OpenList> {
    const row = { ...list, isTemplate: Number(isTemplate), firstOf: null, putAwayAt: null, removedAt: null }
    return withPlace({ ...row, id: await tx.insertReturningId(lists, row) })
  },

  /** A removed list, its version raised; undefined where there is none. */
  async openRemoved(tx: Db, accountId: number, id: number): Promise<OpenList | undefined> {
    const raised = { version: sql`${lists.version} + 1` }
    if ((await tx.update(lists).set(raised).where(isRemoved(accountId, id))).affectedRows === 0) return undefined
    const [list] = await tx.select().from(lists).where(isRemoved(accountId, id))
    return list && withPlace(list)
  }
}

async function findCounted(db: Db, condition: SQL | undefined): Promise<CountedList | undefined> {
  const [found] = await db.select(countedColumns(db)).from(lists).where(condition)
  return found
}

function countedColumns(db: Db) {
  const isHere = and(eq(items.accountId, lists.ownerId), eq(items.listId, placeOfItems))
  const countHere = (isWanted: SQL) =>
    sql`${db.select({ n: count() }).from(items).where(and(isHere, isWanted))}`.mapWith(Number)
  return {
    ...getTableColumns(lists),
    open: countHere(isNull(items.doneAt)),
    done: countHere(isNotNull(items.doneAt))
  }
}
