import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { type AddedItem, listRowChanges, type RowChange } from '../../../lists/items/service.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../lists/prices/labels.ts'
import { computeRowTotal, hasAnyPrice } from '../../../lists/prices/price.ts'
import { buildPriceBasisButton } from '../forms/basis-button.ts'
import { truncateName } from './add-message.ts'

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
 * Builds a button for each row whose total depends on what its price buys. The dearest comes first, and among equals
 * the newest of the rows that were already listed.
 * @param included those of the addition's items that get a button
 */
export function buildPriceBasisButtons(
  base: string,
  items: readonly AddedItem[],
  format: PriceFormat,
  included: readonly AddedItem[] = items
): FlashActionButton[] {
  return listRowChanges(included)
    .flatMap(({ id, row, before }) => (row ? { ...row, id, rank: before ? id : 0 } : []))
    .sort((a, b) => (computeRowTotal(b) ?? 0) - (computeRowTotal(a) ?? 0) || b.rank - a.rank)
    .flatMap(
      row => buildPriceBasisButton(base, row, format, items.length > 1 ? truncateName(row.name) : undefined) ?? []
    )
}
