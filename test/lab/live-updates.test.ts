import assert from 'node:assert/strict'
import { test } from 'node:test'
import { measureLiveUpdateDelays } from '../../lab/checker/live-updates.ts'
import type { LiveUpdateRecord, RequestRecord } from '../../lab/workload/history.ts'

const write = (at: number, who: string, version: number): RequestRecord => {
  return { at, ms: 10, who, what: 'tick', outcome: 'ok', version }
}
const update = (at: number, who: string, version: number): LiveUpdateRecord => ({ at, who, heard: version })

test('measureLiveUpdateDelays measures until another member receives that version or a later one', () => {
  const history = [write(0, 'c01', 1), write(100, 'c01/2', 2), write(200, 'c01', 3), write(300, 'c01', 3)]
  const updates = [update(5, 'c01/2', 1), update(900, 'c01', 3), update(950, 'c01/2', 2), update(10, 'c02', 9)]
  const { ms } = measureLiveUpdateDelays(history, updates, 1_000, () => true)
  assert.deepEqual(ms, [0, 790, Number.POSITIVE_INFINITY], "the author's own updates and retries are not counted")
  assert.equal(measureLiveUpdateDelays(history, updates, 1_000, ({ fromMs }) => fromMs < 150).checked, 2)
})
