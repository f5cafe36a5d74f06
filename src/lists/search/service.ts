import type { Language } from '../../i18n/languages.ts'
import { getRowQuantityInThousandths } from '../../model/amounts/quantity.ts'
import { foldItemName } from '../../model/names/fold.ts'
import { listNameForms } from '../../model/names/forms.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListStore } from '../store.ts'
import { listFoldedForms } from '../suggestions/products.ts'
import { createPurchaseSummarizer } from '../suggestions/purchase-summaries.ts'
import { type PurchaseSearchResult, searchPurchases } from './purchases.ts'
import type { SearchItemRow } from './queries.ts'

const MAX_RESULTS = 100
/** The maximum number of items that one search scans, newest first. Own and shared lists are counted separately. */
const MAX_SCANNED_ITEMS = 50_000
const BATCH_SIZE = 2000

interface ItemSearchHit extends Omit<SearchItemRow, 'listId' | 'quantity' | 'thousandths'> {
  thousandths: number
  list: { id: number | 'first'; name: string }
}

interface SearchResult {
  found: ItemSearchHit[]
  /** Whether further items exist that are not shown. */
  more: boolean
}

const splitWords = (query: string): string[] => foldCaseAndAccents(query).split(' ').filter(Boolean)

export type SearchService = ReturnType<typeof createSearchService>

export function createSearchService(store: ListStore, summarize = createPurchaseSummarizer(store)) {
  const { search } = store
  return {
    /** Finds what was bought, by the same rule as `find`. */
    async findPurchases(
      db: DbSession,
      accountId: number,
      query: string,
      language?: Language
    ): Promise<PurchaseSearchResult> {
      const words = splitWords(query)
      if (words.length === 0) return { past: [], lastBoughtAt: new Map() }
      const namesProduct = createProductCheck(query, language)
      return searchPurchases(
        store,
        summarize,
        db,
        { accountId, language },
        item => matchesAllWords(words, item) || namesProduct(item.name)
      )
    },

    /**
     * Finds the items on all of an account's lists that contain every word of the query in their name, shop or note,
     * ignoring accents and case, and those that are its product. Matching is done here rather than in SQL, because each database has its own collation
     * rules and wildcards.
     */
    async find(db: DbSession, accountId: number, query: string, language?: Language): Promise<SearchResult> {
      const words = splitWords(query)
      if (words.length === 0) return { found: [], more: false }
      const namesProduct = createProductCheck(query, language)
      const rows = await search.findOwnLists(db, accountId)
      const first = rows.find(({ firstOf }) => firstOf !== null)
      const lists = new Map<number, ItemSearchHit['list']>([
        [0, { id: 'first', name: first?.name ?? '' }],
        ...rows.filter(({ firstOf }) => firstOf === null).map(list => [list.id, list] as const)
      ])

      const found: ItemSearchHit[] = []
      const toHit = (
        { listId: _, quantity, thousandths, ...item }: SearchItemRow,
        list: ItemSearchHit['list']
      ): ItemSearchHit => ({
        ...item,
        thousandths: getRowQuantityInThousandths({ quantity, thousandths }),
        list
      })
      /** Searches items in batches. Returns whether it left some out. */
      const scan = async <Row extends SearchItemRow>(
        readBatch: (before: number | undefined) => Promise<Row[]>,
        mapRow: (row: Row) => ItemSearchHit | undefined
      ): Promise<boolean> => {
        let before: number | undefined
        for (let count = 0; count < MAX_SCANNED_ITEMS; count += BATCH_SIZE) {
          const batch = await readBatch(before)
          for (const row of batch) {
            const item = (matchesAllWords(words, row) || namesProduct(row.name)) && mapRow(row)
            if (!item) continue
            if (found.length === MAX_RESULTS) return true
            found.push(item)
          }
          if (batch.length < BATCH_SIZE) return false
          before = batch.at(-1)?.id
        }
        return true
      }
      const hasMoreOwn = await scan(
        before => search.findOwnItems(db, accountId, before, BATCH_SIZE),
        item => {
          const list = lists.get(item.listId)
          return list && toHit(item, list)
        }
      )
      if (hasMoreOwn && found.length === MAX_RESULTS) return { found, more: true }
      const hasMoreShared = await scan(
        before => search.findSharedItems(db, accountId, before, BATCH_SIZE),
        ({ list: name, ...item }) => toHit(item, { id: item.listId, name })
      )
      return { found, more: hasMoreOwn || hasMoreShared }
    }
  }
}

/** Creates a check whether a name is the query's product, or contains the query in another number. */
function createProductCheck(query: string, language: Language | undefined): (name: string) => boolean {
  const [products, forms] = [new Set(listFoldedForms([query], language)), listNameForms(foldItemName(query))]
  return name => {
    const folded = foldItemName(name)
    return folded !== '' && (products.has(folded) || forms.some(form => ` ${folded} `.includes(` ${form} `)))
  }
}

function matchesAllWords(
  words: readonly string[],
  { name, shop, note }: Pick<SearchItemRow, 'name' | 'shop' | 'note'>
): boolean {
  const text = [name, shop, note].map(foldCaseAndAccents).join('\n')
  return words.every(word => text.includes(word))
}
