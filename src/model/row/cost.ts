// What a row costs. docs/prices.md shows this rule as a table.

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { divideAmounts, findRelated, limitAmounts } from '../amounts/sums.ts'
import { isOnePiece, isPackageUnit, ONE_PIECE } from '../amounts/units.ts'
import { getOwnAmounts, getQuantity, getTotal, type Price, type Row } from './row.ts'

export const isPackPrice = ({ kind }: Pick<Price, 'kind'>): boolean => kind !== 'rate' && kind !== 'amount'

/** Returns what a row costs in cents, or null if its price says nothing about its amounts. */
export function computeCost(row: Row, price = row.price): number | null {
  const times = price && (isPackPrice(price) ? countPacks(row, price) : countAmounts(row, price))
  // The precision removes the error of floating-point arithmetic, so that half a cent is rounded up.
  return price && times ? Math.round(Number((price.cents * times).toPrecision(15))) : null
}

/** A `rate` (each, per kg) and a price for a stated `amount` scale with the row's amount in a related unit. */
function countAmounts(row: Row, { kind, buys }: Price): number {
  const times = divideAmounts(getTotal(row), buys)
  if (getQuantity(row)) return times
  // Without an amount, the household buys as much as last time, or one piece at the rate.
  if (kind === 'amount') return Math.max(1, times)
  const piece = divideAmounts([ONE_PIECE], buys)
  return piece && piece + times
}

/** A pack serves any weight, volume or recipe. Only the household's count multiplies it, and anybody's tins or jars. */
function countPacks(row: Row, { kind, buys }: Price): number {
  const total = getTotal(row)
  const own = limitAmounts(getOwnAmounts(row), total)
  if (kind === 'pack' && isOnePiece(buys)) {
    const containers = total.filter(({ unit }) => isPackageUnit(unit))
    const pieces = (findRelated(own, '')?.thousandths ?? 0) / QUANTITY_SCALE
    return containers.reduce((sum, { thousandths }) => sum + Math.ceil(thousandths / QUANTITY_SCALE), pieces) || 1
  }
  // It is known how many the pack holds. Dishes fill at most one, and use what a `familyPack` has anyway.
  const ownPacks = divideAmounts(own, buys)
  const dishPacks = kind === 'familyPack' ? 0 : Math.min(1, divideAmounts(total, buys) - ownPacks)
  return Math.max(1, ownPacks + dishPacks)
}
