import { setTimeout as sleep } from 'node:timers/promises'
import type { BenchServerProcess } from './processes.ts'

/** No request may delay a health check for longer. */
export const MAX_HEALTH_CHECK_MS = 500

/** Returns the duration in milliseconds of the slowest health check while `work` ran. */
export async function measureLongestHealthCheck(
  app: BenchServerProcess,
  work: () => Promise<unknown>
): Promise<number> {
  const done = work().then(() => true)
  let longest = 0
  while (!(await Promise.race([done, sleep(20)]))) {
    const startedAt = performance.now()
    await (await fetch(`${app.url}/health/live`)).arrayBuffer()
    longest = Math.max(longest, performance.now() - startedAt)
  }
  return longest
}
