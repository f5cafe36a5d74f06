import type { Store } from '../open-store.ts'
import { getErrorLabel, getRootCause } from '../store/errors.ts'
import { NoConnection } from '../store/pool/errors.ts'
import type { PeerRegistry } from './peers.ts'
import type { ServerState } from './server-state.ts'

const POLL_INTERVAL_MS = 1000
/**
 * Without an answer it asks sooner at first, as a start takes under a second, and then less and less often: a database that
 * is short of time must not be kept from coming up by those who wait for it.
 */
const INITIAL_RETRY_MS = 100
const BACKOFF_FACTOR = 1.5
const POLL_TIMEOUT_MS = 1000
/** The deadline of a trial write. */
const WRITE_PROBE_TIMEOUT_MS = 3000

const SILENCE_CHECK_INTERVAL_MS = 100
/** The pool's watch hears from each node four times a second. */
const SILENCE_THRESHOLD_MS = 350
/** The peers are asked after this much silence, when the database has been asked once more. */
const PEER_CHECK_DELAY_MS = 500
const PEER_CHECK_INTERVAL_MS = 500

interface DatabaseStatusChange {
  reachable: boolean
  failure?: string
  reason?: string
  /** The server that has a database while this one has none. */
  peerWithDatabase?: string
  /** Why this release cannot serve on the schema that was found. */
  problem?: string
  /** It takes writes again. */
  isWritable?: true
}

/**
 * Polls the database and its schema, so that health checks need no query. While it is full or read-only, a write is tried,
 * too. When it falls silent, the peers are asked whether it is down or only this server is cut off from it.
 */
export function startDatabaseMonitor(
  store: Store,
  serverState: ServerState,
  peers: Pick<PeerRegistry, 'findPeerWithDatabase' | 'findWritablePeer'>,
  onChange: (change: DatabaseStatusChange) => void
): () => void {
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let reachable: boolean | undefined
  let problem: string | undefined
  /** Kinds of failures of this outage that are in the log. */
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
      const failure = getErrorLabel(root)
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
  poll()

  let nextPeerCheckAt = 0
  let isCheckingPeers = false
  const checkPeers = async () => {
    isCheckingPeers = true
    const server = await peers.findPeerWithDatabase()
    isCheckingPeers = false
    // It may have answered meanwhile.
    if (stopped || store.dialect.msSinceLastResponse() <= SILENCE_THRESHOLD_MS) return
    const before = serverState.databaseReachability
    serverState.recordPeerCheck(server)
    nextPeerCheckAt = performance.now() + PEER_CHECK_INTERVAL_MS
    if (server !== undefined && before !== 'peerOnly') onChange({ reachable: false, peerWithDatabase: server })
  }
  const silenceTimer = setInterval(() => {
    const silentMs = store.dialect.msSinceLastResponse()
    if (silentMs <= SILENCE_THRESHOLD_MS) {
      serverState.markDatabaseReachable()
      nextPeerCheckAt = 0
      return
    }
    serverState.markDatabaseUnresponsive()
    if (reachable && !isPolling) void poll()
    const isDue = silentMs > PEER_CHECK_DELAY_MS && performance.now() >= nextPeerCheckAt
    if (isDue && !isCheckingPeers && serverState.peerCount > 0) void checkPeers()
  }, SILENCE_CHECK_INTERVAL_MS)
  silenceTimer.unref()

  return () => {
    stopped = true
    clearTimeout(timer)
    clearInterval(silenceTimer)
  }
}

/** Tries a write. Until one succeeds, readiness keeps reporting the storage as full or read-only. */
async function runWriteProbe(store: Store, serverState: ServerState): Promise<void> {
  const probe = store.probeWrite(store.createJobSession('storage trial', WRITE_PROBE_TIMEOUT_MS))
  await probe.then(
    () => {
      serverState.clearStorageFull()
      serverState.markWritable()
    },
    () => {}
  )
}
