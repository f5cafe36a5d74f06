import { getTranslatorForLanguage } from '../../../i18n/index.ts'
import { findProductIcon } from '../../../lists/aisles/icons.ts'
import { formatAisle } from '../../../lists/aisles/labels.ts'
import { formatItemQuantityLabel } from '../../../lists/amounts/quantity.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../lists/prices/labels.ts'
import { splitShopNames } from '../../../lists/shops/shop-names.ts'
import { getFirstName } from '../../../shared/text.ts'
import type { ListPageItemRow, ListPageView } from './list-view.ts'

/** An item formatted for the list's template. */
interface ItemView {
  id: number
  row: string
  version: number
  isTicked: boolean
  name: string
  note: string
  shop: string
  aisle: string
  /** The aisle's name if the row is the first of its aisle, otherwise empty. */
  heading: string
  /** Whether the row has to name its aisle and its shop, because no heading above it does. */
  namesAisle: boolean
  namesShop: boolean
  /** Set in a shop's view for an item that is to be bought nowhere else. */
  isOnlyHere: boolean
  /** The product's icon as HTML; empty if it has none. */
  icon: string
  amount: string
  /** The item's name followed by its amount. */
  label: string
  price: number | null
  pricePer: number | null
  shelfPrice: number | null
  shelfUnit: string
  /** The row's total and the price behind it; empty without a price. */
  priceLabel: string
  hasPictures: boolean
  /** The first name of the other user who ticked it (the row has no space for more), or the word for a guest. */
  tickedBy: string | undefined
}

/** What the headings above a row say about it. */
interface RowContext {
  shop: string
  isByAisle: boolean
  isOneShop: boolean
}

const BASKET: RowContext = { shop: '', isByAisle: false, isOneShop: false }

/** One character beyond Latin-1 would make V8 store the whole page with two bytes a character. */
function toCharacterReferences(text: string): string {
  let html = ''
  for (const character of text) html += `&#${character.codePointAt(0)};`
  return html
}

function formatRow(
  { item, row, startsAisle }: ListPageItemRow,
  context: RowContext,
  format: PriceFormat,
  tickedBy?: ReadonlyMap<number, string | null>
): ItemView {
  const { id, version, doneAt, name, note, shop, aisle, unit, thousandths, price, pricePer, pictures } = item
  const lang = format.language
  const amount = formatItemQuantityLabel(thousandths, unit, lang)
  const tickerName = tickedBy?.get(id)
  return {
    id,
    row,
    version,
    isTicked: doneAt !== null,
    name,
    note,
    shop,
    aisle,
    heading: startsAisle ? formatAisle(aisle, lang) : '',
    namesAisle: !context.isByAisle,
    namesShop: shop !== context.shop,
    isOnlyHere: context.isOneShop && splitShopNames(shop).length === 1,
    icon: toCharacterReferences(findProductIcon(item, lang) ?? ''),
    amount,
    label: amount ? `${name}, ${amount}` : name,
    price,
    pricePer,
    shelfPrice: item.shelfPrice,
    shelfUnit: item.shelfUnit,
    priceLabel: formatItemPriceLabel(item, format),
    hasPictures: pictures !== null,
    tickedBy:
      tickerName === null ? getTranslatorForLanguage(lang)('history.guest') : tickerName && getFirstName(tickerName)
  }
}

interface ListRowsOptions {
  tickedBy?: ReadonlyMap<number, string | null>
  /** Returns the URL of a shop's view. Without it, the shops' headings are not links. */
  toShopUrl?: (shop: string) => string
}

/** Formats a page's rows for the templates of the list and of its guest page. */
export function presentListRows(
  { groups, done, left, leftElsewhere, isByAisle, isOneShop }: ListPageView,
  format: PriceFormat,
  { tickedBy, toShopUrl }: ListRowsOptions = {}
) {
  const present = (rows: readonly ListPageItemRow[], context: RowContext) =>
    rows.map(row => formatRow(row, context, format, tickedBy))
  return {
    groups: groups.map(({ shop, rows }, index) => {
      // Items for any shop need no heading at the top, and a shop's view has its name in the row of shops.
      const isNamed = !isOneShop && (shop !== '' || index > 0)
      return {
        shop,
        name: shop || getTranslatorForLanguage(format.language)('list.anywhere'),
        isNamed,
        url: isNamed && toShopUrl ? toShopUrl(shop) : '',
        rows: present(rows, { shop, isByAisle, isOneShop })
      }
    }),
    basket: present(done, BASKET),
    was: done.map(({ item }) => `${item.id}:${item.version}`).join(),
    hasRows: groups.length > 0 || done.length > 0,
    left,
    leftElsewhere
  }
}
