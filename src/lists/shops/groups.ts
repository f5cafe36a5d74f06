import { foldCaseAndAccents } from '../../shared/text.ts'
import { pickShopSpelling, splitShopNames } from './shop-names.ts'

/** The order in which an account visits its shops, and the order of the items within each shop. */
export interface ShopAndItemOrdering {
  /** Shop names in order. The empty name is the group of items that can be bought anywhere. */
  shops: readonly string[]
  /** Item names in order, keyed by the shop's folded name. */
  names: ReadonlyMap<string, readonly string[]>
}

export const EMPTY_SHOP_ORDERING: ShopAndItemOrdering = { shops: [], names: new Map() }

/** The `shop` value of the row that stores the order of the shops themselves, rather than of one shop's items. */
export const ORDER_OF_SHOPS_ROW_KEY = ''

/** A request that set an order. It is stored with the order, so that a retry has no further effect. */
export interface AppliedReorderRequest {
  key: string
  digest: string
  /** The version of the order that the request produced. */
  version: number
}

interface ShopOrder {
  shop: string
  names: string[]
  /** The latest requests that set the order, newest first. */
  requests: AppliedReorderRequest[]
}

/** Serialises an order as JSON: the shop's folded name, the names in order, and any recent requests. */
export const serializeShopSortOrder = (
  shop: string,
  names: readonly string[],
  requests: readonly AppliedReorderRequest[] = []
): string => JSON.stringify({ shop, names, ...(requests.length > 0 && { requests }) })

/** Parses a stored shop order. Returns undefined if the JSON is not a valid order. */
export function parseShopSortOrder(json: string): ShopOrder | undefined {
  try {
    const { shop, names, requests } = (JSON.parse(json) ?? {}) as Partial<Record<keyof ShopOrder, unknown>>
    if (typeof shop !== 'string' || !Array.isArray(names)) return undefined
    return {
      // An older release may have folded the name differently.
      shop: foldCaseAndAccents(shop),
      names: names.filter((name): name is string => typeof name === 'string'),
      requests: Array.isArray(requests) ? requests : []
    }
  } catch {
    return undefined
  }
}

export function buildShopAndItemOrdering(orders: readonly string[]): ShopAndItemOrdering {
  const names = new Map<string, readonly string[]>()
  for (const json of orders) {
    const order = parseShopSortOrder(json)
    if (order) names.set(order.shop, order.names)
  }
  const shops = names.get(ORDER_OF_SHOPS_ROW_KEY) ?? []
  names.delete(ORDER_OF_SHOPS_ROW_KEY)
  return { shops, names }
}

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
