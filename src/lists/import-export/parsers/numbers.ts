import { isAmbiguousNumber, isValidQuantity, QUANTITY_SCALE } from '../../items/quantity.ts'
import type { DecimalSeparator, ImportOptions } from '../types.ts'

/** Numbers as spreadsheets of different countries write them. */

/** What stands at the beginning of a cell: `1.234,5`, `1 500`, `0.25`. */
const LEADING_NUMBER = /^\d+(?:[\s'’]\d{3})*(?:[.,]\d+)*/

export const extractLeadingNumber = (cell: string): string => LEADING_NUMBER.exec(cell)?.[0] ?? ''

/** Which sign is the decimal one, if the number alone says it. */
function detectDecimalSeparator(text: string): DecimalSeparator | undefined {
  const separators = text.match(/[.,]/g) ?? []
  const last = separators.at(-1)
  if (last === undefined || isAmbiguousNumber(text)) return undefined
  const isGrouping = separators.length > 1 && separators[0] === last
  return (last === ',') === isGrouping ? 'point' : 'comma'
}

/** How a file writes its numbers. */
export interface NumberNotation {
  decimal: DecimalSeparator
  /** Who says so: another number of the file, whoever brings it, or nobody. */
  source: 'file' | 'person' | 'guess'
}

const LARGE_UNITS = new Set(['kg', 'l'])
const SMALL_UNITS = new Set(['g', 'ml'])

/**
 * What a file's numbers have in common. Nobody buys 1500 kg, nor one and a half grams; and a spreadsheet that divides cells by
 * semicolons does so because the comma is in its numbers.
 * @param sign between two cells
 */
export function detectNumberNotation(
  amounts: readonly { number: string; unit: string | undefined }[],
  delimiter: string,
  { decimal: chosen }: ImportOptions
): NumberNotation {
  const detected = new Set(amounts.flatMap(({ number }) => detectDecimalSeparator(number) ?? []))
  const [only] = detected
  if (only && detected.size === 1) return { decimal: only, source: 'file' }
  if (chosen) return { decimal: chosen, source: 'person' }
  let pointVotes = 0
  for (const { number, unit = '' } of amounts) {
    if (!isAmbiguousNumber(number) || !(LARGE_UNITS.has(unit) || SMALL_UNITS.has(unit))) continue
    pointVotes += number.includes('.') === LARGE_UNITS.has(unit) ? 1 : -1
  }
  const isPoint = pointVotes === 0 ? delimiter === ',' : pointVotes > 0
  return { decimal: isPoint ? 'point' : 'comma', source: 'guess' }
}

/** Whether the number has the decimal sign that usually goes with this delimiter. */
const hasUsualSeparator = (text: string, delimiter: string): boolean =>
  (delimiter === ';' && text.includes(',')) || (delimiter === ',' && text.includes('.'))

interface ParsedNumber {
  thousandths: number
  isRounded: boolean
  /** The other notation makes another number of it. */
  isAmbiguous: boolean
}

/** Undefined if the number is no valid quantity. */
export function parseCellNumber(text: string, notation: NumberNotation, delimiter: string): ParsedNumber | undefined {
  const isAmbiguousText = isAmbiguousNumber(text)
  const decimal = detectDecimalSeparator(text) ?? notation.decimal
  const normalised = text.replace(decimal === 'comma' ? /[.\s'’]/g : /[,\s'’]/g, '').replace(',', '.')
  const exact = Number(normalised) * QUANTITY_SCALE
  const thousandths = Math.round(exact)
  if (!isValidQuantity(thousandths)) return undefined
  const isUsual = hasUsualSeparator(text, delimiter) && (decimal === 'comma') === text.includes(',')
  return {
    thousandths,
    isRounded: Math.abs(exact - thousandths) > 1e-6,
    isAmbiguous: isAmbiguousText && !isUsual
  }
}
