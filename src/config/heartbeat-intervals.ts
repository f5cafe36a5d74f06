const EVERY_MS = 3000
/** Rarer on the embedded database, so that an idle computer's disk can sleep. */
const EMBEDDED_EVERY_MS = 60_000
/** Missing so many heartbeats, a server is not counted on any more. */
const MISSED = 5

/** How often a web server notes in the database that it serves. */
export const heartbeatMs = (engine: string): number => (engine === 'sqlite' ? EMBEDDED_EVERY_MS : EVERY_MS)

/** How long after its last heartbeat a server still counts as serving. */
export const liveMs = (engine: string): number => MISSED * heartbeatMs(engine)

/**
 * How long after its last heartbeat a server is still asked whether it reaches the database. Longer than `liveMs`: a server that was
 * cut off could write no heartbeat, and may be the first to have the database back.
 */
export const ASKED_MS = 10 * 60_000
