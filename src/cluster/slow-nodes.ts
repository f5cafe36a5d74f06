import type { Database } from '../store/database.ts'

/** The minimum time between two refreshes of the slow nodes, because each opens connections to all database nodes. */
const REFRESH_INTERVAL_MS = 5000

interface SlowDbNodeReport {
  /** The nodes that delay all writes. */
  slowNodes: string[]
  /** The nodes that are out of service, and that commits no longer wait for. */
  nodesOut: string[]
}

const EMPTY_REPORT: SlowDbNodeReport = { slowNodes: [], nodesOut: [] }

/** Queries the nodes, which takes a second or more. A failed query, as without the privilege, gives an empty array. */
export async function fetchSlowDbNodeReport({ dialect }: Pick<Database, 'dialect'>): Promise<SlowDbNodeReport> {
  return {
    slowNodes: await dialect.findSlowNodes().catch(() => []),
    nodesOut: (await dialect.findNodesOut?.().catch(() => [])) ?? []
  }
}

/**
 * Returns a function that returns the cached report, or an empty one if that is older than `maxAgeMs`. A call refreshes
 * the report in the background, so it never waits for the database.
 */
export function createSlowDbNodeFinder(database: Database, maxAgeMs: number): () => SlowDbNodeReport {
  let report = EMPTY_REPORT
  let refreshedAt = Number.NEGATIVE_INFINITY
  let isRefreshing = false
  const refresh = async () => {
    isRefreshing = true
    report = await fetchSlowDbNodeReport(database)
    refreshedAt = performance.now()
    isRefreshing = false
  }
  return () => {
    const ageMs = performance.now() - refreshedAt
    if (ageMs > REFRESH_INTERVAL_MS && !isRefreshing) void refresh()
    return ageMs < maxAgeMs ? report : EMPTY_REPORT
  }
}
