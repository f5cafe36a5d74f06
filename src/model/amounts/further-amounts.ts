/**
 * A row has one amount. Those that do not add up with it are lines of its note, such as `+ 3 tbsp`. The format is
 * stored, so it must not change.
 */

import type { Language } from '../../i18n/languages.ts'
import { memoize } from '../../shared/memoize.ts'
import { truncate } from '../../shared/text.ts'
import { MAX_FURTHER_AMOUNTS } from '../limits.ts'
import {
  formatQuantity,
  formatQuantityWithUnit,
  hasUnitForms,
  inflectUnit,
  parseQuantityToThousandths
} from './quantity.ts'
import { type Amount, addAmounts, convertQuantity, findDimension, isOnePiece, toRelatedUnitsKey } from './units.ts'

export type AmountWithNote = Amount & { note: string }

/** A message has to fit into a cookie. */
const MAX_MESSAGE_LENGTH = 60

const LINE = /^\+ ((?:0|[1-9]\d*)(?:[.,]\d*[1-9])?)(?: (× )?(.{1,12}))?$/u

/** Any other unit follows a `×`, so that a user's `+ 1 spare` is not taken for an amount. */
const isCommonUnit = (unit: string): boolean => findDimension(unit) !== undefined || hasUnitForms(unit)

function parseLine(line: string): Amount | undefined {
  const [, number, sign, unit = ''] = LINE.exec(line) ?? []
  const thousandths = number && parseQuantityToThousandths(number)
  return thousandths && (sign || isCommonUnit(unit)) ? { thousandths, unit } : undefined
}

const formatLine = ({ thousandths, unit }: Amount, language: Language): string =>
  isCommonUnit(unit)
    ? `+ ${formatQuantityWithUnit(thousandths, unit, language)}`
    : `+ ${formatQuantity(thousandths, language)} × ${unit}`

/** Splits a note into the user's words and its further amounts. A merge reads the same note many times. */
const splitNote = memoize(note => {
  const lines = note.split('\n')
  const indexes = lines.flatMap((line, index) => (LINE.test(line) ? index : [])).slice(-MAX_FURTHER_AMOUNTS)
  const amounts = lines.map((line, index) => (indexes.includes(index) ? parseLine(line) : undefined))
  const words = lines.filter((_, index) => !amounts[index])
  return { words: words.join('\n').trim(), amounts: amounts.flatMap(amount => amount ?? []) }
}, 1000)

export const readFurtherAmounts = (note: string): readonly Amount[] => splitNote(note).amounts

export const removeFurtherAmounts = (note: string): string => splitNote(note).words

export const appendFurtherAmounts = (note: string, amounts: readonly Amount[], language: Language): string =>
  [note, ...amounts.map(amount => formatLine(amount, language))].filter(Boolean).join('\n')

/** Returns a row's own amount, and then its further ones. */
export const listAmounts = ({ thousandths, unit, note }: AmountWithNote): Amount[] => [
  { thousandths, unit },
  ...readFurtherAmounts(note)
]

/** Adds up the amounts whose units are related, in the order of their first ones. */
export function sumByUnitGroup(amounts: readonly Amount[]): Map<string, Amount> {
  const sums = new Map<string, Amount>()
  for (const amount of amounts) {
    const group = toRelatedUnitsKey(amount.unit)
    const sum = sums.get(group)
    sums.set(group, sum ? addAmounts(sum, amount) : amount)
  }
  return sums
}

/** Returns by how much each of a row's amounts has gone up. An amount that was restated in another unit has not. */
export function listIncreases(before: AmountWithNote, after: AmountWithNote): Amount[] {
  const earlier = sumByUnitGroup(listAmounts(before))
  const later = sumByUnitGroup(listAmounts(after))
  const hasLostUnit = !isOnePiece(before) && !later.has(toRelatedUnitsKey(before.unit))
  return Array.from(later).flatMap(([group, { thousandths, unit }], index) => {
    const seen = earlier.get(group)
    const known = seen && convertQuantity(seen.thousandths, seen.unit, unit)
    const isRestated = index === 0 && known === undefined && hasLostUnit
    const increase = Math.round(thousandths - (known ?? 0))
    return increase > 0 && !isRestated ? { thousandths: increase, unit: inflectUnit(increase, unit) } : []
  })
}

/** Formats amounts for a message: `200 g + 3 tbsp`. */
export function formatAmounts(amounts: readonly Amount[], language: Language): string {
  const texts = amounts.map(({ thousandths, unit }) => formatQuantityWithUnit(thousandths, unit, language))
  return truncate(texts.join(' + '), MAX_MESSAGE_LENGTH)
}
