// Finds the last price of a product on a list. While an item is on the list, that is its own price, so that edits need
// no bookkeeping. When it leaves, its price is stored: see last-price-queries.ts.

import type { Language } from '../../i18n/languages.ts'
import { divideAmounts } from '../../model/amounts/sums.ts'
import { areUnitsRelated, isCountUnit, ONE_PIECE, toRelatedUnitsKey } from '../../model/amounts/units.ts'
import { findShelfUnit } from '../../model/prices/conversion.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { decodeRow, encodePrice, type RowColumns } from '../../model/row/columns.ts'
import { computeCost } from '../../model/row/cost.ts'
import { toLastPrice } from '../../model/row/pricing.ts'
import { getQuantity, type Price, type Row } from '../../model/row/row.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { groupBy } from '../../shared/group-by.ts'
import { getProductKey } from '../product-key.ts'

export interface ProductAtShop {
  name: string
  unit: string
  shop: string
}

/** Returns what an item's last price is looked up by: its own shop first, and then the one in whose view it was added. */
export const listPriceSources = <I extends ProductAtShop & { viewedShop?: string | undefined }>(item: I): I[] =>
  item.viewedShop ? [item, { ...item, shop: item.viewedShop }] : [item]

/** A price that a list has seen, with the list version at that time. `unit` is that of what the price buys. */
export type LastPrice = ProductAtShop & { price: Price; version: number }

/** An older release stored a pack's price as that of a recipe's 25 g, so a guessed price does not scale beyond this. */
const MAX_GUESSED_FACTOR = 10

function listRowPrices({ price, shelfPrice }: Row): Price[] {
  const last = price && price.kind !== 'sum' ? [toLastPrice(price)] : []
  // A pack serves any amount, also if its price was entered on a recipe's `2 cloves`.
  const packs = last
    .filter(({ kind, buys }) => kind === 'pack' && buys.unit !== '')
    .map(pack => ({ ...pack, buys: ONE_PIECE }))
  return [...last, ...packs, ...(shelfPrice ? [shelfPrice] : [])]
}

/** Returns the prices of items, most recently changed first. */
export const listItemPrices = (items: readonly (ProductAtShop & RowColumns & { version: number })[]): LastPrice[] =>
  items
    .filter(hasAnyPrice)
    .sort((a, b) => b.version - a.version)
    .flatMap(item => {
      const { name, shop, version } = item
      return listRowPrices(decodeRow(item)).map(price => ({ name, shop, version, unit: price.buys.unit, price }))
    })

const toProductAtShopKey = (item: ProductAtShop, language: Language | undefined): string =>
  `${getProductKey(language)(item)}\n${toShopsComparisonKey(item.shop)}`

/** Equal for the prices that replace each other. */
export const toLastPriceKey = (item: ProductAtShop, language?: Language): string =>
  `${toProductAtShopKey(item, language)}\n${toRelatedUnitsKey(item.unit)}`

/**
 * Creates a function that returns the prices of a product and shop that can serve a row, the best first. Without an amount,
 * that is the newest. Otherwise it is one in a related unit, or failing that, that of a pack.
 * @param prices the newest first
 */
export function createLastPriceFinder<P extends LastPrice>(
  prices: readonly P[],
  language?: Language
): (item: ProductAtShop, row: Row) => P[] {
  const byProduct = groupBy(prices, last => toProductAtShopKey(last, language))
  return (item, row) => {
    const known = (prices.length > 0 && byProduct.get(toProductAtShopKey(item, language))) || []
    const quantity = getQuantity(row)
    if (!quantity)
      return known.filter(({ price }) => computeCost(row, price) !== null || findShelfUnit(encodePrice(price)))
    const isTrusted = ({ isGuessed, buys }: Price) =>
      !isGuessed || isCountUnit(buys.unit) || divideAmounts([quantity], buys) <= MAX_GUESSED_FACTOR
    const related = known.filter(({ price, unit }) => areUnitsRelated(unit, quantity.unit) && isTrusted(price))
    return related.length > 0 ? related : known.filter(({ price, unit }) => price.kind === 'pack' && unit === '')
  }
}
