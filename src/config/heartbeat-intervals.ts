import { DAY_MS } from '../shared/time.ts'

/** The time between a web server's heartbeats on a database server, and between its reads of the peers on any engine. */
export const HEARTBEAT_INTERVAL_MS = 3000
/** The time within which every running web server writes a heartbeat to a database server. */
export const NEXT_HEARTBEAT_MS = 1.5 * HEARTBEAT_INTERVAL_MS
/**
 * The time between a web server's heartbeats on the embedded database. It is long, so that an idle computer's disk can
 * sleep.
 */
const EMBEDDED_HEARTBEAT_INTERVAL_MS = 60_000
/** The number of missed heartbeats after which a server is considered down. */
const MAX_MISSED_HEARTBEATS = 5

/** Returns how often a web server writes its heartbeat to the database. */
export const getServerHeartbeatIntervalMs = (engine: string): number =>
  engine === 'sqlite' ? EMBEDDED_HEARTBEAT_INTERVAL_MS : HEARTBEAT_INTERVAL_MS

/** Returns how long after its last heartbeat a web server is still considered alive. */
export const getServerHeartbeatTimeoutMs = (engine: string): number =>
  MAX_MISSED_HEARTBEATS * getServerHeartbeatIntervalMs(engine)

/**
 * How long after its last heartbeat a peer is still queried about whether it reaches the database. Longer than the
 * heartbeat timeout: a server that was cut off could write no heartbeat, and may be the first to reach the database
 * again.
 */
export const PEER_SERVER_EXPIRY_MS = 10 * 60_000

/** How long a web server that did not shut down cleanly is reported as silent. Its row is then deleted. */
export const SILENT_SERVER_EXPIRY_MS = DAY_MS
