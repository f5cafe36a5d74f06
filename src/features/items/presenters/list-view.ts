import { getTranslatorForLanguage, type Language } from '../../../i18n/index.ts'
import { formatAmountLabel } from '../../../lists/items/quantity.ts'
import type { Item } from '../../../lists/items/service.ts'
import { findShopGroup, groupByShop, type ShopGroup, type ShopOrdering } from '../../../lists/shops/groups.ts'
import type { ListFilter } from '../forms/filter.ts'

/** Rows on one page of a long list, and those of its basket below them. */
export const LIST_ROWS_PER_PAGE = 500
const TICKED_ROWS_PER_PAGE = 200

/** What a page shows of an item. */
interface ItemView {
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

export interface ListViewRow {
  /** See `ShownItem`. */
  row: string
  item: Item
}

interface ListPageView {
  /** The shops that have open items, on any page of the list. */
  shops: string[]
  groups: { shop: string; rows: ListViewRow[] }[]
  done: ListViewRow[]
  /** The number of ticked items; `done` has those of this page. */
  ticked: number
  page: number
  pages: number
}

export function toItemView(
  { item, row }: ListViewRow,
  lang: Language,
  tickedBy?: ReadonlyMap<number, string | null>
): ItemView {
  const { id, version, doneAt, type, note, shop, unit, thousandths, pictures } = item
  const amount = formatAmountLabel(thousandths, unit, lang)
  const tickerName = tickedBy?.get(id)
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
    tickedBy: tickerName === null ? getTranslatorForLanguage(lang)('history.guest') : tickerName?.split(' ', 1)[0]
  }
}

/**
 * The list as a page shows it: what is still to be bought by shop, in the account's order, and what is ticked below. In the view of
 * one shop, what may be bought anywhere comes below what is of that shop.
 */
export function buildListPageView(items: readonly Item[], ordering: ShopOrdering, filter: ListFilter): ListPageView {
  const open = groupByShop(
    items.filter(item => item.doneAt === null),
    ordering
  )
  const ticked = items.filter(item => item.doneAt !== null)
  const { shop } = filter
  const applyShopFilter = (groups: ShopGroup<Item>[]) =>
    shop === undefined ? groups : [...new Set([shop, ''])].flatMap(name => findShopGroup(groups, name) ?? [])
  const groups = applyShopFilter(open)
  const done =
    shop === undefined ? ticked : ticked.filter(item => applyShopFilter(groupByShop([item], ordering)).length > 0)

  // Every page has a part of the basket: otherwise it could be cleared from the last page only.
  const rowCount = groups.reduce((sum, group) => sum + group.items.length, 0)
  const basketPages = Math.max(1, Math.ceil(done.length / TICKED_ROWS_PER_PAGE))
  const pages = Math.max(1, Math.ceil(rowCount / LIST_ROWS_PER_PAGE), basketPages)
  const page = Math.min(Math.max(filter.page, 1), pages)
  const basketStart = (Math.min(page, basketPages) - 1) * TICKED_ROWS_PER_PAGE
  let skip = (page - 1) * LIST_ROWS_PER_PAGE
  let remaining = LIST_ROWS_PER_PAGE
  const renderedIds = new Set<number>()
  const take = (groupItems: readonly Item[], groupIndex: number): ListViewRow[] => {
    const part = groupItems.slice(skip, skip + remaining)
    skip = Math.max(0, skip - groupItems.length)
    remaining -= part.length
    return part.map(item => {
      const row = renderedIds.has(item.id) ? `item-${item.id}-${groupIndex}` : `item-${item.id}`
      renderedIds.add(item.id)
      return { row, item }
    })
  }
  const inBasket = done.slice(basketStart, basketStart + TICKED_ROWS_PER_PAGE)
  return {
    shops: open.flatMap(({ shop }) => shop || []),
    groups: groups
      .map((group, index) => ({ shop: group.shop, rows: take(group.items, index) }))
      .filter(group => group.rows.length > 0),
    done: inBasket.map(item => ({ row: `item-${item.id}`, item })),
    ticked: done.length,
    page,
    pages
  }
}
