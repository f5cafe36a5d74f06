import type { Store } from '../../open-store.ts'
import { foldText } from '../../shared/text.ts'
import type { ListChangeEvent } from '../changes/change-log.ts'
import { SHOP_LIST_KEY, serializeShopOrder } from './groups.ts'
import { createShopOrderUpdater, dedupeNames, parseOrderNames, parseTrips } from './order-rows.ts'
import { splitShops } from './shop-names.ts'
import { groupTicksIntoTrips, learnItemOrder, REORDER_THRESHOLDS } from './shop-order.ts'

/** How many shops of an account can have an order. */
export const MAX_SHOPS = 200
const MAX_TRIPS = 12
const MAX_STOPS = 150
/** Names in one trip: a single stop has all that were ticked at once. */
const MAX_NAMES_PER_TRIP = 1000
const LEARN_TIMEOUT_MS = 5000

/** Whether an account with orders for these shops may have one for `shop`. The order of the shops themselves does not count. */
export const canAddShopOrder = (shop: string, known: readonly string[]): boolean =>
  shop === SHOP_LIST_KEY || known.includes(shop) || known.filter(other => other !== SHOP_LIST_KEY).length < MAX_SHOPS

/** An item that was ticked off. An old change may lack some of this. */
interface TickedItem {
  type?: string
  shop?: string
  doneAt?: number | null
}

function truncateStops(stops: readonly (readonly string[])[]): string[][] {
  let remaining = MAX_NAMES_PER_TRIP
  return stops.slice(0, MAX_STOPS).flatMap(stop => {
    const names = stop.slice(0, remaining)
    remaining -= names.length
    return names.length > 0 ? [names] : []
  })
}

/**
 * Learns the way through shops from the order in which things are ticked off.
 * @param report is told why something could not be learned; nobody waits for that
 */
export function createShopOrderLearner(store: Store, onError: (error: unknown) => void) {
  const { shopOrders, createJobSession } = store
  const updateOrder = createShopOrderUpdater(store)
  let queue = Promise.resolve()

  const learn = async (accountId: number, ticked: readonly TickedItem[]) => {
    const spellings = new Map(ticked.map(({ type = '' }) => [foldText(type), type]))
    const shopNames = new Map(ticked.flatMap(({ shop = '' }) => splitShops(shop)).map(shop => [foldText(shop), shop]))
    const ticks = ticked.flatMap(({ type = '', shop = '', doneAt }) =>
      doneAt ? [{ name: foldText(type), shops: splitShops(shop).map(foldText), at: doneAt }] : []
    )
    const trips = groupTicksIntoTrips(ticks)
    if (trips.length === 0) return
    const db = createJobSession('learning', LEARN_TIMEOUT_MS)
    const rows = await shopOrders.findAll(db, accountId)
    if (rows.some(({ shop, learns }) => shop === SHOP_LIST_KEY && learns === 0)) return
    const known = new Set(rows.map(({ shop }) => shop))
    for (const { shop, at, stops } of trips) {
      if (!canAddShopOrder(shop, [...known])) continue
      known.add(shop)
      await updateOrder(db, accountId, shop, row => {
        const earlierTrips = parseTrips(row.trips)
        if (earlierTrips.some(trip => trip.at === at)) return undefined
        const latestTrips = [{ shop, at, stops: truncateStops(stops) }, ...earlierTrips]
          .sort((a, b) => b.at - a.at)
          .slice(0, MAX_TRIPS)
        const names = dedupeNames(parseOrderNames(row.ordered))
        const spelled = new Map([...spellings, ...names.map(name => [foldText(name), name] as const)])
        const threshold = row.byHand ? REORDER_THRESHOLDS.byHand : REORDER_THRESHOLDS.learned
        const next = learnItemOrder(names.map(foldText), latestTrips, at, threshold).map(
          name => spelled.get(name) ?? name
        )
        return {
          ...row,
          name: shopNames.get(shop) ?? row.name,
          ordered: serializeShopOrder(row.shop, next),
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
     * Learns the way through a shop from what was ticked off there, when it is cleared: while somebody shops, nothing changes
     * its place.
     */
    listen({ actorId, kind, detail }: ListChangeEvent): void {
      if (kind !== 'clear') return
      enqueueTicks(
        actorId,
        detail.items.map(({ before }) => before ?? {})
      )
    },

    /** Resolves when nothing is left to be learned. */
    whenIdle: (): Promise<void> => queue
  }
}
