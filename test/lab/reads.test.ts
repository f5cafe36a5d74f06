import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkReadConsistency } from '../../lab/checker/reads.ts'
import { checkWriteDurability } from '../../lab/checker/write-durability.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'

/** Builds a request that takes 5 ms. The customers `c01` and `c01/2` share a list. */
const record = (at: number, what: RequestRecord['what'], overrides: Partial<RequestRecord> = {}): RequestRecord => {
  return { at, ms: 5, who: 'c01', what, outcome: 'ok', operation: `${what} ${at}`, server: 'web01', ...overrides }
}
const add = (at: number, item: string, quantity = 2, overrides: Partial<RequestRecord> = {}) =>
  record(at, 'add', { item, quantity: quantity * 1_000, ...overrides })
type Rows = Record<string, [quantity: number, done?: boolean]>
const read = (at: number, rows: Rows, overrides: Partial<RequestRecord> = {}) =>
  record(at, 'read', {
    items: Object.keys(rows),
    ticked: Object.keys(rows).filter(item => rows[item]?.[1]),
    quantities: Object.values(rows).map(([quantity]) => quantity * 1_000),
    ...overrides
  })

const assertNoAnomaly = (...history: RequestRecord[]) => {
  const { wrong, examples } = checkReadConsistency(history)
  assert.equal(wrong, 0, examples.join('; '))
}
const assertAnomaly = (kind: string, text: RegExp, ...history: RequestRecord[]) => {
  const { kinds, examples } = checkReadConsistency(history)
  assert.deepEqual(kinds, { [kind]: 1 }, examples.join('; '))
  assert.match(examples.join('; '), text)
}

test('checkReadConsistency reports a temporarily doubled quantity that the final list does not show', () => {
  const history = [
    add(0, 'a'),
    add(10, 'b', 1, { who: 'c01/2' }),
    read(20, { a: [2], b: [1] }),
    read(30, { a: [4], b: [1] }, { server: 'web02', node: 'mariadb02' }),
    read(40, { a: [2], b: [1] }),
    { ...read(50, { a: [2], b: [1] }), what: 'final' as const }
  ]
  assertAnomaly('altered', /^c01 through web02 and mariadb02: 4 instead of 2, as if 2 was added twice: a$/, ...history)
  assert.equal(checkWriteDurability(history).verdict, 'good', 'the final list alone does not reveal it')
})

test('checkReadConsistency reports a missing acknowledged item as stale if the whole list once looked like that, otherwise as lost', () => {
  const history = [add(0, 'a'), add(10, 'b')]
  assertAnomaly('stale', /stale by 15 ms \(lost: b\)/, ...history, read(30, { a: [2] }))
  assertAnomaly('lost', /: lost: a$/, ...history, read(30, { b: [2] }))
  assertAnomaly('stale', /lost: a, lost: b/, ...history, read(30, {}))
})

test('checkReadConsistency reports a removed or never written item as stale or resurrected', () => {
  const history = [add(0, 'a'), record(10, 'remove', { item: 'a' })]
  assertAnomaly('stale', /removed but still present: a/, ...history, read(20, { a: [2] }))
  assertAnomaly('back', /removed but still present: a/, ...history, add(20, 'b'), read(30, { a: [2], b: [2] }))
  assertAnomaly('back', /present but never written: c/, ...history, read(20, { c: [1] }))
})

test('checkReadConsistency reports a duplicated item even if each copy has the right state', () => {
  const duplicated = { items: ['a', 'a'], quantities: [2_000, 2_000], ticked: [] }
  assertAnomaly('twice', /2 times: a/, add(0, 'a'), record(10, 'read', duplicated))
})

test('checkReadConsistency reports an outdated tick, quantity or cleared item as stale', () => {
  const ticked = [add(0, 'a'), record(10, 'tick', { item: 'a', done: true })]
  assertAnomaly('stale', /unticked but should be ticked: a/, ...ticked, read(20, { a: [2] }))
  const undone = [...ticked, record(20, 'undo', { undoes: 'tick 10' })]
  assertAnomaly('stale', /ticked but should be unticked: a/, ...undone, read(30, { a: [2, true] }))
  const incremented = [add(0, 'a'), record(10, 'adjust', { item: 'a', delta: 1_000 })]
  assertAnomaly('stale', /2 instead of 3/, ...incremented, read(20, { a: [2] }))
  const cleared = [...ticked, record(20, 'clear', { asked: ['a'], cleared: ['a'] })]
  assertAnomaly('stale', /still present: a/, ...cleared, read(30, { a: [2, true] }))
})

