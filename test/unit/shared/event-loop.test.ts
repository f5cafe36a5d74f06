import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { mapYielding, TIME_SLICE_MS, yieldIfDue } from '../../../src/shared/event-loop.ts'
import { countEventLoopTurns } from '../../helper/event-loop.ts'

test('mapYielding keeps the order, and lets the event loop turn after each time slice', async t => {
  const work = async () => assert.deepEqual(await mapYielding([1, 2, 3], n => 2 * n), [2, 4, 6])
  assert.ok((await countEventLoopTurns(t, TIME_SLICE_MS, work)) >= 2)
})

test('mapYielding does not wait for the event loop within a time slice', async t => {
  assert.equal(await countEventLoopTurns(t, 1, () => mapYielding([1, 2, 3], String)), 0)
})

test('yieldIfDue gives work that starts while other work has yielded a time slice of its own', async t => {
  await nextTurn()
  let now = 0
  t.mock.method(performance, 'now', () => now)
  await yieldIfDue()
  now += TIME_SLICE_MS
  const order: string[] = []
  await Promise.all([yieldIfDue().then(() => order.push('long')), yieldIfDue().then(() => order.push('short'))])
  assert.deepEqual(order, ['short', 'long'])
})
