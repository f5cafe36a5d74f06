// Reads what was bought on a list from its history, which every member can see anyway.

import { hash } from 'node:crypto'
import { toProductKey } from '../../model/aisles/product-key.ts'
import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db } from '../../store/db-session.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { ListStore } from '../store.ts'
import { getPurchaseRecencyScore } from './queries.ts'

/** How many changes are searched for purchases: about a year of a family's weekly trips. */
const MAX_CHANGES = 10_000
const SCAN_LIMITS = { maxRows: 300, maxSize: 400_000, maxChangeSize: 400_000 }
/** Items that were ticked within this time before the last one belong to the same trip. */
const TRIP_MS = 12 * 60 * 60_000

/** An item that was ticked. */
export type Purchase = ItemContent & { doneAt: number }

/** A product's latest purchase, with the score of all its purchases. */
export type ScoredPurchase = Purchase & { score: number }

export const isPurchase = (item: Partial<ItemContent> | null): item is Purchase => Boolean(item?.doneAt)

/** Returns the ticked items that left a list up to a version, latest change first. Undone changes do not count. */
export async function findPastPurchases(
  { history }: Pick<ListStore, 'history'>,
  db: Db,
  { id, version }: { id: number; version: number }
): Promise<Purchase[]> {
  // Changes are counted, because versions have a large gap after a backup was restored.
  const after = version > MAX_CHANGES ? await history.findEarlierVersion(db, id, version, MAX_CHANGES) : 0
  const range = { after, before: version + 1 }
  const purchases: Purchase[] = []
  for await (const change of history.iterateBackwards(db, id, {
    ...range,
    ...SCAN_LIMITS,
    kinds: ['clear', 'remove']
  })) {
    if (change.undoneBy !== null) continue
    for (const { before, after } of change.detail.items)
      if (after === null && isPurchase(before)) purchases.push(before)
  }
  return purchases
}

/** Returns the latest purchase of each product by its key, ranked by how often and how recently it was bought. */
export function rankPurchases(purchases: readonly Purchase[]): Map<string, ScoredPurchase> {
  const byProduct = new Map<string, { latest: Purchase; score: number }>()
  for (const purchase of purchases) {
    const key = toProductKey(purchase.name)
    const { latest = purchase, score = 0 } = byProduct.get(key) ?? {}
    byProduct.set(key, {
      latest: purchase.doneAt > latest.doneAt ? purchase : latest,
      score: score + getPurchaseRecencyScore(purchase.doneAt - (purchase.doneAt % DAY_MS))
    })
  }
  // Purchases of one day score the same, and then follow the order of the trip.
  const ranked = [...byProduct].sort(([, a], [, b]) => b.score - a.score || a.latest.doneAt - b.latest.doneAt)
  return new Map(ranked.map(([key, { latest, score }]) => [key, { ...latest, score }]))
}

/** Returns the purchases of the latest trip in the order of their ticks, each name once for each unit and shop. */
export function selectLastTrip(purchases: readonly Purchase[]): Purchase[] {
  const end = purchases.reduce((latest, { doneAt }) => Math.max(latest, doneAt), 0)
  const trip = purchases.filter(({ doneAt }) => doneAt > end - TRIP_MS).sort((a, b) => a.doneAt - b.doneAt)
  const toKey = ({ name, unit, shop }: Purchase) =>
    [toProductKey(name), toUnitComparisonKey(unit), toShopsComparisonKey(shop)].join('\n')
  return [...new Map(trip.map(item => [toKey(item), item])).values()]
}

/** Identifies a purchase within a trip. Its position would not do: undoing a clear changes the trip. */
export const toPurchaseId = ({ name, unit, shop }: Purchase): string =>
  hash('sha256', JSON.stringify([name, unit, shop]), 'base64url').slice(0, 8)
