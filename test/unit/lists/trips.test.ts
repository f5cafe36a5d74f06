import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatTimeAgo } from '../../../src/i18n/time-ago.ts'
import { type BoughtItem, groupTrips, type Trip } from '../../../src/lists/purchases/trips.ts'

const HOUR_MS = 3_600_000
const at = (hours: number) => Date.UTC(2026, 10, 2) + hours * HOUR_MS
const tick = (name: string, hours: number, shop = '') =>
  ({ name, shop, doneAt: at(hours), itemId: 1, cost: null }) as BoughtItem
const describe = (trips: Trip[]) => trips.map(({ shop, items }) => `${shop}: ${items.map(({ name }) => name)}`)
const group = (...items: BoughtItem[]) => describe(groupTrips(items, [], new Map()))

test('a night ends a trip, and midnight in UTC does not', () => {
  // Monday evening and Tuesday morning in California.
  assert.deepEqual(group(tick('a', 23.9), tick('b', 24.1), tick('c', 40)), [': c', ': a,b'])
  assert.deepEqual(group(tick('a', 9, 'Lidl'), tick('b', 18, 'lidl')), ['Lidl: a,b'])
})

test('an item without a single shop goes with the ticks around it', () => {
  const ticks = [tick('a', 9), tick('b', 9.1, 'Lidl'), tick('c', 9.15, 'Aldi, Tesco'), tick('d', 9.4, 'Aldi')]
  assert.deepEqual(group(...ticks, tick('e', 15)), [': e', 'Aldi: c,d', 'Lidl: a,b'])
})

test('a paid trip keeps its id and payment when its first tick goes, or another shop follows', () => {
  const ticks = [tick('a', 0), tick('b', 9), tick('c', 9.1)]
  const [{ id }] = groupTrips(ticks, [], new Map()) as [Trip]
  const payment = { id, paid: 100, version: 1, boughtAt: at(9.1), shop: '' }
  const trips = groupTrips([...ticks.slice(1), tick('d', 9.3, 'Lidl')], [payment], new Map())
  assert.deepEqual(describe(trips), ['Lidl: d', ': b,c'])
  assert.deepEqual([trips[0]?.payment, trips[1]?.payment, trips[1]?.id], [undefined, payment, id])
})

test('the time since a purchase is given in its largest unit', () => {
  assert.deepEqual(
    [-1, 0.5, 5, 23.6, 47, 13 * 24, 21 * 24, 90 * 24].map(hours => formatTimeAgo('en', at(0), at(hours))),
    ['today', 'today', '5 hours ago', '1 day ago', '2 days ago', '13 days ago', '3 weeks ago', '3 months ago']
  )
})
