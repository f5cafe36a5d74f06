import { isAmbiguous, isQuantity, ONE } from '../../items/quantity.ts'
import type { Decimal, ReadOptions } from '../types.ts'

/** Numbers as spreadsheets of different countries write them. */

/** What stands at the beginning of a cell: `1.234,5`, `1 500`, `0.25`. */
const number = /^\d+(?:[\s'’]\d{3})*(?:[.,]\d+)*/

export const numberIn = (cell: string): string => number.exec(cell)?.[0] ?? ''

/** Which sign is the decimal one, if the number alone says it. */
function decimalOf(text: string): Decimal | undefined {
  const signs = text.match(/[.,]/g) ?? []
  const last = signs.at(-1)
  if (last === undefined || isAmbiguous(text)) return undefined
  const areGroups = signs.length > 1 && signs[0] === last
  return (last === ',') === areGroups ? 'point' : 'comma'
}

/** How a file writes its numbers. */
export interface Notation {
  decimal: Decimal
  /** Who says so: another number of the file, whoever brings it, or nobody. */
  by: 'file' | 'person' | 'guess'
}

const heavy = new Set(['kg', 'l'])
const light = new Set(['g', 'ml'])

/**
 * What a file's numbers have in common. Nobody buys 1500 kg, nor one and a half grams; and a spreadsheet that divides cells by
 * semicolons does so because the comma is in its numbers.
 * @param sign between two cells
 */
export function notationOf(
  amounts: readonly { number: string; unit: string | undefined }[],
  sign: string,
  { decimal: chosen }: ReadOptions
): Notation {
  const clear = new Set(amounts.flatMap(({ number }) => decimalOf(number) ?? []))
  const [only] = clear
  if (only && clear.size === 1) return { decimal: only, by: 'file' }
  if (chosen) return { decimal: chosen, by: 'person' }
  let points = 0
  for (const { number, unit = '' } of amounts) {
    if (!isAmbiguous(number) || !(heavy.has(unit) || light.has(unit))) continue
    points += number.includes('.') === heavy.has(unit) ? 1 : -1
  }
  const isPoint = points === 0 ? sign === ',' : points > 0
  return { decimal: isPoint ? 'point' : 'comma', by: 'guess' }
}

/** Whether the number has the decimal sign that usually goes with this delimiter. */
const isUsual = (text: string, sign: string): boolean =>
  (sign === ';' && text.includes(',')) || (sign === ',' && text.includes('.'))

interface ReadNumber {
  thousandths: number
  isRounded: boolean
  /** The other notation makes another number of it. */
  isOpen: boolean
}

/** Undefined if the number is no valid quantity. */
export function readNumber(text: string, notation: Notation, sign: string): ReadNumber | undefined {
  const isOpen = isAmbiguous(text)
  const decimal = decimalOf(text) ?? notation.decimal
  const plain = text.replace(decimal === 'comma' ? /[.\s'’]/g : /[,\s'’]/g, '').replace(',', '.')
  const exact = Number(plain) * ONE
  const thousandths = Math.round(exact)
  if (!isQuantity(thousandths)) return undefined
  const asUsual = isUsual(text, sign) && (decimal === 'comma') === text.includes(',')
  return {
    thousandths,
    isRounded: Math.abs(exact - thousandths) > 1e-6,
    isOpen: isOpen && !asUsual
  }
}
