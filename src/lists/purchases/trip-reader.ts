import { and, eq, gt, inArray, like, sql } from 'drizzle-orm'
import { followShopRenames, type ShopRenames } from '../../model/shops/renames.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import type { DbSession } from '../../store/db-session.ts'
import { changes } from '../../store/tables.ts'
import type { ListAccess } from '../access.ts'
import type { ChangeDetail } from '../changes/diff.ts'
import type { Item, ListRow } from '../changes/rows.ts'
import type { ListStore } from '../store.ts'
import { catchUpPurchases } from './catch-up.ts'
import { paymentQueries } from './payments.ts'
import { toPastPurchase, toTimePrefix } from './queries.ts'
import { type BoughtItem, groupTrips, hasOneShop, MAX_TRIP_MS, type Trip } from './trips.ts'

/** A page has this many purchases, and the rest of the month of the earliest. */
const MIN_PAGE_SIZE = 100
const MAX_READ_PURCHASES = 5000
/** The ticks this far outside a period decide where its trips begin and end. */
const MARGIN_MS = 2 * MAX_TRIP_MS
/** Later than any tick. It has as many digits as a purchase's id allows. */
export const END_OF_TIME = 10 ** 13

export interface TripPage {
  list: ListRow
  /** The latest first. */
  trips: Trip[]
  /** The value of `before` for the next page. */
  older: number | undefined
}

export interface TripReader {
  /** Returns the trips that began from `from` and before `before`, the latest first. */
  readPeriod(from: number, before: number): Promise<Trip[]>
  /** Returns the trips around the purchases that left the basket in a version. */
  readCleared(version: number): Promise<Trip[]>
  /** Returns the latest trips that began before a time, in whole months. */
  readPage(before?: number): Promise<TripPage>
}

/** Returns the ticked items, without those that have been in the basket since before the actor joined. */
export const listBasket = (items: readonly Item[], { historyStart }: ListAccess): (Item & { doneAt: number })[] =>
  items.filter(({ doneAt, version }) => doneAt !== null && (historyStart === 0 || version > historyStart)) as never

/** Maps the times of ticks to the shops in whose views they were made. */
async function findViewedShops(
  db: Db,
  listId: number,
  after: number,
  times: number[],
  renames?: ShopRenames
): Promise<Map<number, string>> {
  const shops = new Map<number, string>()
  for (const chunk of chunkSqlParams([...new Set(times)])) {
    const isWanted = and(
      inArray(changes.at, padSqlParamsToPowerOfTwo(chunk)),
      // The sum makes the database use the index of times, instead of reading the list's whole history.
      eq(sql`${changes.listId} + 0`, listId),
      gt(changes.version, after),
      like(changes.detail, '%"viewedShop":%')
    )
    for (const row of await db
      .select({ at: changes.at, version: changes.version, detail: changes.detail })
      .from(changes)
      .where(isWanted)) {
      const { viewedShop } = JSON.parse(row.detail as string) as ChangeDetail
      if (viewedShop) shops.set(row.at, followShopRenames(viewedShop, row.version, renames))
    }
  }
  return shops
}

function toMonthStart(time: number): number {
  const date = new Date(time)
  return new Date(date.getFullYear(), date.getMonth()).getTime()
}

/** Opens the trips that the actor may see. Returns undefined if the list does not exist. */
export async function openTrips(store: ListStore, db: DbSession, access: ListAccess): Promise<TripReader | undefined> {
  const found = await store.items.findListWithItems(db, access)
  if (!found) return undefined
  const { list } = found
  const { renames } = found.layout
  const record = await catchUpPurchases(store, db, access, list)
  const basket = listBasket(found.items, access).map(
    (item): BoughtItem => ({ ...toPastPurchase(item.id, item, 0), removedIn: undefined })
  )
  const joinedAt = access.historyStart > 0 ? ((await store.history.findTime(db, list.id, access.historyStart)) ?? 0) : 0
  // A payment may have been entered later than the actor joined, for a trip before that.
  const isVisible = ({ at, items }: Trip) => items.length > 0 || at >= joinedAt
  const readBefore = (time: number, limit: number, since = 0) =>
    record.read({ beforeId: toTimePrefix(time), since, limit })

  /** If the period has too many purchases, the result's `from` is later than the requested one. */
  const read = async (from: number, before: number) => {
    const [start, end] = [Math.max(from - MARGIN_MS, 0), before + MARGIN_MS]
    const past = await readBefore(end, MAX_READ_PURCHASES, start)
    const inBasket = basket.filter(({ doneAt }) => doneAt >= start && doneAt < end)
    const items = [...new Map([...past, ...inBasket].map(item => [item.id, item])).values()]
    const times = items.flatMap(item => (hasOneShop(item) ? [] : item.doneAt))
    const payments = await paymentQueries.findBetween(db, list.id, access.historyStart, start, end)
    const trips = groupTrips(
      items,
      payments.map(payment => ({ ...payment, shop: followShopRenames(payment.shop, payment.version, renames) })),
      await findViewedShops(db, list.id, access.historyStart, times, renames)
    )
    const reached = Math.max(from, Math.min(past[MAX_READ_PURCHASES - 1]?.doneAt ?? 0, before - MARGIN_MS))
    return { from: reached, trips: trips.filter(trip => trip.at >= reached && trip.at < before && isVisible(trip)) }
  }

  return {
    readPeriod: async (from, before) => (await read(from, before)).trips,
    async readCleared(version) {
      const times = await record.listTickTimes(version)
      return times.length > 0 ? (await read(Math.min(...times) - MAX_TRIP_MS, Math.max(...times) + 1)).trips : []
    },
    async readPage(before = END_OF_TIME) {
      const last = (await readBefore(before, MIN_PAGE_SIZE))[MIN_PAGE_SIZE - 1]
      const monthStart = last ? toMonthStart(last.doneAt) : 0
      const isLastPage = monthStart === 0 || (await readBefore(monthStart, 1)).length === 0
      const { from, trips } = await read(isLastPage ? 0 : monthStart, before)
      return { list, trips, older: from > 0 ? from : undefined }
    }
  }
}
