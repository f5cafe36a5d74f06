import { toShopQuery } from '../../../http/request/shop-query.ts'
import { getTranslatorForLanguage } from '../../../i18n/index.ts'
import { getLocale, type Language } from '../../../i18n/languages.ts'
import type { Item } from '../../../lists/items/service.ts'
import { findProductIcon } from '../../../model/aisles/icons.ts'
import { type AisleNames, getAisleId } from '../../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../../model/aisles/labels.ts'
import { splitIcon } from '../../../model/aisles/product-pictures.ts'
import { formatReturnDate, listLackingShops } from '../../../model/items/timing-fields.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../model/prices/labels.ts'
import { formatRowNote, toDisplayedColumns } from '../../../model/row/columns.ts'
import { formatRowQuantityLabel, formatRowRecipes } from '../../../model/row/labels.ts'
import { findSnoozeEnd, SNOOZE_MS } from '../../../model/row/timing.ts'
import { splitShopNames } from '../../../model/shops/shop-names.ts'
import { escapeHtmlToLatin1 } from '../../../shared/escape-html.ts'
import { getFirstName } from '../../../shared/text.ts'
import type { ListPageItemRow, ListPageView } from './list-view.ts'

/** What only some rows have. */
interface RowDetails {
  /** The row's `data-` attributes, by their names without that prefix. */
  data: Record<string, string | number>
  /** Small labels by their class: that the item is new, is to be bought only here, or where and from when. */
  tags: Record<string, string | false>
  /** The recipes that the item is for, until it is bought. */
  recipes: string
  /** The item's note, or in the basket its shop. */
  remark: string
  /** The first name of the other user who ticked it (the row has no space for more), or the word for a guest. */
  tickedBy: string
  /** The row's total and the price behind it. */
  price: string
}

/** An item formatted for views/partials/rows.njk. Texts are empty where the row has none. */
interface ItemView {
  id: number
  row: string
  isTicked: boolean
  isLater: boolean
  name: string
  aisle: string
  /** The aisle's name if the row is the first of its aisle. */
  heading: string
  isHeadingByUser: boolean
  /** The product's emoji, as HTML. */
  emoji: string
  /** The cell of the product's picture in static/products.svg. */
  cell: string
  amount: string
  /** The same for scripts, as thousandths and the unit. */
  quantity: string
  /** The item's name followed by its amount. */
  label: string
  /** The label of the button with the item's actions. */
  editLabel: string
  pictures: { url: string; label: string } | undefined
  details: RowDetails | undefined
}

interface ListRowsOptions {
  /** Decides the lexicons that give the icons. */
  inputLanguage: Language
  /** Omitted for a guest, whose rows lead to no other page. */
  member?: { base: string; mayWrite: boolean }
  tickedBy?: ReadonlyMap<number, string | null>
  /** Who added the items that are new to the viewer. */
  addedBy?: ReadonlyMap<number, string> | undefined
}

/** What the headings above a row say about it. */
interface RowContext {
  shop: string
  isByAisle: boolean
  isOneShop: boolean
  aisleNames?: AisleNames
  /** Set for the rows under *Urgent* and *Later*, which have no heading for their shop. */
  group?: 'urgent' | 'later'
  viewedShop?: string | undefined
}

const BASKET: RowContext = { shop: '', isByAisle: false, isOneShop: false }

/** Returns the values that web/elements/list/item-rows.ts cannot read from a row's text or from its headings. */
function listRowData(item: Item, context: RowContext): RowDetails['data'] {
  const data: RowDetails['data'] = {}
  if (!context.isByAisle) data.aisle = getAisleId(item.aisle)
  if (item.shop !== context.shop) data.shops = item.shop
  if (item.price !== null) data.price = item.price
  if (item.pricePer !== null) data['price-per'] = item.pricePer
  if (item.shelfPrice !== null) Object.assign(data, { 'shelf-price': item.shelfPrice, 'shelf-unit': item.shelfUnit })
  if (item.needs !== '') data.needs = item.needs
  if (item.amountFact !== '') data['amount-fact'] = item.amountFact
  if (item.priceFact !== '') data['price-fact'] = item.priceFact
  if (item.urgentAt !== null) data.urgent = 1
  if (item.snoozedUntil !== null) data['snoozed-until'] = item.snoozedUntil
  if (item.shopSnoozes !== null) data['shop-snoozes'] = item.shopSnoozes
  if (item.usualShop !== null) data['usual-shop'] = item.usualShop
  if (item.doneAt !== null) Object.assign(data, { version: item.version, 'ticked-at': item.doneAt, note: item.note })
  return data
}

