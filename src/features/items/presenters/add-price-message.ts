import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { type AddedItem, listRowChanges, type RowChange } from '../../../lists/items/service.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../model/prices/labels.ts'
import { computeRowTotal, hasAnyPrice } from '../../../model/prices/price.ts'
import { listShownAmounts } from '../../../model/row/columns.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { PRICE_FOR_EACH_DOUBT } from '../../../text/items/price-doubts.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import { buildPriceBasisButton } from '../forms/basis-button.ts'
import { isQuantityDropped, truncateName } from './add-message.ts'

/**
 * Builds the sentence about the prices of an addition: the price of a single item, or how many items got their last
 * price, which the user would not notice otherwise.
 */
export function describeAddedPrices(items: readonly AddedItem[], format: PriceFormat): MessageDescriptor[] {
  const withTypedPrice = new Set(items.filter(({ requested }) => hasAnyPrice(requested)).map(({ id }) => id))
  const hasLastPrice = ({ id, before, after }: RowChange) =>
    !before && hasAnyPrice(after ?? {}) && !withTypedPrice.has(id)
  const count = listRowChanges(items).filter(hasLastPrice).length
  if (items.length > 1) return count > 0 ? [{ key: 'flash.lastPrices', params: { count } }] : []
  const row = items[0]?.change?.row
  const price = row && formatItemPriceLabel(row, format)
  return price ? [{ key: count > 0 ? 'flash.lastPrice' : 'flash.price', params: { price } }] : []
}

/**
 * Builds a button for each row whose total depends on what its typed price buys. Those with a doubt are in the order of
 * the text. Of the others, the dearest comes first, and among equals the newest of the rows that were already listed.
 */
export function buildPriceBasisButtons(
  base: string,
  items: readonly AddedItem[],
  format: PriceFormat,
  doubts: readonly LineRemark[]
): Record<'doubted' | 'others', FlashActionButton[]> {
  const pricedByRow = groupBy(
    items.filter(({ requested }) => hasAnyPrice(requested)),
    ({ id }) => id
  )
  const isDoubted = (item: AddedItem) =>
    doubts.some(({ why, text }) => why.key === PRICE_FOR_EACH_DOUBT.key && text === item.requested.name) &&
    !(item.status === 'duplicate' && isQuantityDropped(item))
  const rows = listRowChanges(items).flatMap(({ id, row, before }) => {
    const priced = pricedByRow.get(id) ?? []
    if (priced.length === 0) return []
    // Such a row's price may come from a sum of totals, which has no basis to switch.
    if (!row || priced.length > 1 || listShownAmounts(row).length > 1) return []
    // Among several items, only an assumed basis is worth a button.
    if (items.length > 1 && !priced[0]?.requested.isBasisAssumed) return []
    const button = buildPriceBasisButton(
      base,
      { ...row, id },
      format,
      items.length > 1 ? truncateName(row.name) : undefined
    )
    return button
      ? { button, total: computeRowTotal(row) ?? 0, rank: before ? id : 0, hasDoubt: priced.some(isDoubted) }
      : []
  })
  const others = rows.filter(row => !row.hasDoubt).sort((a, b) => b.total - a.total || b.rank - a.rank)
  return { doubted: rows.filter(row => row.hasDoubt).map(row => row.button), others: others.map(row => row.button) }
}
