import { get } from 'node:http'
import { json } from 'node:stream/consumers'
import { ASKED_MS, heartbeatMs } from '../config/heartbeat-intervals.ts'
import type { Store } from '../open-store.ts'
import type { ServerRow } from './queries.ts'
import type { Lifecycle } from './server-state.ts'

const UNTIL_MIGRATED_MS = 500
/** After a failed heartbeat the next comes this many times sooner, so that peers soon learn of a recovery. */
const SOONER = 6
const HEARTBEAT_LIMIT_MS = 2000
const LAST_LIMIT_MS = 500
/** Longer than a peer takes to ask its database, and short enough for a request that waits for it. */
const ANSWER_MS = 400

export interface Peers {
  /** The name of a peer that reaches the database right now; undefined if none says so in time. */
  findServed(): Promise<string | undefined>
  /** The same for a peer that can also write. */
  findWriter(): Promise<string | undefined>
  /** Stops the heartbeats and deletes this server's row. */
  stop(): Promise<void>
}

/** Keeps this server's row in `servers` fresh while the database can be reached, and reads the others'. */
export function startPeers(store: Store, lifecycle: Lifecycle, report: (error: unknown) => void): Peers {
  /** The other servers by address. Restarts leave several rows for one address; the peer's answer says which is current. */
  let others = new Map<string, ServerRow[]>()
  let stopped = false
  let timer: NodeJS.Timeout | undefined
  let underWay: Promise<void> = Promise.resolve()

  const sendHeartbeat = async () => {
    if (!lifecycle.isSchemaFit) return
    const db = store.beginJob('heartbeat', HEARTBEAT_LIMIT_MS)
    const { instance: id, serverName: name, address, version: release } = lifecycle
    const now = Date.now()
    const row = { id, name, address, release, seenAt: now }
    const failed = await db
      .repeatable(async () => {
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
    const seen = await store.servers.seenSince(db, now - ASKED_MS)
    others = byAddress(seen.filter(other => other.id !== id && other.address !== '' && other.address !== address))
    lifecycle.peers = others.size
    if (failed) throw failed.error
  }
  const everyMs = heartbeatMs(store.dialect.engine)
  const plan = (afterMs: number) => {
    timer = setTimeout(() => {
      // A failure keeps the known peers, as they are needed most while the database is away.
      underWay = sendHeartbeat()
        .then(
          () => (lifecycle.isSchemaFit ? everyMs * (0.75 + Math.random() / 2) : UNTIL_MIGRATED_MS),
          error => {
            report(error)
            return everyMs / SOONER
          }
        )
        .then(nextMs => {
          if (!stopped) plan(nextMs)
        })
    }, afterMs).unref()
  }
  plan(0)

  return {
    // The first that says yes; none when all have said no, or nothing.
    findServed: () => firstOf(others, () => true),
    findWriter: () => firstOf(others, ({ writes }) => writes === true),

    async stop() {
      stopped = true
      clearTimeout(timer)
      await underWay
      await store.servers.remove(store.beginJob('heartbeat', LAST_LIMIT_MS), lifecycle.instance).catch(report)
    }
  }
}

function byAddress(servers: ServerRow[]): Map<string, ServerRow[]> {
  const grouped = new Map<string, ServerRow[]>()
  for (const server of servers) grouped.set(server.address, [...(grouped.get(server.address) ?? []), server])
  return grouped
}

/** A peer's answer to /health/database. An older release may leave fields out. */
interface DatabaseState {
  instance?: unknown
  writes?: unknown
}

const firstOf = (
  others: ReadonlyMap<string, readonly ServerRow[]>,
  isMeant: (state: DatabaseState) => boolean
): Promise<string | undefined> =>
  Promise.any(Array.from(others, ([address, servers]) => askPeer(address, servers, isMeant))).catch(() => undefined)

/**
 * The name of the one of `servers` that is at this address.
 * @throws when none of them is, or it has no database that is meant, or does not answer in time
 */
function askPeer(
  address: string,
  servers: readonly ServerRow[],
  isMeant: (state: DatabaseState) => boolean
): Promise<string> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(ANSWER_MS)
    get(`http://${address}/health/database`, { agent: false, signal }, response => {
      json(response).then(body => {
        const state = body as DatabaseState
        const here = servers.find(({ id }) => id === state.instance)
        if (response.statusCode === 200 && here && isMeant(state)) resolve(here.name)
        else reject(new Error(`no such database at ${address}`))
      }, reject)
    }).on('error', reject)
  })
}
