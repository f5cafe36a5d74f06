import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  groupTicksIntoTrips,
  learnItemOrderFromTrips,
  MAX_ITEM_NAMES_PER_SHOP_ORDER,
  type ShoppingTrip
} from '../../../../src/model/shops/item-order-from-trips.ts'
import { fc } from '../../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../../helper/quick-run.ts'

const MINUTE_MS = 60_000
const DAY_MS = 24 * 60 * MINUTE_MS
const now = Date.UTC(2026, 10, 27)

/** Builds a trip from `a b (c d)`, where c and d were ticked at the same time. */
const trip = (names: string, daysAgo = 1): ShoppingTrip => ({
  shop: 'lidl',
  at: now - daysAgo * DAY_MS,
  stops: (names.match(/\([^)]*\)|\S+/g) ?? []).map(stop => stop.replace(/[()]/g, '').split(' '))
})
const learnOrder = (known: string, trips: ShoppingTrip[]) =>
  learnItemOrderFromTrips(known ? known.split(' ') : [], trips, now).join(' ')

describe('deriving trips from ticks', () => {
  const at = (minutes: number) => now + minutes * MINUTE_MS
  const tick = (name: string, shops: string, minutes: number) => ({ name, shops: shops.split(','), at: at(minutes) })

  test("orders a shop's ticks by time, and starts a new trip after a long pause", () => {
    const ticks = [
      tick('leite', 'lidl', 3),
      tick('pao', 'lidl', 1),
      tick('ovos', 'lidl', 300),
      tick('sal', 'lidl', 301)
    ]
    assert.deepEqual(groupTicksIntoTrips(ticks), [
      { shop: 'lidl', at: at(3), stops: [['pao'], ['leite']] },
      { shop: 'lidl', at: at(301), stops: [['ovos'], ['sal']] }
    ])
  })

  test('separates two shops even if their ticks are interleaved', () => {
    const ticks = [tick('a', 'x', 1), tick('b', 'y', 2), tick('c', 'x', 3), tick('d', 'y', 4)]
    assert.deepEqual(
      groupTicksIntoTrips(ticks).map(({ shop, stops }) => [shop, stops.flat().join('')]),
      [
        ['x', 'ac'],
        ['y', 'bd']
      ]
    )
  })

  test('assigns an item with several shops to the shop of the neighbouring ticks', () => {
    const ticks = [tick('a', 'x', 1), tick('b', 'x,y', 2), tick('c', 'x', 3), tick('d', 'y', 60), tick('e', 'x,y', 61)]
    assert.deepEqual(
      groupTicksIntoTrips([...ticks, tick('f', 'x,y', 500)]).map(({ shop, stops }) => [shop, stops.flat().join('')]),
      [
        ['x', 'abc'],
        ['y', 'de']
      ]
    )
  })

  test('yields no trip for a single tick or for simultaneous ticks', () => {
    assert.deepEqual(groupTicksIntoTrips([tick('a', 'x', 1), tick('b', 'x', 1)]), [])
    assert.deepEqual(groupTicksIntoTrips([tick('a', 'x', 1)]), [])
    assert.deepEqual(groupTicksIntoTrips([tick('a', '', 1), tick('b', 'x', 1), tick('c', 'x', 2)])[0]?.stops, [
      ['b'],
      ['c']
    ])
    assert.deepEqual(groupTicksIntoTrips([]), [])
  })
})

