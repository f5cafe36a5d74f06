import { tryParseJson } from '../../shared/json.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'

/** The order in which an account visits its shops, and the order of the items within each shop. */
export interface ShopAndItemOrdering {
  /** Shop names in order. The empty name is the group of items that can be bought anywhere. */
  shops: readonly string[]
  /** Item names in order, keyed by the shop's folded name or ANY_SHOP_ROW_KEY. */
  names: ReadonlyMap<string, readonly string[]>
  /** The keys in `names` of the orders that the user set. The others were learned. */
  setShops?: ReadonlySet<string>
}

export interface StoredShopOrder {
  ordered: string
  byHand?: number
}

export const EMPTY_SHOP_ORDERING: ShopAndItemOrdering = { shops: [], names: new Map(), setShops: new Set() }

/** The `shop` value of the row that stores the order of the shops themselves, rather than of one shop's items. */
export const ORDER_OF_SHOPS_ROW_KEY = ''

/** The `shop` value of the row that orders the items without a shop. No shop has a comma in its name. */
export const ANY_SHOP_ROW_KEY = ','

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
  const { shop, names, requests } = (tryParseJson(json) ?? {}) as Partial<Record<keyof ShopOrder, unknown>>
  if (typeof shop !== 'string' || !Array.isArray(names)) return undefined
  return {
    // An older release may have folded the name differently.
    shop: foldCaseAndAccents(shop),
    names: names.filter((name): name is string => typeof name === 'string'),
    requests: Array.isArray(requests) ? requests : []
  }
}

export function buildShopAndItemOrdering(orders: readonly StoredShopOrder[]): ShopAndItemOrdering {
  const names = new Map<string, readonly string[]>()
  const setShops = new Set<string>()
  for (const { ordered, byHand } of orders) {
    const order = parseShopSortOrder(ordered)
    if (order) names.set(order.shop, order.names)
    if (order && byHand) setShops.add(order.shop)
  }
  const shops = names.get(ORDER_OF_SHOPS_ROW_KEY) ?? []
  names.delete(ORDER_OF_SHOPS_ROW_KEY)
  return { shops, names, setShops }
}
