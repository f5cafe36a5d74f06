// All amounts of a row as one value. It is stored as the row's quantity and unit, and as lines of its note.

import type { Language } from '../../i18n/languages.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { MAX_FURTHER_AMOUNTS, MAX_NOTE_LENGTH } from '../limits.ts'
import { isCountedByRecipe } from '../recipes/marks.ts'
import {
  type AmountWithNote,
  appendFurtherAmounts,
  listAmounts,
  readFurtherAmounts,
  removeFurtherAmounts,
  sumByUnitGroup
} from './further-amounts.ts'
import { isValidQuantity } from './quantity.ts'
import { appendRestatedAmount, readRestatedAmount, removeRestatedAmount, restateAmount } from './restated-amount.ts'
import { type Amount, areUnitsRelated, convertQuantity, isOnePiece, ONE_PIECE, subtractAmount } from './units.ts'

export interface RowAmounts {
  /** One amount for each group of related units. Empty if nobody has stated any. */
  parts: readonly Amount[]
  /** The first part in another unit, as a recipe gave it. */
  restated?: Amount | undefined
}

export interface StoredAmounts extends AmountWithNote {
  /** What a quantity of 1 without a unit means: `stated` or `none`. Empty if nothing was recorded. */
  amountFact?: string
  recipes?: string
}

export const NO_AMOUNTS: RowAmounts = { parts: [] }

/** Each sum of two units may have been rounded by half a thousandth. */
const ROUNDING_TOLERANCE = 2

/** Returns false if a row's quantity is the 1 that stands for no amount. */
export function isQuantityStated(row: StoredAmounts): boolean {
  const { amountFact, note, recipes } = row
  if (!isOnePiece(row) || amountFact) return !isOnePiece(row) || amountFact === 'stated'
  return isCountedByRecipe(recipes) || readFurtherAmounts(note).length > 0 || readRestatedAmount(note) !== undefined
}

export const toAmountFact = (amount: Amount, isStated: boolean): string =>
  isOnePiece(amount) ? (isStated ? 'stated' : 'none') : ''

export const removeAmountLines = (note: string): string => removeRestatedAmount(removeFurtherAmounts(note))

/** Sums amounts. Those that have a restated amount give the proportion for that of the sum. */
function toSum(amounts: readonly Amount[], sources: readonly RowAmounts[]): RowAmounts {
  const parts = [...sumByUnitGroup(amounts).values()]
  const pairs = sources.flatMap(({ parts: [amount], restated }) => (amount && restated ? { amount, restated } : []))
  return { parts, restated: parts[0] && restateAmount(parts[0], pairs) }
}

export function parseRowAmounts(row: StoredAmounts): RowAmounts {
  if (!isQuantityStated(row)) return toSum(readFurtherAmounts(row.note), [])
  const written = { parts: listAmounts(row), restated: readRestatedAmount(row.note) }
  const sum = toSum(written.parts, [written])
  return sum.parts[0] === written.parts[0] ? { ...sum, restated: written.restated } : sum
}

/**
 * Returns the stored form, or undefined if the note has no room for it. The quantity may exceed the maximum.
 * @param isOpenEnded keeps the quantity for a need without an amount, so that all parts go into the note
 */
export function formatRowAmounts(
  { parts, restated }: RowAmounts,
  words: string,
  language: Language,
  isOpenEnded = false
): (AmountWithNote & { amountFact: string }) | undefined {
  const isStated = !isOpenEnded && parts.length > 0
  const [amount = ONE_PIECE, ...further] = isStated ? parts : [ONE_PIECE, ...parts]
  const lines = appendRestatedAmount(words, isStated ? restated : undefined, language)
  const note = appendFurtherAmounts(lines, further, language)
  const fits = further.length <= MAX_FURTHER_AMOUNTS && further.every(({ thousandths }) => isValidQuantity(thousandths))
  if (!fits || hasMoreCodePointsThan(note, MAX_NOTE_LENGTH)) return undefined
  return { thousandths: amount.thousandths, unit: amount.unit, note, amountFact: toAmountFact(amount, isStated) }
}

export const findPart = ({ parts }: RowAmounts, unit: string): Amount | undefined =>
  parts.find(part => areUnitsRelated(part.unit, unit))

/** Moves the part that is related to this unit to the front. */
export function withFirstPart(amounts: RowAmounts, unit: string): RowAmounts {
  const first = findPart(amounts, unit)
  if (!first || first === amounts.parts[0]) return amounts
  return { parts: [first, ...amounts.parts.filter(part => part !== first)] }
}

export const addRowAmounts = (...summands: RowAmounts[]): RowAmounts =>
  toSum(
    summands.flatMap(({ parts }) => parts),
    summands
  )

/** Returns how many thousandths of its own unit a part has beyond the related one of `other`. */
function getExcess(part: Amount, other: RowAmounts): number {
  const { thousandths, unit } = findPart(other, part.unit) ?? { ...part, thousandths: 0 }
  const excess = part.thousandths - (convertQuantity(thousandths, unit, part.unit) as number)
  return thousandths > 0 && Math.abs(excess) < ROUNDING_TOLERANCE ? 0 : excess
}

/** A part that `b` exceeds becomes nothing. */
export function subtractRowAmounts(a: RowAmounts, b: RowAmounts): RowAmounts {
  const remainders = a.parts.flatMap(part => {
    const subtrahend = findPart(b, part.unit)
    if (!subtrahend) return part
    return getExcess(part, b) > 0 ? subtractAmount(part, subtrahend) : []
  })
  return toSum(remainders, [a])
}

export const coversRowAmounts = (a: RowAmounts, b: RowAmounts): boolean =>
  b.parts.every(({ unit }) => {
    const part = findPart(a, unit)
    return part !== undefined && getExcess(part, b) >= 0
  })

/** Replaces each part. The restated amount follows the first in proportion. */
export const scaleRowAmounts = (amounts: RowAmounts, scale: (part: Amount) => Amount): RowAmounts =>
  toSum(amounts.parts.map(scale), [amounts])
