// Every keystroke asks for a list's regulars, so what they need of its past purchases is cached until those change.

import { DAY_MS } from '../../shared/time.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { catchUpPurchases } from '../purchases/catch-up.ts'
import type { ListStore } from '../store.ts'
import { type BoughtProducts, indexBoughtProducts } from './bought-products.ts'
import {
  condensePurchases,
  createOfferRanker,
  type OfferRanker,
  type Purchase,
  selectLatest,
  withAdditionVersions
} from './purchases.ts'

/** More than a year of a family's weekly trips. */
export const MAX_RANKED_PURCHASES = 3000
/** The limit of cached purchases for all lists together, which take about 10 MB. */
const MAX_CACHED_PURCHASES = 20_000

export interface PurchaseSummary {
  rankOffers: OfferRanker
  lastWeek: readonly Purchase[]
  products: BoughtProducts
}

export type PurchaseSummarizer = (
  db: DbSession,
  access: ListAccess,
  list: { id: number; version: number }
) => Promise<PurchaseSummary>

export function createPurchaseSummarizer(store: ListStore): PurchaseSummarizer {
  const cache = new Map<string, PurchaseSummary>()
  let size = 0

  return async (db, access, list) => {
    const { historyStart, language } = access
    const record = await catchUpPurchases(store, db, access, list)
    // Purchases also expire.
    const key = [list.id, record.changedIn, historyStart, language, Math.floor(Date.now() / DAY_MS)].join()
    const cached = cache.get(key)
    if (cached) return cached
    const found = await record.read({ limit: MAX_RANKED_PURCHASES })
    const condensed = condensePurchases(found)
    const summary = {
      rankOffers: createOfferRanker(await withAdditionVersions(store, db, list.id, condensed, language), language),
      lastWeek: await withAdditionVersions(store, db, list.id, selectLatest(found), language),
      products: indexBoughtProducts(condensed, language)
    }
    if (size > MAX_CACHED_PURCHASES) {
      cache.clear()
      size = 0
    }
    cache.set(key, summary)
    size += 1 + 2 * condensed.length + summary.lastWeek.length + summary.products.size
    return summary
  }
}
