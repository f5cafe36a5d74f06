import { setImmediate as nextTurn } from 'node:timers/promises'

/** How long work may keep the event loop from serving other requests before it yields. */
export const TIME_SLICE_MS = 50

/** When the current time slice began; undefined once the event loop has turned. */
let sliceStartedAt: number | undefined

function endSlice(): void {
  sliceStartedAt = undefined
}

/**
 * Lets other requests run if the event loop has not turned for TIME_SLICE_MS. Call it between the steps of long
 * synchronous work: awaiting a settled promise does not turn the loop. A short request never waits here.
 */
export async function yieldIfDue(): Promise<void> {
  if (sliceStartedAt !== undefined) {
    if (performance.now() - sliceStartedAt < TIME_SLICE_MS) return
    // The requests that run meanwhile get a slice of their own.
    endSlice()
    // The first may resolve before the event loop has polled for requests.
    await nextTurn()
    await nextTurn()
  }
  sliceStartedAt = performance.now()
  setImmediate(endSlice)
}

/** Like `Array.map`, but lets other requests run between the values if they take long. */
export async function mapYielding<T, R>(values: readonly T[], map: (value: T) => R): Promise<R[]> {
  const results: R[] = []
  for (const value of values) {
    if (results.length > 0) await yieldIfDue()
    results.push(map(value))
  }
  return results
}
