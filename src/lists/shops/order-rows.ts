import type { Store } from '../../open-store.ts'
import { foldText } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { type OrderRequest, parseShopOrder, serializeShopOrder } from './groups.ts'
import type { ShopOrderRow } from './queries.ts'
import type { ShoppingTrip } from './shop-order.ts'

/** How often a row is read and written again when somebody else wrote it meanwhile. */
const MAX_WRITE_ATTEMPTS = 20

const isString = (value: unknown): value is string => typeof value === 'string'

/** Reads a JSON list. Text that does not parse counts as an empty one. */
function parseJsonArray(json: string): unknown[] {
  try {
    const value: unknown = JSON.parse(json)
    return Array.isArray(value) ? value : []
  } catch {
    return []
  }
}

export const parseOrderNames = (json: string): string[] => parseShopOrder(json)?.names ?? []
export const parseOrderRequests = (json: string): OrderRequest[] => parseShopOrder(json)?.requests ?? []

export function parseTrips(json: string): ShoppingTrip[] {
  const trips = parseJsonArray(json).filter((value): value is ShoppingTrip => {
    const { shop, at, stops } = (value ?? {}) as Partial<ShoppingTrip>
    return isString(shop) && typeof at === 'number' && Array.isArray(stops) && stops.every(stop => Array.isArray(stop))
  })
  // An older release may have folded names in another way.
  return trips.map(trip => ({ ...trip, stops: trip.stops.map(stop => stop.map(foldText)) }))
}

/** Each name once, in its first spelling. */
export const dedupeNames = (names: readonly string[]): string[] =>
  [...new Map([...names].reverse().map(name => [foldText(name), name])).values()].reverse()

/** Takes a name out of a shop's row. Undefined if the row does not have it. */
export function removeNameFromOrder(
  row: ShopOrderRow,
  shouldRemove: (name: string) => boolean
): ShopOrderRow | undefined {
  const names = parseOrderNames(row.ordered)
  const trips = parseTrips(row.trips)
  const hasMatch = names.some(shouldRemove) || trips.some(({ stops }) => stops.some(stop => stop.some(shouldRemove)))
  if (!hasMatch) return undefined
  const remainingTrips = trips.map(trip => ({
    ...trip,
    stops: trip.stops.map(stop => stop.filter(name => !shouldRemove(name)))
  }))
  return {
    ...row,
    ordered: serializeShopOrder(
      row.shop,
      names.filter(name => !shouldRemove(name))
    ),
    trips: JSON.stringify(remainingTrips)
  }
}

/**
 * Returns what rewrites an order: `make` gets the row and returns the new one, or undefined to leave it. If somebody else wrote
 * the row meanwhile, `make` is called again with theirs. It may run twice, so doing it twice must be the same as once.
 */
export const createShopOrderUpdater =
  ({ shopOrders }: Pick<Store, 'shopOrders'>) =>
  (
    db: DbSession,
    accountId: number,
    shop: string,
    update: (row: ShopOrderRow, maybeDone: boolean) => ShopOrderRow | undefined
  ) =>
    db.withRetry(async maybeDone => {
      for (let attempt = 0; attempt < MAX_WRITE_ATTEMPTS; attempt += 1) {
        if (attempt > 0) db.requireFreshRead()
        const found = await shopOrders.find(db, accountId, shop)
        const blank = {
          accountId,
          shop,
          name: shop,
          ordered: serializeShopOrder(shop, []),
          byHand: 0,
          trips: '[]',
          learns: 1,
          version: 0
        }
        const updated = update(found ?? blank, maybeDone)
        if (!updated) return
        const order = parseShopOrder(updated.ordered)
        // A row remembers the latest requests that set it. Other writes, such as learning, must not lose them.
        const requests = order?.requests.length || !found ? order?.requests : parseOrderRequests(found.ordered)
        const ordered = order ? serializeShopOrder(order.shop, order.names, requests) : updated.ordered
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
