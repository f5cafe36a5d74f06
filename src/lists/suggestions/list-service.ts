import type { Language } from '../../i18n/languages.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { groupBy } from '../../shared/group-by.ts'
import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { listWriter } from '../changes/list-writer.ts'
import type { Item, ListRow } from '../changes/rows.ts'
import { MAX_DATABASE_ID } from '../ids.ts'
import { listStoredKeys } from '../product-key.ts'
import { catchUpPurchases } from '../purchases/catch-up.ts'
import { listBasket } from '../purchases/trip-reader.ts'
import type { ListStore } from '../store.ts'
import { findLastBoughtAt, indexBoughtProducts, withIngredients } from './bought-products.ts'
import { WEEK_MS } from './offers.ts'
import { toRememberedKey } from './products.ts'
import type { PurchaseSummarizer } from './purchase-summaries.ts'
import { MAX_RANKED_PURCHASES } from './purchase-summaries.ts'
import {
  isPurchase,
  listOldBasket,
  type Purchase,
  type ScoredPurchase,
  selectLastTrip,
  selectLegacyTrip,
  toLegacyPurchaseId,
  withAdditionVersions
} from './purchases.ts'
import { filterByNamePrefix, type ItemSuggestion, type SuggestionService, toSuggestion } from './service.ts'

/** How many of a shared list's newest items are searched for ticked ones, which count as bought. */
const MAX_CURRENT_ITEMS = 500

export interface ListSuggestion extends ItemSuggestion {
  /** When its product was last ticked on this list. */
  lastBoughtAt: number | undefined
}

export type ListSuggestionService = ReturnType<typeof createListSuggestionService>

/** Returns those of a shared list's offers that are not hidden. */
export async function omitHiddenOffers(
  { hiddenSuggestions }: Pick<ListStore, 'hiddenSuggestions'>,
  db: DbSession,
  listId: number,
  offers: readonly ScoredPurchase[],
  language: Language | undefined
): Promise<ScoredPurchase[]> {
  const hiddenUntil = await hiddenSuggestions.findAll(db, listId)
  const isHidden = ({ name, doneAt }: Purchase) =>
    hiddenUntil.size > 0 && listStoredKeys(name, language).some(key => doneAt <= (hiddenUntil.get(key) ?? 0))
  return offers.filter(offer => !isHidden(offer))
}

/**
 * Creates the service that suggests items for one list. A list that other users can see suggests what was bought on it,
 * and nothing from other lists. Any other list suggests what its owner buys.
 */
