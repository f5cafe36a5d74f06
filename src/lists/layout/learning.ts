// Learns a list's order of aisles from the ticks of the items that are cleared. It runs in the transaction that clears
// them, so open pages get the order with that change, and no aisle moves during the next trip.

import { and, eq, gt, gte, inArray, or } from 'drizzle-orm'
import { type AisleNames, getAisleId, toExistingAisle } from '../../model/aisles/item-aisle.ts'
import { listShopsWithOrder, parseLayout, serializeLayout } from '../../model/layout/layout.ts'
import { listAisleIds } from '../../model/layout/names.ts'
import { findAisleOrder } from '../../model/layout/order.ts'
import { MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import {
  groupTicksIntoTrips,
  learnItemOrderFromTrips,
  type ShoppingTrip,
  selectWalkedItems
} from '../../model/shops/item-order-from-trips.ts'
import { ANY_SHOP_ROW_KEY, ORDER_OF_SHOPS_ROW_KEY } from '../../model/shops/sort-order-format.ts'
import { groupBy } from '../../shared/group-by.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { aisleLayouts, changes, members, shopOrders } from '../../store/tables.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import { listShopColumnValues } from '../shops/queries.ts'
import { writeLayoutRow } from './queries.ts'

/** How many trips a list keeps, through all its shops. */
const MAX_TRIPS = 30
/** How many of the latest changes are searched for the authors of ticks. */
const MAX_SCANNED_CHANGES = 1000

/** Returns the users whose trips may be learned from: none if any has set an order of products that applies in the shop. */
async function findLearningUsers(tx: Db, list: LockedList, shopKey: string): Promise<number[]> {
  const joined = await tx.select({ id: members.accountId }).from(members).where(eq(members.listId, list.id))
  const userIds = [list.ownerId, ...joined.map(({ id }) => id)]
  const { accountId, shop, byHand, learns } = shopOrders
  const isSetOrder = and(inArray(shop, [...listShopColumnValues(shopKey), ANY_SHOP_ROW_KEY]), eq(byHand, 1))
  const isOptOut = and(eq(shop, ORDER_OF_SHOPS_ROW_KEY), eq(learns, 0))
  const rows = await tx
    .select({ accountId, byHand })
    .from(shopOrders)
    .where(and(inArray(accountId, padSqlParamsToPowerOfTwo(userIds)), or(isSetOrder, isOptOut)))
  return rows.some(row => row.byHand === 1) ? [] : userIds.filter(id => rows.every(row => row.accountId !== id))
}

/** Groups ticked items by the author of the change that has the time of their tick. */
async function groupByTickAuthor(tx: Db, list: LockedList, ticked: readonly Item[]) {
  const start = Math.min(...ticked.map(({ doneAt }) => doneAt as number))
  const { listId, version, at, accountId } = changes
  const rows = await tx
    .select({ at, accountId })
    .from(changes)
    .where(and(eq(listId, list.id), gt(version, list.version - MAX_SCANNED_CHANGES), gte(at, start)))
  const authors = new Map(rows.map(row => [row.at, row.accountId]))
  return groupBy(ticked, ({ doneAt }) => authors.get(doneAt as number))
}

/** Keeps each aisle at its median stop only, so that going back for one thing does not move it. */
function keepMedianStops(trip: ShoppingTrip): ShoppingTrip {
  const visits = trip.stops.flatMap((aisles, stop) => aisles.map(aisle => ({ aisle, stop })))
  const stops = trip.stops.map((): string[] => [])
  for (const [aisle, ofAisle] of groupBy(visits, visit => visit.aisle))
    stops[ofAisle[(ofAisle.length - 1) >> 1]?.stop ?? 0]?.push(aisle)
  return { ...trip, stops: stops.filter(aisles => aisles.length > 0) }
}

function toAisleTrips(ticked: readonly Item[], shopKey: string, names: AisleNames): ShoppingTrip[] {
  const ticks = selectWalkedItems(ticked).map(({ aisle, doneAt }) => ({
    name: getAisleId(toExistingAisle(aisle, names)),
    shops: [shopKey],
    at: doneAt as number
  }))
  return groupTicksIntoTrips(ticks)
    .map(keepMedianStops)
    .filter(({ stops }) => stops.length > 1)
}

/** @param shop the shop whose view is cleared, or ALL_SHOPS */
export async function learnAisleOrder(
  tx: Db,
  list: LockedList,
  cleared: readonly Item[],
  { actorId, shop }: { actorId: number; shop: string }
): Promise<void> {
  if (new Set(cleared.map(({ doneAt }) => doneAt)).size < 2) return
  const [row] = await tx.select().from(aisleLayouts).where(eq(aisleLayouts.listId, list.id))
  const layout = parseLayout(row?.layout)
  const key = foldCaseAndAccents(shop)
  const current = findAisleOrder(layout, shop)
  const userIds = current?.isSet ? [] : await findLearningUsers(tx, list, key)
  if (!userIds.includes(actorId)) return

  const byAuthor = await groupByTickAuthor(tx, list, cleared)
  const findTrips = (userId: number) => toAisleTrips(byAuthor.get(userId) ?? [], key, layout.names)
  const ownTrips = findTrips(actorId)
  // Whoever clears the whole list at home may not have been the one who shopped.
  const found = ownTrips.length > 0 || shop ? ownTrips : userIds.flatMap(findTrips)
  // The trips of an order that was forgotten no longer count.
  const stored = (JSON.parse(row?.trips ?? '[]') as ShoppingTrip[]).filter(trip => layout.orders.has(trip.shop))
  const fresh = found.filter(({ at }) => !stored.some(trip => trip.at === at && trip.shop === key))
  if (fresh.length === 0) return

  const trips = [...fresh, ...stored].sort((a, b) => b.at - a.at).slice(0, MAX_TRIPS)
  const inShop = trips.filter(trip => trip.shop === key)
  const aisles = learnItemOrderFromTrips(listAisleIds(layout.names, current?.aisles), inShop, inShop[0]?.at ?? 0)
  layout.orders.set(key, { shop: layout.orders.get(key)?.shop ?? shop, aisles, isSet: false })
  if (listShopsWithOrder(layout).length > MAX_SHOPS_WITH_AISLE_ORDER) return
  await writeLayoutRow(tx, list.id, { layout: serializeLayout(layout), trips: JSON.stringify(trips) })
}
