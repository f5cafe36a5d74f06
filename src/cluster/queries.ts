import { asc, desc, eq, gte } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { servers } from '../store/tables.ts'

/** A web server's row in the `servers` table. Times are milliseconds since 1970. */
export type WebServerRow = typeof servers.$inferSelect

/** Queries on the `servers` table, which lists the web servers that use this database. */
export const webServerQueries = {
  /**
   * Updates or inserts a server's row.
   * @throws an error of class `duplicate` if an earlier attempt inserted it
   */
  async heartbeat(db: Db, row: WebServerRow): Promise<void> {
    const { id, address, seenAt } = row
    const { affectedRows } = await db.update(servers).set({ address, seenAt }).where(eq(servers.id, id))
    if (affectedRows === 0) await db.insert(servers).values(row)
  },

  /** Returns at most 100 servers with a heartbeat since the given time, the latest first. */
  findSeenSince: async (db: Db, since: number): Promise<WebServerRow[]> =>
    db
      .select()
      .from(servers)
      .where(gte(servers.seenAt, since))
      .orderBy(desc(servers.seenAt), asc(servers.id))
      .limit(100),

  async remove(db: Db, id: string): Promise<void> {
    await db.delete(servers).where(eq(servers.id, id))
  }
}
