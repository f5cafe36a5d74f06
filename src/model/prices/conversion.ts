/** Carries prices from one unit to another. */

import { isValidQuantity, QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amount, areUnitsRelated, convertQuantity, toCanonicalUnit } from '../amounts/units.ts'
import { toPricePer } from './basis.ts'
import {
  CENTS_PER_UNIT,
  computeRowTotal,
  DEFAULT_SHELF_UNIT,
  getDefaultPricePer,
  getPricePer,
  type ItemPrice,
  MAX_PRICE,
  type PricedAmount,
  SHELF_UNITS,
  type ShelfPrice
} from './price.ts'

/** A price with the unit of the quantity that it buys. */
export type PriceInUnit = ItemPrice & { unit: string }

export type PricedItem = PricedAmount & ShelfPrice

export const NO_PRICE: ItemPrice = { price: null, pricePer: null }
export const NO_SHELF_PRICE: ShelfPrice = { shelfPrice: null, shelfUnit: DEFAULT_SHELF_UNIT }

/** Returns a price at which an amount costs `cents`: for each if one gives that total, or else for all. */
export function findPriceForTotal(cents: number, amount: Amount): ItemPrice {
  const { thousandths, unit } = amount
  const total = Math.round(cents)
  const each = { price: Math.round((cents * getDefaultPricePer(unit)) / thousandths), pricePer: null }
  const all = { price: total, pricePer: toPricePer('all', amount) }
  const valid = [each, all].filter(({ price }) => price <= MAX_PRICE * CENTS_PER_UNIT)
  return valid.find(price => computeRowTotal({ thousandths, unit, ...price }) === total) ?? valid[0] ?? NO_PRICE
}

/** Restates a price for an amount. Gives no price if their units are unrelated. */
export function convertPrice(source: PriceInUnit, amount: Amount): ItemPrice {
  const { price } = source
  const pricePer = convertQuantity(getPricePer(source), source.unit, amount.unit)
  if (pricePer === undefined) return NO_PRICE
  if (isValidQuantity(pricePer))
    return { price, pricePer: pricePer === getDefaultPricePer(amount.unit) ? null : pricePer }
  // A kilogram is 2.20462… lb, which has too many decimals for a quantity.
  return price === null ? NO_PRICE : findPriceForTotal((price * amount.thousandths) / pricePer, amount)
}

/** Returns the shelf unit of which a price buys exactly one, if there is any. */
export const findShelfUnit = (price: PriceInUnit): string | undefined =>
  SHELF_UNITS.find(unit => convertQuantity(getPricePer(price), price.unit, unit) === QUANTITY_SCALE)

export const shelfPriceToPriceInUnit = ({ shelfPrice, shelfUnit }: ShelfPrice): PriceInUnit => ({
  price: shelfPrice,
  pricePer: null,
  unit: shelfUnit
})

export const canApplyShelfPrice = ({ shelfPrice, shelfUnit }: ShelfPrice, unit: string): boolean =>
  shelfPrice !== null && areUnitsRelated(shelfUnit, unit)

/**
 * Returns an item with its price in the one form that is stored. A default `pricePer` is null, and a shelf price that
 * suits the item's unit becomes its price, unless it has one.
 */
export function normalizePrice<I extends PricedItem>(item: I): I {
  const isApplied = canApplyShelfPrice(item, item.unit)
  const source = isApplied && item.price === null ? shelfPriceToPriceInUnit(item) : item
  return { ...item, ...convertPrice(source, item), ...((isApplied || item.shelfPrice === null) && NO_SHELF_PRICE) }
}

/**
 * Completes an edit of an item with what follows for its price. A related unit converts the price, and any other keeps
 * the total.
 * @param sets whether the user gave these fields a value, which then stays
 */
export function updatePriceAfterEdit<I extends PricedItem>(
  before: PricedItem,
  after: I,
  sets: Record<keyof ItemPrice, boolean>
): I {
  const complete = (price: Partial<ItemPrice>) => normalizePrice({ ...after, ...price })
  if (!sets.price && canApplyShelfPrice(after, after.unit)) return complete(NO_PRICE)
  if (sets.pricePer || toCanonicalUnit(before.unit) === toCanonicalUnit(after.unit)) return complete({})
  const converted = convertQuantity(getPricePer(before), before.unit, after.unit)
  const total = computeRowTotal(before)
  const wasForAll = before.pricePer === before.thousandths
  if (converted !== undefined && isValidQuantity(converted)) return complete({ pricePer: converted })
  if (sets.price || total === null) return complete({ pricePer: wasForAll ? after.thousandths : null })
  if (converted !== undefined) return complete(convertPrice(before, after))
  return complete(wasForAll ? { pricePer: after.thousandths } : findPriceForTotal(total, after))
}
