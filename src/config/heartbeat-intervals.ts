const HEARTBEAT_INTERVAL_MS = 3000
/** Rarer on the embedded database, so that an idle computer's disk can sleep. */
const EMBEDDED_HEARTBEAT_INTERVAL_MS = 60_000
/** Missing so many heartbeats, a server is not counted on any more. */
const MAX_MISSED_HEARTBEATS = 5

/** How often a web server notes in the database that it serves. */
export const getHeartbeatIntervalMs = (engine: string): number =>
  engine === 'sqlite' ? EMBEDDED_HEARTBEAT_INTERVAL_MS : HEARTBEAT_INTERVAL_MS

/** How long after its last heartbeat a server still counts as serving. */
export const getHeartbeatTimeoutMs = (engine: string): number => MAX_MISSED_HEARTBEATS * getHeartbeatIntervalMs(engine)

/**
 * How long after its last heartbeat a server is still asked whether it reaches the database. Longer than `liveMs`: a server that was
 * cut off could write no heartbeat, and may be the first to have the database back.
 */
export const PEER_EXPIRY_MS = 10 * 60_000