test('checkReadConsistency accepts a read with or without a concurrent write, but not with a later one', () => {
  const concurrent = (what: RequestRecord['what'], overrides: Partial<RequestRecord>) =>
    record(103, what, { ms: 20, who: 'c01/2', ...overrides })
  for (const rows of [{}, { a: [2] }] as Rows[])
    assertNoAnomaly(concurrent('add', { item: 'a', quantity: 2_000 }), read(100, rows))
  for (const quantity of [2, 3]) {
    assertNoAnomaly(add(0, 'a'), concurrent('adjust', { item: 'a', delta: 1_000 }), read(110, { a: [quantity] }))
  }
  assertAnomaly('back', /still present: a/, read(100, { a: [2] }), add(106, 'a'))
})

test('checkReadConsistency rejects a read that shows a later write without an earlier one', () => {
  const steps = [101, 111].map(at => record(at, 'adjust', { item: 'a', delta: at === 101 ? 1_000 : 5_000 }))
  for (const quantity of [2, 3, 8]) assertNoAnomaly(add(0, 'a'), ...steps, read(100, { a: [quantity] }, { ms: 30 }))
  assertAnomaly('altered', /7 instead of/, add(0, 'a'), ...steps, read(100, { a: [7] }, { ms: 30 }))
})

test('checkReadConsistency expects a duplicate addition to leave an item unchanged', () => {
  const duplicate = add(10, 'a', 3, { who: 'c01/2', missing: true })
  assertNoAnomaly(add(0, 'a'), duplicate, read(20, { a: [2] }))
  assertAnomaly('altered', /5 instead of 2, as if 3 was added twice/, add(0, 'a'), duplicate, read(20, { a: [5] }))
})

test('checkReadConsistency counts the click that changed an item, also if the one that changed nothing began later', () => {
  const removal = record(10, 'remove', { item: 'a', ms: 20 })
  const clicks = [
    add(11, 'a', 3, { operation: 'k', ms: 30 }),
    add(12, 'a', 3, { operation: 'k', ms: 10, missing: true })
  ]
  assertNoAnomaly(add(0, 'a'), removal, ...clicks, read(50, { a: [3] }))
  assertAnomaly('stale', /lost/, add(0, 'a'), removal, ...clicks, read(50, {}))
})

test('checkReadConsistency counts a double click or resubmitted form with the same idempotency key as one write', () => {
  const key = { operation: 'k' }
  const clicks = [add(0, 'a', 2, { ...key, ms: 50 }), add(1, 'a', 2, key)]
  assertNoAnomaly(...clicks, read(10, { a: [2] }), read(60, { a: [2] }))
  assertAnomaly('stale', /lost: a/, ...clicks, read(10, {}))
  const resubmitted = [add(0, 'a', 2, key), record(10, 'adjust', { item: 'a', delta: 1_000 }), add(90_000, 'a', 2, key)]
  assertNoAnomaly(...resubmitted, read(90_010, { a: [3] }))
  assertAnomaly('altered', /5 instead of 3/, ...resubmitted, read(90_010, { a: [5] }))
})

test('checkReadConsistency accepts a write with an unknown outcome as applied at any later time, or never', () => {
  const step = record(10, 'adjust', { item: 'a', delta: 1_000, outcome: 'unknown' })
  assertNoAnomaly(add(0, 'a'), step, read(20, { a: [2] }), read(30, { a: [3] }))
  assertAnomaly('altered', /4 instead of/, add(0, 'a'), step, read(20, { a: [4] }))
  assertNoAnomaly(read(0, {}), record(10, 'add', { item: 'a', outcome: 'unknown' }), read(20, {}))
})

test("checkReadConsistency accepts a page that omits a ticked item's quantity, but still checks its tick", () => {
  const ticked = [add(0, 'a'), record(10, 'tick', { item: 'a', done: true })]
  assertNoAnomaly(...ticked, record(20, 'page', { items: ['a'], ticked: ['a'], quantities: [null] }))
  assertAnomaly(
    'stale',
    /should be ticked/,
    ...ticked,
    record(20, 'page', { items: ['a'], ticked: [], quantities: [2_000] })
  )
})

test('checkReadConsistency counts the reads after a write, and those served by another server or node', () => {
  const history = [
    read(0, {}),
    add(10, 'a', 2, { node: 'mariadb01' }),
    read(20, { a: [2] }, { node: 'mariadb02' }),
    read(30, { a: [2] }, { server: 'web02', node: 'mariadb01' }),
    read(40, {}, { who: 'c02' })
  ]
  const { checked, elsewhere, otherServer, wrong } = checkReadConsistency(history)
  assert.deepEqual([checked, elsewhere, otherServer, wrong], [2, 2, 1, 0])
})
