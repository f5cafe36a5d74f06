import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { EMPTY_ORDERING, findShopGroup, groupByShop, type ShopOrdering } from '../../../src/lists/shops/groups.ts'

const items = [
  { id: 5, type: 'Sal', shop: '' },
  { id: 4, type: 'Pão', shop: 'Pingo Doce' },
  { id: 3, type: 'Leite', shop: 'Lidl, Pingo Doce' },
  { id: 2, type: 'Ovos', shop: 'lídl' },
  { id: 1, type: 'Frango', shop: 'Talho' }
]
const formatGroups = (ordering: ShopOrdering, listItems = items) =>
  groupByShop(listItems, ordering).map(
    ({ shop, items: groupItems }) => `${shop}: ${groupItems.map(({ type }) => type).join(' ')}`
  )
const buildOrdering = (shops: string[], names: Record<string, string[]> = {}): ShopOrdering => ({
  shops,
  names: new Map(Object.entries(names))
})

describe('a list by shop', () => {
  test('has an item of several shops under each, and shops without a place by their names', () => {
    assert.deepEqual(formatGroups(EMPTY_ORDERING), [
      ': Sal',
      'Lidl: Leite Ovos',
      'Pingo Doce: Pão Leite',
      'Talho: Frango'
    ])
    const [, lidl, pingo] = groupByShop(items, EMPTY_ORDERING)
    assert.equal(lidl?.items[0], pingo?.items[1])
  })

  test('is in the order of the account, whatever accents and capitals the names have', () => {
    assert.deepEqual(formatGroups(buildOrdering(['TALHO', '', 'Lidl'], { lidl: ['Óvos', 'manteiga', 'LEITE'] })), [
      'Talho: Frango',
      ': Sal',
      'Lidl: Ovos Leite',
      'Pingo Doce: Pão Leite'
    ])
  })

  test('has what has no place yet after the rest, as it came', () => {
    const listItems = ['a', 'b', 'c', 'd'].map((type, id) => ({ id, type, shop: 'Lidl' }))
    assert.deepEqual(formatGroups(buildOrdering([], { lidl: ['d', 'b'] }), listItems), ['Lidl: d b a c'])
  })

  test('has no group of a shop where nothing is to be bought', () => {
    assert.deepEqual(formatGroups(buildOrdering(['Aldi', 'Lidl']), []), [])
    assert.deepEqual(formatGroups(buildOrdering(['Aldi', 'Lidl']), items.slice(4)), ['Talho: Frango'])
  })

  test('can be seen one shop at a time', () => {
    const groups = groupByShop(items, EMPTY_ORDERING)
    assert.deepEqual(
      findShopGroup(groups, 'LIDL')?.items.map(({ id }) => id),
      [3, 2]
    )
    assert.deepEqual(
      findShopGroup(groups, '')?.items.map(({ id }) => id),
      [5]
    )
    assert.equal(findShopGroup(groups, 'Aldi'), undefined)
  })
})
