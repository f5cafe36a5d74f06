import { and, asc, count, desc, eq, gt, inArray, lte, or, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { loginFailures, mails } from '../store/tables.ts'

/** A queued mail. Times are milliseconds since the Unix epoch. */
export type QueuedMailRow = typeof mails.$inferSelect

/** A unit of a mailbox's rate limit. It is stored in `login_failures`, so it outlives the mail and its account. */
interface RateLimitSlot {
  id: string
  mailId: string
  takenAt: number
}

export interface MailQueueSummary {
  length: number
  /** When the oldest mail was queued, ignoring those that the rate limit has postponed; null if there is none. */
  oldestQueuedAt: number | null
}

/** Queries on `mails`, the outgoing mail queue that all web servers work on. */
export const mailQueueQueries = {
  /** Queues a mail. Idempotent. */
  async add(db: Db, mail: QueuedMailRow): Promise<void> {
    await db.insertIfAbsent(mails, mail)
  },

  async summarize(db: Db, now: number): Promise<MailQueueSummary> {
    const isDueOrTried = or(lte(mails.dueAt, now), gt(mails.tries, 0))
    const oldestQueuedAt = sql`min(case when ${isDueOrTried} then ${mails.queuedAt} end)`.mapWith(Number)
    const [summary] = await db.select({ length: count(), oldestQueuedAt }).from(mails)
    return summary ?? { length: 0, oldestQueuedAt: null }
  },

  /**
   * Lists the mails that are due. Among those due together, such as for the same slot, the oldest account comes first,
   * so that new accounts cannot starve it.
   */
  listDue: async (db: Db, now: number, limit: number): Promise<QueuedMailRow[]> =>
    db.select().from(mails).where(lte(mails.dueAt, now)).orderBy(asc(mails.dueAt), asc(mails.accountId)).limit(limit),

  /** Lists an account's mails of one kind that no server has claimed or tried, newest first. */
  listUntried: async (
    db: Db,
    { accountId, kind }: Pick<QueuedMailRow, 'accountId' | 'kind'>,
    limit: number
  ): Promise<QueuedMailRow[]> =>
    db
      .select()
      .from(mails)
      .where(and(eq(mails.accountId, accountId), eq(mails.kind, kind), eq(mails.tries, 0)))
      .orderBy(desc(mails.queuedAt))
      .limit(limit),

  /**
   * Reschedules a mail unless its due time has changed meanwhile, so that only one server can claim it. Returns whether
   * it did.
   */
  async reschedule(
    db: Db,
    mail: QueuedMailRow,
    { dueAt, tries }: Pick<QueuedMailRow, 'dueAt' | 'tries'>
  ): Promise<boolean> {
    const isUnchanged = and(eq(mails.id, mail.id), eq(mails.dueAt, mail.dueAt))
    return (await db.update(mails).set({ dueAt, tries }).where(isUnchanged)).affectedRows > 0
  },

  async remove(db: Db, id: string): Promise<void> {
    await db.delete(mails).where(eq(mails.id, id))
  },

  findSlots: async (db: Db, ids: string[]): Promise<RateLimitSlot[]> =>
    db
      .select({ id: loginFailures.id, mailId: loginFailures.subject, takenAt: loginFailures.failedAt })
      .from(loginFailures)
      .where(inArray(loginFailures.id, ids)),

  /**
   * Takes a slot if it still matches `expected`, where undefined means that it had no row. Returns false if another
   * mail took it first.
   */
  async takeSlot(
    db: Db,
    { id, mailId, takenAt }: RateLimitSlot,
    expected: RateLimitSlot | undefined
  ): Promise<boolean> {
    const values = { subject: mailId, failedAt: takenAt }
    if (expected) {
      const isUnchanged = and(eq(loginFailures.id, id), eq(loginFailures.failedAt, expected.takenAt))
      if ((await db.update(loginFailures).set(values).where(isUnchanged)).affectedRows > 0) return true
    }
    // Insert after a failed update too, because pruning may have deleted the expired row.
    return (await db.insertIfAbsent(loginFailures, { id, ...values })).affectedRows > 0
  }
}
