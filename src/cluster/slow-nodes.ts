import type { Database } from '../store/database.ts'

/** The minimum time between two refreshes of the slow nodes, because each opens connections to all database nodes. */
const REFRESH_INTERVAL_MS = 5000
const MAX_AGE_MS = 15_000

/**
 * Returns a function that lists the database nodes that recently slowed down all writes. The result is cached, and a
 * call refreshes it in the background.
 */
export function createSlowDbNodeFinder({ dialect }: Database): () => string[] {
  let slowNodes: string[] = []
  let refreshedAt = Number.NEGATIVE_INFINITY
  let isRefreshing = false
  const refresh = async () => {
    isRefreshing = true
    slowNodes = await dialect.findSlowNodes().catch(() => [])
    refreshedAt = performance.now()
    isRefreshing = false
  }
  return () => {
    const ageMs = performance.now() - refreshedAt
    if (ageMs > REFRESH_INTERVAL_MS && !isRefreshing) void refresh()
    return ageMs < MAX_AGE_MS ? slowNodes : []
  }
}
