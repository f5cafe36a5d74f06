import assert from 'node:assert/strict'
import { test } from 'node:test'
import { measureHeard } from '../../lab/checker/live-updates.ts'
import type { Heard, Line } from '../../lab/workload/history.ts'

const write = (at: number, who: string, version: number): Line => {
  return { at, ms: 10, who, what: 'tick', outcome: 'ok', version }
}
const news = (at: number, who: string, heard: number): Heard => ({ at, who, heard })

test('a change is heard of when somebody else is told of it, or of a later one', () => {
  const history = [write(0, 'c01', 1), write(100, 'c01/2', 2), write(200, 'c01', 3), write(300, 'c01', 3)]
  const heard = [news(5, 'c01/2', 1), news(900, 'c01', 3), news(950, 'c01/2', 2), news(10, 'c02', 9)]
  const { ms } = measureHeard(history, heard, 1_000, () => true)
  assert.deepEqual(ms, [0, 790, Number.POSITIVE_INFINITY], 'its own page is nobody else’s, and a repetition no change')
  assert.equal(measureHeard(history, heard, 1_000, ({ fromMs }) => fromMs < 150).checked, 2)
})
