import type { Language } from '../../i18n/index.ts'
import { type AisleNames, withExistingAisle } from '../../model/aisles/item-aisle.ts'
import { decodeNeeds } from '../../model/row/columns.ts'
import { listOwnNeeds } from '../../model/row/row.ts'
import { findSnoozeEnd } from '../../model/row/timing.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { applyAisleCorrections, withGuessedAisle } from '../aisles/assign.ts'
import { type ItemContent, revertChanges } from '../changes/diff.ts'
import { type Item, indexItemContentsById } from '../changes/rows.ts'
import type { HistoryChange } from '../history/queries.ts'
import { getProductKey } from '../product-key.ts'
import { listBasket } from '../purchases/trip-reader.ts'
import type { ListStore } from '../store.ts'
import { type BoughtProducts, indexBoughtProducts, withIngredients } from './bought-products.ts'
import { omitHiddenOffers } from './list-service.ts'
import { listOfferKeys } from './offers.ts'
import { toAccountOffers, toRememberedKey } from './products.ts'
import type { PurchaseSummarizer } from './purchase-summaries.ts'
import { listOldBasket, type Purchase, type ScoredPurchase, selectLastTrip, type TripPurchase } from './purchases.ts'
import { getPurchaseRecencyScore, type SuggestionRow } from './queries.ts'
import { getLatestShop, type RememberedName } from './remembered-names.ts'
import { filterByNamePrefix, type ItemSuggestion, type SuggestionService, toSuggestion } from './service.ts'
import {
  arrangeTiles,
  isMostlyFood,
  MAX_SHOWN_REGULARS,
  type Regular,
  rankRegulars,
  type TileSection
} from './tiles.ts'
import { listUses, type NameUse } from './uses.ts'

/** How many of an account's names are ranked. A common product may lead although its score is not among the best. */
const MAX_CANDIDATE_NAMES = 300
const SCAN_LIMITS = { maxRows: 300, maxSize: 400_000 }

/** A list as `findListView` returns it. */
interface ListView {
  list: { id: number; version: number; isFirst: boolean }
  items: readonly Item[]
  layout: { names: AisleNames }
}

interface TileSheetRequest {
  /** The shop in whose view the sheet was opened. */
  shop?: string | undefined
  language: Language
  /** If it is not empty, the sheet has only the regulars that begin with it. */
  query: string
  /** The versions of the additions that this sheet's tiles have made. */
  addedVersions: readonly number[]
}

export interface TileSheet {
  /** If set, the regulars are the list's own, and nothing comes from the account's other lists. */
  isVisibleToOthers: boolean
  sections: TileSection[]
  regulars: ItemSuggestion[]
  /** The caller's uses of the regulars' products, the latest last. A product's latest use decides its usual shop. */
  uses: RememberedName[]
  lastTrip: TripPurchase[]
  bought: BoughtProducts
  /** The keys of the offers that the household has listed, and that are to buy today. */
  listedKeys: Set<string>
  /** By the same key, the versions of the tiles' additions whose items are unchanged, and can be undone. */
  undoableVersions: Map<string, number>
}

export type TileService = ReturnType<typeof createTileService>

const toOpenKeys = (items: readonly ItemContent[], language: Language): Set<string> =>
  new Set(items.filter(({ doneAt }) => doneAt === null).map(getProductKey(language)))

/** Returns what an account uses on any list, without the uses at the `ignoredTimes`. */
function listAccountRegulars(
  names: readonly SuggestionRow[],
  { listId, language }: { listId: number; language: Language },
  openKeys: ReadonlySet<string>,
  ignoredTimes: ReadonlySet<number>
): Regular[] {
  const isOpen = (use: NameUse) => openKeys.has(getProductKey(language)(use))
  const rows = names.map(row => {
    const allUses = listUses(row)
    const uses = allUses.filter(({ boughtAt }) => !ignoredTimes.has(boughtAt))
    // An item that is still to buy does not count yet, so that the sheet looks the same when it is opened again.
    const isToBuy = uses[0]?.listId === listId && isOpen(uses[0])
    const counted = uses.slice(isToBuy && uses.length > 1 ? 1 : 0)
    const ignored = allUses.filter(use => !counted.includes(use))
    const ignoredScore = ignored.reduce((sum, { boughtAt }) => sum + getPurchaseRecencyScore(boughtAt), 0)
    return { uses, score: row.score - ignoredScore }
  })
  return toAccountOffers(rows, language).map(offer => ({
    score: offer.score,
    isFromThisList: offer.uses.some(use => use.listId === listId),
    isNew: offer.uses.length === 1 && isOpen(offer),
    ...toSuggestion(offer)
  }))
}

