import type { EventOrigin } from './events.ts'

/** A session as the drivers see it: they obey its deadline and add to its counters. */
export interface QueryContext extends EventOrigin {
  /** `performance.now()` at which the session gives up. */
  readonly deadline: number
  /** Milliseconds spent waiting for the database, connections included. */
  databaseMs: number
  roundTrips: number
  /** The database node that answered last. */
  node: string | undefined
  /**
   * The node on which this session waited to see all that was acknowledged before it began: no read there waits again. Undefined
   * after each write of its own, which may have gone to another node.
   */
  caughtUpNode: string | undefined
  /** It may read what is a moment old, and waits for no node to catch up. */
  allowStaleReads?: boolean
}
