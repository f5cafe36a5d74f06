import { setTimeout as sleep } from 'node:timers/promises'

/** Asks until the answer is yes. @throws when it is not within the budget */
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

/** The promise's value, or undefined when it takes longer. */
export async function awaitWithTimeout<T>(ms: number, promise: Promise<T>): Promise<T | undefined> {
  const timer = new AbortController()
  try {
    return await Promise.race([promise, sleep(ms, undefined, { signal: timer.signal })])
  } finally {
    timer.abort()
  }
}
