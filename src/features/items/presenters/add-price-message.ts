import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import type { AddedItem, AddItemsResult, NewItem } from '../../../lists/items/service.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../lists/prices/labels.ts'
import { computeRowTotal, hasAnyPrice } from '../../../lists/prices/price.ts'
import { buildPriceBasisButton } from '../forms/basis-button.ts'
import { truncateName } from './add-message.ts'

/**
 * Builds the sentence about the prices of an addition: the price of a single item, or how many items got their last
 * price, which the user would not notice otherwise.
 */
export function describeAddedPrices(
  requested: readonly NewItem[],
  { items, each }: AddItemsResult,
  format: PriceFormat
): MessageDescriptor[] {
  const withTypedPrice = new Set(requested.flatMap((item, index) => (hasAnyPrice(item) ? each[index] : [])))
  const hasLastPrice = ({ merged, after }: AddedItem, index: number) =>
    !merged && hasAnyPrice(after ?? {}) && !withTypedPrice.has(index)
  const count = items.filter(hasLastPrice).length
  if (requested.length > 1) return count > 0 ? [{ key: 'flash.lastPrices', params: { count } }] : []
  const row = items[0]?.row
  const price = row && formatItemPriceLabel(row, format)
  return price ? [{ key: count > 0 ? 'flash.lastPrice' : 'flash.price', params: { price } }] : []
}

/** Builds a button for each row whose total depends on what its price buys. The dearest comes first. */
export function buildPriceBasisButtons(
  base: string,
  requested: readonly NewItem[],
  { items }: AddItemsResult,
  format: PriceFormat
): FlashActionButton[] {
  return items
    .flatMap(({ id, row }) => (row ? { ...row, id } : []))
    .sort((a, b) => (computeRowTotal(b) ?? 0) - (computeRowTotal(a) ?? 0))
    .flatMap(
      row => buildPriceBasisButton(base, row, format, requested.length > 1 ? truncateName(row.name) : undefined) ?? []
    )
}
