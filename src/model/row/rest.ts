// Divides a ticked row into what the shopper saw and bought, and the rest that was added since.

import { type Amounts, findRelated, limitAmounts, subtractAmounts } from '../amounts/sums.ts'
import { ONE_PIECE } from '../amounts/units.ts'
import { keepWords } from './dishes.ts'
import { withTotal } from './edit.ts'
import { dividePrice } from './pricing.ts'
import { getQuantity, getTotal, listDishNeeds, listOwnNeeds, type Need, type Row, withAmounts } from './row.ts'

/** Returns what a row has beyond an earlier state. A quantity that was only put into another unit is not an increase. */
export function listIncreases(seen: Row, row: Row): Amounts {
  const [earlier, quantity, total] = [getQuantity(seen), getQuantity(row), getTotal(row)]
  const hasOtherUnit =
    earlier && quantity && !findRelated(total, earlier.unit) && !findRelated(getTotal(seen), quantity.unit)
  // A shopper who saw no amount has bought one piece.
  const known = !earlier && quantity?.unit === '' ? [ONE_PIECE] : []
  return subtractAmounts(subtractAmounts(total.slice(hasOtherUnit ? 1 : 0), getTotal(seen)), known)
}

/** The rest is that of the latest dishes whose amounts it covers, then the household's, and then that of other dishes. */
export function splitOffRest(row: Row, amounts: Amounts, seen?: Row): Record<'bought' | 'rest', Row> {
  let remaining = amounts
  const taken = new Map<Need, Amounts>()
  function take(need: Need): void {
    const part = limitAmounts(remaining, need.amounts)
    if (part.length === 0 || taken.has(need)) return
    taken.set(need, part)
    remaining = subtractAmounts(remaining, part)
  }
  const dishes = listDishNeeds(row).reverse()
  for (const need of dishes) if (subtractAmounts(need.amounts, remaining).length === 0) take(need)
  for (const need of [...listOwnNeeds(row), ...dishes]) take(need)

  const restNeeds = row.needs.flatMap(need => {
    const part = taken.get(need)
    if (!part?.[0]) return []
    const whole = need.dish ? undefined : findRelated(need.amounts, part[0].unit)
    return { ...withAmounts(need, part), wasOpen: undefined, whole }
  })
  if (restNeeds.length === 0) return { bought: row, rest: { needs: [{ amounts }], note: keepWords(row, []) } }
  const boughtNeeds = row.needs.flatMap(need => {
    const left = subtractAmounts(need.amounts, taken.get(need) ?? [])
    return taken.has(need) && left.length === 0 ? [] : withAmounts(need, left)
  })
  const toPart = (needs: Need[], total: Amounts) => withTotal({ ...row, needs, note: keepWords(row, needs) }, total)
  const rest = toPart(restNeeds, amounts)
  // If the rest is everything, the shopper saw the product without an amount.
  const bought = toPart(boughtNeeds[0] ? boughtNeeds : [{ amounts: [] }], subtractAmounts(getTotal(row), amounts))
  return dividePrice(row, { bought, rest }, seen)
}
