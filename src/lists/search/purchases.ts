import type { Language } from '../../i18n/languages.ts'
import type { DbSession } from '../../store/db-session.ts'
import { hasRole, type ListId } from '../access.ts'
import { getProductKey } from '../product-key.ts'
import { listBasket } from '../purchases/trip-reader.ts'
import type { ListStore } from '../store.ts'
import { findLastBoughtAt, indexBoughtProducts, toRepeatedItem } from '../suggestions/bought-products.ts'
import type { PurchaseSummarizer } from '../suggestions/purchase-summaries.ts'
import type { ItemSuggestion } from '../suggestions/service.ts'

/** Each list takes a few queries. */
const MAX_SEARCHED_LISTS = 20
const MAX_RESULTS = 30

export interface PurchaseSearchHit extends ItemSuggestion {
  list: { id: ListId; name: string }
  mayAdd: boolean
}

export interface PurchaseSearchResult {
  /** The products that are no longer on their list, the latest first. */
  past: PurchaseSearchHit[]
  /** By the id of a listed item. */
  lastBoughtAt: Map<number, number | undefined>
}

/** Searches what was bought on an account's lists that are in use. */
export async function searchPurchases(
  { items, lists, members }: ListStore,
  summarize: PurchaseSummarizer,
  db: DbSession,
  { accountId, language }: { accountId: number; language: Language | undefined },
  isMatch: (item: Record<'name' | 'shop' | 'note', string>) => boolean
): Promise<PurchaseSearchResult> {
  const result: PurchaseSearchResult = { past: [], lastBoughtAt: new Map() }
  const all = [...(await lists.findShared(db, accountId)), ...(await lists.findOwned(db, accountId))]
  for (const row of all.filter(list => !list.putAwayAt && !list.isTemplate).slice(0, MAX_SEARCHED_LISTS)) {
    const id = row.firstOf === accountId ? 'first' : row.id
    const access = { ...(await members.resolveAccess(db, accountId, id)), language }
    const current = await items.findListWithItems(db, access)
    if (!current) continue
    const { products: cleared } = await summarize(db, access, current.list)
    const products = indexBoughtProducts(listBasket(current.items, access), language, cleared)
    for (const item of current.items) result.lastBoughtAt.set(item.id, findLastBoughtAt(products, item, language))
    const listed = new Set(current.items.map(getProductKey(language)))
    const list = { id, name: row.name } as const
    for (const [key, product] of products) {
      if (listed.has(key) || !isMatch(product.latest)) continue
      result.past.push({ ...toRepeatedItem(product, language), list, mayAdd: hasRole(access.role, 'writer') })
    }
  }
  return { ...result, past: result.past.sort((a, b) => b.boughtAt - a.boughtAt).slice(0, MAX_RESULTS) }
}
