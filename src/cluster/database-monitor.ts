import type { Database } from '../store/database.ts'
import type { DbSession } from '../store/db-session.ts'
import { getErrorCodeOrName, getRootCause } from '../store/errors.ts'
import { NoConnection } from '../store/pool/errors.ts'
import type { PeerRegistry } from './peers.ts'
import type { ServerState } from './server-state.ts'

const POLL_INTERVAL_MS = 1000
/**
 * The delay before the first retry of a failed poll. It is short, because a database starts in under a second. Later
 * retries back off: the servers that wait for an overloaded database must not keep it from coming up.
 */
const INITIAL_RETRY_MS = 100
const BACKOFF_FACTOR = 1.5
const POLL_TIMEOUT_MS = 1000
const WRITE_PROBE_TIMEOUT_MS = 3000

const SILENCE_CHECK_INTERVAL_MS = 100
/**
 * How long without a response before the database counts as silent. The pool's node monitor normally gets a response
 * from each node four times a second.
 */
const SILENCE_THRESHOLD_MS = 350
/** How long the database must be silent before the peers are checked. By then it has been polled once more. */
const PEER_CHECK_DELAY_MS = 500
const PEER_CHECK_INTERVAL_MS = 500

interface DatabaseStatusChange {
  reachable: boolean
  failure?: string
  reason?: string
  /** The peer that reaches the database while this server does not. */
  peerWithDatabase?: string
  /** Why the database schema is incompatible with this release. */
  problem?: string
  /** Set when the database accepts writes again. */
  isWritable?: true
}

interface DatabaseMonitor {
  /** Resolves when the first poll has succeeded, failed or timed out. */
  firstPoll: Promise<void>
  stop(): void
}

/**
 * Polls the database and its schema version, so that health checks need no query. While the database is full or
 * read-only, it also tries a write. When the database stops responding, it checks with the peers whether it is down or
 * only this server is cut off.
 */
export function startDatabaseMonitor(
  store: Database & { probeWrite(db: DbSession): Promise<void> },
  serverState: ServerState,
  peers: Pick<PeerRegistry, 'findPeerWithDatabase' | 'findWritablePeer'>,
  onChange: (change: DatabaseStatusChange) => void
): DatabaseMonitor {
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let reachable: boolean | undefined
  let problem: string | undefined
  /** The kinds of failure that have been logged during the current outage. */
  const reported = new Set<string>()
  let retryMs = INITIAL_RETRY_MS
  let isPolling = false

  const poll = async () => {
    clearTimeout(timer)
    isPolling = true
    try {
      const schema = await store.readSchemaVersion(store.createJobSession('database monitor', POLL_TIMEOUT_MS))
      serverState.recordDatabaseResponse(schema)
      if (reachable !== true) onChange({ reachable: true })
      if (schema.problem !== undefined && schema.problem !== problem) {
        onChange({ reachable: true, problem: schema.problem })
      }
      problem = schema.problem
      reachable = true
      retryMs = INITIAL_RETRY_MS
      if (serverState.isStorageFull || serverState.isReadOnly) {
        const wasReadOnly = serverState.isReadOnly
        await runWriteProbe(store, serverState)
        if (serverState.isReadOnly) serverState.setWritablePeer(await peers.findWritablePeer())
        else if (wasReadOnly) onChange({ reachable: true, isWritable: true })
      }
    } catch (error) {
      const root = getRootCause(error)
      const failure = getErrorCodeOrName(root)
      serverState.recordDatabaseFailure(failure)
      if (reachable !== false) reported.clear()
      // Each kind of failure is logged once: the first may be a timeout, and only a later one names the cause.
      const kind = root instanceof NoConnection ? `${failure} ${root.reason}` : failure
      if (!reported.has(kind)) {
        onChange({ reachable: false, failure, reason: root instanceof Error ? root.message : String(root) })
      }
      reported.add(kind)
      reachable = false
    }
    isPolling = false
    if (stopped) return
    timer = setTimeout(poll, reachable ? POLL_INTERVAL_MS : retryMs).unref()
    retryMs = Math.min(POLL_INTERVAL_MS, BACKOFF_FACTOR * retryMs)
  }
  const firstPoll = poll()

  let nextPeerCheckAt = 0
  let isCheckingPeers = false
  const checkPeers = async () => {
    isCheckingPeers = true
    const server = await peers.findPeerWithDatabase()
    isCheckingPeers = false
    // The database may have responded meanwhile.
    if (stopped || store.dialect.msSinceLastResponse() <= SILENCE_THRESHOLD_MS) return
    const before = serverState.databaseReachability
    serverState.recordPeerCheck(server)
    nextPeerCheckAt = performance.now() + PEER_CHECK_INTERVAL_MS
    if (server !== undefined && before !== 'peerOnly') onChange({ reachable: false, peerWithDatabase: server })
  }
  /** The database's silence, excluding the time in which this process was stalled and could not query it. */
  let observedSilenceMs = 0
  const silenceTimer = setInterval(() => {
    const silentMs = store.dialect.msSinceLastResponse()
    observedSilenceMs = Math.min(silentMs, observedSilenceMs + SILENCE_CHECK_INTERVAL_MS)
    if (silentMs <= SILENCE_THRESHOLD_MS) {
      serverState.markDatabaseReachable()
      nextPeerCheckAt = 0
      return
    }
    serverState.markDatabaseUnresponsive()
    if (reachable && !isPolling) void poll()
    const isDue = observedSilenceMs > PEER_CHECK_DELAY_MS && performance.now() >= nextPeerCheckAt
    if (isDue && !isCheckingPeers && serverState.peerCount > 0) void checkPeers()
  }, SILENCE_CHECK_INTERVAL_MS)
  silenceTimer.unref()

  const stop = () => {
    stopped = true
    clearTimeout(timer)
    clearInterval(silenceTimer)
  }
  return { firstPoll, stop }
}

/** Tries a write. Until one succeeds, readiness keeps reporting the storage as full or read-only. */
async function runWriteProbe(
  store: Database & { probeWrite(db: DbSession): Promise<void> },
  serverState: ServerState
): Promise<void> {
  const probe = store.probeWrite(store.createJobSession('storage trial', WRITE_PROBE_TIMEOUT_MS))
  await probe.then(
    () => {
      serverState.clearStorageFull()
      serverState.markWritable()
    },
    () => {}
  )
}
