import { createBackgroundCache } from './background-cache.ts'
import { findSilentServers, type ServerStore } from './silent-servers.ts'

/** Anyone may read this, so it holds no address of a database node. */
interface MissingHostReport {
  silentServers: string[]
  missingNodeCount: number
}

const EMPTY_REPORT: MissingHostReport = { silentServers: [], missingNodeCount: 0 }

/** A failed query reports nothing as missing. */
async function fetchMissingHostReport(store: ServerStore, ownName: string): Promise<MissingHostReport> {
  const servers = await findSilentServers(store).catch(() => [])
  const membership = await store.dialect.inspectMembership().catch(() => undefined)
  return {
    // After an outage of the database, this server's own heartbeat may be overdue.
    silentServers: servers.map(({ name }) => name).filter(name => name !== ownName),
    missingNodeCount: membership?.missingCount ?? 0
  }
}

export const createMissingHostFinder = (
  store: ServerStore,
  ownName: string,
  maxAgeMs: number
): (() => MissingHostReport) =>
  createBackgroundCache(() => fetchMissingHostReport(store, ownName), EMPTY_REPORT, maxAgeMs)
