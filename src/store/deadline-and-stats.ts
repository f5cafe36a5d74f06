import type { DbEventOrigin } from './events.ts'

/** How many times longer all timeouts are in a bulk transaction. See `Db.expectRows`. */
export const BULK_TIMEOUT_FACTOR = 4

/** The drivers' view of a database session: they obey its deadline and add to its counters. */
export interface DbDeadlineAndStats extends DbEventOrigin {
  /** The value of `performance.now()` at which the session times out. */
  readonly deadline: number
  /** Milliseconds spent waiting for the database, including waits for a connection. */
  databaseMs: number
  roundTrips: number
  /** The database node that responded last. */
  node: string | undefined
  /**
   * The node on which this session has already waited for all writes acknowledged before it began, so that further
   * reads there need not wait. Cleared after each of the session's own writes, which may have gone to another node.
   */
  caughtUpNode: string | undefined
  /**
   * Whether reads may return slightly stale data instead of waiting for a node to catch up. Cleared by the session's
   * first write, so that it always reads what it wrote.
   */
  allowStaleReads?: boolean
}
