import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { findShopGroup, groupItemsByShop } from '../../../../src/model/shops/groups.ts'
import { EMPTY_SHOP_ORDERING, type ShopAndItemOrdering } from '../../../../src/model/shops/sort-order-format.ts'

const items = [
  { id: 5, name: 'Sal', shop: '' },
  { id: 4, name: 'Pão', shop: 'Pingo Doce' },
  { id: 3, name: 'Leite', shop: 'Lidl, Pingo Doce' },
  { id: 2, name: 'Ovos', shop: 'lídl' },
  { id: 1, name: 'Frango', shop: 'Talho' }
]
const formatGroups = (ordering: ShopAndItemOrdering, listItems = items) =>
  groupItemsByShop(listItems, ordering).map(
    ({ shop, items: groupItems }) => `${shop}: ${groupItems.map(({ name }) => name).join(' ')}`
  )
const buildOrdering = (shops: string[], names: Record<string, string[]> = {}): ShopAndItemOrdering => ({
  shops,
  names: new Map(Object.entries(names))
})

describe('grouping a list by shop', () => {
  test('lists an item under each of its shops, and sorts unordered shops by name', () => {
    assert.deepEqual(formatGroups(EMPTY_SHOP_ORDERING), [
      ': Sal',
      'Lidl: Leite Ovos',
      'Pingo Doce: Pão Leite',
      'Talho: Frango'
    ])
    const [, lidl, pingo] = groupItemsByShop(items, EMPTY_SHOP_ORDERING)
    assert.equal(lidl?.items[0], pingo?.items[1])
  })

  test("follows the account's order, ignoring accents and case", () => {
    assert.deepEqual(formatGroups(buildOrdering(['TALHO', '', 'Lidl'], { lidl: ['Óvos', 'manteiga', 'LEITE'] })), [
      'Talho: Frango',
      ': Sal',
      'Lidl: Ovos Leite',
      'Pingo Doce: Pão Leite'
    ])
  })

  test('puts items without a position last, in their original order', () => {
    const listItems = ['a', 'b', 'c', 'd'].map((name, id) => ({ id, name, shop: 'Lidl' }))
    assert.deepEqual(formatGroups(buildOrdering([], { lidl: ['d', 'b'] }), listItems), ['Lidl: d b a c'])
  })

  test('omits shops that have no items', () => {
    assert.deepEqual(formatGroups(buildOrdering(['Aldi', 'Lidl']), []), [])
    assert.deepEqual(formatGroups(buildOrdering(['Aldi', 'Lidl']), items.slice(4)), ['Talho: Frango'])
  })

  test("selects a single shop's group by name", () => {
    const groups = groupItemsByShop(items, EMPTY_SHOP_ORDERING)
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
