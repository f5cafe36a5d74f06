import { toNameKey } from '../../model/aisles/name-key.ts'
import {
  groupTicksIntoTrips,
  learnItemOrderFromTrips,
  type ShoppingTrip,
  selectWalkedItems
} from '../../model/shops/item-order-from-trips.ts'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import {
  ANY_SHOP_ROW_KEY,
  ORDER_OF_SHOPS_ROW_KEY,
  serializeShopSortOrder
} from '../../model/shops/sort-order-format.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { ListChangeEvent } from '../changes/change-log.ts'
import type { ListStore } from '../store.ts'
import {
  canStoreShopSortOrder,
  createShopSortOrderUpdater,
  dedupeProductNames,
  parseShopSortOrderNames,
  parseStoredShoppingTrips
} from './sort-order-storage.ts'

const MAX_TRIPS = 12
const MAX_STOPS = 150
/** The maximum number of names in one trip. A single stop holds all items that were ticked at once. */
const MAX_NAMES_PER_TRIP = 1000
const LEARN_TIMEOUT_MS = 5000

/** A ticked item from a `clear` change. An item that the change left on the list has none of these fields. */
interface TickedItem {
  name?: string
  shop?: string
  doneAt?: number | null
  urgentAt?: number | null
}

function truncateStops(stops: readonly (readonly string[])[]): string[][] {
  let remaining = MAX_NAMES_PER_TRIP
  return stops.slice(0, MAX_STOPS).flatMap(stop => {
    const names = stop.slice(0, remaining)
    remaining -= names.length
    return names.length > 0 ? [names] : []
  })
}

/** Replaces a trip's names with their product keys. A product that was ticked in two forms keeps its first stop. */
function toProductTrip(trip: ShoppingTrip): ShoppingTrip {
  const firstForms = new Set(dedupeProductNames(trip.stops.flat()))
  return { ...trip, stops: trip.stops.map(stop => stop.filter(name => firstForms.has(name)).map(toNameKey)) }
}

const indexSpellings = (names: readonly string[]): Map<string, string> =>
  new Map(names.map(name => [toNameKey(name), name]))

/**
 * Creates a background learner that derives each shop's item order from the order in which items are ticked.
 * @param onError receives errors from learning, which no request waits for
 */
export function createShopOrderLearner(store: ListStore, onError: (error: unknown) => void) {
  const { shopOrders, createJobSession } = store
  const updateOrder = createShopSortOrderUpdater(store)
  let queue = Promise.resolve()

  const learn = async (accountId: number, ticked: readonly TickedItem[]) => {
    const tickedSpellings = indexSpellings(ticked.map(({ name = '' }) => name))
    const shopNames = new Map(
      ticked.flatMap(({ shop = '' }) => splitShopNames(shop)).map(shop => [foldCaseAndAccents(shop), shop])
    )
    shopNames.set(ANY_SHOP_ROW_KEY, '')
    const ticks = ticked.flatMap(({ name = '', shop = '', doneAt }) => {
      const shops = splitShopNames(shop).map(foldCaseAndAccents)
      return doneAt
        ? { name: foldCaseAndAccents(name), shops: shops.length > 0 ? shops : [ANY_SHOP_ROW_KEY], at: doneAt }
        : []
    })
    const trips = groupTicksIntoTrips(ticks)
    if (trips.length === 0) return
    const db = createJobSession('learning', LEARN_TIMEOUT_MS)
    const rows = await shopOrders.findAll(db, accountId)
    if (rows.some(({ shop, learns }) => shop === ORDER_OF_SHOPS_ROW_KEY && learns === 0)) return
    const known = new Set(rows.map(({ shop }) => shop))
    for (const { shop, at, stops } of trips) {
      if (!canStoreShopSortOrder(shop, [...known])) continue
      known.add(shop)
      await updateOrder(db, accountId, shop, row => {
        const earlierTrips = parseStoredShoppingTrips(row.trips)
        if (row.byHand || earlierTrips.some(trip => trip.at === at)) return undefined
        const latestTrips = [{ shop, at, stops: truncateStops(stops) }, ...earlierTrips]
          .sort((a, b) => b.at - a.at)
          .slice(0, MAX_TRIPS)
        const names = dedupeProductNames(parseShopSortOrderNames(row.ordered))
        const spellings = indexSpellings(names)
        const tripSpellings = indexSpellings(latestTrips.flatMap(trip => trip.stops.flat()))
        const keys = learnItemOrderFromTrips(names.map(toNameKey), latestTrips.map(toProductTrip), at)
        const next = keys.map(key => spellings.get(key) ?? tickedSpellings.get(key) ?? tripSpellings.get(key) ?? key)
        return {
          ...row,
          name: shopNames.get(shop) ?? row.name,
          ordered: serializeShopSortOrder(row.shop, next),
          trips: JSON.stringify(latestTrips)
        }
      })
    }
  }

  /** Queues ticked items to learn from, without waiting. */
  const enqueueTicks = (accountId: number, ticked: readonly TickedItem[]): void => {
    queue = queue.then(() => learn(accountId, ticked)).catch(onError)
  }

  return {
    enqueueTicks,

    /**
     * Learns from ticked items when they are cleared from the list, so that no item changes position while the user is
     * shopping.
     */
    listen({ actorId, kind, detail }: ListChangeEvent): void {
      if (kind !== 'clear') return
      enqueueTicks(actorId, selectWalkedItems<TickedItem>(detail.items.map(({ before }) => before ?? {})))
    },

    /** Resolves when the queued learning has finished. */
    whenIdle: (): Promise<void> => queue
  }
}
