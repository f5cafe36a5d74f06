import { and, asc, desc, eq, gte, lt, max, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { servers } from '../store/tables.ts'

/** A web server's row in the `servers` table. Times are milliseconds since 1970. */
export type WebServerDetails = typeof servers.$inferSelect

const COMMON_COLUMNS = {
  id: servers.id,
  name: servers.name,
  address: servers.address,
  release: servers.release,
  seenAt: servers.seenAt
}
/** The part of that row which every schema version has. */
export type WebServerRow = Pick<WebServerDetails, keyof typeof COMMON_COLUMNS>

const MAX_SERVERS = 100
const LATEST_FIRST = [desc(servers.seenAt), asc(servers.id)]

/** Queries on the `servers` table, which lists the web servers that use this database. */
export const webServerQueries = {
  /**
   * Updates or inserts a server's row.
   * @throws an error of class `duplicate` if an earlier attempt inserted it
   */
  async heartbeat(db: Db, row: typeof servers.$inferInsert): Promise<void> {
    const { id, address, seenAt, fingerprints, rejectedFolder } = row
    const { affectedRows } = await db
      .update(servers)
      .set({ address, seenAt, fingerprints, rejectedFolder })
      .where(eq(servers.id, id))
    if (affectedRows === 0) await db.insert(servers).values(row)
  },

  /** Returns at most 100 servers with a heartbeat since the given time, the latest first. */
  findSeenSince: async (db: Db, since: number): Promise<WebServerRow[]> =>
    db
      .select(COMMON_COLUMNS)
      .from(servers)
      .where(gte(servers.seenAt, since))
      .orderBy(...LATEST_FIRST)
      .limit(MAX_SERVERS),

  /** Like `findSeenSince`, but needs this release's schema. */
  findDetailsSeenSince: async (db: Db, since: number): Promise<WebServerDetails[]> =>
    db
      .select()
      .from(servers)
      .where(gte(servers.seenAt, since))
      .orderBy(...LATEST_FIRST)
      .limit(MAX_SERVERS),

  /** Returns the latest row of each name whose last heartbeat lies between the two times; at most 100, the latest first. */
  async findLastSeenBetween(db: Db, since: number, before: number): Promise<WebServerRow[]> {
    const latest = db
      .select({ name: servers.name, seenAt: max(servers.seenAt) })
      .from(servers)
      .groupBy(servers.name)
    return db
      .select(COMMON_COLUMNS)
      .from(servers)
      .where(
        and(
          gte(servers.seenAt, since),
          lt(servers.seenAt, before),
          sql`(${servers.name}, ${servers.seenAt}) in ${latest}`
        )
      )
      .orderBy(...LATEST_FIRST)
      .limit(MAX_SERVERS)
  },

  async remove(db: Db, id: string): Promise<void> {
    await db.delete(servers).where(eq(servers.id, id))
  },

  /** Deletes the rows without a heartbeat since the given time: all of them, or those with this name. */
  async removeSeenBefore(db: Db, before: number, name?: string): Promise<void> {
    await db
      .delete(servers)
      .where(and(lt(servers.seenAt, before), name === undefined ? undefined : eq(servers.name, name)))
  }
}
