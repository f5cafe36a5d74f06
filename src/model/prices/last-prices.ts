// Finds the last price of a product on a list. While an item is on the list, that is its own price, so that edits need
// no bookkeeping. When it leaves, its price is stored: see last-price-queries.ts.

import { groupBy } from '../../shared/group-by.ts'
import { toProductKey } from '../aisles/product-key.ts'
import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amount, areUnitsRelated, convertQuantity, toUnitGroupKey } from '../amounts/units.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import { convertPrice, type PriceInUnit, shelfPriceToPriceInUnit, toPriceInUnit } from './conversion.ts'
import { getPricePer, hasAnyPrice, type ItemPrice, SHELF_UNITS, type ShelfPrice } from './price.ts'

export interface ProductAtShop {
  name: string
  unit: string
  shop: string
}

/** Returns what an item's last price is looked up by: its own shop first, and then the one in whose view it was added. */
export const listPriceSources = (item: ProductAtShop & { viewedShop?: string | undefined }): ProductAtShop[] =>
  item.viewedShop ? [item, { ...item, shop: item.viewedShop }] : [item]

/** A price that a list has seen, with the list version at that time. */
export type LastPrice = ProductAtShop & ItemPrice & { version: number }

/** Returns the prices of items, most recently changed first. A shelf price counts as one in its own unit. */
export const listItemPrices = (items: readonly (LastPrice & ShelfPrice & Amount)[]): LastPrice[] =>
  items
    .filter(hasAnyPrice)
    .sort((a, b) => b.version - a.version)
    .flatMap(({ name, shop, version, ...item }) =>
      [toPriceInUnit(item), shelfPriceToPriceInUnit(item)].map(price => ({ name, shop, version, ...price }))
    )
    .filter(({ price }) => price !== null)

/** Returns the shelf unit of which a price buys exactly one, if there is any. */
const findShelfUnit = (last: PriceInUnit): string | undefined =>
  SHELF_UNITS.find(unit => convertQuantity(getPricePer(last), last.unit, unit) === QUANTITY_SCALE)

/**
 * Creates a function that returns the prices that can serve an item, newest first: those of its product and shop in a
 * related unit, or else, for an item without a unit, shelf prices.
 * @param prices the newest first
 */
export function createLastPriceFinder<P extends LastPrice>(prices: readonly P[]): (item: ProductAtShop) => P[] {
  const toKey = ({ name, shop }: ProductAtShop, group: string) =>
    [toProductKey(name), toShopsComparisonKey(shop), group].join('\n')
  const byUnit = groupBy(prices, last => toKey(last, toUnitGroupKey(last.unit)))
  const onShelf = groupBy(prices.filter(findShelfUnit), last => toKey(last, ''))
  return item => {
    if (prices.length === 0) return []
    const related = byUnit.get(toKey(item, toUnitGroupKey(item.unit)))
    return related ?? (item.unit === '' ? onShelf.get(toKey(item, '')) : undefined) ?? []
  }
}

/** Returns the fields that a last price gives an item with this amount. */
export function applyLastPrice(last: PriceInUnit, amount: Amount): Partial<ItemPrice & ShelfPrice> {
  const shelfUnit = areUnitsRelated(last.unit, amount.unit) ? undefined : findShelfUnit(last)
  return shelfUnit ? { shelfPrice: last.price, shelfUnit } : convertPrice(last, amount)
}
