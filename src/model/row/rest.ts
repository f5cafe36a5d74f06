// Divides a ticked row into what the shopper saw and bought, and the rest that was added since.

import { type Amounts, findRelated, subtractAmounts } from '../amounts/sums.ts'
import { ONE_PIECE } from '../amounts/units.ts'
import { keepWords } from './dishes.ts'
import { withTotal } from './edit.ts'
import { dividePrice } from './pricing.ts'
import {
  getOwnAmounts,
  getQuantity,
  getTotal,
  isOpenNeed,
  listDishNeeds,
  type Need,
  type Row,
  withAmounts
} from './row.ts'

/** Returns what a row has beyond an earlier state. A quantity that was only put into another unit is no more. */
export function listIncreases(seen: Row, row: Row): Amounts {
  const [earlier, quantity, total] = [getQuantity(seen), getQuantity(row), getTotal(row)]
  const isRestated =
    earlier && quantity && !findRelated(total, earlier.unit) && !findRelated(getTotal(seen), quantity.unit)
  // A shopper who saw no amount has bought one piece.
  const known = !earlier && quantity?.unit === '' ? [ONE_PIECE] : []
  return subtractAmounts(subtractAmounts(total.slice(isRestated ? 1 : 0), getTotal(seen)), known)
}

/**
 * The rest has the latest dishes whose amounts it covers, and is otherwise the household's. `bought` is undefined if the
 * rest is everything.
 */
export function splitOffRest(row: Row, amounts: Amounts, seen?: Row): { bought: Row | undefined; rest: Row } {
  let remaining = amounts
  const moved = new Set<Need>()
  for (const need of listDishNeeds(row).reverse()) {
    if (need.amounts.length === 0 || subtractAmounts(need.amounts, remaining).length > 0) continue
    remaining = subtractAmounts(remaining, need.amounts)
    moved.add(need)
  }
  const whole = remaining[0] && findRelated(getOwnAmounts(row), remaining[0].unit)
  const restNeeds = [...(remaining.length > 0 ? [{ amounts: remaining, whole }] : []), ...[...moved].reverse()]
  const boughtNeeds = row.needs.flatMap(need => {
    if (moved.has(need)) return []
    if (need.dish || isOpenNeed(need)) return need
    const own = subtractAmounts(need.amounts, remaining)
    return own.length > 0 ? withAmounts(need, own) : []
  })
  const toPart = (needs: Need[], total: Amounts) => withTotal({ ...row, needs, note: keepWords(row, needs) }, total)
  const rest = toPart(restNeeds, amounts)
  if (boughtNeeds.length === 0) return { bought: undefined, rest }
  return dividePrice(row, { bought: toPart(boughtNeeds, subtractAmounts(getTotal(row), amounts)), rest }, seen)
}
