import {
  aliasedTable,
  and,
  asc,
  between,
  count,
  eq,
  exists,
  gt,
  inArray,
  isNotNull,
  isNull,
  lt,
  lte,
  ne,
  notExists,
  notInArray,
  or,
  sql
} from 'drizzle-orm'
import { ADDING_KINDS } from '../../lists/changes/diff.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { accounts, changes, lists, members, pushCursors, pushMessages, pushSubscriptions } from '../../store/tables.ts'

export type PushMessageRow = typeof pushMessages.$inferSelect

const INSERT_BATCH_ROWS = 100

/** The first addition to a list that has not been notified. */
export interface Burst {
  listId: number
  version: number
  at: number
}

export interface NotifiedList {
  id: number
  ownerId: number
  firstOf: number | null
  name: string
  version: number
  /** The owner's name. */
  owner: string
}

/** Queries on `push_cursors` and `push_messages`, which all web servers work on. */
export const pushQueueQueries = {
  /** Finds the lists with additions in a period that are past the list's cursor, and that another user could be told of. */
  async findBursts(db: Db, period: { from: number; to: number }, limit: number): Promise<Burst[]> {
    // Scalar subqueries, because PostgreSQL would read all lists and cursors for a join.
    const ownerId = sql`${db
      .select({ id: lists.ownerId })
      .from(lists)
      .where(and(eq(lists.id, changes.listId), isNull(lists.removedAt)))}`
    const cursor = db
      .select({ version: pushCursors.version })
      .from(pushCursors)
      .where(eq(pushCursors.listId, changes.listId))
    const { accountId: subscriber, id, createdAt } = pushSubscriptions
    const couldBeTold = and(ne(subscriber, changes.accountId), lte(createdAt, changes.at))
    const ofOwner = db
      .select({ id })
      .from(pushSubscriptions)
      .where(and(eq(subscriber, ownerId), couldBeTold))
    const ofMember = db
      .select({ id })
      .from(members)
      .innerJoin(pushSubscriptions, eq(subscriber, members.accountId))
      .where(and(eq(members.listId, changes.listId), couldBeTold))
    return db
      .select({
        listId: changes.listId,
        version: sql`min(${changes.version})`.mapWith(Number),
        at: sql`min(${changes.at})`.mapWith(Number)
      })
      .from(changes)
      .where(
        and(
          between(changes.at, period.from, period.to),
          inArray(changes.kind, ADDING_KINDS),
          isNull(changes.undoneBy),
          gt(changes.version, sql`coalesce(${cursor}, 0)`),
          isNotNull(ownerId),
          or(exists(ofOwner), exists(ofMember))
        )
      )
      .groupBy(changes.listId)
      .limit(limit)
  },

  /** Returns undefined for a deleted list. */
  async findList(db: Db, listId: number): Promise<NotifiedList | undefined> {
    const { id, ownerId, firstOf, name, version } = lists
    const [list] = await db
      .select({ id, ownerId, firstOf, name, version, owner: accounts.name })
      .from(lists)
      .innerJoin(accounts, eq(accounts.id, ownerId))
      .where(and(eq(id, listId), isNull(lists.removedAt)))
    return list
  },

  /** Returns 0 for a list that was never notified. */
  async findCursor(db: Db, listId: number): Promise<number> {
    const [cursor] = await db.select().from(pushCursors).where(eq(pushCursors.listId, listId))
    return cursor?.version ?? 0
  },

  /** Moves a list's cursor unless another server has moved it meanwhile. Returns whether it did. */
  async moveCursor(tx: Db, listId: number, from: number, to: number): Promise<boolean> {
    const isUnchanged = and(eq(pushCursors.listId, listId), eq(pushCursors.version, from))
    const { affectedRows } = await (from === 0
      ? tx.insertIfAbsent(pushCursors, { listId, version: to })
      : tx.update(pushCursors).set({ version: to }).where(isUnchanged))
    return affectedRows > 0
  },

  async add(tx: Db, messages: readonly PushMessageRow[]): Promise<void> {
    for (const rows of chunkSqlParams(messages, INSERT_BATCH_ROWS)) await tx.insert(pushMessages).values(rows)
  },

  /**
   * Lists each subscription's oldest message, if it is due and none of the others is being sent or backs off. So a push
   * service gets one request at a time for a device, and one device's backlog does not hide the others' messages.
   */
  async listDue(
    db: Db,
    now: number,
    limit: number,
    exceptAccountIds: readonly number[] = []
  ): Promise<PushMessageRow[]> {
    const { id, accountId, subscriptionId, at, dueAt } = pushMessages
    const other = aliasedTable(pushMessages, 'other')
    const isOlder = or(lt(other.at, at), and(eq(other.at, at), lt(other.id, id)))
    const blocking = db
      .select({ id: other.id })
      .from(other)
      .where(and(eq(other.subscriptionId, subscriptionId), or(gt(other.dueAt, now), isOlder)))
    return db
      .select()
      .from(pushMessages)
      .where(
        and(lte(dueAt, now), notInArray(accountId, padSqlParamsToPowerOfTwo(exceptAccountIds)), notExists(blocking))
      )
      .orderBy(asc(dueAt))
      .limit(limit)
  },

  async count(db: Db): Promise<number> {
    const [found] = await db.select({ n: count() }).from(pushMessages)
    return found?.n ?? 0
  },

  /**
   * Reschedules a message unless its due time has changed meanwhile, so that only one server can claim it. Returns
   * whether it did.
   */
  async reschedule(
    db: Db,
    message: PushMessageRow,
    { dueAt, tries }: Pick<PushMessageRow, 'dueAt' | 'tries'>
  ): Promise<boolean> {
    const isUnchanged = and(eq(pushMessages.id, message.id), eq(pushMessages.dueAt, message.dueAt))
    return (await db.update(pushMessages).set({ dueAt, tries }).where(isUnchanged)).affectedRows > 0
  },

  async remove(db: Db, id: string): Promise<void> {
    await db.delete(pushMessages).where(eq(pushMessages.id, id))
  }
}