/** Creates the service that builds a list's sheet of tiles. Its regulars have the same sources as the list's suggestions. */
export function createTileService(
  store: ListStore,
  accountSuggestions: Pick<SuggestionService, 'suggest'>,
  summarize: PurchaseSummarizer
) {
  /** Returns the caller's additions with these versions, latest first. */
  const findAdditions = async (db: DbSession, list: ListAccess, listId: number, versions: readonly number[]) => {
    const additions: HistoryChange[] = []
    if (versions.length === 0) return additions
    const range = { after: Math.min(...versions) - 1, before: Math.max(...versions) + 1 }
    for await (const change of store.history.iterateBackwards(db, listId, { ...range, ...SCAN_LIMITS, kinds: ['add'] }))
      if (change.accountId === list.actorId && versions.includes(change.version)) additions.push(change)
    return additions
  }

  const findListRegulars = async (
    db: DbSession,
    listId: number,
    offers: readonly ScoredPurchase[],
    language: Language
  ): Promise<Regular[]> =>
    (await omitHiddenOffers(store, db, listId, offers, language)).map(offer => ({
      score: offer.score,
      isFromThisList: true,
      isNew: false,
      ...toSuggestion(offer)
    }))

  const withAisles = async <P extends { name: string }>(
    db: DbSession,
    { list, layout }: ListView,
    products: readonly P[],
    language: Language
  ) => {
    const withoutAisles = products.map(product => ({ ...product, aisle: '' }))
    const corrected = await applyAisleCorrections(db, list.id, withoutAisles, language)
    return corrected.map(product => withGuessedAisle(withExistingAisle(product, layout.names), language))
  }

  return {
    /** Builds the sheet. Its tiles are arranged as if they had added nothing, so that none moves while the user picks. */
    async buildSheet(
      db: DbSession,
      access: ListAccess,
      view: ListView,
      { language, query, addedVersions, shop }: TileSheetRequest
    ): Promise<TileSheet> {
      const { list, items } = view
      const { ownerId, actorId } = access
      const isVisibleToOthers = await store.members.isVisibleToOthers(db, { id: list.id, ownerId }, actorId)
      const additions = await findAdditions(db, access, list.id, addedVersions)
      const inEffect = additions.filter(({ undoneBy }) => undoneBy === null)
      const snapshot = indexItemContentsById(items)
      for (const { detail } of inEffect) revertChanges(snapshot, detail.items)
      const itemsBefore = [...snapshot.values()]
      const { rankOffers, lastWeek, products } = await summarize(db, { ...access, language }, list)
      // A purchase whose item a tile has returned to the list is already among the past ones.
      const inBasket = items.filter(item => item.doneAt !== null) as Purchase[]
      const bought = indexBoughtProducts(listBasket(items, access), language, products)
      const findShared = () => findListRegulars(db, list.id, filterByNamePrefix(rankOffers(inBasket), query), language)

      const browse = async () => {
        const names = await store.suggestions.findTop(db, actorId, MAX_CANDIDATE_NAMES)
        const candidates = isVisibleToOthers
          ? await findShared()
          : listAccountRegulars(
              names,
              { listId: list.id, language },
              toOpenKeys(itemsBefore, language),
              new Set(additions.map(({ at }) => at))
            )
        const regulars = await withAisles(db, view, rankRegulars(candidates, language), language)
        const keys = new Set(regulars.map(({ name }) => toRememberedKey(name, language)))
        const uses = names
          .filter(({ name }) => keys.has(toRememberedKey(name, language)))
          .flatMap(row => listUses(row).reverse())
          .filter(use => !isVisibleToOthers || use.listId === list.id)
          .sort((a, b) => a.boughtAt - b.boughtAt)
          .map(use => ({ name: use.name, shop: getLatestShop(use, list) }))
        const usedHere = [...regulars.filter(({ isFromThisList }) => isFromThisList), ...itemsBefore]
        return {
          regulars,
          uses,
          sections: arrangeTiles(regulars, list.isFirst || isMostlyFood(usedHere, language), language)
        }
      }
      const search = async () => {
        const found: ItemSuggestion[] = isVisibleToOthers
          ? (await findShared()).slice(0, MAX_SHOWN_REGULARS)
          : await accountSuggestions.suggest(db, actorId, query, MAX_SHOWN_REGULARS, language)
        const byName = withIngredients(found, bought, query, language)
          .slice(0, MAX_SHOWN_REGULARS)
          .sort((a, b) => a.name.localeCompare(b.name, language))
        const tiles = await withAisles(db, view, byName, language)
        return {
          regulars: found,
          uses: [],
          sections: tiles.length > 0 ? [{ key: 'found' as const, products: tiles }] : []
        }
      }

      const listKeys = (item: Item) => listOfferKeys(item, language)
      const versions = new Set(inEffect.map(({ version }) => version))
      const added = items.filter(({ version, doneAt }) => doneAt === null && versions.has(version))
      return {
        ...(await (query === '' ? browse() : search())),
        isVisibleToOthers,
        bought,
        lastTrip: selectLastTrip([...listOldBasket(inBasket), ...lastWeek], language),
        listedKeys: new Set(
          items
            .filter(
              item =>
                item.doneAt === null &&
                !findSnoozeEnd(item, Date.now(), shop) &&
                listOwnNeeds(decodeNeeds(item)).length > 0
            )
            .flatMap(listKeys)
        ),
        undoableVersions: new Map(added.flatMap(item => listKeys(item).map(key => [key, item.version] as const)))
      }
    }
  }
}
