import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkLedger, hasEnoughCoverage } from '../../lab/checker/ledger.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { chooseNextAction, MAX_WORKLOAD_LIST_ITEMS } from '../../lab/workload/shopping.ts'
import { createRandom } from '../helper/seed.ts'

let clock = 0
const record = (
  what: RequestRecord['what'],
  outcome: RequestRecord['outcome'],
  overrides: Partial<RequestRecord> = {}
): RequestRecord => {
  clock += 10
  return { at: clock, ms: 5, who: 'c01', what, outcome, ...overrides }
}
const add = (item: string, outcome: RequestRecord['outcome'] = 'ok', overrides: Partial<RequestRecord> = {}) =>
  record('add', outcome, { item, ...overrides })
const remove = (item: string, outcome: RequestRecord['outcome'] = 'ok') => record('remove', outcome, { item })
const final = (items: string[], who = 'c01') => record('final', 'ok', { items, who })

test('items that were acknowledged and are there make a good history', () => {
  const { ledger, verdict } = checkLedger([add('a'), add('b'), remove('b'), final(['a'])])
  assert.equal(verdict, 'good')
  assert.deepEqual(ledger, {
    acknowledged: 2,
    present: 1,
    lost: 0,
    twice: 0,
    back: 0,
    altered: 0,
    unknown: 0
  })
})

