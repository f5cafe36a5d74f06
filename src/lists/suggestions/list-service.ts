import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { applyAisleCorrections, withGuessedAisle } from '../aisles/assign.ts'
import { listStoredProductKeys, toProductKey } from '../aisles/product-key.ts'
import { type ListRow, listWriter } from '../changes/list-writer.ts'
import { MAX_DATABASE_ID } from '../ids.ts'
import type { ListStore } from '../store.ts'
import { findPastPurchases, isPurchase, type Purchase, rankPurchases, selectLastTrip } from './purchases.ts'
import { filterByNamePrefix, type ItemSuggestion, type SuggestionService, toSuggestion } from './service.ts'

/** How many of a shared list's newest items are searched for ticked ones, which count as bought. */
const MAX_CURRENT_ITEMS = 500

export interface ListSuggestions {
  /** Set if other users can see the list, so that the suggestions are its own purchases rather than the account's. */
  isShared: boolean
  suggestions: (ItemSuggestion & { aisle: string })[]
  /** Counts the items of the list's latest trip. Reads the history only if the suggestions did not come from it. */
  countLastTrip(): Promise<number>
}

export type ListSuggestionService = ReturnType<typeof createListSuggestionService>

/**
 * Creates the service that suggests items for one list. A list that other users can see suggests what was bought on it,
 * and nothing from other lists. Any other list suggests what its owner buys.
 */
export function createListSuggestionService(store: ListStore, accountSuggestions: Pick<SuggestionService, 'suggest'>) {
  const { items, members, hiddenSuggestions } = store

  /** Returns the latest purchase of each product that is not hidden, by its key, most bought first. */
  const findRegulars = async (
    db: DbSession,
    list: ListAccess,
    row: ListRow,
    past: readonly Purchase[]
  ): Promise<Map<string, Purchase>> => {
    const current = await items.findPage(db, list, { before: MAX_DATABASE_ID, limit: MAX_CURRENT_ITEMS })
    const inBasket = (current?.items ?? []).flatMap(item => (isPurchase(item) ? item : []))
    const regulars = rankPurchases([...inBasket, ...past])
    const hiddenUntil = await hiddenSuggestions.findAll(db, row.id)
    for (const [key, { name, doneAt }] of regulars) {
      const isHidden = listStoredProductKeys(name).some(stored => doneAt <= (hiddenUntil.get(stored) ?? 0))
      if (isHidden) regulars.delete(key)
    }
    return regulars
  }

  return {
    /**
     * Completes the beginning of a name, or of a word in it. An empty text returns the most bought items. Returns
     * undefined if the list does not exist.
     */
    async suggest(db: DbSession, list: ListAccess, text: string, limit: number): Promise<ListSuggestions | undefined> {
      const row = await items.findList(db, list)
      if (!row) return undefined
      const isShared = await members.isVisibleToOthers(db, row, list.actorId)
      const past = isShared ? await findPastPurchases(store, db, row) : undefined
      const found = past
        ? filterByNamePrefix([...(await findRegulars(db, list, row, past)).values()], text)
            .slice(0, limit)
            .map(purchase => toSuggestion({ ...purchase, boughtAt: purchase.doneAt }))
        : await accountSuggestions.suggest(db, list.actorId, text, limit)
      const withoutAisles = found.map(suggestion => ({ ...suggestion, aisle: '' }))
      const corrected = await applyAisleCorrections(db, row.id, withoutAisles)
      return {
        isShared,
        suggestions: corrected.map(suggestion => withGuessedAisle(suggestion, list.language)),
        countLastTrip: async () => selectLastTrip(past ?? (await findPastPurchases(store, db, row))).length
      }
    },

    /** Returns what was bought on the list's latest trip, among the changes up to a version. */
    async findLastTrip(db: DbSession, list: ListAccess, version: number): Promise<Purchase[]> {
      const row = await items.findList(db, list)
      if (!row) return []
      return selectLastTrip(await findPastPurchases(store, db, { id: row.id, version: Math.min(version, row.version) }))
    },

    /**
     * Stops a shared list from suggesting names, unless they were bought again after `seenAt`. Returns how many it
     * hid, or undefined if the list is private.
     */
    async hide(db: DbSession, list: ListAccess, names: readonly string[], seenAt: number): Promise<number | undefined> {
      const row = await items.findList(db, list)
      if (!row || !(await members.isVisibleToOthers(db, row, list.actorId))) return undefined
      const regulars = await findRegulars(db, list, row, await findPastPurchases(store, db, row))
      const rows = [...new Set(names.map(toProductKey))].flatMap(stem => {
        const boughtAt = regulars.get(stem)?.doneAt
        return boughtAt !== undefined && boughtAt <= seenAt ? { listId: row.id, stem, boughtAt } : []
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
