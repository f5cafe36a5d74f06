import { isValidQuantity } from '../amounts/quantity.ts'
import { convertQuantity } from '../quick-entry/units.ts'
import {
  CENTS_PER_UNIT,
  getDefaultPricePer,
  getPricePer,
  type ItemPrice,
  MAX_PRICE,
  type PricedAmount
} from './price.ts'

/** Returns the item with null in place of a `pricePer` that is its unit's default, so that each price has one form. */
export const withCanonicalPricePer = <I extends Pick<PricedAmount, 'pricePer' | 'unit'>>(item: I): I =>
  item.pricePer === getDefaultPricePer(item.unit) ? { ...item, pricePer: null } : item

/**
 * Returns the price fields to set for an item's new unit, such that the same amount costs the same. Between units that
 * cannot be converted, a price of the whole amount stays one, and any other gets the new unit's default.
 */
export function convertPriceToNewUnit(before: PricedAmount, after: PricedAmount): Partial<ItemPrice> {
  const { price } = after
  const converted = convertQuantity(getPricePer(before), before.unit, after.unit)
  if (converted && isValidQuantity(converted)) return { pricePer: converted }
  if (before.pricePer === before.thousandths) return { pricePer: after.thousandths }
  // An ounce is 0.0625 lb, which has too many decimals for a quantity. So convert the price, unless the edit sets it.
  if (converted && price !== null && price === before.price) {
    const unitPrice = Math.round((price * getDefaultPricePer(after.unit)) / converted)
    if (unitPrice <= MAX_PRICE * CENTS_PER_UNIT) return { price: unitPrice, pricePer: null }
  }
  return { pricePer: null }
}
