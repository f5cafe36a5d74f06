import { and, desc, eq, gt, ne, sql } from 'drizzle-orm'
import { type Db, defineCachedQuery } from '../../store/db.ts'
import { accounts, sessions } from '../../store/tables.ts'

/** Times are milliseconds since 1970. */
type SessionRow = typeof sessions.$inferSelect

/** A session, and whose it is. */
interface LiveSession {
  accountId: number
  name: string
  email: string
  createdAt: number
  lastSeenAt: number
  madeOn: string
}

export type SessionQueries = ReturnType<typeof createSessionQueries>

/** `sessions`: who is signed in, under a hash of the id in the cookie. */
export function createSessionQueries() {
  // On every request of someone signed in; it brings the account along.
  const selectLive = defineCachedQuery(db =>
    db
      .select({
        accountId: sessions.accountId,
        name: accounts.name,
        email: accounts.email,
        createdAt: sessions.createdAt,
        lastSeenAt: sessions.lastSeenAt,
        madeOn: sessions.madeOn
      })
      .from(sessions)
      .innerJoin(accounts, eq(accounts.id, sessions.accountId))
      .where(and(eq(sessions.idHash, sql.placeholder('idHash')), gt(sessions.expiresAt, sql.placeholder('now'))))
  )

  return {
    /** Undefined when there is none, or it has expired. */
    async findLive(db: Db, idHash: string, now: number): Promise<LiveSession | undefined> {
      const [row] = (await selectLive(db, { idHash, now })) as [number, string, string, number, number, string][]
      if (!row) return undefined
      const [accountId, name, email, createdAt, lastSeenAt, madeOn] = row
      return { accountId, name, email, createdAt, lastSeenAt, madeOn }
    },

    /** @throws an error with verdict `duplicate` when it was added already */
    async add(db: Db, session: SessionRow): Promise<void> {
      await db.insert(sessions).values(session)
    },

    async touch(db: Db, idHash: string, lastSeenAt: number, expiresAt: number): Promise<void> {
      await db.update(sessions).set({ lastSeenAt, expiresAt }).where(eq(sessions.idHash, idHash))
    },

    async remove(db: Db, idHash: string): Promise<void> {
      await db.delete(sessions).where(eq(sessions.idHash, idHash))
    },

    /** Ends an account's sessions, all or all but one; how many. */
    async removeAll(db: Db, accountId: number, exceptHash?: string): Promise<number> {
      const isOther = exceptHash === undefined ? undefined : ne(sessions.idHash, exceptHash)
      return (await db.delete(sessions).where(and(eq(sessions.accountId, accountId), isOther))).affectedRows
    },

    /** An account's live sessions, the one seen last first, at most 100. */
    list: async (db: Db, accountId: number, now: number): Promise<SessionRow[]> =>
      db
        .select()
        .from(sessions)
        .where(and(eq(sessions.accountId, accountId), gt(sessions.expiresAt, now)))
        .orderBy(desc(sessions.lastSeenAt))
        .limit(100)
  }
}
