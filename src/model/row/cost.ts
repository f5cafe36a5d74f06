// What a row costs. docs/prices.md shows this rule as a table.

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amounts, divideAmounts, findRelated, limitAmounts } from '../amounts/sums.ts'
import { type Amount, areUnitsRelated, isOnePiece, isPackageUnit, ONE_PIECE } from '../amounts/units.ts'
import { getOwnAmounts, getQuantity, getTotal, type Price, type Row } from './row.ts'

export const isPackPrice = ({ kind }: Pick<Price, 'kind'>): boolean => kind !== 'rate' && kind !== 'amount'

/** Returns what a row costs in cents, or null if its price says nothing about its amounts. */
export function computeCost(row: Row, price = row.price): number | null {
  const times = price && countPrices(row, price)
  // The precision removes the error of floating-point arithmetic, so that half a cent is rounded up.
  return price && times ? Math.round(Number((price.cents * times).toPrecision(15))) : null
}

/** Returns how many times a row needs what a price buys; 0 if their units do not convert. */
function countPrices(row: Row, { kind, buys }: Price): number {
  const total = getTotal(row)
  const own = limitAmounts(getOwnAmounts(row), total)
  const [times, ownTimes] = [divideAmounts(total, buys), divideAmounts(own, buys)]
  switch (kind) {
    case 'rate':
      return getQuantity(row) ? times : countOpenRow(times, buys)
    case 'amount':
      // Without an amount, the household buys as much as last time.
      return getQuantity(row) ? times : Math.max(1, times)
    case 'familyPack':
      return Math.max(1, ownTimes)
    default:
      // If it is known how many a pack holds, the household's count takes more packs. All dishes together take one.
      return kind === 'pack' && isOnePiece(buys)
        ? countPacks(own, total)
        : Math.max(1, ownTimes + Math.min(1, times - ownTimes))
  }
}

/** A row without an amount is one piece at a rate for each, and has no cost at one per kg. */
const countOpenRow = (times: number, buys: Amount): number =>
  areUnitsRelated(buys.unit, '') ? divideAmounts([ONE_PIECE], buys) + times : 0

/** A pack serves any weight, volume or recipe. Only the household's pieces multiply it, and anybody's tins or jars. */
function countPacks(own: Amounts, total: Amounts): number {
  const pieces = (findRelated(own, '')?.thousandths ?? 0) / QUANTITY_SCALE
  const containers = total.filter(({ unit }) => isPackageUnit(unit))
  return containers.reduce((sum, { thousandths }) => sum + Math.ceil(thousandths / QUANTITY_SCALE), pieces) || 1
}
