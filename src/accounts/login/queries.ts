import { and, desc, eq, gt, inArray, lte } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { loginFailures } from '../../store/tables.ts'

/** Times are milliseconds since 1970. */
export type LoginFailure = typeof loginFailures.$inferSelect

/** `login_failures`: a row a failure and subject. */
export const loginFailureQueries = {
  /** The failures of one or two subjects in a span of time, the latest first, at most `limit` in all. */
  listRecent: async (
    db: Db,
    subjects: readonly [string, string?],
    { since, until }: { since: number; until: number },
    limit: number
  ): Promise<LoginFailure[]> => {
    const { subject, failedAt } = loginFailures
    return db
      .select()
      .from(loginFailures)
      .where(
        and(inArray(subject, [subjects[0], subjects[1] ?? subjects[0]]), gt(failedAt, since), lte(failedAt, until))
      )
      .orderBy(desc(failedAt))
      .limit(limit)
  },

  /** @throws an error with verdict `duplicate` when this very row was added already */
  async add(db: Db, failure: LoginFailure): Promise<void> {
    await db.insert(loginFailures).values(failure)
  },

  async removeAll(db: Db, subject: string): Promise<void> {
    await db.delete(loginFailures).where(eq(loginFailures.subject, subject))
  }
}
