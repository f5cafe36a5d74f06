import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type ChangeLogAuditSnapshot, checkChangeLogConsistency } from '../../lab/checker/change-versions.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'

const RUN = 'r1'
const list = (overrides: Partial<ChangeLogAuditSnapshot> = {}): ChangeLogAuditSnapshot => ({
  owner: `c01.${RUN}@example.org`,
  version: 3,
  changes: 3,
  numbers: 3,
  first: 1,
  last: 3,
  kinds: { add: 2, tick: 0, adjust: 0, clear: 0, undo: 0 },
  came: 2,
  went: 1,
  items: 1,
  ...overrides
})
const add = (item: string, outcome: RequestRecord['outcome'] = 'ok', who = 'c01'): RequestRecord => ({
  at: 1,
  ms: 1,
  what: 'add',
  who,
  item,
  outcome
})
const additions = [add('a'), add('b')]
const findProblems = (overrides: Partial<ChangeLogAuditSnapshot>, history: readonly RequestRecord[] = additions) =>
  checkChangeLogConsistency([list(overrides)], history, RUN).problems

test("checkChangeLogConsistency accepts consecutive versions from 1 that add up to the list's items", () => {
  assert.deepEqual(checkChangeLogConsistency([list()], additions, RUN), {
    lists: 1,
    changes: 3,
    listsInRun: 1,
    problems: []
  })
})

for (const [defect, overrides] of [
  ['a gap in the versions', { version: 4, last: 4 }],
  ['a duplicate version', { changes: 4 }],
  ['a list version above the last change', { version: 4 }],
  ['a change above the list version', { version: 2 }],
  ['a first version other than 1', { version: 4, first: 2, last: 4 }],
  ['an item that no change added', { items: 2 }],
  ['an item that disappeared without a change', { items: 0 }],
  ['a version without changes', { changes: 0, numbers: 0, first: 0, last: 0, came: 0, went: 0, items: 0 }]
] as const) {
  test(`checkChangeLogConsistency reports ${defect}`, () => assert.equal(findProblems(overrides).length > 0, true))
}

test('checkChangeLogConsistency reports an acknowledged addition without a change, and a change without a request', () => {
  assert.equal(findProblems({}, [...additions, add('c')]).length, 1)
  assert.equal(findProblems({}, [add('a')]).length, 1)
})

test('checkChangeLogConsistency reports an acknowledged quantity step that was recorded twice or not at all', () => {
  const step: RequestRecord = {
    at: 2,
    ms: 1,
    what: 'adjust',
    who: 'c01',
    item: 'a',
    operation: 'k',
    delta: 1000,
    outcome: 'unknown'
  }
  const history = [...additions, step, { ...step, at: 5, outcome: 'ok' as const }]
  const findProblemsWith = (adjust: number) =>
    findProblems({ kinds: { add: 2, tick: 0, adjust, clear: 0, undo: 0 } }, history)
  assert.deepEqual(findProblemsWith(1), [])
  assert.match(findProblemsWith(2).join(), /1 × adjust acknowledged, 0 undecided, 2 such changes/)
  assert.equal(findProblemsWith(0).length, 1)
})

test('checkChangeLogConsistency expects no change for a quantity step on a removed item', () => {
  const step = { at: 2, ms: 1, what: 'adjust', who: 'c01', item: 'a', delta: 1000, outcome: 'ok' } as const
  const history: RequestRecord[] = [
    ...additions,
    { ...step, operation: 'k1' },
    { ...step, operation: 'k2', missing: true }
  ]
  const findProblemsWith = (adjust: number) =>
    findProblems({ kinds: { add: 2, tick: 0, adjust, clear: 0, undo: 0 } }, history)
  assert.deepEqual([findProblemsWith(0).length, findProblemsWith(1).length, findProblemsWith(2).length], [1, 0, 1])
})

test('checkChangeLogConsistency expects a change only for a clear that removed items', () => {
  const clearRequest = (cleared: string[], operation: string): RequestRecord => ({
    at: 3,
    ms: 1,
    what: 'clear',
    who: 'c01',
    asked: ['a'],
    outcome: 'ok',
    cleared,
    operation
  })
  const history = [...additions, clearRequest(['a'], 'k1'), clearRequest([], 'k2')]
  const findProblemsWith = (clear: number) =>
    findProblems({ kinds: { add: 2, tick: 0, adjust: 0, clear, undo: 0 } }, history)
  assert.deepEqual([findProblemsWith(0).length, findProblemsWith(1).length, findProblemsWith(2).length], [1, 0, 1])
})

test('checkChangeLogConsistency accepts an addition with an unknown outcome with or without a change', () => {
  assert.deepEqual(findProblems({}, [...additions, add('c', 'unknown')]), [])
  assert.deepEqual(findProblems({}, [add('a'), add('b', 'unknown')]), [])
})

test('checkChangeLogConsistency counts an unknown or failed addition and its acknowledged retry as one write', () => {
  assert.deepEqual(findProblems({}, [add('a', 'unknown'), add('a'), add('b', 'fail'), add('b')]), [])
})

test('checkChangeLogConsistency counts the additions of all members towards their shared list', () => {
  assert.deepEqual(findProblems({}, [add('a'), add('b', 'ok', 'c01/2')]), [])
})

test('checkChangeLogConsistency reports a customer who wrote but has no list', () => {
  const earlier = list({ owner: 'c02.r0@example.org' })
  assert.deepEqual(checkChangeLogConsistency([list(), earlier], [...additions, add('x', 'ok', 'c02')], RUN).problems, [
    'c02: no list'
  ])
})

test('checkChangeLogConsistency lets the changes of a list from before the run start above version 1', () => {
  const old = { owner: 'ines@example.org', version: 7, first: 5, last: 7, changes: 3, numbers: 3, items: 9 }
  assert.deepEqual(checkChangeLogConsistency([list(old)], [], RUN).problems, [])
  assert.equal(checkChangeLogConsistency([list({ ...old, last: 8 })], [], RUN).problems.length > 0, true)
})
