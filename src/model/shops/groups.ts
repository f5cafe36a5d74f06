import { foldCaseAndAccents } from '../../shared/text.ts'
import { toNameKey } from '../aisles/name-key.ts'
import { pickShopSpelling, splitShopNames } from './shop-names.ts'
import { ANY_SHOP_ROW_KEY, type ShopAndItemOrdering } from './sort-order-format.ts'

interface ShopItemGroup<I> {
  /** The shop's first spelling, preferring one with a capital letter. Empty for items that can be bought anywhere. */
  shop: string
  items: I[]
  /** How many of the first items have a place in the shop's order. */
  placedCount: number
}

/** Maps each key to its first position. */
const indexPositions = (keys: readonly string[]): ReadonlyMap<string, number> =>
  new Map(keys.map((key, position) => [key, position] as const).reverse())

/** Sorts values by their position. Values without one follow in their original order, after `placedCount` others. */
function sortByPosition<T>(
  values: readonly T[],
  positions: ReadonlyMap<string, number>,
  getKey: (value: T) => string
): { sorted: T[]; placedCount: number } {
  if (positions.size === 0) return { sorted: values.slice(), placedCount: 0 }
  const ranked = values.map(value => ({ value, position: positions.get(getKey(value)) }))
  const placed = ranked.filter(({ position }) => position !== undefined)
  placed.sort((a, b) => (a.position as number) - (b.position as number))
  const sorted = [...placed, ...ranked.filter(({ position }) => position === undefined)].map(({ value }) => value)
  return { sorted, placedCount: placed.length }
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
      const group = groups.get(key) ?? { shop, items: [], placedCount: 0 }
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
  const shopPositions = indexPositions(shopOrder.map(foldCaseAndAccents))
  const keys = sortByPosition(Array.from(groups.keys()).sort(), shopPositions, key => key).sorted
  return keys.map(key => {
    const { shop, items: groupItems } = groups.get(key) as ShopItemGroup<I>
    const positions = indexPositions(names.get(key || ANY_SHOP_ROW_KEY)?.map(toNameKey) ?? [])
    const { sorted, placedCount } = sortByPosition(groupItems, positions, ({ name }) => toNameKey(name))
    return { shop, items: sorted, placedCount }
  })
}

/** Finds a shop's group by its folded name. */
export const findShopGroup = <G extends { shop: string }>(groups: readonly G[], shop: string): G | undefined =>
  groups.find(group => foldCaseAndAccents(group.shop) === foldCaseAndAccents(shop))