function formatDetails(
  item: Item,
  context: RowContext,
  format: PriceFormat,
  { tickedBy, addedBy }: ListRowsOptions
): RowDetails | undefined {
  const t = getTranslatorForLanguage(format.language)
  const adderName = item.doneAt === null && addedBy?.get(item.id)
  const data = listRowData(item, context)
  if (adderName) data.by = adderName
  const isOnlyHere = context.isOneShop && splitShopNames(item.shop).length === 1
  if (item.note === '' && !isOnlyHere && Object.keys(data).length === 0) return undefined
  const note = item.doneAt === null ? formatRowNote(item, format.language) : item.note
  const shops = item.doneAt === null && context.group !== 'later' ? listLackingShops(item, Date.now()).join(', ') : ''
  const tickerName = tickedBy?.get(item.id)
  const snoozeEnd = context.group === 'later' && findSnoozeEnd(item, Date.now() + SNOOZE_MS, context.viewedShop)
  return {
    data: note === item.note ? data : { ...data, 'stored-note': item.note },
    recipes: item.doneAt === null ? formatRowRecipes(item.needs, t) : '',
    tags: {
      'tag fresh': Boolean(adderName) && t('list.new'),
      here: isOnlyHere && t('list.js.onlyHere'),
      'tag at': context.group !== undefined && !context.isOneShop && item.shop,
      'tag lacks': shops !== '' && t('timing.notAt', { shops }),
      'tag returns':
        Boolean(snoozeEnd) &&
        t('timing.returns', { date: formatReturnDate(Number(snoozeEnd), getLocale(format.language)) })
    },
    remark: item.doneAt === null ? note : item.shop,
    tickedBy: tickerName === null ? t('history.guest') : getFirstName(tickerName ?? ''),
    price: formatItemPriceLabel(item, format)
  }
}

function formatRow(
  { item: stored, row, startsAisle }: ListPageItemRow,
  context: RowContext,
  format: PriceFormat,
  options: ListRowsOptions
): ItemView {
  const { member, inputLanguage } = options
  const item = toDisplayedColumns(stored, format.language)
  const { id, name } = item
  const aisle = getAisleId(item.aisle)
  const { language } = format
  const t = getTranslatorForLanguage(language)
  const amount = formatRowQuantityLabel(item, language)
  const label = amount ? `${name}, ${amount}` : name
  const { emoji, cell } = splitIcon(findProductIcon(item, inputLanguage))
  return {
    id,
    row,
    isTicked: item.doneAt !== null,
    isLater: context.group === 'later',
    name,
    aisle,
    heading: startsAisle ? formatAisle(aisle, language, context.aisleNames) : '',
    isHeadingByUser: context.aisleNames?.has(aisle) ?? false,
    emoji: emoji && escapeHtmlToLatin1(emoji),
    cell,
    amount,
    quantity: `${item.thousandths} ${item.unit}`,
    label,
    editLabel: member?.mayWrite ? t('list.editItem', { name: label }) : '',
    pictures:
      member && item.pictures !== null
        ? { url: `${member.base}/artigo/${id}/fotografias`, label: `${t('pictures.link')}: ${name}` }
        : undefined,
    details: formatDetails(item, context, format, options)
  }
}

/** Formats a page's rows for the templates of the list and of its guest page. */
export function presentListRows(
  {
    groups,
    urgent,
    later,
    outOfView,
    viewedShop,
    done,
    left,
    leftElsewhere,
    isByAisle,
    isOneShop,
    aisleNames
  }: ListPageView,
  format: PriceFormat,
  options: ListRowsOptions
) {
  const present = (rows: readonly ListPageItemRow[], context: RowContext) =>
    rows.map(row => formatRow(row, context, format, options))
  const ungrouped = { shop: '', isByAisle: false, isOneShop, viewedShop }
  return {
    urgent: present(urgent, { ...ungrouped, group: 'urgent' }),
    later: present(later, { ...ungrouped, group: 'later' }),
    groups: groups.map(({ shop, rows }, index) => {
      // Items for any shop need no heading at the top, and a shop's view has its name in the row of shops.
      const isNamed = !isOneShop && (shop !== '' || index > 0)
      return {
        shop,
        name: shop || getTranslatorForLanguage(format.language)('list.anywhere'),
        isNamed,
        url: isNamed && options.member ? `${options.member.base}/${toShopQuery(shop)}` : '',
        rows: present(rows, { shop, isByAisle, isOneShop, aisleNames })
      }
    }),
    basket: present(done, BASKET),
    outOfView: options.member?.mayWrite
      ? present(
          outOfView.map(item => ({ row: `item-${item.id}`, item, startsAisle: false })),
          BASKET
        )
      : [],
    was: done.map(({ item }) => `${item.id}:${item.version}`).join(),
    hasRows: groups.length + urgent.length + later.length + done.length > 0,
    left,
    leftElsewhere
  }
}
