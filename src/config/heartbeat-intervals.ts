const HEARTBEAT_INTERVAL_MS = 3000
/** Heartbeats are rarer on the embedded database, so that an idle computer's disk can sleep. */
const EMBEDDED_HEARTBEAT_INTERVAL_MS = 60_000
/** A server that misses this many heartbeats is considered down. */
const MAX_MISSED_HEARTBEATS = 5

/** Returns how often a web server writes its heartbeat to the database. */
export const getHeartbeatIntervalMs = (engine: string): number =>
  engine === 'sqlite' ? EMBEDDED_HEARTBEAT_INTERVAL_MS : HEARTBEAT_INTERVAL_MS

/** Returns how long after its last heartbeat a web server is still considered alive. */
export const getHeartbeatTimeoutMs = (engine: string): number => MAX_MISSED_HEARTBEATS * getHeartbeatIntervalMs(engine)

/**
 * How long after its last heartbeat a peer is still queried about whether it reaches the database. Longer than the
 * heartbeat timeout: a server that was cut off could write no heartbeat, and may be the first to reach the database
 * again.
 */
export const PEER_EXPIRY_MS = 10 * 60_000
