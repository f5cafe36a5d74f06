/** Whether a price is for each piece or for all. */

import type { Amount } from '../amounts/units.ts'
import { getDefaultPricePer, getPricePer, type PricedAmount } from './price.ts'

/** For grams and millilitres, `each` is a kilogram or a litre. */
export type PriceBasis = 'each' | 'all'

export const isPriceBasis = (value: unknown): value is PriceBasis => value === 'each' || value === 'all'

/** Returns whether the two bases give an amount different totals. */
export const hasBasisChoice = ({ thousandths, unit }: Amount): boolean => thousandths !== getDefaultPricePer(unit)

/** Returns an item's basis; undefined if its price buys some other quantity, as with 6 yoghurts at 4 for 2 €. */
export function findPriceBasis(item: Omit<PricedAmount, 'price'>): PriceBasis | undefined {
  if (getPricePer(item) === getDefaultPricePer(item.unit)) return 'each'
  return item.pricePer === item.thousandths ? 'all' : undefined
}

export const toPricePer = (basis: PriceBasis, amount: Amount): number | null =>
  basis === 'all' && hasBasisChoice(amount) ? amount.thousandths : null
