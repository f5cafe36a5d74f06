import type { TestContext } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'

/**
 * Runs `work`, and returns how often the event loop turned meanwhile. The clock advances by `stepMs` each time that it is
 * read, so the result does not depend on the machine's speed.
 */
export async function countEventLoopTurns(
  t: TestContext,
  stepMs: number,
  work: () => Promise<unknown>
): Promise<number> {
  // Ends the time slice that earlier work has started.
  await nextTurn()
  let now = Math.ceil(performance.now())
  const clock = t.mock.method(performance, 'now', () => (now += stepMs))
  let turns = 0
  let pending = setImmediate(function countTurn() {
    turns++
    pending = setImmediate(countTurn)
  })
  try {
    await work()
    return turns
  } finally {
    clearImmediate(pending)
    clock.mock.restore()
  }
}
