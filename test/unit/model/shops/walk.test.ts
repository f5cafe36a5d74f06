import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { mergeIntoOneWalk } from '../../../../src/model/shops/walk.ts'

/** Each item is named by its aisle, with a star if it is the shop's own. */
const merge = (ofShop: string, ofAnyShop: string) => {
  const toItems = (aisles: string, mark: string) =>
    (aisles.match(/\S+/g) ?? []).map(aisle => ({ aisle, name: aisle + mark }))
  return mergeIntoOneWalk(toItems(ofShop, '*'), toItems(ofAnyShop, ''))
    .map(({ name }) => name)
    .join(' ')
}

describe('the walk through a shop', () => {
  test('visits each aisle once, with the shop’s own items first', () => {
    assert.equal(
      merge('meat household', 'produce meat meat pantry household'),
      'produce meat* meat meat pantry household* household'
    )
  })

  test('gives an aisle that only the shop has its usual place', () => {
    assert.equal(merge('meat pets', 'produce pantry'), 'produce meat* pantry pets*')
  })

  test('keeps the order of the shop’s aisles where the two orders disagree', () => {
    assert.equal(merge('drinks produce', 'produce bakery drinks'), 'drinks* drinks produce* produce bakery')
  })

  test('keeps the order of the items for any shop if the shop has none', () => {
    assert.equal(merge('', 'household dairy produce'), 'household dairy produce')
  })
})
