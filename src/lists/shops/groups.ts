import { foldCaseAndAccents } from '../../shared/text.ts'
import { pickShopSpelling, splitShopNames } from './shop-names.ts'
import type { ShopAndItemOrdering } from './sort-order-format.ts'

export interface ShopItemGroup<I> {
  /** The shop's first spelling, preferring one with a capital letter. Empty for items that can be bought anywhere. */
  shop: string
  items: I[]
}

const indexPositions = (names: readonly string[]): ReadonlyMap<string, number> =>
  new Map(names.map((name, position) => [foldCaseAndAccents(name), position]))

/** Sorts values by their position. Values without one follow in their original order. */
function sortByPosition<T>(
  values: readonly T[],
  positions: ReadonlyMap<string, number>,
  getName: (value: T) => string
): T[] {
  if (positions.size === 0) return values.slice()
  const ranked = values.map((value, index) => ({
    value,
    index,
    position: positions.get(foldCaseAndAccents(getName(value))) ?? positions.size
  }))
  return ranked.sort((a, b) => a.position - b.position || a.index - b.index).map(({ value }) => value)
}

/**
 * Groups items by shop, in the account's order. An item with several shops is in the group of each. Shops that are not
 * in the order are sorted by name. Items without a shop come first, unless the order places them elsewhere.
 */
export function groupItemsByShop<I extends { name: string; shop: string }>(
  items: readonly I[],
  { shops, names }: ShopAndItemOrdering
): ShopItemGroup<I>[] {
  const groups = new Map<string, ShopItemGroup<I>>()
  const getGroups = (field: string): ShopItemGroup<I>[] => {
    const shopNames = splitShopNames(field)
    return (shopNames.length > 0 ? shopNames : ['']).map(shop => {
      const key = foldCaseAndAccents(shop)
      const group = groups.get(key) ?? { shop, items: [] }
      group.shop = pickShopSpelling(group.shop, shop)
      groups.set(key, group)
      return group
    })
  }
  // Most items share a few shops, so each distinct shop field is split and folded once.
  const byField = new Map<string, ShopItemGroup<I>[]>()
  for (const item of items) {
    const found = byField.get(item.shop) ?? getGroups(item.shop)
    byField.set(item.shop, found)
    for (const group of found) group.items.push(item)
  }
  const shopOrder = shops.some(shop => shop === '') ? shops : ['', ...shops]
  const keys = sortByPosition(Array.from(groups.keys()).sort(), indexPositions(shopOrder), key => key)
  return keys.map(key => {
    const { shop, items: groupItems } = groups.get(key) as ShopItemGroup<I>
    return { shop, items: sortByPosition(groupItems, indexPositions(names.get(key) ?? []), ({ name }) => name) }
  })
}

/** Finds a shop's group by its folded name. */
export const findShopGroup = <I>(groups: readonly ShopItemGroup<I>[], shop: string): ShopItemGroup<I> | undefined =>
  groups.find(group => foldCaseAndAccents(group.shop) === foldCaseAndAccents(shop))
