// Reads what was bought on a list from the part of its history that the actor can see anyway.

import { hash } from 'node:crypto'
import type { Language } from '../../i18n/index.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { convertQuantity } from '../../model/amounts/units.ts'
import { decodeRow, withRow } from '../../model/row/columns.ts'
import { toHouseholdRow } from '../../model/row/dishes.ts'
import { getQuantity } from '../../model/row/row.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { ListStore } from '../store.ts'
import { groupOffers, toOfferKey, WEEK_MS } from './offers.ts'
import { getPurchaseRecencyScore } from './queries.ts'

/** How many changes are searched for purchases: about a year of a family's weekly trips. */
const MAX_CHANGES = 10_000
const SCAN_LIMITS = { maxRows: 300, maxSize: 400_000, maxChangeSize: 400_000 }
/** The trip that the sheets of release 1.3 showed. */
const LEGACY_TRIP_MS = 12 * 60 * 60_000

/** An item that was ticked. */
export type Purchase = ItemContent & {
  doneAt: number
  /** The version in which it left the list; undefined while it is in the basket. */
  removedIn?: number
  /** The version in which it was added, if that may be after its product's row for another shop has left. */
  addedIn?: number
}

/** An offer's latest purchase, with the score of all its purchases. */
export type ScoredPurchase = Purchase & { score: number; boughtAt: number; isForShop: boolean }

export const isPurchase = (item: Partial<ItemContent> | null): item is Purchase => Boolean(item?.doneAt)

/** Leaves out the items that only dishes asked for, and gives the others what the household asked for. */
export const omitIngredients = <I extends ItemContent>(items: readonly I[], language: Language = 'en'): I[] =>
  items.flatMap(item => {
    if (!item.needs && !item.recipes) return item
    const row = toHouseholdRow(decodeRow(item))
    return row ? withRow(item, row, language) : []
  })

/** Returns the ticked items that left a list up to a version, latest change first. Undone changes do not count. */
export async function findPastPurchases(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  { id, version }: { id: number; version: number },
  { historyStart, language }: Pick<ListAccess, 'historyStart' | 'language'>
): Promise<Purchase[]> {
  // Changes are counted, because versions have a large gap after a backup was restored.
  const after = version > MAX_CHANGES ? await history.findEarlierVersion(db, id, version, MAX_CHANGES) : 0
  const range = { after: Math.max(after, historyStart), before: version + 1 }
  const purchases: (Purchase & { itemId: number })[] = []
  for await (const change of history.iterateBackwards(db, id, {
    ...range,
    ...SCAN_LIMITS,
    kinds: ['clear', 'remove']
  })) {
    if (change.undoneBy !== null) continue
    for (const { id: itemId, before, after } of change.detail.items)
      if (after === null && isPurchase(before)) purchases.push({ ...before, itemId, removedIn: change.version })
  }

  // Only a product's rows for several shops need the time of their addition, which tells whether they met on the list.
  const withShop = purchases.flatMap(purchase => (purchase.shop ? { ...purchase, boughtAt: purchase.doneAt } : []))
  const versions = groupOffers(withShop, language).flatMap(
    ({ uses, isForShop }) => (isForShop && uses[0].removedIn) || []
  )
  if (new Set(versions).size < 2) return purchases
  const additions = { after: Math.min(...versions), before: Math.max(...versions), ...SCAN_LIMITS }
  const addedIn = new Map<number, number>()
  for await (const change of history.iterateBackwards(db, id, { ...additions, kinds: ['add', 'copy', 'move'] }))
    for (const entry of change.detail.items) if (entry.before === null) addedIn.set(entry.id, change.version)
  return purchases.map(purchase => ({ ...purchase, addedIn: addedIn.get(purchase.itemId) ?? 0 }))
}

/** Whether a purchase was on the list together with its product's latest one. */
function isAlongside({ removedIn = Infinity }: Purchase, [latest]: readonly Purchase[]): boolean {
  const { removedIn: latestRemovedIn, addedIn = 0 } = latest as Purchase
  return latestRemovedIn === undefined ? removedIn === Infinity : addedIn < removedIn
}

const groupPurchases = (purchases: readonly Purchase[], language: Language | undefined) =>
  groupOffers(
    purchases.map(purchase => ({ ...purchase, boughtAt: purchase.doneAt })),
    language,
    isAlongside
  )

/** Returns the latest purchase of each offer, ranked by how often and how recently it was bought. */
export function rankPurchases(purchases: readonly Purchase[], language: Language | undefined): ScoredPurchase[] {
  const offers = groupPurchases(purchases, language).map(({ uses, isForShop }) => ({
    ...uses[0],
    isForShop,
    score: uses.reduce((sum, { doneAt }) => sum + getPurchaseRecencyScore(doneAt - (doneAt % DAY_MS)), 0)
  }))
  // Purchases of one day score the same, and then follow the order of the trip.
  return offers.sort((a, b) => b.score - a.score || a.doneAt - b.doneAt)
}

/** Returns the purchases within this time before the last one, in the order of their ticks. */
function selectLatest(purchases: readonly Purchase[], spanMs: number): Purchase[] {
  const end = purchases.reduce((latest, { doneAt }) => Math.max(latest, doneAt), 0)
  return purchases.filter(({ doneAt }) => doneAt > end - spanMs).sort((a, b) => a.doneAt - b.doneAt)
}

/** Any amount is larger than none. Of two that do not convert, neither is. */
function isLarger(a: Purchase, b: Purchase): boolean {
  const [first, second] = [getQuantity(decodeRow(a)), getQuantity(decodeRow(b))]
  if (!first || !second) return first !== undefined
  return (convertQuantity(a.thousandths, a.unit, b.unit) ?? 0) > b.thousandths
}

/** `id` identifies it within its trip. Its position would not do: undoing a clear changes the trip. */
export type TripPurchase = Purchase & { id: string; isForShop: boolean }

/** Returns what the household needed in the six days up to its latest trip, each offer with its largest amount. */
export function selectLastTrip(purchases: readonly Purchase[], language?: Language): TripPurchase[] {
  const nameKeys = new Set<string>()
  return groupPurchases(omitIngredients(selectLatest(purchases, WEEK_MS), language), language).map(
    ({ uses, isForShop }) => {
      const largest = uses.reduce((later, earlier) => (isLarger(earlier, later) ? earlier : later))
      const offer = { ...largest, isForShop, ...(isForShop && { shop: uses[0].shop }) }
      // A request from a sheet of release 1.4 knows only the name.
      const nameKey = toNameKey(offer.name)
      const id = toShortId(nameKeys.has(nameKey) ? [toOfferKey(offer, language)] : nameKey)
      nameKeys.add(nameKey)
      return { ...offer, id }
    }
  )
}

/** Returns what a sheet of release 1.3 or earlier offered, whose request may still wait in a browser. */
export function selectLegacyTrip(purchases: readonly Purchase[]): Purchase[] {
  const toKey = ({ name, unit, shop }: Purchase) =>
    [toNameKey(name), toUnitComparisonKey(unit), toShopsComparisonKey(shop)].join('\n')
  return [...new Map(selectLatest(purchases, LEGACY_TRIP_MS).map(item => [toKey(item), item])).values()]
}

const toShortId = (value: unknown): string => hash('sha256', JSON.stringify(value), 'base64url').slice(0, 8)

export const toLegacyPurchaseId = ({ name, unit, shop }: Purchase): string => toShortId([name, unit, shop])
