// Divides a row into the part that a user saw, and the rest that was added since.

import {
  type Amounts,
  areSameAmounts,
  findRelated,
  limitAmounts,
  subtractAmounts,
  sumAmounts
} from '../amounts/sums.ts'
import { ONE_PIECE } from '../amounts/units.ts'
import { keepWords } from './dishes.ts'
import { withTotal } from './edit.ts'
import { dividePrice } from './pricing.ts'
import {
  getQuantity,
  getShownTotal,
  getTotal,
  hasOpenNeed,
  isOpenNeed,
  listDishNeeds,
  listOwnNeeds,
  type Need,
  type Row,
  sumNeeds,
  withAmounts
} from './row.ts'

export interface DividedRow {
  covered: Row
  /** Undefined if all of the row is covered. */
  rest?: Row | undefined
}

const isSameParty = ({ dish: a }: Need, { dish: b }: Need): boolean =>
  a && b ? a.title === b.title || (a.id !== undefined && a.id === b.id) : a === b

/** Returns a need's amounts beyond those that its party had earlier. No amount counts as one piece. */
function listNewAmounts(need: Need, seen: Row): Amounts {
  const earlier = seen.needs.filter(other => isSameParty(need, other))
  return subtractAmounts(
    need.amounts,
    sumAmounts([...sumNeeds(earlier), ...(earlier.some(isOpenNeed) ? [ONE_PIECE] : [])])
  )
}

/** Whether a row's quantity was put into a unit that cannot be compared with the earlier one: `2 apples`, `2 kg apples`. */
export function hasOtherUnit(seen: Row, row: Row): boolean {
  const [earlier, quantity] = [getQuantity(seen), getQuantity(row)]
  if (!earlier || !quantity) return false
  return !findRelated(getTotal(row), earlier.unit) && !findRelated(getTotal(seen), quantity.unit)
}

/** Returns what a row has beyond an earlier state. A quantity that was only put into another unit is not an increase. */
function listIncreases(seen: Row, row: Row): Amounts {
  const [earlier, quantity, total] = [getQuantity(seen), getQuantity(row), getTotal(row)]
  // A shopper who saw no amount has bought one piece.
  const known = !earlier && quantity?.unit === '' ? [ONE_PIECE] : []
  // One who saw a dish's quarter has bought a whole piece, which may cover what was added since.
  const shown = getShownTotal(seen)
  const uncovered = total
    .slice(hasOtherUnit(seen, row) ? 1 : 0)
    .filter(amount => subtractAmounts([amount], shown).length > 0)
  return subtractAmounts(subtractAmounts(uncovered, getTotal(seen)), known)
}

/**
 * Takes amounts off a row. They come from the needs that have grown since `seen`, then from the latest dishes that they
 * cover, then from the household, and then from other dishes.
 * @param unseen the needs without an amount that belong to the rest
 */
export function splitOffRest(
  row: Row,
  amounts: Amounts,
  seen?: Row,
  unseen: readonly Need[] = []
): Record<keyof DividedRow, Row> {
  let remaining = amounts
  const taken = new Map<Need, Amounts>(unseen.map(need => [need, []]))
  function take(need: Need, limit = need.amounts): void {
    const earlier = taken.get(need) ?? []
    const part = limitAmounts(remaining, subtractAmounts(limit, earlier))
    if (part.length === 0) return
    taken.set(need, sumAmounts([...earlier, ...part]))
    remaining = subtractAmounts(remaining, part)
  }
  const dishes = listDishNeeds(row).reverse()
  if (seen) for (const need of [...dishes, ...listOwnNeeds(row)]) take(need, listNewAmounts(need, seen))
  for (const need of dishes) if (subtractAmounts(need.amounts, remaining).length === 0) take(need)
  for (const need of [...listOwnNeeds(row), ...dishes]) take(need)

  const restNeeds = row.needs.flatMap(need => {
    const part = taken.get(need)
    if (!part) return []
    const whole = need.dish || !part[0] ? undefined : findRelated(need.amounts, part[0].unit)
    return { ...withAmounts(need, part), wasOpen: undefined, whole }
  })
  if (restNeeds.length === 0) return { covered: row, rest: { needs: [{ amounts }], note: keepWords(row, []) } }
  const coveredNeeds = row.needs.flatMap(need => {
    const left = subtractAmounts(need.amounts, taken.get(need) ?? [])
    return taken.has(need) && left.length === 0 ? [] : withAmounts(need, left)
  })
  const toPart = (needs: Need[], total: Amounts) => withTotal({ ...row, needs, note: keepWords(row, needs) }, total)
  const rest = toPart(restNeeds, amounts)
  // If the rest is everything, the shopper saw the product without an amount.
  const covered = toPart(coveredNeeds[0] ? coveredNeeds : [{ amounts: [] }], subtractAmounts(getTotal(row), amounts))
  return dividePrice(row, { covered, rest }, seen)
}

/**
 * Divides a row by an earlier state of it.
 * @param covers a purchase covers the `amounts` that were seen, whoever needs them now. A deletion covers the `needs`.
 */
export function divideRow(row: Row, seen: Row, covers: 'amounts' | 'needs'): DividedRow {
  const isUnseen = (need: Need) => need.amounts.length === 0 && !seen.needs.some(other => isSameParty(need, other))
  const unseen = row.needs.filter(need => isUnseen(need) && (covers === 'needs' || !need.dish))
  const amounts =
    covers === 'amounts'
      ? listIncreases(seen, row)
      : limitAmounts(sumAmounts(row.needs.flatMap(need => listNewAmounts(need, seen))), getTotal(row))
  return amounts.length + unseen.length === 0 ? { covered: row } : splitOffRest(row, amounts, seen, unseen)
}

/** Returns what is left to buy of a row after these purchases. */
export const subtractPurchases = (row: Row | undefined, purchases: readonly Row[]): Row | undefined =>
  purchases.reduce((left, bought) => left && divideRow(left, bought, 'amounts').rest, row)

export const hasSameAmounts = (a: Row, b: Row): boolean =>
  hasOpenNeed(a) === hasOpenNeed(b) && areSameAmounts(getTotal(a), getTotal(b))
