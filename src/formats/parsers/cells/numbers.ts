import { hasAmbiguousDecimalSeparator, isValidQuantity, QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import type { DecimalSeparator, ImportParseOptions } from '../../types.ts'

/** Parses numbers in the notations that spreadsheets use in different locales. */

/** Matches the number at the start of a cell: `1.234,5`, `1 500`, `0.25`. */
const LEADING_NUMBER = /^\d+(?:[\s'’]\d{3})*(?:[.,]\d+)*/

export const extractLeadingNumber = (cell: string): string => LEADING_NUMBER.exec(cell)?.[0] ?? ''

/** Returns the decimal separator if the number alone determines it. */
export function detectDecimalSeparator(text: string): DecimalSeparator | undefined {
  const separators = text.match(/[.,]/g) ?? []
  const last = separators.at(-1)
  if (last === undefined || hasAmbiguousDecimalSeparator(text)) return undefined
  const isGrouping = separators.length > 1 && separators[0] === last
  return (last === ',') === isGrouping ? 'point' : 'comma'
}

/** The decimal separator of an imported file, and how it was determined. */
export interface DecimalNotation {
  decimal: DecimalSeparator
  /** Where the separator comes from: an unambiguous number in the file, the user's choice, or a heuristic. */
  source: 'file' | 'user' | 'guess'
  /** The character between cells. */
  delimiter: string
}

const LARGE_UNITS = new Set(['kg', 'l'])
const SMALL_UNITS = new Set(['g', 'ml'])

/**
 * Determines a file's decimal separator from its numbers. Ambiguous ones are judged by their unit, since 1500 kg and
 * 1.5 g are unlikely, and then by the delimiter, since spreadsheets use semicolons where the comma is the decimal
 * separator.
 */
export function detectDecimalNotation(
  amounts: readonly { number: string; unit: string | undefined }[],
  delimiter: string,
  { decimal: chosen }: ImportParseOptions
): DecimalNotation {
  const detected = new Set(amounts.flatMap(({ number }) => detectDecimalSeparator(number) ?? []))
  const [only] = detected
  if (only && detected.size === 1) return { decimal: only, source: 'file', delimiter }
  if (chosen) return { decimal: chosen, source: 'user', delimiter }
  let pointVotes = 0
  for (const { number, unit = '' } of amounts) {
    if (!hasAmbiguousDecimalSeparator(number) || !(LARGE_UNITS.has(unit) || SMALL_UNITS.has(unit))) continue
    pointVotes += number.includes('.') === LARGE_UNITS.has(unit) ? 1 : -1
  }
  const isPoint = pointVotes === 0 ? delimiter === ',' : pointVotes > 0
  return { decimal: isPoint ? 'point' : 'comma', source: 'guess', delimiter }
}

/** Returns whether the number has the decimal separator that usually goes with this delimiter. */
const hasUsualSeparator = (text: string, delimiter: string): boolean =>
  (delimiter === ';' && text.includes(',')) || (delimiter === ',' && text.includes('.'))

export interface ParsedNumber {
  thousandths: number
  warning?: 'file.rounded' | 'file.thousands' | 'file.quantity' | undefined
  /** Set if the other decimal notation would give a different number. */
  isAmbiguous?: boolean
}

/** Parses a spreadsheet number into thousandths. Returns undefined if it is not a valid quantity. */
export function parseQuantityCell(text: string, notation: DecimalNotation): ParsedNumber | undefined {
  const decimal = detectDecimalSeparator(text) ?? notation.decimal
  const normalized = text.replace(decimal === 'comma' ? /[.\s'’]/g : /[,\s'’]/g, '').replace(',', '.')
  const exact = Number(normalized) * QUANTITY_SCALE
  const thousandths = Math.round(exact)
  if (!isValidQuantity(thousandths)) return undefined
  const isUsual = hasUsualSeparator(text, notation.delimiter) && (decimal === 'comma') === text.includes(',')
  const isAmbiguous = hasAmbiguousDecimalSeparator(text) && !isUsual && notation.source !== 'file'
  if (Math.abs(exact - thousandths) > 1e-6) return { thousandths, warning: 'file.rounded' }
  return {
    thousandths,
    isAmbiguous,
    warning: isAmbiguous && notation.source === 'guess' ? 'file.thousands' : undefined
  }
}
