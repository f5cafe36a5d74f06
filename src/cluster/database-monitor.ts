import type { Store } from '../open-store.ts'
import { failureName, rootError } from '../store/errors.ts'
import { NoConnection } from '../store/pool/errors.ts'
import type { Peers } from './peers.ts'
import type { Lifecycle } from './server-state.ts'

const EVERY_MS = 1000
/**
 * Without an answer it asks sooner at first, as a start takes under a second, and then less and less often: a database that
 * is short of time must not be kept from coming up by those who wait for it.
 */
const FIRST_EVERY_MS = 100
const GROWTH = 1.5
const ANSWER_MS = 1000
/** The deadline of a trial write. */
const TRIAL_MS = 3000

const LOOK_EVERY_MS = 100
/** The pool's watch hears from each node four times a second. */
const SILENT_MS = 350
/** The peers are asked after this much silence, when the database has been asked once more. */
const ASK_PEERS_AFTER_MS = 500
const ASK_PEERS_EVERY_MS = 500

interface DatabaseChange {
  reachable: boolean
  failure?: string
  reason?: string
  /** The server that has a database while this one has none. */
  elsewhere?: string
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
  lifecycle: Lifecycle,
  peers: Pick<Peers, 'findServed' | 'findWriter'>,
  onChange: (change: DatabaseChange) => void
): () => void {
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let reachable: boolean | undefined
  let problem: string | undefined
  /** Kinds of failures of this outage that are in the log. */
  const reported = new Set<string>()
  let waitMs = FIRST_EVERY_MS
  let isAsking = false

  const ask = async () => {
    clearTimeout(timer)
    isAsking = true
    try {
      const schema = await store.schema(store.beginJob('database monitor', ANSWER_MS))
      lifecycle.databaseAnswered(schema)
      if (reachable !== true) onChange({ reachable: true })
      if (schema.problem !== undefined && schema.problem !== problem) {
        onChange({ reachable: true, problem: schema.problem })
      }
      problem = schema.problem
      reachable = true
      waitMs = FIRST_EVERY_MS
      if (lifecycle.isStorageFull || lifecycle.isReadOnly) {
        const wasReadOnly = lifecycle.isReadOnly
        await tryStorage(store, lifecycle)
        if (lifecycle.isReadOnly) lifecycle.peerWrites(await peers.findWriter())
        else if (wasReadOnly) onChange({ reachable: true, isWritable: true })
      }
    } catch (error) {
      const root = rootError(error)
      const failure = failureName(root)
      lifecycle.databaseFailed(failure)
      if (reachable !== false) reported.clear()
      // Each kind of failure is logged once: the first may be a timeout, and only a later one names the cause.
      const kind = root instanceof NoConnection ? `${failure} ${root.reason}` : failure
      if (!reported.has(kind)) {
        onChange({ reachable: false, failure, reason: root instanceof Error ? root.message : String(root) })
      }
      reported.add(kind)
      reachable = false
    }
    isAsking = false
    if (stopped) return
    timer = setTimeout(ask, reachable ? EVERY_MS : waitMs).unref()
    waitMs = Math.min(EVERY_MS, GROWTH * waitMs)
  }
  ask()

  let nextConsultationAt = 0
  let isConsulting = false
  const consult = async () => {
    isConsulting = true
    const server = await peers.findServed()
    isConsulting = false
    // It may have answered meanwhile.
    if (stopped || store.dialect.silentMs() <= SILENT_MS) return
    const before = lifecycle.database
    lifecycle.peersAnswered(server)
    nextConsultationAt = performance.now() + ASK_PEERS_EVERY_MS
    if (server !== undefined && before !== 'elsewhere') onChange({ reachable: false, elsewhere: server })
  }
  const looking = setInterval(() => {
    const silentMs = store.dialect.silentMs()
    if (silentMs <= SILENT_MS) {
      lifecycle.databaseHeard()
      nextConsultationAt = 0
      return
    }
    lifecycle.databaseSilent()
    if (reachable && !isAsking) void ask()
    const isTime = silentMs > ASK_PEERS_AFTER_MS && performance.now() >= nextConsultationAt
    if (isTime && !isConsulting && lifecycle.peers > 0) void consult()
  }, LOOK_EVERY_MS)
  looking.unref()

  return () => {
    stopped = true
    clearTimeout(timer)
    clearInterval(looking)
  }
}

/** Tries a write. Until one succeeds, readiness keeps reporting the storage as full or read-only. */
async function tryStorage(store: Store, lifecycle: Lifecycle): Promise<void> {
  const found = store.tryStorage(store.beginJob('storage trial', TRIAL_MS))
  await found.then(
    () => {
      lifecycle.storageHasRoom()
      lifecycle.writable()
    },
    () => {}
  )
}
