import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkWriteDurability, hasEnoughItemsToVerify } from '../../lab/checker/write-durability.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { chooseNextShopperAction, MAX_WORKLOAD_LIST_ITEMS } from '../../lab/workload/shopping.ts'
import { createSeededTestRandom } from '../helper/seed.ts'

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

test('checkWriteDurability passes a history whose final list matches the acknowledged writes', () => {
  const { ledger, verdict } = checkWriteDurability([add('a'), add('b'), remove('b'), final(['a'])])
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

test('checkWriteDurability reports a missing acknowledged item as lost', () => {
  const { ledger, verdict, evidence } = checkWriteDurability([add('a'), add('b'), final(['b'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.lost, 1)
  assert.deepEqual(evidence, ['lost: a'])
})

test('checkWriteDurability reports a duplicated item', () => {
  const { ledger, verdict } = checkWriteDurability([add('a'), final(['a', 'a'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.twice, 1)
})

test('checkWriteDurability reports a removed item that is still present', () => {
  const { ledger, verdict } = checkWriteDurability([add('a'), add('b'), remove('b'), final(['a', 'b'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.back, 1)
})

test('checkWriteDurability reports a present item that was rejected or never written', () => {
  const { ledger, verdict } = checkWriteDurability([add('a'), add('b', 'fail'), final(['a', 'b', 'c'])])
  assert.equal(verdict, 'bad')
  assert.equal(ledger.back, 2)
})

test('checkWriteDurability accepts an addition with an unknown outcome as applied or not', () => {
  for (const items of [['a'], ['a', 'b']]) {
    const { ledger, verdict } = checkWriteDurability([add('a'), add('b', 'unknown'), final(items)])
    assert.equal(verdict, 'good')
    assert.equal(ledger.unknown, 1)
  }
})

test('checkWriteDurability reports a duplicate of an addition with an unknown outcome', () => {
  assert.equal(checkWriteDurability([add('a'), add('b', 'unknown'), final(['a', 'b', 'b'])]).ledger.twice, 1)
})

test('checkWriteDurability requires exactly one item after an unknown attempt and an acknowledged retry with the same key', () => {
  const attempts = [add('b', 'unknown', { operation: 'k', attempt: 1 }), add('b', 'ok', { operation: 'k', attempt: 2 })]
  assert.equal(checkWriteDurability([...attempts, final(['b'])]).verdict, 'good')
  assert.equal(checkWriteDurability([...attempts, final([])]).ledger.lost, 1)
  assert.equal(checkWriteDurability([...attempts, final(['b', 'b'])]).ledger.twice, 1)
})

test('checkWriteDurability accepts either result of an unknown removal, even if its retry fails', () => {
  const history = [add('a'), add('b'), remove('b', 'unknown'), remove('b', 'fail')]
  assert.equal(checkWriteDurability([...history, final(['a'])]).verdict, 'good')
  assert.equal(checkWriteDurability([...history, final(['a', 'b'])]).verdict, 'good')
})

test('checkWriteDurability requires an unknown write to have had no effect once the server refuses its retry', () => {
  const history = [add('a'), add('b'), remove('b', 'unknown'), record('remove', 'ok', { item: 'b', refused: '409' })]
  const { ledger, verdict } = checkWriteDurability([...history, final(['a', 'b'])])
  assert.deepEqual([verdict, ledger.unknown], ['good', 0])
  assert.equal(checkWriteDurability([...history, final(['a'])]).ledger.lost, 1)
  // A refusal leaves the idempotency key free, so a later attempt may take effect.
  assert.equal(checkWriteDurability([...history, remove('b', 'unknown'), final(['a'])]).ledger.unknown, 1)
})

test('checkWriteDurability requires an item to remain after a failed removal', () => {
  assert.equal(checkWriteDurability([add('a'), remove('a', 'fail'), final([])]).ledger.lost, 1)
})

test("checkWriteDurability compares each customer's items with that customer's own list", () => {
  const other = add('b', 'ok', { who: 'c02' })
  assert.equal(checkWriteDurability([add('a'), other, final(['a']), final(['b'], 'c02')]).verdict, 'good')
  assert.equal(checkWriteDurability([add('a'), other, final(['a', 'b']), final([], 'c02')]).verdict, 'bad')
})

test('checkWriteDurability returns "nothing proved" without acknowledged writes', () => {
  assert.equal(checkWriteDurability([]).verdict, 'nothing proved')
  assert.equal(checkWriteDurability([add('a', 'fail'), final([])]).verdict, 'nothing proved')
})

test('checkWriteDurability returns "nothing proved" if a customer who wrote has no final read', () => {
  const { verdict, evidence } = checkWriteDurability([add('a'), add('b', 'ok', { who: 'c02' }), final(['a'])])
  assert.equal(verdict, 'nothing proved')
  assert.match(evidence.join(), /c02/)
})

test('checkWriteDurability returns "nothing proved" if every acknowledged item was removed', () => {
  assert.equal(checkWriteDurability([add('a'), remove('a'), final([])]).verdict, 'nothing proved')
})

test("checkWriteDurability reports a loss even if another customer's final read is missing", () => {
  assert.equal(checkWriteDurability([add('a'), add('b', 'ok', { who: 'c02' }), final([])]).verdict, 'bad')
})

test('chooseNextShopperAction keeps at least half of the added items and limits the list size, for any random sequence', () => {
  const generators = [() => 0, () => 0.15, () => 0.2, () => 0.34, () => 0.9, createSeededTestRandom('ledger')]
  for (const random of generators) {
    for (const actions of [10, 100, 180, 2_000]) {
      const account = { added: 0, removed: 0, ticked: 0 }
      let undoable: { wouldRemove: number; wouldRestore: number } | undefined
      for (let count = 0; count < actions; count += 1) {
        const { added, removed, ticked } = account
        const open = added - removed - ticked
        const nextAction = chooseNextShopperAction({ open, ticked, added, removed, undoable }, random())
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
      const ledger = { ...checkWriteDurability([]).ledger, acknowledged: account.added, present }
      assert.equal(hasEnoughItemsToVerify(ledger, 1), true)
    }
  }
})

test('chooseNextShopperAction can choose every kind of write', () => {
  const randomValues = Array.from({ length: 100 }, (_, n) => n / 100)
  const state = {
    open: 20,
    ticked: 5,
    added: 60,
    removed: 10,
    undoable: { wouldRemove: 0, wouldRestore: 0 }
  }
  const actions = new Set(randomValues.map(random => chooseNextShopperAction(state, random)))
  assert.deepEqual([...actions].sort(), ['add', 'adjust', 'clear', 'edit', 'remove', 'tick', 'undo', 'untick'])
})

test('hasEnoughItemsToVerify is false if only a few of many acknowledged items remain', () => {
  const ledger = checkWriteDurability([]).ledger
  assert.equal(hasEnoughItemsToVerify({ ...ledger, acknowledged: 500, present: 35 }, 6), false)
  assert.equal(hasEnoughItemsToVerify({ ...ledger, acknowledged: 70, present: 35 }, 6), true)
  assert.equal(
    hasEnoughItemsToVerify({ ...ledger, acknowledged: 20_000, present: 900 }, 10),
    true,
    'a soak fills its lists'
  )
  assert.equal(hasEnoughItemsToVerify(ledger, 6), false)
})

/** Builds a final read from each item's quantity and ticked state. */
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
  const { ledger, verdict, evidence } = checkWriteDurability(history)
  const { lost, twice, back, altered } = ledger
  return { verdict, lost, twice, back, altered, evidence: evidence.join('; ') }
}
const assertGood = (history: RequestRecord[]) =>
  assert.equal(checkWriteDurability(history).verdict, 'good', checkWriteDurability(history).evidence.join())
const assertAltered = (history: RequestRecord[], pattern: RegExp) => {
  const { verdict, evidence, ...counts } = summarise(history)
  assert.deepEqual([verdict, counts], ['bad', { lost: 0, twice: 0, back: 0, altered: 1 }], evidence)
  assert.match(evidence, pattern)
}

test('checkWriteDurability accepts a final state that matches the sequence of ticks, steps and edits', () => {
  assertGood([addTwo('a'), tick('a', true), finalState({ a: [2, true] })])
  assertGood([addTwo('a'), tick('a', true), tick('a', false), finalState({ a: [2] })])
  assertGood([addTwo('a'), adjust('a', 1), adjust('a', -1), adjust('a', 1), finalState({ a: [3] })])
  assertGood([addTwo('a'), edit('a', 2.5), adjust('a', 1), tick('a', true), finalState({ a: [3.5, true] })])
})

test('checkWriteDurability reports a lost tick', () => {
  assertAltered([addTwo('a'), tick('a', true), finalState({ a: [2] })], /^unticked but should be ticked: a$/)
})

test('checkWriteDurability reports an item that is still ticked after an untick or undo', () => {
  assertAltered(
    [addTwo('a'), tick('a', true), tick('a', false), finalState({ a: [2, true] })],
    /^ticked but should be unticked: a$/
  )
  const [a, ticked] = [addTwo('a'), tick('a', true)]
  assertAltered([a, ticked, undo(ticked), finalState({ a: [2, true] })], /^ticked but should be unticked: a$/)
})

test('checkWriteDurability reports a quantity step that was applied twice or lost', () => {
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

test('checkWriteDurability detects a doubled quantity step from the quantity in its response', () => {
  assertAltered(
    [addTwo('a'), adjust('a', 1, 'ok', { left: 4_000 }), finalState({ a: [4] })],
    /^no order of its writes explains/
  )
})

test('checkWriteDurability reports an edit that was lost or that overwrote an unseen quantity', () => {
  assertAltered([addTwo('a'), edit('a', 2.5), finalState({ a: [2] })], /2 instead of 2.5, an edit lost: a/)
  assertAltered([addTwo('a'), adjust('a', 1), edit('a', 2.5, { seen: 2_000 }), finalState({ a: [2.5] })], /^no order/)
})

test('checkWriteDurability requires an undo to be applied exactly once', () => {
  const [a, step] = [addTwo('a'), adjust('a', 1)]
  assertGood([a, step, undo(step), finalState({ a: [2] })])
  assertAltered([a, step, undo(step), finalState({ a: [1] })], /undone twice/)
  assertAltered([a, step, undo(step), finalState({ a: [3] })], /3 instead of 2/)
  assertAltered([a, step, undo(step), undo(step), finalState({ a: [1] })], /^no order/)
  assertGood([a, step, undo(step), undo(step, 'fail', { refused: '409' }), finalState({ a: [2] })])
})

test('checkWriteDurability requires an undone removal to restore the item with its tick', () => {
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

test('checkWriteDurability requires an undone addition to remove the item', () => {
  const added = addTwo('a')
  const history = [added, addTwo('b'), undo(added)]
  assertGood([...history, finalState({ b: [2] })])
  assert.equal(summarise([...history, finalState({ a: [2], b: [2] })]).back, 1)
})

test('checkWriteDurability requires a clear to remove exactly the items in its response, and its undo to restore them', () => {
  const before = [addTwo('a'), addTwo('b'), addTwo('c'), tick('a', true), tick('b', true)]
  const cleared = clear(['a', 'b'], ['a'])
  assertGood([...before, cleared, finalState({ b: [2, true], c: [2] })])
  assert.equal(summarise([...before, cleared, finalState({ a: [2, true], b: [2, true], c: [2] })]).back, 1)
  assert.equal(summarise([...before, cleared, finalState({ c: [2] })]).lost, 1)
  assertGood([...before, cleared, undo(cleared), finalState({ a: [2, true], b: [2, true], c: [2] })])
  assert.equal(summarise([...before, cleared, undo(cleared), finalState({ b: [2, true], c: [2] })]).lost, 1)
  assertAltered([addTwo('a'), addTwo('b'), clear(['a'], ['a']), finalState({ b: [2] })], /^no order/)
})

test('checkWriteDurability accepts an unknown step, tick or clear as applied at most once', () => {
  for (const quantity of [2, 3]) assertGood([addTwo('a'), adjust('a', 1, 'unknown'), finalState({ a: [quantity] })])
  assertAltered([addTwo('a'), adjust('a', 1, 'unknown'), finalState({ a: [4] })], /4 instead of/)
  for (const done of [true, false]) assertGood([addTwo('a'), tick('a', true, 'unknown'), finalState({ a: [2, done] })])
  for (const rows of [{ b: [2] }, { a: [2, true], b: [2] }] as Record<string, [number, boolean?]>[]) {
    assertGood([addTwo('a'), addTwo('b'), tick('a', true), clear(['a'], undefined), finalState(rows)])
  }
})

test('checkWriteDurability accepts concurrent writes in either order, but requires both to be applied', () => {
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

test('checkWriteDurability requires a write to a removed item to report that the item is missing', () => {
  const before = [addTwo('a'), addTwo('b'), record('remove', 'ok', { item: 'a', operation: 'remove a' })]
  assertGood([...before, tick('a', true, 'ok', { missing: true }), finalState({ b: [2] })])
  assertAltered([...before, tick('a', true), finalState({ b: [2] })], /^no order/)
})