export function createListSuggestionService(
  store: ListStore,
  accountSuggestions: Pick<SuggestionService, 'suggest'>,
  summarize: PurchaseSummarizer
) {
  const { items, members, hiddenSuggestions } = store

  const findBasket = async (db: DbSession, list: ListAccess): Promise<(Item & Purchase)[]> => {
    const current = await items.findPage(db, list, { before: MAX_DATABASE_ID, limit: MAX_CURRENT_ITEMS })
    return (current?.items ?? []).flatMap(item => (isPurchase(item) ? item : []))
  }

  const findRegulars = async (db: DbSession, list: ListAccess, row: ListRow): Promise<ScoredPurchase[]> => {
    const { rankOffers } = await summarize(db, list, row)
    return omitHiddenOffers(store, db, row.id, rankOffers(await findBasket(db, list)), list.language)
  }

  return {
    /**
     * Completes the beginning of a name, or of a word in it. An empty text returns the most bought items. Returns
     * undefined if the list does not exist.
     * @param findsIngredients adds what was bought only for dishes
     */
    async suggest(
      db: DbSession,
      list: ListAccess,
      text: string,
      limit: number,
      findsIngredients = false
    ): Promise<ListSuggestion[] | undefined> {
      const row = await items.findList(db, list)
      if (!row) return undefined
      const { language } = list
      const [summary, basket] = [await summarize(db, list, row), await findBasket(db, list)]
      const products = indexBoughtProducts(listBasket(basket, list), language, summary.products)
      const regulars = (await members.isVisibleToOthers(db, row, list.actorId))
        ? await omitHiddenOffers(store, db, row.id, filterByNamePrefix(summary.rankOffers(basket), text), language)
        : await accountSuggestions.suggest(db, list.actorId, text, limit, language)
      return (
        findsIngredients && regulars.length < limit ? withIngredients(regulars, products, text, language) : regulars
      )
        .slice(0, limit)
        .map(found => ({ ...toSuggestion(found), lastBoughtAt: findLastBoughtAt(products, found, language) }))
    },

    /**
     * Returns what *Same as last time* offered at a version of the list.
     * @param picked the ids of the purchases to return. A sheet of release 1.2 has none, and repeats its whole trip.
     * @param itemsThen the list's items at that version, whose basket may have been edited since
     */
    async findLastTrip(
      db: DbSession,
      list: ListAccess,
      version: number,
      picked: ReadonlySet<string> | undefined,
      itemsThen?: readonly Item[]
    ): Promise<Purchase[]> {
      const row = await items.findList(db, list)
      if (!row) return []
      const record = await catchUpPurchases(store, db, list, row)
      const [latest] = await record.read({ upTo: version, limit: 1 })
      const recent = await record.read({ since: latest ? latest.doneAt - WEEK_MS : 0, limit: MAX_RANKED_PURCHASES })
      const all = await withAdditionVersions(store, db, row.id, recent, list.language)
      const purchases = all.filter(({ removedIn }) => Number(removedIn) <= version)
      const shownAt = (await store.history.findTime(db, row.id, version)) ?? 0
      const later = [...all.filter(({ removedIn }) => Number(removedIn) > version), ...(await findBasket(db, list))]
      // An undo may have put a purchase back into the basket since the sheet was shown.
      const ticksThen = new Set(itemsThen?.map(({ doneAt }) => doneAt))
      const restored = itemsThen ? later.filter(({ doneAt }) => doneAt <= shownAt && !ticksThen.has(doneAt)) : []
      // The basket may have become old only since then.
      const trips = [[], itemsThen ?? later].flatMap(basket => {
        const oldBasket = listOldBasket(basket).filter(({ doneAt }) => doneAt <= shownAt)
        return selectLastTrip([...oldBasket, ...restored, ...purchases], list.language)
      })
      const byId = new Map(trips.map(purchase => [purchase.id, purchase]))
      return [
        // A page that has shown the items offline expects their ids in its own order.
        ...[...(picked ?? [])].flatMap(id => byId.get(id) ?? []),
        ...selectLegacyTrip(purchases).filter(purchase => picked?.has(toLegacyPurchaseId(purchase)) ?? true)
      ]
    },

    /**
     * Stops a shared list from suggesting names, unless they were bought again after `seenAt`. Returns how many it
     * hid, or undefined if the list is private.
     */
    async hide(db: DbSession, list: ListAccess, names: readonly string[], seenAt: number): Promise<number | undefined> {
      const row = await items.findList(db, list)
      if (!row || !(await members.isVisibleToOthers(db, row, list.actorId))) return undefined
      const regulars = await findRegulars(db, list, row)
      const byProduct = groupBy(regulars, ({ name }) => toRememberedKey(name, list.language))
      const named = new Map(names.map(name => [toRememberedKey(name, list.language), toNameKey(name)]))
      const rows = [...named].flatMap(([key, stem]) => {
        const boughtAt = Math.max(0, ...(byProduct.get(key) ?? []).map(({ doneAt }) => doneAt))
        return boughtAt > 0 && boughtAt <= seenAt ? { listId: row.id, stem, boughtAt } : []
      })
      const write = () =>
        db.transaction(async tx => {
          await listWriter.lockForWriter(tx, list)
          for (const hidden of rows) await hiddenSuggestions.set(tx, hidden)
          return rows.length
        })
      return db.withRetry(() =>
        write().catch(error => {
          // The caller may no longer write to the list.
          if (error instanceof Rollback) return 0
          throw error
        })
      )
    }
  }
}
