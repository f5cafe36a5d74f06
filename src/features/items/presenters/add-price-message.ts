import type { MessageDescriptor } from '../../../i18n/index.ts'
import type { AddedItem, AddItemsResult, NewItem } from '../../../lists/items/service.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../lists/prices/labels.ts'

/**
 * Builds the sentence about the prices of an addition: the price of a single item, or how many items got their last
 * price, which the user would not notice otherwise.
 */
export function describeAddedPrices(
  requested: readonly NewItem[],
  { items, each, again }: AddItemsResult,
  format: PriceFormat
): MessageDescriptor[] {
  const withTypedPrice = new Set(
    requested.flatMap(({ price }, index) => (typeof price === 'number' ? each[index] : []))
  )
  const hasLastPrice = ({ merged, after }: AddedItem, index: number) =>
    !merged && typeof after?.price === 'number' && !withTypedPrice.has(index)
  const count = items.filter(hasLastPrice).length
  const [only, second] = requested
  if (!only || second) return count > 0 ? [{ key: 'flash.lastPrices', params: { count } }] : []
  if (items.length === 0) return []
  const item = { price: null, pricePer: null, ...only, ...again?.[0]?.item, ...items[0]?.after }
  const price = formatItemPriceLabel(item, format)
  return price ? [{ key: count > 0 ? 'flash.lastPrice' : 'flash.price', params: { price } }] : []
}
