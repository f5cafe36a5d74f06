/**
 * A recipe may state an amount twice: `2 onions (300 g)`. The second one is a line of the item's note, `≈ 300 g`. The
 * format is stored, so it must not change.
 */

import type { Language } from '../../i18n/languages.ts'
import {
  formatQuantityWithUnit,
  inflectUnit,
  isValidQuantity,
  parseQuantityToThousandths,
  QUANTITY_SCALE
} from './quantity.ts'
import { type Amount, addAmounts, areUnitsRelated, convertQuantity } from './units.ts'

const LINE = /^≈ ((?:0|[1-9]\d*)(?:[.,]\d*[1-9])?) (.{1,12})$\n?/mu

export function readRestatedAmount(note: string): Amount | undefined {
  const [, number, unit = ''] = LINE.exec(note) ?? []
  const thousandths = number && parseQuantityToThousandths(number)
  return thousandths ? { thousandths, unit } : undefined
}

export const removeRestatedAmount = (note: string): string =>
  readRestatedAmount(note) ? note.replace(LINE, '').trim() : note

export function appendRestatedAmount(note: string, amount: Amount | undefined, language: Language): string {
  if (!amount || !isValidQuantity(amount.thousandths)) return note
  return `${note}\n≈ ${formatQuantityWithUnit(amount.thousandths, amount.unit, language)}`.trim()
}

/** Restates a new amount in the proportion of these pairs. Undefined if none is in a related unit. */
export function restateAmount(
  amount: Amount,
  pairs: readonly Record<'amount' | 'restated', Amount>[]
): Amount | undefined {
  let [covered, sum]: [number, Amount | undefined] = [0, undefined]
  for (const pair of pairs) {
    const share = convertQuantity(pair.amount.thousandths, pair.amount.unit, amount.unit)
    if (!share || (sum && !areUnitsRelated(sum.unit, pair.restated.unit))) continue
    sum = sum ? addAmounts(sum, pair.restated) : pair.restated
    covered += share
  }
  if (!sum || covered === amount.thousandths) return sum
  const exact = (sum.thousandths * amount.thousandths) / covered
  const step = exact >= 20 * QUANTITY_SCALE ? QUANTITY_SCALE : 10
  const thousandths = Math.round(exact / step) * step
  return { thousandths, unit: inflectUnit(thousandths, sum.unit) }
}
