import { getServerHeartbeatTimeoutMs, SILENT_SERVER_EXPIRY_MS } from '../config/heartbeat-intervals.ts'
import type { Database } from '../store/database.ts'
import type { WebServerRow, webServerQueries } from './queries.ts'

const QUERY_TIMEOUT_MS = 3000

export type ServerStore = Database & { servers: typeof webServerQueries }

/**
 * Returns the web servers that stopped writing heartbeats without shutting down, and that no server of the same name
 * has replaced, sorted by name. The embedded database has none: its host may sleep or be switched off at any time.
 */
export async function findSilentServers(store: ServerStore): Promise<WebServerRow[]> {
  const { engine } = store.dialect
  if (engine === 'sqlite') return []
  const now = Date.now()
  const servers = await store.servers.findLastSeenBetween(
    store.createJobSession('silent servers', QUERY_TIMEOUT_MS),
    now - SILENT_SERVER_EXPIRY_MS,
    now - getServerHeartbeatTimeoutMs(engine)
  )
  return servers.toSorted((a, b) => a.name.localeCompare(b.name))
}
