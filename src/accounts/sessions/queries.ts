import { and, desc, eq, gt, inArray, ne, sql } from 'drizzle-orm'
import { DAY_MS } from '../../shared/time.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { DbSession } from '../../store/db-session.ts'
import { definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { accounts, revokedSessions, sessions } from '../../store/tables.ts'

/** The highest SESSION_MAX_AGE_MS. A command may run with another setting than the server that issued a cookie. */
const MAX_COOKIE_AGE_MS = 400 * DAY_MS
const INSERT_BATCH_ROWS = 100

/** A row of `sessions`. Times are milliseconds since the Unix epoch. */
type SessionRow = typeof sessions.$inferSelect

/** An unexpired session with its account's name and e-mail address. */
interface LiveSession {
  accountId: number
  name: string
  email: string
  createdAt: number
  lastSeenAt: number
  madeOn: string
}

export type LoginSessionQueries = ReturnType<typeof createLoginSessionQueries>

/** Creates the queries on `sessions` and `revoked_sessions`, which store a login session under the hash of its id. */
export function createLoginSessionQueries() {
  // Runs on every signed-in request, so it loads the account in the same query.
  const selectLive = definePrebuiltSqlQuery(db =>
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
    /** Returns undefined if the session does not exist or has expired. */
    async findLive(db: Db, idHash: string, now: number): Promise<LiveSession | undefined> {
      const [session] = await selectLive(db, { idHash, now })
      return session
    },

    /** @throws a `duplicate` error if the session was already inserted */
    async add(db: Db, session: SessionRow): Promise<void> {
      await db.insert(sessions).values(session)
    },

    async touch(db: Db, idHash: string, lastSeenAt: number, expiresAt: number): Promise<void> {
      await db.update(sessions).set({ lastSeenAt, expiresAt }).where(eq(sessions.idHash, idHash))
    },

    /** Deletes a session that its own device has ended or replaced, so there is no revocation to report. */
    async remove(db: Db, idHash: string): Promise<void> {
      await db.delete(sessions).where(eq(sessions.idHash, idHash))
    },

    /**
     * Revokes an account's sessions, except the one with `exceptHash`, and returns how many it deleted. Starts a
     * transaction unless `db` is one.
     */
    removeAll(db: Db, accountId: number, exceptHash?: string): Promise<number> {
      const revoke = (tx: Db) => revokeSessions(tx, accountId, exceptHash)
      return db instanceof DbSession ? db.transaction(revoke) : revoke(db)
    },

    /** Returns those of the hashes whose sessions were revoked. */
    async findRevoked(db: Db, idHashes: readonly string[]): Promise<string[]> {
      const revoked: string[] = []
      for (const chunk of chunkSqlParams(idHashes)) {
        const rows = await db
          .select({ idHash: revokedSessions.idHash })
          .from(revokedSessions)
          .where(inArray(revokedSessions.idHash, padSqlParamsToPowerOfTwo(chunk)))
        revoked.push(...rows.map(({ idHash }) => idHash))
      }
      return revoked
    },

    /** Lists up to 100 of an account's unexpired sessions, the most recently used first. */
    list: async (db: Db, accountId: number, now: number): Promise<SessionRow[]> =>
      db
        .select()
        .from(sessions)
        .where(and(eq(sessions.accountId, accountId), gt(sessions.expiresAt, now)))
        .orderBy(desc(sessions.lastSeenAt))
        .limit(100)
  }
}

/** A session that has already expired is only deleted, as it would have been if pruning had come first. */
async function revokeSessions(tx: Db, accountId: number, exceptHash: string | undefined): Promise<number> {
  const isOther = exceptHash === undefined ? undefined : ne(sessions.idHash, exceptHash)
  const isChosen = and(eq(sessions.accountId, accountId), isOther)
  const now = Date.now()
  const chosen = await tx.forUpdate(
    tx.select({ idHash: sessions.idHash, expiresAt: sessions.expiresAt }).from(sessions).where(isChosen)
  )
  const expiresAt = now + MAX_COOKIE_AGE_MS
  const rows = chosen.filter(session => session.expiresAt > now).map(({ idHash }) => ({ idHash, expiresAt }))
  for (const batch of chunkSqlParams(rows, INSERT_BATCH_ROWS))
    await tx.buildUpsert(revokedSessions, batch, [revokedSessions.idHash], { expiresAt })
  return (await tx.delete(sessions).where(isChosen)).affectedRows
}
