import type { Store } from '../../open-store.ts'
import { fold } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { type OrderRequest, readOrder, writeOrder } from './groups.ts'
import type { ShopOrderRow } from './queries.ts'
import type { Trip } from './shop-order.ts'

/** How often a row is read and written again when somebody else wrote it meanwhile. */
const MAX_TRIES = 20

const isText = (value: unknown): value is string => typeof value === 'string'

/** Reads a JSON list. Text that does not parse counts as an empty one. */
function readJson(json: string): unknown[] {
  try {
    const value: unknown = JSON.parse(json)
    return Array.isArray(value) ? value : []
  } catch {
    return []
  }
}

export const namesIn = (json: string): string[] => readOrder(json)?.names ?? []
export const requestsIn = (json: string): OrderRequest[] => readOrder(json)?.requests ?? []

export function tripsIn(json: string): Trip[] {
  const trips = readJson(json).filter((it): it is Trip => {
    const { shop, at, stops } = (it ?? {}) as Partial<Trip>
    return isText(shop) && typeof at === 'number' && Array.isArray(stops) && stops.every(stop => Array.isArray(stop))
  })
  // An older release may have folded names in another way.
  return trips.map(trip => ({ ...trip, stops: trip.stops.map(stop => stop.map(fold)) }))
}

/** Each name once, in its first spelling. */
export const once = (names: readonly string[]): string[] =>
  [...new Map([...names].reverse().map(it => [fold(it), it])).values()].reverse()

/** Takes a name out of a shop's row. Undefined if the row does not have it. */
export function withoutName(row: ShopOrderRow, isForgotten: (name: string) => boolean): ShopOrderRow | undefined {
  const names = namesIn(row.ordered)
  const trips = tripsIn(row.trips)
  const isThere = names.some(isForgotten) || trips.some(({ stops }) => stops.some(stop => stop.some(isForgotten)))
  if (!isThere) return undefined
  const kept = trips.map(trip => ({ ...trip, stops: trip.stops.map(stop => stop.filter(name => !isForgotten(name))) }))
  return {
    ...row,
    ordered: writeOrder(
      row.shop,
      names.filter(name => !isForgotten(name))
    ),
    trips: JSON.stringify(kept)
  }
}

/**
 * Returns what rewrites an order: `make` gets the row and returns the new one, or undefined to leave it. If somebody else wrote
 * the row meanwhile, `make` is called again with theirs. It may run twice, so doing it twice must be the same as once.
 */
export const orderWriter =
  ({ shopOrders }: Pick<Store, 'shopOrders'>) =>
  (
    db: DbSession,
    accountId: number,
    shop: string,
    make: (row: ShopOrderRow, maybeDone: boolean) => ShopOrderRow | undefined
  ) =>
    db.repeatable(async maybeDone => {
      for (let tries = 0; tries < MAX_TRIES; tries += 1) {
        if (tries > 0) db.lookAfresh()
        const found = await shopOrders.find(db, accountId, shop)
        const blank = {
          accountId,
          shop,
          name: shop,
          ordered: writeOrder(shop, []),
          byHand: 0,
          trips: '[]',
          learns: 1,
          version: 0
        }
        const made = make(found ?? blank, maybeDone)
        if (!made) return
        const order = readOrder(made.ordered)
        // A row remembers the latest requests that set it. Other writes, such as learning, must not lose them.
        const requests = order?.requests.length || !found ? order?.requests : requestsIn(found.ordered)
        const ordered = order ? writeOrder(order.shop, order.names, requests) : made.ordered
        const row = { ...made, ordered, version: made.version + 1 }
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
      throw new Error('others write this order all the time')
    })
