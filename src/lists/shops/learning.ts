import type { Store } from '../../open-store.ts'
import { fold } from '../../shared/text.ts'
import type { ListChange } from '../changes/change-log.ts'
import { ALL_SHOPS, writeOrder } from './groups.ts'
import { namesIn, once, orderWriter, tripsIn } from './order-rows.ts'
import { splitShops } from './shop-names.ts'
import { HOLD, nextOrder, tripsOf } from './shop-order.ts'

/** How many shops of an account can have an order. */
export const MAX_SHOPS = 200
const MAX_TRIPS = 12
const MAX_STOPS = 150
/** Names in one trip: a single stop has all that were ticked at once. */
const MAX_NAMES = 1000
const LIMIT_MS = 5000

/** Whether an account with orders for these shops may have one for `shop`. The order of the shops themselves does not count. */
export const hasRoomFor = (shop: string, known: readonly string[]): boolean =>
  shop === ALL_SHOPS || known.includes(shop) || known.filter(one => one !== ALL_SHOPS).length < MAX_SHOPS

/** An item that was ticked off. An old change may lack some of this. */
interface Ticked {
  type?: string
  shop?: string
  doneAt?: number | null
}

function withinLimits(stops: readonly (readonly string[])[]): string[][] {
  let room = MAX_NAMES
  return stops.slice(0, MAX_STOPS).flatMap(stop => {
    const kept = stop.slice(0, room)
    room -= kept.length
    return kept.length > 0 ? [kept] : []
  })
}

/**
 * Learns the way through shops from the order in which things are ticked off.
 * @param report is told why something could not be learned; nobody waits for that
 */
export function shopLearning(store: Store, report: (error: unknown) => void) {
  const { shopOrders, beginJob } = store
  const rewrite = orderWriter(store)
  let learning = Promise.resolve()

  const learn = async (accountId: number, ticked: readonly Ticked[]) => {
    const spellings = new Map(ticked.map(({ type = '' }) => [fold(type), type]))
    const shopNames = new Map(ticked.flatMap(({ shop = '' }) => splitShops(shop)).map(shop => [fold(shop), shop]))
    const ticks = ticked.flatMap(({ type = '', shop = '', doneAt }) =>
      doneAt ? [{ name: fold(type), shops: splitShops(shop).map(fold), at: doneAt }] : []
    )
    const trips = tripsOf(ticks)
    if (trips.length === 0) return
    const db = beginJob('learning', LIMIT_MS)
    const rows = await shopOrders.all(db, accountId)
    if (rows.some(({ shop, learns }) => shop === ALL_SHOPS && learns === 0)) return
    const known = new Set(rows.map(({ shop }) => shop))
    for (const { shop, at, stops } of trips) {
      if (!hasRoomFor(shop, [...known])) continue
      known.add(shop)
      await rewrite(db, accountId, shop, row => {
        const before = tripsIn(row.trips)
        if (before.some(trip => trip.at === at)) return undefined
        const all = [{ shop, at, stops: withinLimits(stops) }, ...before]
          .sort((a, b) => b.at - a.at)
          .slice(0, MAX_TRIPS)
        const names = once(namesIn(row.ordered))
        const spelled = new Map([...spellings, ...names.map(name => [fold(name), name] as const)])
        const hold = row.byHand ? HOLD.byHand : HOLD.learned
        const next = nextOrder(names.map(fold), all, at, hold).map(name => spelled.get(name) ?? name)
        return {
          ...row,
          name: shopNames.get(shop) ?? row.name,
          ordered: writeOrder(row.shop, next),
          trips: JSON.stringify(all)
        }
      })
    }
  }

  /** Queues ticked items to learn from, without waiting. */
  const walked = (accountId: number, ticked: readonly Ticked[]): void => {
    learning = learning.then(() => learn(accountId, ticked)).catch(report)
  }

  return {
    walked,

    /**
     * Learns the way through a shop from what was ticked off there, when it is cleared: while somebody shops, nothing changes
     * its place.
     */
    listen({ actorId, kind, detail }: ListChange): void {
      if (kind !== 'clear') return
      walked(
        actorId,
        detail.items.map(({ before }) => before ?? {})
      )
    },

    /** Resolves when nothing is left to be learned. */
    settled: (): Promise<void> => learning
  }
}
