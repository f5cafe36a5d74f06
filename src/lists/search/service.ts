import type { Store } from '../../open-store.ts'
import { fold } from '../../shared/text.ts'
import type { DbSession } from '../../store/db-session.ts'
import { quantityIn } from '../items/quantity.ts'
import type { ItemRow, ListRow } from './queries.ts'

/** The most results that are shown. */
const MAX_FOUND = 100
/** How many of the newest items are searched, and how many are read at a time. */
const MAX_READ = 50_000
const PART = 2000

export interface Found extends Omit<ItemRow, 'listId' | 'quantity' | 'thousandths'> {
  thousandths: number
  list: Pick<ListRow, 'name' | 'putAwayAt'> & { id: number | 'first'; owner?: string }
}

interface SearchResult {
  found: Found[]
  /** There are others, which are not shown. */
  more: boolean
}

const FIRST = { id: 'first', name: '', putAwayAt: null } as const

export type Search = ReturnType<typeof searchRules>

export function searchRules({ search }: Store) {
  return {
    /**
     * Items with all the words of a query in their name, shop or note, whatever their accents and capitals, on all lists of
     * an account. Compared here: each database has other rules for what is the same letter, and wildcards of its own.
     */
    async find(db: DbSession, accountId: number, query: string): Promise<SearchResult> {
      const words = fold(query).split(' ').filter(Boolean)
      if (words.length === 0) return { found: [], more: false }
      const rows = await search.lists(db, accountId)
      const first = rows.find(({ firstOf }) => firstOf !== null)
      const lists = new Map<number, Found['list']>([
        [0, { ...FIRST, name: first?.name ?? '' }],
        ...rows.filter(({ firstOf }) => firstOf === null).map(list => [list.id, list] as const)
      ])

      const found: Found[] = []
      const asFound = ({ listId: _, quantity, thousandths, ...item }: ItemRow, list: Found['list']): Found => ({
        ...item,
        thousandths: quantityIn({ quantity, thousandths }),
        list
      })
      /** Searches items a part at a time. Returns whether it left some out. */
      const searchIn = async <Row extends ItemRow>(
        read: (before: number | undefined) => Promise<Row[]>,
        toFound: (row: Row) => Found | undefined
      ): Promise<boolean> => {
        let before: number | undefined
        for (let count = 0; count < MAX_READ; count += PART) {
          const part = await read(before)
          for (const row of part) {
            const item = hasAll(words, row) && toFound(row)
            if (!item) continue
            if (found.length === MAX_FOUND) return true
            found.push(item)
          }
          if (part.length < PART) return false
          before = part.at(-1)?.id
        }
        return true
      }
      const hasMoreOwn = await searchIn(
        before => search.items(db, accountId, before, PART),
        item => {
          const list = lists.get(item.listId)
          return list && asFound(item, list)
        }
      )
      if (hasMoreOwn && found.length === MAX_FOUND) return { found, more: true }
      const hasMoreShared = await searchIn(
        before => search.shared(db, accountId, before, PART),
        ({ list: name, owner, putAwayAt, ...item }) => asFound(item, { id: item.listId, name, owner, putAwayAt })
      )
      return { found, more: hasMoreOwn || hasMoreShared }
    }
  }
}

function hasAll(words: readonly string[], { type, shop, note }: Pick<ItemRow, 'type' | 'shop' | 'note'>): boolean {
  const text = [type, shop, note].map(fold).join('\n')
  return words.every(word => text.includes(word))
}
