import { get } from 'node:http'
import { json } from 'node:stream/consumers'
import {
  getServerHeartbeatIntervalMs,
  HEARTBEAT_INTERVAL_MS,
  NEXT_HEARTBEAT_MS,
  PEER_SERVER_EXPIRY_MS
} from '../config/heartbeat-intervals.ts'
import type { DbSession } from '../store/db-session.ts'
import type { WebServerDetails, WebServerRow } from './queries.ts'
import { createSecretFingerprinter } from './secret-fingerprints.ts'
import { findSharedAddresses, groupByAddress, selectRunningServers } from './server-addresses.ts'
import type { ServerState } from './server-state.ts'
import type { ServerStore } from './silent-servers.ts'

const SCHEMA_WAIT_INTERVAL_MS = 500
/** The factor by which the interval is shortened after a failed heartbeat, so that peers soon learn of a recovery. */
const RETRY_SPEEDUP = 6
const HEARTBEAT_TIMEOUT_MS = 2000
const DEREGISTER_TIMEOUT_MS = 500
/**
 * The timeout of a peer check: longer than a peer takes to ping its database, and short enough for a request that waits
 * for it.
 */
const PEER_TIMEOUT_MS = 400

export interface PeerRegistry {
  /** Returns the name of a peer that reaches the database right now; undefined if none confirms it in time. */
  findPeerWithDatabase(): Promise<string | undefined>
  /**
   * Returns the name of a peer that reaches the database and can write to it; undefined if none confirms it in time.
   */
  findWritablePeer(): Promise<string | undefined>
  /** Stops the heartbeats and deletes this server's row, and those of its predecessors with the same name. */
  stop(): Promise<void>
}

interface PeerDiscoveryOptions {
  isBehindBalancer: boolean
  sessionSecrets: readonly string[]
  /** Called after the first heartbeat, and whenever a server comes or goes or its fingerprints change. */
  onServersChange: () => void
  /** Called once for each process on another host that registers this server's address, with that server's name. */
  onSharedAddress: (address: string, peer: string) => void
  onError: (error: unknown) => void
}

/**
 * Writes this server's heartbeat to the `servers` table at intervals, and reads the other servers' rows to discover its
 * peers. Only a server behind a balancer queries them about the database, because nothing else would retry its requests.
 */
