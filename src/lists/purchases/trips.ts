// Divides purchases into trips. The server does not know a household's time zone, so a night's pause ends a day.

import { hash } from 'node:crypto'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import { groupBy } from '../../shared/group-by.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { HOUR_MS } from '../../shared/time.ts'
import type { TripPayment } from './payments.ts'
import type { PastPurchase } from './queries.ts'

const NIGHT_MS = 10 * HOUR_MS
/** Ends the trip of a list on which somebody ticks day and night. */
export const MAX_TRIP_MS = 20 * HOUR_MS
/** After such a pause, the shopper may be somewhere else. */
const VISIT_PAUSE_MS = HOUR_MS / 2

/** `removedIn` is undefined while the item is in the basket. */
export type BoughtItem = Omit<PastPurchase, 'removedIn'> & { removedIn: number | undefined }

export interface Trip {
  id: string
  /** The ids that it may have had before its shop was known, or before an earlier tick joined it. */
  formerIds: ReadonlySet<string>
  at: number
  /** Empty if it is not known. */
  shop: string
  /** In the order of their ticks. */
  items: BoughtItem[]
  /** The cost of the items that have a price, in cents; null if none has. */
  total: number | null
  payment: TripPayment | undefined
}

/** A tick or a payment. A payment keeps its trip's shop and id, whatever happens to the ticks. */
interface TripEvent {
  at: number
  /** Undefined if it could have been in several. */
  shop: string | undefined
  item?: BoughtItem
  payment?: TripPayment
}

/** Two trips to one shop never begin in the same period of this length. */
const toTripId = (at: number, shop: string): string =>
  `${Math.floor(at / NIGHT_MS)}-${hash('sha256', foldCaseAndAccents(shop)).slice(0, 10)}`

/** Returns a time shortly before the trip began; undefined if the value is no trip's id. */
export const parseTripTime = (id: string): number | undefined =>
  /^\d{1,6}-[\da-f]{10}$/.test(id) ? Number.parseInt(id, 10) * NIGHT_MS : undefined

export const hasOneShop = ({ shop }: { shop: string }): boolean => splitShopNames(shop).length === 1

function splitAtPauses<E extends { at: number }>(events: readonly E[], pauseMs: number): [E, ...E[]][] {
  const runs: [E, ...E[]][] = []
  for (const event of events) {
    const run = runs.at(-1)
    if (run && event.at - (run.at(-1) as E).at < pauseMs && event.at - run[0].at < MAX_TRIP_MS) run.push(event)
    else runs.push([event])
  }
  return runs
}

/** Returns the shop of the nearest event that is in one of the item's shops, or an empty string. */
function guessShop({ at, item }: TripEvent, located: readonly (TripEvent & { key: string })[]): string {
  const keys = splitShopNames(item?.shop ?? '').map(foldCaseAndAccents)
  let nearest: TripEvent | undefined
  for (const other of located) {
    const isPossible = keys.length === 0 || other.key === '' || keys.includes(other.key)
    if (isPossible && (!nearest || Math.abs(other.at - at) < Math.abs(nearest.at - at))) nearest = other
  }
  return nearest?.shop ?? ''
}

function toTrip(events: readonly [TripEvent & { tripShop: string }, ...TripEvent[]]): Trip {
  const [{ at, tripShop: shop }] = events
  const items = events.flatMap(({ item }) => item ?? [])
  const costs = items.flatMap(({ cost }) => cost ?? [])
  const [payment] = events.flatMap(event => event.payment ?? []).sort((a, b) => b.version - a.version)
  const ownShops = new Map(events.map(event => [`${Math.floor(event.at / NIGHT_MS)} ${event.shop}`, event]))
  return {
    id: payment?.id ?? toTripId(at, shop),
    formerIds: new Set(Array.from(ownShops.values(), event => toTripId(event.at, event.shop ?? ''))),
    at,
    shop,
    items,
    total: costs.length > 0 ? costs.reduce((sum, cost) => sum + cost) : null,
    payment
  }
}

/**
 * Returns the trips, the latest first. An item without a shop of its own belongs to the shop in whose view it was
 * ticked, or else to that of the ticks around it.
 * @param viewedShops by the time of the tick
 */
export function groupTrips(
  items: readonly BoughtItem[],
  payments: readonly TripPayment[],
  viewedShops: ReadonlyMap<number, string>
): Trip[] {
  const findShop = (item: BoughtItem) =>
    hasOneShop(item) ? splitShopNames(item.shop)[0] : viewedShops.get(item.doneAt)
  const events: TripEvent[] = [
    ...items.toSorted((a, b) => a.itemId - b.itemId).map(item => ({ at: item.doneAt, shop: findShop(item), item })),
    ...payments.map(payment => ({ at: payment.boughtAt, shop: payment.shop, payment }))
  ].sort((a, b) => a.at - b.at)
  const placed = splitAtPauses(events, VISIT_PAUSE_MS).flatMap(visit => {
    const located = visit.flatMap(event =>
      event.shop === undefined ? [] : { ...event, key: foldCaseAndAccents(event.shop) }
    )
    return visit.map(event => ({ ...event, tripShop: event.shop ?? guessShop(event, located) }))
  })
  return Array.from(groupBy(placed, ({ tripShop }) => foldCaseAndAccents(tripShop)).values())
    .flatMap(ofShop => splitAtPauses(ofShop, NIGHT_MS).map(toTrip))
    .sort((a, b) => b.at - a.at)
}
