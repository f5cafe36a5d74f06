// Ranks what was bought on a list, and selects its last trip.

import { hash } from 'node:crypto'
import type { Language } from '../../i18n/index.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { convertQuantity } from '../../model/amounts/units.ts'
import { decodeRow, withRow } from '../../model/row/columns.ts'
import { toHouseholdRow } from '../../model/row/dishes.ts'
import { isRecentPurchase } from '../../model/row/recent-purchase.ts'
import { getQuantity } from '../../model/row/row.ts'
import { getUsualShop } from '../../model/row/timing.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { extend } from '../../shared/extend.ts'
import { groupBy } from '../../shared/group-by.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db } from '../../store/db-session.ts'
import { ADDING_KINDS, type ItemContent } from '../changes/diff.ts'
import { getProductKey } from '../product-key.ts'
import type { PastPurchase } from '../purchases/queries.ts'
import type { ListStore } from '../store.ts'
import { groupOffers, toOfferKey, WEEK_MS } from './offers.ts'
import { getPurchaseRecencyScore } from './queries.ts'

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
  /** These are set if it stands for several purchases. */
  score?: number
  firstAt?: number
}

/** An offer's latest purchase, with the score of all its purchases. */
export type ScoredPurchase = Purchase & { score: number; boughtAt: number; isForShop: boolean }

export const isPurchase = (item: Partial<ItemContent> | null): item is Purchase => Boolean(item?.doneAt)

/** Leaves out the items that only dishes asked for, and gives the others what the household asked for, and their usual shop. */
export const omitIngredients = <I extends ItemContent>(items: readonly I[], language: Language = 'en'): I[] =>
  items.flatMap(listed => {
    const item = { ...listed, shop: getUsualShop(listed) }
    if (!item.needs && !item.recipes) return item
    const row = toHouseholdRow(decodeRow(item))
    return row ? withRow(item, row, language) : []
  })

/** Tells the purchases of a product that has had rows for several shops when they were added. See `isAlongside`. */
export async function withAdditionVersions(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  listId: number,
  purchases: readonly PastPurchase[],
  language: Language | undefined
): Promise<readonly Purchase[]> {
  const withShop = purchases.flatMap(({ name, unit, shop, doneAt, removedIn }) =>
    shop ? { name, unit, shop, boughtAt: doneAt, removedIn } : []
  )
  const versions = groupOffers(withShop, language).flatMap(
    ({ uses, isForShop }) => (isForShop && uses[0].removedIn) || []
  )
  if (new Set(versions).size < 2) return purchases
  const additions = { after: Math.min(...versions), before: Math.max(...versions), ...SCAN_LIMITS }
  const addedIn = new Map<number, number>()
  for await (const change of history.iterateBackwards(db, listId, { ...additions, kinds: ADDING_KINDS }))
    for (const entry of change.detail.items) if (entry.before === null) addedIn.set(entry.id, change.version)
  return purchases.map(purchase => ({ ...purchase, addedIn: addedIn.get(purchase.itemId) ?? 0 }))
}

const getScore = ({ doneAt, score }: Purchase): number => score ?? getPurchaseRecencyScore(doneAt - (doneAt % DAY_MS))

/** Equal for purchases of one thing at one shop. With needs, the other columns decide whether it was for a dish. */
function toRepetitionKey({ name, unit, shop, usualShop, needs, recipes, shares, thousandths, note }: Purchase): string {
  const key = `${name}\n${unit}\n${shop}\n${usualShop}`
  return needs || recipes ? [key, needs, recipes, shares, thousandths, note].join('\n') : key
}

/** Returns the latest of each repeated purchase, with the score of all. They rank as all of them do. */
export const condensePurchases = <P extends Purchase>(latestFirst: readonly P[]): P[] =>
  Array.from(groupBy(latestFirst, toRepetitionKey).values(), uses => ({
    score: uses.reduce((sum, use) => sum + getScore(use), 0),
    firstAt: uses.at(-1)?.doneAt,
    ...(uses[0] as P)
  }))

/** Whether a purchase was on the list together with its product's latest one. */
function isAlongside({ removedIn = Infinity }: Purchase, [latest]: readonly Purchase[]): boolean {
  const { removedIn: latestRemovedIn, addedIn = 0 } = latest as Purchase
  return latestRemovedIn === undefined ? removedIn === Infinity : addedIn < removedIn
}

const groupPurchases = (purchases: readonly Purchase[], language: Language | undefined) =>
  groupOffers(
    purchases.map(purchase => extend(purchase, { boughtAt: purchase.doneAt })),
    language,
    isAlongside
  )

