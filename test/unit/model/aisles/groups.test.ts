import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { AISLES } from '../../../../src/model/aisles/aisle.ts'
import { showsAisles, sortItemsByAisle, splitByAisle } from '../../../../src/model/aisles/groups.ts'

const toItems = (aisles: string) => aisles.split(' ').map((aisle, index) => ({ aisle, index }))
const arrange = (aisles: string, placedCount: number) =>
  splitByAisle(sortItemsByAisle(toItems(aisles), AISLES, placedCount)).map(
    ({ aisle, items }) => `${aisle} ${items.map(({ index }) => index)}`
  )

describe('grouping by aisle', () => {
  test('follows the usual order without a stored one, and keeps the order within an aisle', () => {
    assert.deepEqual(arrange('other drinks produce drinks', 0), ['produce 2', 'drinks 1,3', 'other 0'])
  })

  test('places an aisle by the median of its items, so that one stray item does not move it', () => {
    assert.deepEqual(arrange('dairy drinks drinks dairy dairy', 5), ['drinks 1,2', 'dairy 0,3,4'])
  })

  test('puts aisles without a placed item last', () => {
    assert.deepEqual(arrange('pets drinks produce pets', 1), ['pets 0,3', 'produce 2', 'drinks 1'])
  })

  test('is left out for a very short list, a list of unknown things, and a list that turned it off', () => {
    const five = toItems('dairy other other other other')
    assert.equal(showsAisles({ hasAisles: true }, five), true)
    assert.equal(showsAisles({ hasAisles: true }, five.slice(0, 4)), false)
    assert.equal(showsAisles({ hasAisles: true }, toItems('other other other other other')), false)
    assert.equal(showsAisles({ hasAisles: false }, five), false)
  })
})
