import { parseUnitField, QUANTITY_SCALE } from '../../items/quantity.ts'
import { parseBareAmount } from '../../quick-entry/amount.ts'
import { MAX_LINE_LENGTH } from '../../quick-entry/entries.ts'
import { parseItemLine } from '../../quick-entry/line.ts'
import type { ItemData } from '../types.ts'
import { extractLeadingNumber, type NumberNotation, parseCellNumber } from './numbers.ts'
import type { CellGetter } from './table.ts'

/** A quantity and its unit, each of which may be in the other's cell, or with the name. */

/** The number of a row as it is written, and its unit; undefined where it has one that no item can have. */
export function splitQuantityCells(getCell: CellGetter): { number: string; unit: string | undefined } {
  const text = getCell('quantity')
  const number = extractLeadingNumber(text)
  const suffix = text.slice(number.length).trim()
  // `2 a 3`.
  return { number, unit: /\d/.test(suffix) ? undefined : parseUnitField(suffix || getCell('unit')).value }
}

type RowAmount = Pick<ItemData, 'type' | 'thousandths' | 'unit' | 'shop' | 'done'> & {
  /** The warning to show for this row. */
  warning?: 'file.rounded' | 'file.thousands' | 'file.quantity'
  /** The other notation makes another number of it. */
  isAmbiguous?: boolean
  /** Columns of which nothing was read. */
  unusedColumns: readonly ('quantity' | 'unit')[]
}

/** Reports the unit column as unread if it disagrees with the unit beside the number. */
const findUnusedUnitColumn = (getCell: CellGetter, unit: string): 'unit'[] =>
  parseUnitField(getCell('unit') || unit).value === unit ? [] : ['unit']

export function parseRowAmount(getCell: CellGetter, notation: NumberNotation, delimiter: string): RowAmount {
  const defaults = { type: getCell('name'), thousandths: QUANTITY_SCALE, unit: '', shop: '', done: false }
  if (getCell('quantity') === '') return parseAmountInName(getCell, defaults)
  const { number, unit } = splitQuantityCells(getCell)
  const parsed = number === '' || unit === undefined ? undefined : parseCellNumber(number, notation, delimiter)
  if (parsed && unit !== undefined) {
    const { thousandths, isAmbiguous, isRounded } = parsed
    const isUnresolved = isAmbiguous && notation.source !== 'file'
    const warning = isRounded
      ? 'file.rounded'
      : isUnresolved && notation.source === 'guess'
        ? 'file.thousands'
        : undefined
    return {
      ...defaults,
      thousandths,
      unit,
      isAmbiguous: isUnresolved,
      ...(warning && { warning }),
      unusedColumns: findUnusedUnitColumn(getCell, unit)
    }
  }
  // `½`, `meia dúzia`, `2 x`.
  const combined = parseBareAmount(`${getCell('quantity')} ${getCell('unit')}`.trim())
  const amount = combined ?? parseBareAmount(getCell('quantity'))
  if (!amount) return { ...defaults, warning: 'file.quantity', unusedColumns: ['quantity', 'unit'] }
  return { ...defaults, ...amount, unusedColumns: combined ? [] : findUnusedUnitColumn(getCell, amount.unit) }
}

/** `2 kg batatas` in the column of names, as one writes it into the field. */
function parseAmountInName(getCell: CellGetter, defaults: Omit<RowAmount, 'unusedColumns'>): RowAmount {
  const { value } = defaults.type.length > MAX_LINE_LENGTH ? {} : parseItemLine(defaults.type)
  const unit = parseUnitField(getCell('unit')).value
  const parsed = value ? { type: value.name, thousandths: value.thousandths, shop: value.shop, done: value.done } : {}
  const itemUnit = value?.explicit.unit || unit === undefined ? (value?.unit ?? '') : unit
  return { ...defaults, ...parsed, unit: itemUnit, unusedColumns: findUnusedUnitColumn(getCell, itemUnit) }
}
