import { setTimeout as sleep } from 'node:timers/promises'

/** Polls until `condition` holds, and returns the wait in milliseconds. Throws on timeout. */
export async function pollUntil(
  description: string,
  timeoutMs: number,
  condition: () => Promise<boolean>,
  intervalMs = 250
): Promise<number> {
  const startedAt = Date.now()
  while (!(await condition())) {
    if (Date.now() - startedAt > timeoutMs)
      throw new Error(`${description}: timed out after ${Math.round(timeoutMs / 1000)} s`)
    await sleep(intervalMs)
  }
  return Date.now() - startedAt
}

/** Returns the promise's value, or undefined if it does not settle within `ms`. */
export async function awaitOrUndefinedOnTimeout<T>(ms: number, promise: Promise<T>): Promise<T | undefined> {
  const timer = new AbortController()
  try {
    return await Promise.race([promise, sleep(ms, undefined, { signal: timer.signal })])
  } finally {
    timer.abort()
  }
}