export function startPeerDiscovery(
  store: ServerStore,
  serverState: ServerState,
  { isBehindBalancer, sessionSecrets, onServersChange, onSharedAddress, onError }: PeerDiscoveryOptions
): PeerRegistry {
  /** Restarts leave several rows for one address; the peer's response shows which is current. */
  let peersByAddress = new Map<string, WebServerRow[]>()
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let pendingHeartbeat: Promise<void> = Promise.resolve()

  /** How long a written row needs no update. It is zero except on the embedded database. */
  const rowLifetimeMs = getServerHeartbeatIntervalMs(store.dialect.engine) - HEARTBEAT_INTERVAL_MS
  let written: { content: string; at: number } | undefined
  const { publicKey, computeFor: computeFingerprints } = createSecretFingerprinter(sessionSecrets)
  let fingerprints = computeFingerprints([])

  const writeOwnRowIfDue = async (db: DbSession) => {
    const { instance: id, serverName: name, address, version: release, rejectedFolder } = serverState
    const content = JSON.stringify([address, fingerprints, rejectedFolder])
    if (written?.content === content && performance.now() - written.at < rowLifetimeMs) return
    const row = { id, name, address, release, seenAt: Date.now(), publicKey, fingerprints, rejectedFolder }
    await db.withRetry(async () => {
      try {
        await store.servers.heartbeat(db, row)
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
      }
    })
    written = { content, at: performance.now() }
  }

  let previousServers: WebServerRow[] = []
  const reportedInstances = new Set<string>()
  const reportSharedAddress = (servers: WebServerRow[]) => {
    const { address, instance } = serverState
    const sharing = findSharedAddresses(selectRunningServers(previousServers, servers)).get(address) ?? []
    previousServers = servers
    for (const { id, name } of sharing) {
      if (id === instance || reportedInstances.has(id)) continue
      reportedInstances.add(id)
      onSharedAddress(address, name)
    }
  }

  let lastSummary: string | undefined
  const handleServerChanges = (servers: WebServerDetails[]) => {
    const summary = servers
      .map(server => `${server.id} ${server.fingerprints}`)
      .sort()
      .join()
    if (summary === lastSummary) return
    lastSummary = summary
    fingerprints = computeFingerprints(servers.filter(({ id }) => id !== serverState.instance))
    onServersChange()
  }

  const readPeers = async (db: DbSession) => {
    const recentServers = await store.servers.findDetailsSeenSince(db, Date.now() - PEER_SERVER_EXPIRY_MS)
    reportSharedAddress(recentServers)
    const grouped = groupByAddress(
      recentServers.filter(({ id, address }) => id !== serverState.instance && address !== serverState.address)
    )
    serverState.peers = Array.from(grouped, ([address, [latest]]) => ({
      address,
      instance: (latest as WebServerRow).id
    }))
    if (isBehindBalancer) peersByAddress = grouped
    serverState.peerCount = peersByAddress.size
    handleServerChanges(recentServers)
  }
  const sendHeartbeat = async () => {
    if (!serverState.isSchemaCompatible) return
    const db = store.createJobSession('heartbeat', HEARTBEAT_TIMEOUT_MS)
    const previousFingerprints = fingerprints
    // The peers are read even if the write failed: a server that cannot write has to know which peer can.
    await writeOwnRowIfDue(db).finally(() => readPeers(db))
    // `carrinho status` waits for only one heartbeat.
    if (fingerprints !== previousFingerprints) await writeOwnRowIfDue(db)
  }
  const schedule = (delayMs: number) => {
    timer = setTimeout(() => {
      // A failure keeps the known peers, because they are needed most while the database is unavailable.
      pendingHeartbeat = sendHeartbeat()
        .then(
          () =>
            serverState.isSchemaCompatible
              ? HEARTBEAT_INTERVAL_MS * (0.75 + Math.random() / 2)
              : SCHEMA_WAIT_INTERVAL_MS,
          error => {
            onError(error)
            return getServerHeartbeatIntervalMs(store.dialect.engine) / RETRY_SPEEDUP
          }
        )
        .then(nextMs => {
          if (!stopped) schedule(nextMs)
        })
    }, delayMs).unref()
  }
  schedule(0)

  const startedAt = Date.now()
  const deregister = async () => {
    const db = store.createJobSession('heartbeat', DEREGISTER_TIMEOUT_MS)
    await store.servers.remove(db, serverState.instance)
    // A killed predecessor would otherwise be reported as silent. A server that still runs under the same name, as on
    // another port of this host, has written a heartbeat since one of these times.
    const before = Math.min(startedAt, Date.now() - rowLifetimeMs - NEXT_HEARTBEAT_MS)
    await store.servers.removeSeenBefore(db, before, serverState.serverName)
  }

  return {
    // The first peer to confirm wins. The result is undefined if all deny or time out.
    findPeerWithDatabase: () => findFirstPeer(peersByAddress, () => true),
    findWritablePeer: () => findFirstPeer(peersByAddress, ({ writes }) => writes === true),

    async stop() {
      stopped = true
      clearTimeout(timer)
      await pendingHeartbeat
      await deregister().catch(onError)
    }
  }
}

/** A peer's response to /health/database, which is not validated. */
interface PeerDatabaseHealth {
  instance?: unknown
  writes?: unknown
}

const findFirstPeer = (
  peersByAddress: ReadonlyMap<string, readonly WebServerRow[]>,
  matches: (health: PeerDatabaseHealth) => boolean
): Promise<string | undefined> =>
  Promise.any(Array.from(peersByAddress, ([address, servers]) => queryPeer(address, servers, matches))).catch(
    () => undefined
  )

/**
 * Requests /health/database at `address`, and returns the name of the entry in `servers` that responded.
 * @throws if the responder is not in `servers`, has no database, fails `matches`, or times out
 */
function queryPeer(
  address: string,
  servers: readonly WebServerRow[],
  matches: (health: PeerDatabaseHealth) => boolean
): Promise<string> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(PEER_TIMEOUT_MS)
    get(`http://${address}/health/database`, { agent: false, signal }, response => {
      json(response).then(body => {
        const health = body as PeerDatabaseHealth
        const current = servers.find(({ id }) => id === health.instance)
        if (response.statusCode === 200 && current && matches(health)) resolve(current.name)
        else reject(new Error(`no matching peer at ${address}`))
      }, reject)
    }).on('error', reject)
  })
}
