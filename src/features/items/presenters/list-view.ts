import type { Item, ListInfo } from '../../../lists/items/service.ts'
import { arrangeOpenItems, arrangeWalkThroughShop, type OrderedItems } from '../../../lists/shops/sections.ts'
import { showsAisles } from '../../../model/aisles/groups.ts'
import { type AisleNames, getAisleId } from '../../../model/aisles/item-aisle.ts'
import { listShopsWithOrder } from '../../../model/layout/layout.ts'
import { formatPriceSum, type PriceFormat } from '../../../model/prices/labels.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { serializePriceSum, sumPrices } from '../../../model/prices/sum.ts'
import { findSnoozeEnd, isUrgent } from '../../../model/row/timing.ts'
import { groupItemsByShop } from '../../../model/shops/groups.ts'
import { isInShopView } from '../../../model/shops/shop-view.ts'
import type { PageAndShopFilter } from '../forms/filter.ts'

/** The number of unticked rows on one page of a long list. Ticked rows, shown below them, have their own limit. */
export const UNTICKED_ROWS_PER_PAGE = 500
const TICKED_ROWS_PER_PAGE = 200

export interface ListPageItemRow {
  /** The HTML id of the row. An item that may be bought in several shops has a row in each. */
  row: string
  item: Item
  startsAisle: boolean
}

export interface ListPageView {
  /** The items that the shop filter lets through, on all pages, apart from those under *Later*. */
  items: Item[]
  shops: string[]
  aisleNames: AisleNames
  groups: { shop: string; rows: ListPageItemRow[] }[]
  urgent: ListPageItemRow[]
  later: ListPageItemRow[]
  /** The items that a shop's view leaves out, as many as fit on a page. */
  outOfView: Item[]
  /** The shop whose view this is. */
  viewedShop: string | undefined
  isByAisle: boolean
  isOneShop: boolean
  /** The number of unticked items on all pages, and on the other pages alone. */
  left: number
  leftElsewhere: number
  done: ListPageItemRow[]
  /** The number of ticked items on all pages; `done` holds only those of this page. */
  ticked: number
  page: number
  pages: number
}

/**
 * Formats the sum of a view, on all its pages. The page's script adds its rows to `elsewhere`, the sum of the items that
 * have no row there.
 * @param othersTicks keyed by the ids of the items that other users ticked
 */
export function presentPriceSum(
  { list, items }: { list: Pick<ListInfo, 'currency'>; items: readonly Item[] },
  { groups, urgent, done, items: inView }: ListPageView,
  format: PriceFormat,
  othersTicks: ReadonlyMap<number, unknown> = new Map()
) {
  const isOthers = ({ id }: Item) => othersTicks.has(id)
  const sumItems = (part: readonly Item[]) => sumPrices(part, ({ doneAt }) => doneAt !== null, isOthers)
  const shown = new Set([...urgent, ...done].map(({ item }) => item))
  for (const { rows } of groups) for (const { item } of rows) shown.add(item)
  const sum = sumItems(inView)
  return {
    text: formatPriceSum(sum, format),
    hasPrices: items.some(hasAnyPrice),
    elsewhere: serializePriceSum(sumItems(inView.filter(item => !shown.has(item)))),
    othersTicks: done.flatMap(({ item }) => (isOthers(item) ? item.id : [])).join(),
    currency: format.currency,
    isListCurrency: list.currency !== ''
  }
}

/**
 * Returns the shops that have items or an order of aisles, and the chosen one. Neither a tick nor the choice changes
 * their order, so that their buttons keep their places.
 */
function listShops({ items, layout, ordering }: OrderedItems, chosen = ''): string[] {
  const fields = new Set([...items.map(({ shop }) => shop), ...listShopsWithOrder(layout), chosen])
  const samples = Array.from(fields, shop => ({ name: '', shop }))
  return groupItemsByShop(samples, { ...ordering, names: new Map() }).flatMap(({ shop }) => shop || [])
}

/**
 * Builds one page of a list: urgent items, the others to buy by shop and aisle, those for later, and ticked ones.
 * With a shop filter, that shop's items and those without a shop make one group.
 */
export function buildListPageView(
  view: OrderedItems & { list: Pick<ListInfo, 'hasAisles'> },
  filter: PageAndShopFilter
): ListPageView {
  const { list, items, layout } = view
  const byAisle = showsAisles(list, items)
  const { shop } = filter
  const sections = shop === undefined ? arrangeOpenItems(view, byAisle) : arrangeWalkThroughShop(view, byAisle, shop)
  const now = Date.now()
  const isLater = (item: Item) => findSnoozeEnd(item, now, shop) !== null
  const pick = (matches: (item: Item) => boolean) =>
    items.some(matches) ? [...new Set(sections.flatMap(section => section.items.filter(matches)))] : []
  const [urgent, later] = [pick(item => isUrgent(item) && !isLater(item)), pick(isLater)]
  const groups = sections.map(section => ({
    shop: section.shop,
    items: section.items.filter(item => !isUrgent(item) && !isLater(item))
  }))
  const inView = items.filter(item => isInShopView(item, shop) && !isLater(item))
  const done = inView.filter(item => item.doneAt !== null)

  // Every page shows some ticked items; otherwise they could be cleared from the last page only.
  const rowCount = groups.reduce((sum, group) => sum + group.items.length, urgent.length + later.length)
  const basketPages = Math.max(1, Math.ceil(done.length / TICKED_ROWS_PER_PAGE))
  const pages = Math.max(1, Math.ceil(rowCount / UNTICKED_ROWS_PER_PAGE), basketPages)
  const page = Math.min(Math.max(filter.page, 1), pages)
  const basketStart = (Math.min(page, basketPages) - 1) * TICKED_ROWS_PER_PAGE
  let skip = (page - 1) * UNTICKED_ROWS_PER_PAGE
  let remaining = UNTICKED_ROWS_PER_PAGE
  const renderedIds = new Set<number>()
  const take = (groupItems: readonly Item[], groupIndex = 0, hasHeadings = false): ListPageItemRow[] => {
    const part = groupItems.slice(skip, skip + remaining)
    skip = Math.max(0, skip - groupItems.length)
    remaining -= part.length
    return part.map((item, index) => {
      const row = renderedIds.has(item.id) ? `item-${item.id}-${groupIndex}` : `item-${item.id}`
      renderedIds.add(item.id)
      return {
        row,
        item,
        startsAisle: hasHeadings && getAisleId(item.aisle) !== getAisleId(part[index - 1]?.aisle ?? '')
      }
    })
  }
  const inBasket = done.slice(basketStart, basketStart + TICKED_ROWS_PER_PAGE)
  const urgentRows = take(urgent)
  const pageGroups = groups.map((group, index) => ({ shop: group.shop, rows: take(group.items, index, byAisle) }))
  const left = inView.length - done.length
  const leftElsewhere = left - renderedIds.size
  return {
    items: inView,
    shops: listShops(view, shop),
    aisleNames: layout.names,
    groups: pageGroups.filter(({ rows }) => rows.length > 0),
    urgent: urgentRows,
    later: take(later),
    outOfView: items.filter(item => !isInShopView(item, shop)).slice(0, UNTICKED_ROWS_PER_PAGE),
    viewedShop: shop,
    isByAisle: byAisle,
    isOneShop: shop !== undefined,
    left,
    leftElsewhere,
    done: inBasket.map(item => ({ row: `item-${item.id}`, item, startsAisle: false })),
    ticked: done.length,
    page,
    pages
  }
}
