import { get } from 'node:http'
import { json } from 'node:stream/consumers'
import { getHeartbeatIntervalMs, PEER_EXPIRY_MS } from '../config/heartbeat-intervals.ts'
import type { Store } from '../open-store.ts'
import type { ServerRow } from './queries.ts'
import type { ServerState } from './server-state.ts'

const SCHEMA_WAIT_INTERVAL_MS = 500
/** After a failed heartbeat the next comes this many times sooner, so that peers soon learn of a recovery. */
const RETRY_SPEEDUP = 6
const HEARTBEAT_TIMEOUT_MS = 2000
const DEREGISTER_TIMEOUT_MS = 500
/** Longer than a peer takes to ask its database, and short enough for a request that waits for it. */
const PEER_TIMEOUT_MS = 400

export interface PeerRegistry {
  /** The name of a peer that reaches the database right now; undefined if none says so in time. */
  findPeerWithDatabase(): Promise<string | undefined>
  /** The same for a peer that can also write. */
  findWritablePeer(): Promise<string | undefined>
  /** Stops the heartbeats and deletes this server's row. */
  stop(): Promise<void>
}

/** Keeps this server's row in `servers` fresh while the database can be reached, and reads the others'. */
export function startPeerRegistry(
  store: Store,
  serverState: ServerState,
  onError: (error: unknown) => void
): PeerRegistry {
  /** The other servers by address. Restarts leave several rows for one address; the peer's answer says which is current. */
  let peersByAddress = new Map<string, ServerRow[]>()
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let pendingHeartbeat: Promise<void> = Promise.resolve()

  const sendHeartbeat = async () => {
    if (!serverState.isSchemaCompatible) return
    const db = store.createJobSession('heartbeat', HEARTBEAT_TIMEOUT_MS)
    const { instance: id, serverName: name, address, version: release } = serverState
    const now = Date.now()
    const row = { id, name, address, release, seenAt: now }
    const failure = await db
      .withRetry(async () => {
        try {
          await store.servers.heartbeat(db, row)
        } catch (error) {
          if (!db.isDuplicate(error)) throw error
        }
      })
      .then(
        () => undefined,
        error => ({ error })
      )
    // The peers are read even if the heartbeat failed: a server that cannot write has to know who can.
    const recentServers = await store.servers.findSeenSince(db, now - PEER_EXPIRY_MS)
    peersByAddress = groupByAddress(
      recentServers.filter(other => other.id !== id && other.address !== '' && other.address !== address)
    )
    serverState.peerCount = peersByAddress.size
    if (failure) throw failure.error
  }
  const intervalMs = getHeartbeatIntervalMs(store.dialect.engine)
  const schedule = (delayMs: number) => {
    timer = setTimeout(() => {
      // A failure keeps the known peers, as they are needed most while the database is away.
      pendingHeartbeat = sendHeartbeat()
        .then(
          () => (serverState.isSchemaCompatible ? intervalMs * (0.75 + Math.random() / 2) : SCHEMA_WAIT_INTERVAL_MS),
          error => {
            onError(error)
            return intervalMs / RETRY_SPEEDUP
          }
        )
        .then(nextMs => {
          if (!stopped) schedule(nextMs)
        })
    }, delayMs).unref()
  }
  schedule(0)

  return {
    // The first that says yes; none when all have said no, or nothing.
    findPeerWithDatabase: () => findFirstPeer(peersByAddress, () => true),
    findWritablePeer: () => findFirstPeer(peersByAddress, ({ writes }) => writes === true),

    async stop() {
      stopped = true
      clearTimeout(timer)
      await pendingHeartbeat
      await store.servers
        .remove(store.createJobSession('heartbeat', DEREGISTER_TIMEOUT_MS), serverState.instance)
        .catch(onError)
    }
  }
}

function groupByAddress(servers: ServerRow[]): Map<string, ServerRow[]> {
  const grouped = new Map<string, ServerRow[]>()
  for (const server of servers) grouped.set(server.address, [...(grouped.get(server.address) ?? []), server])
  return grouped
}

/** A peer's answer to /health/database. An older release may leave fields out. */
interface PeerDatabaseHealth {
  instance?: unknown
  writes?: unknown
}

const findFirstPeer = (
  peersByAddress: ReadonlyMap<string, readonly ServerRow[]>,
  matches: (health: PeerDatabaseHealth) => boolean
): Promise<string | undefined> =>
  Promise.any(Array.from(peersByAddress, ([address, servers]) => queryPeer(address, servers, matches))).catch(
    () => undefined
  )

/**
 * The name of the one of `servers` that is at this address.
 * @throws when none of them is, or it has no database that is meant, or does not answer in time
 */
function queryPeer(
  address: string,
  servers: readonly ServerRow[],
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
