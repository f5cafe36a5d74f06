import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { drizzle } from 'drizzle-orm/pg-proxy'
import { createListVersionWatcher } from '../../../src/lists/live/watcher.ts'
import type { Database } from '../../../src/store/database.ts'
import { eventually, sleepMs } from '../../helper.ts'

/** Watches account 1, whose list 7 is at version 1, on a database whose stale reads never see a later version. */
async function watchLaggingDatabase(t: TestContext) {
  const state = { version: 1 as number | null, causalReads: 0, failures: 0, received: [] as unknown[] }
  const createJobSession = () => {
    const session: { allowStaleReads?: boolean } = drizzle(async () => {
      if (session.allowStaleReads) return { rows: [[1, 7, 1]] }
      state.causalReads++
      if (state.failures-- > 0) throw new Error('no database')
      return { rows: state.version === null ? [] : [[1, 7, state.version]] }
    }) as object
    return session
  }
  const watcher = createListVersionWatcher({ createJobSession } as unknown as Database, () => {})
  t.after(watcher.watch(1, updates => state.received.push(...updates.map(({ version }) => version))))
  await eventually(() => assert.deepEqual(state.received, [1]))
  return { state, watcher }
}

describe('the list version watcher', { concurrency: true }, () => {
  for (const [version, change] of [
    [2, 'a new version'],
    [null, 'a member’s removal']
  ] as const) {
    test(`does not revert ${change} when it polls a lagging node`, async t => {
      const { state, watcher } = await watchLaggingDatabase(t)
      state.version = version
      watcher.refresh(['list:7'])
      await eventually(() => assert.ok(state.causalReads >= 3))
      assert.deepEqual(state.received, [1, version])
    })
  }

  test('reads once for a burst of changes, and not at all for lists that nobody watches', async t => {
    const { state, watcher } = await watchLaggingDatabase(t)
    watcher.refresh(['list:8', 'account:2'])
    await sleepMs(50)
    assert.equal(state.causalReads, 1)
    for (let n = 0; n < 100; n++) watcher.refresh(['list:7'])
    await eventually(() => assert.equal(state.causalReads, 2))
  })

  test('continues after a failed read', async t => {
    const { state, watcher } = await watchLaggingDatabase(t)
    Object.assign(state, { version: 2, failures: 1 })
    await eventually(() => {
      watcher.refresh(['list:7'])
      assert.deepEqual(state.received, [1, 2])
    })
  })
})