describe("learning a shop's order", () => {
  test('starts with the order of the first trip', () =>
    assert.equal(learnOrder('', [trip('pao fruta leite sal')]), 'pao fruta leite sal'))

  test('reverses a learned order when two of three trips contradict it', () => {
    const first = trip('a b c', 21)
    assert.equal(learnOrder('a b c', [first, trip('c b a', 14)]), 'a b c')
    assert.equal(learnOrder('a b c', [first, trip('c b a', 14), trip('c b a', 7)]), 'c b a')
  })

  test('inserts new names where the trip had them', () => {
    assert.equal(learnOrder('a u v b', [trip('a x b')]), 'a x u v b')
    assert.equal(learnOrder('a u v b', [trip('x b')]), 'a u v x b')
    assert.equal(learnOrder('a b', [trip('x y')]), 'a b x y')
  })

  test('keeps the order of names that no trip includes', () => {
    assert.equal(learnOrder('u a v b w', [trip('b a'), trip('b a', 3)]).replace(/[ab ]/g, ''), 'uvw')
    assert.equal(learnOrder('u v w', [trip('a b')]), 'u v w a b')
  })

  test('moves one name past all the names in between', () => {
    const trips = [trip('z a b c d'), trip('z a b c d', 2)]
    assert.equal(learnOrder('a b c d z', trips), 'z a b c d')
  })

  test('weights recent trips more than old ones', () => {
    const old = [trip('a b', 400), trip('a b', 390), trip('a b', 380), trip('a b', 370)]
    assert.equal(learnOrder('a b', [...old, trip('b a', 2)]), 'b a')
  })

  test('yields an order even from contradictory trips', () => {
    assert.equal(learnOrder('', [trip('a b'), trip('b c'), trip('c a')]).length, 5)
    assert.equal(learnOrder('a b', [trip('(a b)'), trip('b')]), 'a b')
  })

  test('uses the first position of a name that was ticked twice', () => {
    assert.equal(learnOrder('', [trip('a b a c')]), 'a b c')
  })

  test(`keeps at most ${MAX_ITEM_NAMES_PER_SHOP_ORDER} names, preferring recently bought ones`, () => {
    const fullOrder = Array.from({ length: MAX_ITEM_NAMES_PER_SHOP_ORDER }, (_, index) => `n${index}`)
    const order = learnItemOrderFromTrips(fullOrder, [trip('x y')], now)
    assert.equal(order.length, MAX_ITEM_NAMES_PER_SHOP_ORDER)
    assert.deepEqual(order.slice(-2), ['x', 'y'])
    assert.deepEqual(order.slice(0, -2), fullOrder.slice(0, -2))
  })

  const name = fc.constantFrom(...'abcdefgh')
  const anyTrip = fc
    .tuple(fc.array(fc.array(name, { minLength: 1, maxLength: 2 }), { maxLength: 8 }), fc.integer({ min: 0, max: 500 }))
    .map(([stops, daysAgo]): ShoppingTrip => ({ shop: 'lidl', at: now - daysAgo * DAY_MS, stops }))
  const anyTrips = fc.array(anyTrip, { maxLength: 12 })
  const anyOrder = fc.uniqueArray(fc.constantFrom(...'abcdefghuvw'), { maxLength: 11 })

  test('is deterministic, and returns every name exactly once', () => {
    fc.assert(
      fc.property(anyOrder, anyTrips, (known, trips) => {
        const order = learnItemOrderFromTrips(known, trips, now)
        const names = new Set([...known, ...trips.flatMap(({ stops }) => stops.flat())])
        assert.deepEqual([...order].sort(), [...names].sort())
        assert.deepEqual(learnItemOrderFromTrips(known, trips, now), order)
        const unvisited = known.filter(entry => !trips.some(({ stops }) => stops.flat().includes(entry)))
        assert.deepEqual(
          order.filter(entry => unvisited.includes(entry)),
          unvisited
        )
      }),
      { numRuns: reduceCaseCountInQuickRun(2000) }
    )
  })

  test('leaves the order unchanged when the trips follow it', () => {
    const orderAndWalks = fc.tuple(anyOrder, fc.array(fc.array(fc.boolean(), { maxLength: 11 }), { maxLength: 6 }))
    fc.assert(
      fc.property(orderAndWalks, ([known, walks]) => {
        const trips = walks.map((walk, index) => ({
          ...trip('', index),
          stops: known.filter((_, position) => walk[position]).map(entry => [entry])
        }))
        assert.deepEqual(learnItemOrderFromTrips(known, trips, now), known)
      })
    )
  })

  test('recovers the true order from partial trips, whatever the starting order', () => {
    const permutations = fc.shuffledSubarray([...'abcdefgh'], { minLength: 8 })
    fc.assert(
      fc.property(permutations, permutations, (known, route) => {
        const trips = Array.from({ length: 12 }, (_, index) => ({
          ...trip('', index),
          stops: route.filter((_, position) => (position + index) % 3 > 0).map(entry => [entry])
        }))
        assert.deepEqual(learnItemOrderFromTrips(known, trips, now), route)
      })
    )
  })
})
