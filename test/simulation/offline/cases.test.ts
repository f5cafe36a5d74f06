// Sequences of actions that few seeds produce. `fillList` in comparison.ts has the list that they start from.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type Action, add, clear, edit, pressInMessage, remove, repeatTrip, tick, undo } from './actions.ts'
import { type OfflineRun, startOfflineComparison } from './comparison.ts'

type Script = (run: OfflineRun) => Promise<string | undefined>

const act =
  (action: Action, product = '', method: 'act' | 'actOnline' = 'act'): Script =>
  run =>
    run[method](context => action({ ...context, products: [product] }))
const enter = (text: string): Script => act(context => add(context, text))
const enterOnline = (text: string): Script => act(context => add(context, text), '', 'actOnline')
const press = (label: string): Script => act(pressInMessage(label))
const rename = (product: string, name: string): Script => act(edit('product_type', [name]), product)
const buy = (product: string): Script[] => [act(tick('tick', ':not(.done *)'), product), act(clear)]

async function expectSameAsOnline(...scripts: Script[]): Promise<void> {
  const openList: Script = run => run.open('/carrinho/')
  const steps = [openList, ...scripts].map((script, index) => ({ index, script }))
  const simulation = startOfflineComparison()
  const { violations, trace } = await simulation.run({ seed: 1, steps }).finally(simulation.close)
  assert.equal(violations.map(({ message }) => message).join(), '')
  assert.equal(trace.length, steps.length, `the page did not allow every step:\n${trace.join('\n')}`)
}

describe('the offline page predicts the usual shop', () => {
  test('after an item is renamed or deleted, with or without an earlier purchase', () =>
    expectSameAsOnline(rename('onions', 'tea'), act(remove, 'soap'), act(remove, 'milk'), enter('onions\nsoap\nmilk')))

  test('after a saved addition is undone, and after a purchase', () =>
    expectSameAsOnline(enterOnline('rice @Lidl'), act(undo), ...buy('onions'), enter('rice\nonions')))
})

describe('the offline page shows the effect of a button that the server has offered', () => {
  test('Add up, also for an item that was renamed since', () =>
    expectSameAsOnline(
      enterOnline('500 ml milk\nlemons'),
      enterOnline('3 onions'),
      rename('onions', 'tea'),
      press('Add up the amounts'),
      press('Add up: 5')
    ))

  test('Make it 3, beside the amount of a recipe', () =>
    expectSameAsOnline(
      enterOnline('3 onions'),
      enter('Soup\nServes 2\nIngredients\n1 onion\n250 g rice'),
      press('Make it 3')
    ))

  test('Any shop', () => expectSameAsOnline(enterOnline('rice'), press('Any shop')))

  test('Merge them', () =>
    expectSameAsOnline(act(edit('product_type', ['lemons']), 'onions', 'actOnline'), press('Merge them')))
})

test('the notice of an addition offers no Undo once its item has changed again', () =>
  expectSameAsOnline(
    enterOnline('3 onions\n2 eggs'),
    act(tick('tick', '*'), 'eggs'),
    act(async context => (await pressInMessage('Undo')(context)) ?? 'no Undo')
  ))

test('Clear removes a purchase that an undone addition has put back into the basket', () =>
  expectSameAsOnline(enter('butter'), act(undo), act(clear)))

test('an old tick that an undo has restored is no new purchase, so the next tick counts', () =>
  expectSameAsOnline(enter('500 g butter'), act(undo), enter('butter'), act(tick('tick', ':not(.done *)'), 'butter')))

test('a tick that an undo has restored is no new purchase once the item is needed again', () =>
  expectSameAsOnline(
    act(tick('untick', '.done *'), 'butter'),
    run => run.compare(),
    act(undo),
    enter('butter'),
    act(tick('tick', ':not(.done *)'), 'butter')
  ))

test('Same as last time adds what its sheet showed, although the Clear was undone since', () =>
  expectSameAsOnline(...buy('lemons'), run => run.compare(), act(undo), act(repeatTrip)))

test('the menu offers no Undo for a Merge them that has nothing left to merge', () =>
  expectSameAsOnline(
    act(edit('product_type', ['lemons']), 'onions', 'actOnline'),
    act(tick('tick', '*'), 'lemons'),
    press('Merge them')
  ))
