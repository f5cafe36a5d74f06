import { fold } from '../../shared/text.ts'
import { betterSpelled, splitShops } from './shop-names.ts'

/** In which order an account goes to shops, and through them. */
export interface Ordering {
  /** Names of shops; empty: what may be bought anywhere. */
  shops: readonly string[]
  /** Names of items, by the shop's folded name. */
  names: ReadonlyMap<string, readonly string[]>
}

export const unordered: Ordering = { shops: [], names: new Map() }

/** The row with the empty name has the order of the shops themselves. */
export const ALL_SHOPS = ''

/** A request that set an order. It is remembered, so that the same request does nothing when it comes again. */
export interface OrderRequest {
  key: string
  digest: string
  /** The version of the order that it made. */
  version: number
}

interface ShopOrder {
  shop: string
  names: string[]
  /** The latest ones, the newest first. */
  requests: OrderRequest[]
}

/** Writes an order as JSON: the shop's folded name, and names in order. */
export const writeOrder = (shop: string, names: readonly string[], requests: readonly OrderRequest[] = []): string =>
  JSON.stringify({ shop, names, ...(requests.length > 0 && { requests }) })

/** Reads an order; undefined for a text that is none. */
export function readOrder(json: string): ShopOrder | undefined {
  try {
    const { shop, names, requests } = (JSON.parse(json) ?? {}) as Partial<Record<keyof ShopOrder, unknown>>
    if (typeof shop !== 'string' || !Array.isArray(names)) return undefined
    return {
      // An older release may have folded the name in another way.
      shop: fold(shop),
      names: names.filter((name): name is string => typeof name === 'string'),
      requests: Array.isArray(requests) ? requests : []
    }
  } catch {
    return undefined
  }
}

export function orderingFrom(orders: readonly string[]): Ordering {
  const names = new Map<string, readonly string[]>()
  for (const json of orders) {
    const order = readOrder(json)
    if (order) names.set(order.shop, order.names)
  }
  const shops = names.get(ALL_SHOPS) ?? []
  names.delete(ALL_SHOPS)
  return { shops, names }
}

export interface Group<I> {
  /** As it was first written, with a capital if any item has one; empty: anywhere. */
  shop: string
  items: I[]
}

const placesIn = (names: readonly string[]): ReadonlyMap<string, number> =>
  new Map(names.map((name, place) => [fold(name), place]))

/** Sorts what has a place, and leaves the others behind it as they came. */
function inOrder<T>(all: readonly T[], places: ReadonlyMap<string, number>, nameOf: (one: T) => string): T[] {
  if (places.size === 0) return all.slice()
  const placed = all.map((one, index) => ({ one, index, place: places.get(fold(nameOf(one))) ?? places.size }))
  return placed.sort((a, b) => a.place - b.place || a.index - b.index).map(({ one }) => one)
}

/**
 * Groups items by shop, in the account's order. An item that may be bought in several shops is in the group of each. Shops
 * without a place in the order come by name. Items without a shop come first, unless the order says otherwise.
 */
export function groupByShop<I extends { type: string; shop: string }>(
  items: readonly I[],
  { shops, names }: Ordering
): Group<I>[] {
  const groups = new Map<string, Group<I>>()
  const groupsOf = (field: string): Group<I>[] => {
    const places = splitShops(field)
    return (places.length > 0 ? places : ['']).map(shop => {
      const key = fold(shop)
      const group = groups.get(key) ?? { shop, items: [] }
      group.shop = betterSpelled(group.shop, shop)
      groups.set(key, group)
      return group
    })
  }
  // Most items share a few shops, so the text of a shop's field is divided and folded once.
  const byField = new Map<string, Group<I>[]>()
  for (const item of items) {
    const found = byField.get(item.shop) ?? groupsOf(item.shop)
    byField.set(item.shop, found)
    for (const group of found) group.items.push(item)
  }
  const placed = shops.some(shop => shop === '') ? shops : ['', ...shops]
  const keys = inOrder(Array.from(groups.keys()).sort(), placesIn(placed), key => key)
  return keys.map(key => {
    const { shop, items: here } = groups.get(key) as Group<I>
    return { shop, items: inOrder(here, placesIn(names.get(key) ?? []), ({ type }) => type) }
  })
}

/** The group of one shop, however its name is written. */
export const onlyShop = <I>(groups: readonly Group<I>[], shop: string): Group<I> | undefined =>
  groups.find(group => fold(group.shop) === fold(shop))
