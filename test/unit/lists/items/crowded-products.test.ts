import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { toContent } from '../../../../src/lists/items/add/complete.ts'
import { planAddition } from '../../../../src/lists/items/add/plan.ts'
import type { Addition, NewItem } from '../../../../src/lists/items/add/types.ts'
import { groupTicksIntoTrips } from '../../../../src/model/shops/item-order-from-trips.ts'
import { TIME_SLICE_MS } from '../../../../src/shared/event-loop.ts'
import { countEventLoopTurns } from '../../../helper/event-loop.ts'

type Fields = Partial<NewItem>

const buildItem = (fields: Fields) => ({ name: 'pão', thousandths: 1000, unit: '', shop: '', note: '', ...fields })
const repeat = <T>(length: number, build: (index: number) => T) => Array.from({ length }, (_, index) => build(index))

/** The id of a listed row is its index. */
function plan(existing: Fields[], added: Fields[], ifListed: Addition['ifListed'] = 'sum') {
  const listed = existing.map((fields, id) => ({ ...toContent(buildItem(fields)), id, version: 1, quantity: 1 }))
  const memory = {
    corrections: new Map(),
    aisleNames: new Map(),
    remembered: [],
    storedPrices: [],
    priceBases: new Map()
  }
  const state = { currency: 'EUR', itemCount: listed.length, listed, replaced: [], ...memory }
  return planAddition({ items: added.map(buildItem), ifListed }, state, { actorId: 1, at: 1 })
}

const inShop = (index: number) => ({ shop: `Praça ${index}` })
const withFullNote = (index: number) => ({ note: String(index).padEnd(400, '.') })

describe('one product in many rows', () => {
  /** Comparing two rows splits their shops or notes. */
  async function countSplits(work: () => unknown): Promise<number> {
    const { split } = String.prototype
    let count = 0
    // `mock.method` would record a stack trace for each call.
    String.prototype.split = function (this: string, ...args: unknown[]) {
      count += 1
      return Reflect.apply(split, this, args)
    }
    try {
      await work()
    } finally {
      String.prototype.split = split
    }
    return count
  }

  const additions: Record<string, (count: number) => unknown> = {
    'different shops': count => plan([], repeat(count, inShop)),
    'shops that are listed': count => plan(repeat(count, inShop), repeat(count, inShop)),
    'notes that do not fit together': count => plan([], repeat(count, withFullNote)),
    'no shop': count => plan(repeat(count, inShop), Array(count).fill({}), 'report'),
    'another unit': count => plan(repeat(count, inShop), Array(count).fill({ unit: 'kg' }), 'report'),
    'a tick': count => plan(repeat(count, inShop), Array(count).fill({ done: true }))
  }
  for (const [title, add] of Object.entries(additions)) {
    test(`the work of adding it with ${title} is linear in the rows`, async () => {
      const [few, many] = [await countSplits(() => add(100)), await countSplits(() => add(400))]
      assert.ok(few > 0 && many < 6 * few, `${few} splits, and ${many} for four times the rows`)
    })
  }

  const matches: [title: string, other: (index: number) => Fields, oldest: Fields, added: Fields][] = [
    ['in the same shop', inShop, { shop: 'Lidl' }, { shop: 'lidl' }],
    ['without a shop', inShop, {}, { shop: 'Lidl' }],
    ['with a related unit', inShop, { shop: 'Lidl', unit: 'kg' }, { unit: 'g' }],
    ['that is still to buy', index => ({ ...inShop(index), done: true }), { shop: 'Lidl' }, {}],
    ['with the same full note', withFullNote, withFullNote(-1), withFullNote(-1)]
  ]
  for (const [title, other, oldest, added] of matches) {
    test(`an addition finds the only row ${title}`, async () => {
      assert.equal((await plan([...repeat(100, other), oldest], [added])).lines[0]?.row.item?.id, 100)
    })
  }

  test('each row without a shop takes one of many added shops', async () => {
    const { merged, created } = await plan(Array(50).fill({}), [...repeat(60, inShop), ...repeat(60, inShop)])
    assert.deepEqual([merged.length, created.length], [50, 10])
    assert.ok(merged.every(({ content }) => content.thousandths === 3000))
  })

  test('planning lets the event loop turn between slow items, in each of its four passes', async t => {
    // Each yield turns the loop twice.
    assert.ok((await countEventLoopTurns(t, TIME_SLICE_MS, () => plan([], repeat(20, inShop)))) > 7 * 20)
  })

  test('the work of finding the shops of its ticks is linear in the rows', () => {
    let reads = 0
    const ticks = repeat(500, at => ({
      name: 'pao',
      at,
      get shops() {
        reads += 1
        return at === 250 ? ['lidl'] : ['aldi', 'lidl']
      }
    }))
    const trips = groupTicksIntoTrips(ticks).map(({ shop, stops }) => [shop, stops.length])
    assert.deepEqual(trips, [['lidl', 500]])
    assert.ok(reads < 10 * ticks.length, `${reads} reads`)
  })
})
