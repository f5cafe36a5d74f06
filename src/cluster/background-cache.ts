/** The minimum time between two refreshes, because each opens connections to database nodes. */
const REFRESH_INTERVAL_MS = 5000

/**
 * Returns a function that returns the cached report, or `empty` if that is older than `maxAgeMs`. A call refreshes the
 * report in the background, so it never waits for the database. `fetchReport` must not reject.
 */
export function createBackgroundCache<R>(fetchReport: () => Promise<R>, empty: R, maxAgeMs: number): () => R {
  let report = empty
  let refreshedAt = Number.NEGATIVE_INFINITY
  let isRefreshing = false
  const refresh = async () => {
    isRefreshing = true
    report = await fetchReport()
    refreshedAt = performance.now()
    isRefreshing = false
  }
  return () => {
    const ageMs = performance.now() - refreshedAt
    if (ageMs > REFRESH_INTERVAL_MS && !isRefreshing) void refresh()
    return ageMs < maxAgeMs ? report : empty
  }
}
