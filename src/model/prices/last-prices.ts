// Finds the last price of a product on a list. While an item is on the list, that is its own price, so that edits need
// no bookkeeping. When it leaves, its price is stored: see last-price-queries.ts.

import { groupBy } from '../../shared/group-by.ts'
import { toProductKey } from '../aisles/product-key.ts'
import { type Amount, toRelatedUnitsKey } from '../amounts/units.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import { findShelfUnit, shelfPriceToPriceInUnit } from './conversion.ts'
import { hasAnyPrice, type ShelfPrice } from './price.ts'
import { canReusePrice } from './row-price.ts'
import { type PricedRow, readStatedPrice, type StatedPrice, toPackPrice } from './stated-price.ts'

export interface ProductAtShop {
  name: string
  unit: string
  shop: string
}

/** Returns what an item's last price is looked up by: its own shop first, and then the one in whose view it was added. */
export const listPriceSources = <I extends ProductAtShop & { viewedShop?: string | undefined }>(item: I): I[] =>
  item.viewedShop ? [item, { ...item, shop: item.viewedShop }] : [item]

/** A price that a list has seen, with the list version at that time. */
export type LastPrice = ProductAtShop & StatedPrice & { version: number }

/** A pack's price serves any amount, also if it was entered on a recipe's `2 cloves`. */
function listStatedPrices(item: PricedRow & ShelfPrice): StatedPrice[] {
  const stated = readStatedPrice(item)
  const pack = stated.kind === 'pack' && stated.unit !== '' ? [toPackPrice(stated.price)] : []
  return [stated, ...pack, { ...shelfPriceToPriceInUnit(item), kind: 'amount' }]
}

/** Returns the stated prices of items, most recently changed first. A shelf price counts as one in its own unit. */
export const listItemPrices = (
  items: readonly (ProductAtShop & PricedRow & ShelfPrice & { version: number })[]
): LastPrice[] =>
  items
    .filter(hasAnyPrice)
    .sort((a, b) => b.version - a.version)
    .flatMap(({ name, shop, version, ...item }) =>
      listStatedPrices(item).map(price => ({ name, shop, version, ...price }))
    )
    .filter(({ price, kind }) => price !== null && kind !== 'total')

const toKey = ({ name, shop }: ProductAtShop, group: string): string =>
  [toProductKey(name), toShopsComparisonKey(shop), group].join('\n')

/** Equal for the prices that replace each other. */
export const toLastPriceKey = (item: ProductAtShop): string => toKey(item, toRelatedUnitsKey(item.unit))

/**
 * Creates a function that returns the prices that can serve an item, newest first: those of its product and shop in a
 * related unit. Failing that, an item without a unit gets shelf prices, and any other those of a pack.
 * @param prices the newest first
 */
export function createLastPriceFinder<P extends LastPrice>(
  prices: readonly P[]
): (item: ProductAtShop & Amount) => P[] {
  const byUnit = groupBy(prices, toLastPriceKey)
  const onShelf = groupBy(prices.filter(findShelfUnit), last => toKey(last, ''))
  return item => {
    if (prices.length === 0) return []
    const related = byUnit.get(toLastPriceKey(item))?.filter(last => canReusePrice(last, item))
    if (related?.length) return related
    if (item.unit === '') return onShelf.get(toKey(item, '')) ?? []
    return byUnit.get(toLastPriceKey({ ...item, unit: '' }))?.filter(({ kind }) => kind === 'pack') ?? []
  }
}
