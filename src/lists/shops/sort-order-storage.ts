import { toNameKey } from '../../model/aisles/name-key.ts'
import { MAX_SHOPS_WITH_SORT_ORDER } from '../../model/limits.ts'
import type { ShoppingTrip } from '../../model/shops/item-order-from-trips.ts'
import {
  ANY_SHOP_ROW_KEY,
  type AppliedReorderRequest,
  ORDER_OF_SHOPS_ROW_KEY,
  parseShopSortOrder,
  serializeShopSortOrder
} from '../../model/shops/sort-order-format.ts'
import { parseJsonArray } from '../../shared/json.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListStore } from '../store.ts'
import type { ShopSortOrderRow } from './queries.ts'

/** The maximum number of read-modify-write attempts when a row is updated concurrently. */
const MAX_WRITE_ATTEMPTS = 20

const isString = (value: unknown): value is string => typeof value === 'string'

export const parseShopSortOrderNames = (json: string): string[] => parseShopSortOrder(json)?.names ?? []
export const parseAppliedReorderRequests = (json: string): AppliedReorderRequest[] =>
  parseShopSortOrder(json)?.requests ?? []

export function parseStoredShoppingTrips(json: string): ShoppingTrip[] {
  const trips = parseJsonArray(json).filter((value): value is ShoppingTrip => {
    const { shop, at, stops } = (value ?? {}) as Partial<ShoppingTrip>
    return isString(shop) && typeof at === 'number' && Array.isArray(stops) && stops.every(stop => Array.isArray(stop))
  })
  // An older release may have folded names differently.
  return trips.map(trip => ({ ...trip, stops: trip.stops.map(stop => stop.map(foldCaseAndAccents)) }))
}

/**
 * Returns whether an account that has orders for the shops `known` may store one for `shop`. The order of the shops
 * themselves, and that of the items without a shop, are not counted.
 */
export const canStoreShopSortOrder = (shop: string, known: readonly string[]): boolean =>
  !isShopRowKey(shop) || known.includes(shop) || known.filter(isShopRowKey).length < MAX_SHOPS_WITH_SORT_ORDER

const isShopRowKey = (key: string): boolean => key !== ORDER_OF_SHOPS_ROW_KEY && key !== ANY_SHOP_ROW_KEY

/** Keeps the first name of each product. */
export function dedupeProductNames(names: readonly string[]): string[] {
  const byProduct = new Map<string, string>()
  for (const name of names) if (!byProduct.has(toNameKey(name))) byProduct.set(toNameKey(name), name)
  return [...byProduct.values()]
}

/**
 * Returns a shop's row without the matching item names, in its order and its trips. Returns undefined if no name
 * matches.
 */
export function removeNamesFromShopOrder(
  row: ShopSortOrderRow,
  shouldRemove: (name: string) => boolean
): ShopSortOrderRow | undefined {
  const names = parseShopSortOrderNames(row.ordered)
  const trips = parseStoredShoppingTrips(row.trips)
  const hasMatch = names.some(shouldRemove) || trips.some(({ stops }) => stops.some(stop => stop.some(shouldRemove)))
  if (!hasMatch) return undefined
  const remainingTrips = trips.map(trip => ({
    ...trip,
    stops: trip.stops.map(stop => stop.filter(name => !shouldRemove(name)))
  }))
  return {
    ...row,
    // An order without names would stop learning for nothing.
    byHand: names.every(shouldRemove) ? 0 : row.byHand,
    ordered: serializeShopSortOrder(
      row.shop,
      names.filter(name => !shouldRemove(name))
    ),
    trips: JSON.stringify(remainingTrips)
  }
}

/**
 * Creates a function that updates a shop order with optimistic locking. `update` receives the row and returns the new
 * one, or undefined to leave it unchanged. After a concurrent write it is called again with the current row, so it must
 * be idempotent.
 */
export const createShopSortOrderUpdater =
  ({ shopOrders }: Pick<ListStore, 'shopOrders'>) =>
  (
    db: DbSession,
    accountId: number,
    shop: string,
    update: (row: ShopSortOrderRow, maybeDone: boolean) => ShopSortOrderRow | undefined
  ) =>
    db.withRetry(async maybeDone => {
      for (let attempt = 0; attempt < MAX_WRITE_ATTEMPTS; attempt += 1) {
        if (attempt > 0) db.requireFreshRead()
        const found = await shopOrders.find(db, accountId, shop)
        const blank = {
          accountId,
          shop,
          name: shop,
          ordered: serializeShopSortOrder(shop, []),
          byHand: 0,
          trips: '[]',
          learns: 1,
          version: 0
        }
        const updated = update(found ?? blank, maybeDone)
        if (!updated) return
        const order = parseShopSortOrder(updated.ordered)
        // A row stores the latest requests that set it. Other writes, such as learning, must not lose them.
        const requests = order?.requests.length || !found ? order?.requests : parseAppliedReorderRequests(found.ordered)
        const ordered = order ? serializeShopSortOrder(order.shop, order.names, requests) : updated.ordered
        const row = { ...updated, ordered, version: updated.version + 1 }
        if (found) {
          if (await shopOrders.replace(db, row, found.version)) return
          continue
        }
        try {
          return await shopOrders.add(db, row)
        } catch (error) {
          if (!db.isDuplicate(error)) throw error
        }
      }
      throw new Error('shop order update failed: too many concurrent writes')
    })
