/** Prices as shoppers read them. */

import type { Language } from '../../i18n/languages.ts'
import { formatQuantity, formatQuantityWithUnit, inflectUnit, QUANTITY_SCALE } from '../amounts/quantity.ts'
import { LARGE_UNITS } from '../amounts/units.ts'
import { findShelfUnit, type PriceInUnit } from './conversion.ts'
import { formatMoney, type MoneyFormat } from './currency.ts'
import {
  computeRowTotal,
  DEFAULT_SHELF_UNIT,
  getDefaultPricePer,
  getPricePer,
  type PricedAmount,
  type ShelfPrice
} from './price.ts'
import { type PriceSum, withShownQuantity } from './sum.ts'

type PriceText =
  | 'each'
  | 'forCount'
  | 'sum'
  | 'atLeast'
  | 'own'
  | 'unpriced'
  | `choice.${'each' | 'all' | 'unit' | 'amount'}`

export interface PriceFormat extends MoneyFormat {
  language: Language
  t(key: `price.js.${PriceText}`, params: Record<string, string | number>): string
}

/** Formats a price with the quantity that it buys: `8,99 €/kg`, `4,50 €/500 g`, `0,35 € cada` or `3 por 2,00 €`. */
export const formatPriceWithBasis = (cents: number, item: PricedAmount, format: PriceFormat): string =>
  appendPriceBasis(formatMoney(cents, format), item, format)

/** Completes a formatted price with the quantity that it buys. */
export function appendPriceBasis(
  price: string,
  item: PriceInUnit,
  { language, t }: Pick<PriceFormat, 'language' | 't'>
): string {
  const { unit } = item
  const per = getPricePer(item)
  if (per === getDefaultPricePer(unit))
    return unit
      ? `${price}/${LARGE_UNITS.get(unit) ?? inflectUnit(QUANTITY_SCALE, unit)}`
      : t('price.js.each', { price })
  return unit
    ? `${price}/${findShelfUnit(item) ?? formatQuantityWithUnit(per, unit, language)}`
    : t('price.js.forCount', { price, amount: formatQuantity(per, language) })
}

function formatTotalWithPrice(item: PricedAmount, format: PriceFormat): string {
  const cents = computeRowTotal(item)
  if (cents === null || item.price === null) return ''
  const total = formatMoney(cents, format)
  return getPricePer(item) === item.thousandths ? total : `${total} · ${formatPriceWithBasis(item.price, item, format)}`
}

/**
 * Formats an item's total, followed by its price if that buys another quantity: `2,25 € · 8,99 €/kg`. A shelf price has
 * no total: `8,99 €/kg`. Returns an empty string for an item without a price of either kind.
 */
export function formatItemPriceLabel(item: PricedAmount & Partial<ShelfPrice>, format: PriceFormat): string {
  const { shelfPrice = null, shelfUnit = DEFAULT_SHELF_UNIT } = item
  const total = formatTotalWithPrice(withShownQuantity(item), format)
  if (shelfPrice === null) return total
  const shelfLabel = `${formatMoney(shelfPrice, format)}/${shelfUnit}`
  return total ? `${total} · ${shelfLabel}` : shelfLabel
}

/** Appends the number of items without a price to the text of a sum, if there are any. */
export const appendUnpricedCount = (text: string, { unpricedCount }: PriceSum, { t }: PriceFormat): string =>
  unpricedCount > 0n ? t('price.js.unpriced', { sum: text, count: Number(unpricedCount) }) : text

/** Appends what the user pays to the text of a sum, if others have ticked priced items. */
function appendOwnPart(text: string, { basket, othersPart }: PriceSum, format: PriceFormat): string {
  if (othersPart === 0n) return text
  const own = formatMoney(basket > othersPart ? basket - othersPart : 0n, format)
  return format.t('price.js.own', { sum: text, own })
}

/** Formats the line that sums up a list. While most items have no price, the total is given as a minimum. */
export function formatPriceSum(sum: PriceSum, format: PriceFormat): string {
  if (sum.pricedCount === 0n) return ''
  const toMoney = (cents: bigint) => formatMoney(cents, format)
  const hasFewPrices = sum.pricedCount < sum.unpricedCount
  const total = hasFewPrices ? format.t('price.js.atLeast', { total: toMoney(sum.total) }) : toMoney(sum.total)
  const text = appendOwnPart(format.t('price.js.sum', { basket: toMoney(sum.basket), total }), sum, format)
  return hasFewPrices ? text : appendUnpricedCount(text, sum, format)
}
