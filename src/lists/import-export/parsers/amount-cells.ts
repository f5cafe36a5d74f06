import { findStandardUnit, inflectUnit, MAX_UNIT_LENGTH, parseUnitField, QUANTITY_SCALE } from '../../items/quantity.ts'
import { parseAmountOnlyText } from '../../quick-entry/amount.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../quick-entry/entries.ts'
import { type ParsedQuickEntryItem, parseItemLine } from '../../quick-entry/line.ts'
import { UNITS_ONLY_BEFORE_NAME } from '../../quick-entry/words.ts'
import type { ImportExportItem } from '../types.ts'
import { type DecimalNotation, extractLeadingNumber, parseQuantityCell } from './numbers.ts'
import type { ImportRowCellGetter } from './table-types.ts'

/** Parses a row's quantity and unit. The unit may be in the quantity cell, and both may be in the name cell. */

/** Returns whether a text is a known unit: `kg`, `oz`, or one with a known plural, such as `lata`. */
export const isUnitWord = (text: string): boolean =>
  text !== '' &&
  text.length <= MAX_UNIT_LENGTH &&
  (findStandardUnit(text) !== undefined ||
    UNITS_ONLY_BEFORE_NAME.includes(text.toLowerCase()) ||
    inflectUnit(QUANTITY_SCALE, text) !== inflectUnit(2 * QUANTITY_SCALE, text))

/** Splits a row's quantity into the number as written and its unit. The unit is undefined if it is invalid. */
export function splitRowQuantityAndUnit(getCell: ImportRowCellGetter): { number: string; unit: string | undefined } {
  const text = getCell('quantity')
  const number = extractLeadingNumber(text)
  const suffix = text.slice(number.length).trim()
  // A second number, as in the range `2 a 3`, is not a unit.
  return { number, unit: /\d/.test(suffix) ? undefined : parseUnitField(suffix || getCell('unit')).value }
}

type RowAmount = Pick<ImportExportItem, 'name' | 'thousandths' | 'unit' | 'shop' | 'note' | 'done'> & {
  /** The name cell as a typed line, if it was read as one. */
  nameAsLine?: ParsedQuickEntryItem | undefined
  /** The warning to show for this row. */
  warning?: 'file.rounded' | 'file.thousands' | 'file.quantity'
  /** Set if the other decimal notation would give a different quantity. */
  isAmbiguous?: boolean
  /** Columns whose content was not used. */
  unusedColumns: readonly ('quantity' | 'unit')[]
}

/** Reports the unit column as unused if it disagrees with the unit next to the number. */
const findUnusedUnitColumn = (getCell: ImportRowCellGetter, unit: string): 'unit'[] =>
  parseUnitField(getCell('unit') || unit).value === unit ? [] : ['unit']

type PricePredicate = (item: ParsedQuickEntryItem) => boolean

/** Parses an item's name as a typed line. A price that the caller does not accept stays in the name. */
export function parseNameAsLine(name: string, acceptsPrice: PricePredicate): ParsedQuickEntryItem | undefined {
  if (name.length > MAX_QUICK_ENTRY_LINE_LENGTH) return undefined
  const { value } = parseItemLine(name)
  return value?.price === undefined || acceptsPrice(value) ? value : parseItemLine(name, { readsPrices: false }).value
}

export function parseImportRowAmount(
  getCell: ImportRowCellGetter,
  notation: DecimalNotation,
  delimiter: string,
  acceptsPrice: PricePredicate
): RowAmount {
  const defaults = { name: getCell('name'), thousandths: QUANTITY_SCALE, unit: '', shop: '', note: '', done: false }
  if (getCell('quantity') === '') return parseAmountInName(getCell, defaults, acceptsPrice)
  const { number, unit } = splitRowQuantityAndUnit(getCell)
  const parsed = number === '' || unit === undefined ? undefined : parseQuantityCell(number, notation, delimiter)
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
  // Fall back to the quick-entry parser for amounts such as `½`, `meia dúzia` and `2 x`.
  const combined = parseAmountOnlyText(`${getCell('quantity')} ${getCell('unit')}`.trim())
  const amount = combined ?? parseAmountOnlyText(getCell('quantity'))
  if (!amount) return { ...defaults, warning: 'file.quantity', unusedColumns: ['quantity', 'unit'] }
  return { ...defaults, ...amount, unusedColumns: combined ? [] : findUnusedUnitColumn(getCell, amount.unit) }
}

/** Parses a name cell that holds quick-entry text, such as `2 kg batatas`. */
function parseAmountInName(
  getCell: ImportRowCellGetter,
  defaults: Omit<RowAmount, 'unusedColumns'>,
  acceptsPrice: PricePredicate
): RowAmount {
  const unit = parseUnitField(getCell('unit')).value
  // The price refers to the name's own unit, which the unit column must not replace.
  const value = parseNameAsLine(defaults.name, item => (item.explicit.unit || !unit) && acceptsPrice(item))
  const parsed = value ? { name: value.name, thousandths: value.thousandths, shop: value.shop, done: value.done } : {}
  const itemUnit = value?.explicit.unit || unit === undefined ? (value?.unit ?? '') : unit
  return {
    ...defaults,
    ...parsed,
    note: value?.note ?? '',
    nameAsLine: value,
    unit: itemUnit,
    unusedColumns: findUnusedUnitColumn(getCell, itemUnit)
  }
}
