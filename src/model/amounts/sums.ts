// Arithmetic on lists of amounts. A list has one amount for each group of related units, such as 200 g and 3 tbsp.

import type { Language } from '../../i18n/languages.ts'
import { truncate } from '../../shared/text.ts'
import { formatAmountLabel, inflectUnit, QUANTITY_SCALE, toUnitComparisonKey } from './quantity.ts'
import {
  type Amount,
  addAmounts,
  areUnitsRelated,
  convertQuantity,
  subtractAmount,
  toRelatedUnitsKey
} from './units.ts'

export type Amounts = readonly Amount[]

/** Each sum of two units may have been rounded by half a thousandth. */
const ROUNDING_TOLERANCE = 2
/** A message has to fit into a cookie. */
const MAX_MESSAGE_LENGTH = 60

export const isSameAmount = (a: Amount, b: Amount | undefined): boolean =>
  a.thousandths === b?.thousandths && toUnitComparisonKey(a.unit) === toUnitComparisonKey(b.unit)

export const areSameAmounts = (a: Amounts, b: Amounts): boolean =>
  a.length === b.length && a.every((amount, index) => isSameAmount(amount, b[index]))

export const findRelated = (amounts: Amounts, unit: string): Amount | undefined =>
  amounts.find(amount => areUnitsRelated(amount.unit, unit))

/** Returns how many times `size` goes into the related amount; 0 if there is none. */
export function divideAmounts(amounts: Amounts, size: Amount): number {
  const { thousandths = 0, unit = size.unit } = findRelated(amounts, size.unit) ?? {}
  return (convertQuantity(thousandths, unit, size.unit) as number) / size.thousandths
}

/** Adds up the amounts whose units are related, in the order of their first ones. */
export function sumAmounts(amounts: Amounts): Amount[] {
  const sums = new Map<string, Amount>()
  for (const amount of amounts) {
    const group = toRelatedUnitsKey(amount.unit)
    const sum = sums.get(group)
    sums.set(group, sum ? addAmounts(sum, amount) : amount)
  }
  return [...sums.values()]
}

const exceeds = (a: Amount, b: Amount): boolean =>
  a.thousandths - (convertQuantity(b.thousandths, b.unit, a.unit) as number) >=
  (a.unit === b.unit ? 1 : ROUNDING_TOLERANCE)

/** Returns what `amounts` has beyond `other`. */
export const subtractAmounts = (amounts: Amounts, other: Amounts): Amount[] =>
  amounts.flatMap(amount => {
    const related = findRelated(other, amount.unit)
    if (!related) return amount
    return exceeds(amount, related) ? subtractAmount(amount, related) : []
  })

/** Returns the smaller of each pair of related amounts. */
export const limitAmounts = (amounts: Amounts, limits: Amounts): Amount[] =>
  amounts.flatMap(amount => {
    const limit = findRelated(limits, amount.unit)
    if (!limit) return []
    return exceeds(amount, limit) ? limit : amount
  })

/** Moves the amount that is related to `first` to the front. */
export function leadWith(amounts: Amounts, first: Amount | undefined): Amounts {
  const lead = first && findRelated(amounts, first.unit)
  return lead ? [lead, ...amounts.filter(amount => amount !== lead)] : amounts
}

/** Restates an amount in the proportion in which these are restated. Undefined if none is in a related unit. */
export function restateAmount(
  amount: Amount | undefined,
  examples: readonly { amounts: Amounts; restated?: Amount | undefined }[]
): Amount | undefined {
  let [covered, sum]: [number, Amount | undefined] = [0, undefined]
  for (const { amounts, restated } of examples) {
    const share = amount && restated ? divideAmounts(amounts.slice(0, 1), amount) : 0
    if (!share || !restated || (sum && !areUnitsRelated(sum.unit, restated.unit))) continue
    sum = sum ? addAmounts(sum, restated) : restated
    covered += share
  }
  if (!sum || Math.abs(covered - 1) < 1e-9) return sum
  const exact = sum.thousandths / covered
  const step = exact >= 20 * QUANTITY_SCALE ? QUANTITY_SCALE : 10
  const thousandths = Math.round(exact / step) * step
  return { thousandths, unit: inflectUnit(thousandths, sum.unit) }
}

/** Formats amounts for a message: `200 g + 3 tbsp`. */
export function formatAmounts(amounts: Amounts, language: Language): string {
  const texts = amounts.map(({ thousandths, unit }) => formatAmountLabel(thousandths, unit, language))
  return truncate(texts.join(' + '), MAX_MESSAGE_LENGTH)
}
