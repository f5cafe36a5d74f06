import { type Language, translator } from '../../../i18n/index.ts'
import { amountBeside } from '../../../lists/items/quantity.ts'
import type { Item } from '../../../lists/items/service.ts'
import { type Group, groupByShop, type Ordering, onlyShop } from '../../../lists/shops/groups.ts'
import type { Filter } from '../forms/filter.ts'

/** Rows on one page of a long list, and those of its basket below them. */
export const SHOWN_ROWS = 500
const SHOWN_TICKED = 200

/** What a page shows of an item. */
interface ShownItem {
  id: number
  /** The id of its row. An item that may be bought in several shops has a row in each. */
  row: string
  version: number
  isTicked: boolean
  type: string
  note: string
  shop: string
  amount: string
  /** The name with the amount. */
  label: string
  hasPictures: boolean
  /** The first name of somebody else who ticked it, as the row has no room for more, or that it was a guest. */
  tickedBy: string | undefined
}

export interface ShownRow {
  /** See `ShownItem`. */
  row: string
  item: Item
}

interface ShownList {
  /** The shops that have open items, on any page of the list. */
  shops: string[]
  groups: { shop: string; rows: ShownRow[] }[]
  done: ShownRow[]
  /** The number of ticked items; `done` has those of this page. */
  ticked: number
  page: number
  pages: number
}

export function asShown(
  { item, row }: ShownRow,
  lang: Language,
  tickedBy?: ReadonlyMap<number, string | null>
): ShownItem {
  const { id, version, doneAt, type, note, shop, unit, thousandths, pictures } = item
  const amount = amountBeside(thousandths, unit, lang)
  const who = tickedBy?.get(id)
  return {
    id,
    row,
    version,
    isTicked: doneAt !== null,
    type,
    note,
    shop,
    amount,
    label: amount ? `${type}, ${amount}` : type,
    hasPictures: pictures !== null,
    tickedBy: who === null ? translator(lang)('history.guest') : who?.split(' ', 1)[0]
  }
}

/**
 * The list as a page shows it: what is still to be bought by shop, in the account's order, and what is ticked below. In the view of
 * one shop, what may be bought anywhere comes below what is of that shop.
 */
export function showList(items: readonly Item[], ordering: Ordering, filter: Filter): ShownList {
  const open = groupByShop(
    items.filter(item => item.doneAt === null),
    ordering
  )
  const ticked = items.filter(item => item.doneAt !== null)
  const { shop } = filter
  const inView = (all: Group<Item>[]) =>
    shop === undefined ? all : [...new Set([shop, ''])].flatMap(one => onlyShop(all, one) ?? [])
  const groups = inView(open)
  const done = shop === undefined ? ticked : ticked.filter(item => inView(groupByShop([item], ordering)).length > 0)

  // Every page has a part of the basket: otherwise it could be cleared from the last page only.
  const rows = groups.reduce((sum, group) => sum + group.items.length, 0)
  const baskets = Math.max(1, Math.ceil(done.length / SHOWN_TICKED))
  const pages = Math.max(1, Math.ceil(rows / SHOWN_ROWS), baskets)
  const page = Math.min(Math.max(filter.page, 1), pages)
  const basketStart = (Math.min(page, baskets) - 1) * SHOWN_TICKED
  let skip = (page - 1) * SHOWN_ROWS
  let room = SHOWN_ROWS
  const seen = new Set<number>()
  const take = (from: readonly Item[], group: number): ShownRow[] => {
    const part = from.slice(skip, skip + room)
    skip = Math.max(0, skip - from.length)
    room -= part.length
    return part.map(item => {
      const row = seen.has(item.id) ? `item-${item.id}-${group}` : `item-${item.id}`
      seen.add(item.id)
      return { row, item }
    })
  }
  const inBasket = done.slice(basketStart, basketStart + SHOWN_TICKED)
  return {
    shops: open.flatMap(({ shop }) => shop || []),
    groups: groups
      .map((group, number) => ({ shop: group.shop, rows: take(group.items, number) }))
      .filter(group => group.rows.length > 0),
    done: inBasket.map(item => ({ row: `item-${item.id}`, item })),
    ticked: done.length,
    page,
    pages
  }
}