test('an acknowledged item that is not there is lost', () => {
  const { ledger, verdict, evidence } = checkLedger([add('a'), add('b'), final(['b'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.lost, 1)
  assert.deepEqual(evidence, ['lost: a'])
})

test('an item that is there twice is found', () => {
  const { ledger, verdict } = checkLedger([add('a'), final(['a', 'a'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.twice, 1)
})

test('a removed item that is there came back', () => {
  const { ledger, verdict } = checkLedger([add('a'), add('b'), remove('b'), final(['a', 'b'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.back, 1)
})

test('an item that was refused, or that nobody wrote, must not be there', () => {
  const { ledger, verdict } = checkLedger([add('a'), add('b', 'fail'), final(['a', 'b', 'c'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.back, 2)
})

test('an unknown write may have been done or not', () => {
  for (const items of [['a'], ['a', 'b']]) {
    const { ledger, verdict } = checkLedger([add('a'), add('b', 'unknown'), final(items)])
    assert.equal(verdict, 'good')
    assert.equal(ledger.unknown, 1)
  }
})

test('an unknown write that is done twice is found all the same', () => {
  assert.equal(checkLedger([add('a'), add('b', 'unknown'), final(['a', 'b', 'b'])]).ledger.twice, 1)
})

test('a write that was unknown and then acknowledged under the same key must be there once', () => {
  const attempts = [add('b', 'unknown', { operation: 'k', attempt: 1 }), add('b', 'ok', { operation: 'k', attempt: 2 })]
  assert.equal(checkLedger([...attempts, final(['b'])]).verdict, 'good')
  assert.equal(checkLedger([...attempts, final([])]).ledger.lost, 1)
  assert.equal(checkLedger([...attempts, final(['b', 'b'])]).ledger.twice, 1)
})

test('a removal that was unknown leaves both ends open, also when its repetition finds nothing', () => {
  const history = [add('a'), add('b'), remove('b', 'unknown'), remove('b', 'fail')]
  assert.equal(checkLedger([...history, final(['a'])]).verdict, 'good')
  assert.equal(checkLedger([...history, final(['a', 'b'])]).verdict, 'good')
})

test('a removal that was refused leaves the item to be there', () => {
  assert.equal(checkLedger([add('a'), remove('a', 'fail'), final([])]).ledger.lost, 1)
})

test('each customer’s items are looked for in that customer’s list', () => {
  const other = add('b', 'ok', { who: 'c02' })
  assert.equal(checkLedger([add('a'), other, final(['a']), final(['b'], 'c02')]).verdict, 'good')
  assert.equal(checkLedger([add('a'), other, final(['a', 'b']), final([], 'c02')]).verdict, 'bad')
})

test('a history without acknowledged writes proves nothing', () => {
  assert.equal(checkLedger([]).verdict, 'nothing proved')
  assert.equal(checkLedger([add('a', 'fail'), final([])]).verdict, 'nothing proved')
})

test('a history without a final list of a customer who wrote proves nothing', () => {
  const { verdict, evidence } = checkLedger([add('a'), add('b', 'ok', { who: 'c02' }), final(['a'])])
  assert.equal(verdict, 'nothing proved')
  assert.match(evidence.join(), /c02/)
})

test('a history that removed all it had acknowledged proves nothing about loss', () => {
  assert.equal(checkLedger([add('a'), remove('a'), final([])]).verdict, 'nothing proved')
})

test('a loss is reported even when another customer’s list is missing', () => {
  assert.equal(checkLedger([add('a'), add('b', 'ok', { who: 'c02' }), final([])]).verdict, 'bad')
})

test('customers keep at least half of what they add, however the dice fall, and a list stays short', () => {
  const generators = [() => 0, () => 0.15, () => 0.2, () => 0.34, () => 0.9, createRandom('ledger')]
  for (const random of generators) {
    for (const actions of [10, 100, 180, 2_000]) {
      const account = { added: 0, removed: 0, ticked: 0 }
      let undoable: { wouldRemove: number; wouldRestore: number } | undefined
      for (let count = 0; count < actions; count += 1) {
        const { added, removed, ticked } = account
        const open = added - removed - ticked
        const nextAction = chooseNextAction({ open, ticked, added, removed, undoable }, random())
        if (nextAction === 'add') account.added += 1
        else if (nextAction === 'remove') account.removed += 1
        else if (nextAction === 'tick') account.ticked += 1
        else if (nextAction === 'untick') account.ticked -= 1
        else if (nextAction === 'undo') account.removed += undoable?.wouldRemove ?? 0
        else if (nextAction === 'clear') Object.assign(account, { removed: removed + ticked, ticked: 0 })
        if (nextAction === 'remove') account.ticked = Math.min(ticked, account.added - account.removed)
        undoable = nextAction === 'undo' ? undefined : { wouldRemove: nextAction === 'add' ? 1 : 0, wouldRestore: 0 }
      }
      const present = account.added - account.removed
      assert.ok(present <= MAX_WORKLOAD_LIST_ITEMS)
      assert.ok(present >= Math.min(account.added / 2, MAX_WORKLOAD_LIST_ITEMS - 1), `${present} of ${account.added}`)
      const ledger = { ...checkLedger([]).ledger, acknowledged: account.added, present }
      assert.equal(hasEnoughCoverage(ledger, 1), true)
    }
  }
})

test('customers do everything that the site offers', () => {
  const randomValues = Array.from({ length: 100 }, (_, n) => n / 100)
  const state = {
    open: 20,
    ticked: 5,
    added: 60,
    removed: 10,
    undoable: { wouldRemove: 0, wouldRestore: 0 }
  }
  const actions = new Set(randomValues.map(random => chooseNextAction(state, random)))
  assert.deepEqual([...actions].sort(), ['add', 'adjust', 'clear', 'edit', 'remove', 'tick', 'undo', 'untick'])
})

test('a ledger that compares few of many items does not prove much', () => {
  const ledger = checkLedger([]).ledger
  assert.equal(hasEnoughCoverage({ ...ledger, acknowledged: 500, present: 35 }, 6), false)
  assert.equal(hasEnoughCoverage({ ...ledger, acknowledged: 70, present: 35 }, 6), true)
  assert.equal(hasEnoughCoverage({ ...ledger, acknowledged: 20_000, present: 900 }, 10), true, 'a soak fills its lists')
  assert.equal(hasEnoughCoverage(ledger, 6), false)
})

/** Items as a final list has them: quantity, and whether they are ticked off. */
const finalState = (rows: Record<string, [quantity: number, done?: boolean]>) =>
  record('final', 'ok', {
    items: Object.keys(rows),
    ticked: Object.keys(rows).filter(item => rows[item]?.[1]),
    quantities: Object.values(rows).map(([quantity]) => quantity * 1_000)
  })
const addTwo = (item: string) => add(item, 'ok', { quantity: 2_000, operation: `add ${item}` })
const tick = (
  item: string,
  done: boolean,
  outcome: RequestRecord['outcome'] = 'ok',
  overrides: Partial<RequestRecord> = {}
) => record('tick', outcome, { item, done, operation: `tick ${clock}`, ...overrides })
const adjust = (
  item: string,
  delta: number,
  outcome: RequestRecord['outcome'] = 'ok',
  overrides: Partial<RequestRecord> = {}
) => record('adjust', outcome, { item, delta: delta * 1_000, operation: `adjust ${clock}`, ...overrides })
const edit = (item: string, quantity: number, overrides: Partial<RequestRecord> = {}) =>
  record('edit', 'ok', { item, quantity: quantity * 1_000, operation: `edit ${clock}`, ...overrides })
const clear = (asked: string[], cleared: string[] | undefined) =>
  record('clear', cleared ? 'ok' : 'unknown', { asked, cleared, operation: `clear ${clock}` })
const undo = (
  { operation }: RequestRecord,
  outcome: RequestRecord['outcome'] = 'ok',
  overrides: Partial<RequestRecord> = {}
) => record('undo', outcome, { undoes: operation, operation: `undo ${clock}`, ...overrides })
const summarise = (history: RequestRecord[]) => {
  const { ledger, verdict, evidence } = checkLedger(history)
  const { lost, twice, back, altered } = ledger
  return { verdict, lost, twice, back, altered, evidence: evidence.join('; ') }
}
const assertGood = (history: RequestRecord[]) =>
  assert.equal(checkLedger(history).verdict, 'good', checkLedger(history).evidence.join())
const assertAltered = (history: RequestRecord[], pattern: RegExp) => {
  const { verdict, evidence, ...counts } = summarise(history)
  assert.deepEqual([verdict, counts], ['bad', { lost: 0, twice: 0, back: 0, altered: 1 }], evidence)
  assert.match(evidence, pattern)
}

test('what was ticked, counted and typed last is what an item ends as', () => {
  assertGood([addTwo('a'), tick('a', true), finalState({ a: [2, true] })])
  assertGood([addTwo('a'), tick('a', true), tick('a', false), finalState({ a: [2] })])
  assertGood([addTwo('a'), adjust('a', 1), adjust('a', -1), adjust('a', 1), finalState({ a: [3] })])
  assertGood([addTwo('a'), edit('a', 2.5), adjust('a', 1), tick('a', true), finalState({ a: [3.5, true] })])
})

test('a tick that was lost is found', () => {
  assertAltered([addTwo('a'), tick('a', true), finalState({ a: [2] })], /^unticked but should be ticked: a$/)
})

test('a tick that came back after it was taken off is found', () => {
  assertAltered(
    [addTwo('a'), tick('a', true), tick('a', false), finalState({ a: [2, true] })],
    /^ticked but should be unticked: a$/
  )
  const [a, ticked] = [addTwo('a'), tick('a', true)]
  assertAltered([a, ticked, undo(ticked), finalState({ a: [2, true] })], /^ticked but should be unticked: a$/)
})

test('a step that was counted twice, or not at all, is found', () => {
  assertAltered([addTwo('a'), adjust('a', 1), finalState({ a: [4] })], /4 instead of 3, as if \+1 counted twice: a/)
  assertAltered(
    [addTwo('a'), adjust('a', -1), finalState({ a: [2] })],
    /2 instead of 1, as if −1 was lost, or undone twice: a/
  )
  const a = addTwo('a')
  const attempts = [
    adjust('a', 1, 'unknown', { operation: 'k' }),
    adjust('a', 1, 'ok', { operation: 'k', left: 3_000 })
  ]
  assertGood([a, ...attempts, finalState({ a: [3] })])
  assertAltered([a, ...attempts, finalState({ a: [4] })], /counted twice/)
})

test('a step that was counted twice is found by its answer, too', () => {
  assertAltered(
    [addTwo('a'), adjust('a', 1, 'ok', { left: 4_000 }), finalState({ a: [4] })],
    /^no order of its writes explains/
  )
})

test('an edit that was lost, or that overwrote what nobody had seen, is found', () => {
  assertAltered([addTwo('a'), edit('a', 2.5), finalState({ a: [2] })], /2 instead of 2.5, an edit lost: a/)
  assertAltered([addTwo('a'), adjust('a', 1), edit('a', 2.5, { seen: 2_000 }), finalState({ a: [2.5] })], /^no order/)
})

test('what is undone is as it was, and what is undone twice is found', () => {
  const [a, step] = [addTwo('a'), adjust('a', 1)]
  assertGood([a, step, undo(step), finalState({ a: [2] })])
  assertAltered([a, step, undo(step), finalState({ a: [1] })], /undone twice/)
  assertAltered([a, step, undo(step), finalState({ a: [3] })], /3 instead of 2/)
  assertAltered([a, step, undo(step), undo(step), finalState({ a: [1] })], /^no order/)
  assertGood([a, step, undo(step), undo(step, 'fail', { refused: '409' }), finalState({ a: [2] })])
})

test('a removal that is undone brings the item back as it was, with its tick', () => {
  const history = () => {
    const before = [addTwo('a'), addTwo('b'), tick('a', true)]
    const removal = record('remove', 'ok', { item: 'a', operation: `remove ${clock}` })
    return [...before, removal, undo(removal)]
  }
  assertGood([...history(), finalState({ a: [2, true], b: [2] })])
  assert.deepEqual(summarise([...history(), finalState({ b: [2] })]).evidence, 'lost: a')
  assertAltered([...history(), finalState({ a: [2], b: [2] })], /^unticked but should be ticked: a$/)
  assert.equal(
    summarise([...history(), finalState({ a: [2, true], b: [2] }), finalState({ a: [2, true], b: [2] })]).verdict,
    'good'
  )
})

test('an addition that is undone is gone', () => {
  const added = addTwo('a')
  const history = [added, addTwo('b'), undo(added)]
  assertGood([...history, finalState({ b: [2] })])
  assert.equal(summarise([...history, finalState({ a: [2], b: [2] })]).back, 1)
})

test('clearing takes what its answer says, and no more; undoing it brings all of that back', () => {
  const before = [addTwo('a'), addTwo('b'), addTwo('c'), tick('a', true), tick('b', true)]
  const cleared = clear(['a', 'b'], ['a'])
  assertGood([...before, cleared, finalState({ b: [2, true], c: [2] })])
  assert.equal(summarise([...before, cleared, finalState({ a: [2, true], b: [2, true], c: [2] })]).back, 1)
  assert.equal(summarise([...before, cleared, finalState({ c: [2] })]).lost, 1)
  assertGood([...before, cleared, undo(cleared), finalState({ a: [2, true], b: [2, true], c: [2] })])
  assert.equal(summarise([...before, cleared, undo(cleared), finalState({ b: [2, true], c: [2] })]).lost, 1)
  assertAltered([addTwo('a'), addTwo('b'), clear(['a'], ['a']), finalState({ b: [2] })], /^no order/)
})

test('a write without an answer may have been done or not, once', () => {
  for (const quantity of [2, 3]) assertGood([addTwo('a'), adjust('a', 1, 'unknown'), finalState({ a: [quantity] })])
  assertAltered([addTwo('a'), adjust('a', 1, 'unknown'), finalState({ a: [4] })], /4 instead of/)
  for (const done of [true, false]) assertGood([addTwo('a'), tick('a', true, 'unknown'), finalState({ a: [2, done] })])
  for (const rows of [{ b: [2] }, { a: [2, true], b: [2] }] as Record<string, [number, boolean?]>[]) {
    assertGood([addTwo('a'), addTwo('b'), tick('a', true), clear(['a'], undefined), finalState(rows)])
  }
})

test('of two at the same moment either may have been last, but both count', () => {
  const a = addTwo('a')
  const at = clock + 100
  const concurrentTicks = [
    tick('a', true, 'ok', { at, ms: 20 }),
    tick('a', false, 'ok', { at: at + 10, ms: 20, who: 'c01/2' })
  ]
  const steps = (...resultingQuantities: number[]) =>
    resultingQuantities.map((quantity, n) =>
      adjust('a', 1, 'ok', { at: at + n, ms: 20, who: `c01/${n + 1}`, left: quantity * 1_000 })
    )
  clock += 1_000
  for (const done of [true, false]) assertGood([a, ...concurrentTicks, finalState({ a: [2, done] })])
  assertGood([a, ...steps(3, 4), finalState({ a: [4] })])
  assertGood([a, ...steps(4, 3), finalState({ a: [4] })])
  assertAltered([a, ...steps(3, 3), finalState({ a: [3] })], /^no order/)
})

test('what is written to an item that is gone changes nothing, and says so', () => {
  const before = [addTwo('a'), addTwo('b'), record('remove', 'ok', { item: 'a', operation: 'remove a' })]
  assertGood([...before, tick('a', true, 'ok', { missing: true }), finalState({ b: [2] })])
  assertAltered([...before, tick('a', true), finalState({ b: [2] })], /^no order/)
})
