import { setTimeout as sleep } from 'node:timers/promises'
import { findSilentServers, type ServerStore } from './silent-servers.ts'

/** The minimum time between two refreshes, because each opens a connection to the database. */
const REFRESH_INTERVAL_MS = 5000
const MAX_REFRESH_WAIT_MS = 500

/** Anyone may read this, so it holds no address of a database node. */
interface MissingHostReport {
  silentServers: string[]
  missingNodeCount: number
}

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

/**
 * Returns a function that returns the cached report. A call waits briefly for a refresh, because behind a balancer this
 * server may not have been queried for long.
 */
export function createMissingHostFinder(store: ServerStore, ownName: string): () => Promise<MissingHostReport> {
  let report: MissingHostReport = { silentServers: [], missingNodeCount: 0 }
  let refreshAt = 0
  let refreshWait: Promise<void> | undefined
  const refresh = async () => {
    refreshAt = Number.POSITIVE_INFINITY
    report = await fetchMissingHostReport(store, ownName)
    refreshAt = performance.now() + REFRESH_INTERVAL_MS
  }
  return async () => {
    if (performance.now() >= refreshAt)
      refreshWait = Promise.race([refresh(), sleep(MAX_REFRESH_WAIT_MS, undefined, { ref: false })])
    await refreshWait
    return report
  }
}