/** Returns the latest purchase of each offer, with a score for how often and how recently it was bought. */
const scoreOffers = (purchases: readonly Purchase[], language: Language | undefined): ScoredPurchase[] =>
  groupPurchases(purchases, language).map(({ uses, isForShop }) =>
    extend(uses[0], {
      isForShop,
      score: Number(uses.reduce((sum, use) => sum + getScore(use), 0).toPrecision(12))
    })
  )

/** Purchases of one day score the same, and then follow the order of the trip. */
const compareOffers = (a: ScoredPurchase, b: ScoredPurchase): number => b.score - a.score || a.doneAt - b.doneAt

/** Returns the offers of what the household has bought for itself, most bought first. */
export type OfferRanker = (basket: readonly Purchase[]) => ScoredPurchase[]

/** Ranks the past purchases once. A basket then costs only the work for its own products. */
export function createOfferRanker(past: readonly Purchase[], language: Language | undefined): OfferRanker {
  const toKey = getProductKey(language)
  const byProduct = groupBy(omitIngredients(past), toKey)
  const ranked = [...byProduct]
    .flatMap(([key, uses]) => scoreOffers(uses, language).map(offer => ({ key, offer })))
    .sort((a, b) => compareOffers(a.offer, b.offer))
  return basket => {
    const inBasket = groupBy(omitIngredients(basket), toKey)
    const changed = [...inBasket].flatMap(([key, uses]) =>
      scoreOffers([...uses, ...(byProduct.get(key) ?? [])], language)
    )
    const unchanged = ranked.filter(({ key }) => !inBasket.has(key)).map(({ offer }) => offer)
    return [...changed, ...unchanged].sort(compareOffers)
  }
}

/** Returns the purchases within this time before the last one, in the order of their ticks. */
export function selectLatest<P extends Purchase>(purchases: readonly P[], spanMs = WEEK_MS): P[] {
  const end = purchases.reduce((latest, { doneAt }) => Math.max(latest, doneAt), 0)
  return purchases.filter(({ doneAt }) => doneAt > end - spanMs).sort((a, b) => a.doneAt - b.doneAt)
}

/** Any amount is larger than none. Of two that do not convert, neither is. */
function isLarger(a: Purchase, b: Purchase): boolean {
  const [first, second] = [getQuantity(decodeRow(a)), getQuantity(decodeRow(b))]
  if (!first || !second) return first !== undefined
  return (convertQuantity(a.thousandths, a.unit, b.unit) ?? 0) > b.thousandths
}

/** Returns the ticked items that nobody has cleared, although their trip is over. */
export const listOldBasket = (items: readonly ItemContent[]): Purchase[] =>
  items.filter(isPurchase).filter(item => !isRecentPurchase(item, Date.now()))

/** `id` identifies it within its trip. Its position would not do: undoing a clear changes the trip. */
export type TripPurchase = Purchase & { id: string; isForShop: boolean }

/** Returns what the household needed in the week up to its latest trip, each offer with its largest amount. */
export function selectLastTrip(purchases: readonly Purchase[], language?: Language): TripPurchase[] {
  const nameKeys = new Set<string>()
  return groupPurchases(omitIngredients(selectLatest(purchases), language), language).map(({ uses, isForShop }) => {
    const largest = uses.reduce((later, earlier) => (isLarger(earlier, later) ? earlier : later))
    const offer = { ...largest, isForShop, ...(isForShop && { shop: uses[0].shop }) }
    // A request from a sheet of release 1.4 knows only the name.
    const nameKey = toNameKey(offer.name)
    const id = toShortId(nameKeys.has(nameKey) ? [toOfferKey(offer, language)] : nameKey)
    nameKeys.add(nameKey)
    return { ...offer, id }
  })
}

/** Returns what a sheet of release 1.3 or earlier offered, whose request may still wait in a browser. */
export function selectLegacyTrip(purchases: readonly Purchase[]): Purchase[] {
  const toKey = ({ name, unit, shop }: Purchase) =>
    [toNameKey(name), toUnitComparisonKey(unit), toShopsComparisonKey(shop)].join('\n')
  return [...new Map(selectLatest(purchases, LEGACY_TRIP_MS).map(item => [toKey(item), item])).values()]
}

const toShortId = (value: unknown): string => hash('sha256', JSON.stringify(value), 'base64url').slice(0, 8)

export const toLegacyPurchaseId = ({ name, unit, shop }: Purchase): string => toShortId([name, unit, shop])
