import { MAX_UNIT_LENGTH, QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { parseAmountText } from '../../../text/amounts/amount.ts'
import { isSizeUnit } from '../../../text/amounts/sizes.ts'
import { getAllUnitWords, parseUnit } from '../../../text/amounts/units.ts'
import { type ParsedQuickEntryItem, parseItemLine } from '../../../text/items/line.ts'
import type { LineParseOptions } from '../../../text/items/line-options.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import { readLine } from '../../../text/reader.ts'
import type { ImportParseOptions } from '../../types.ts'
import { type DecimalNotation, extractLeadingNumber, type ParsedNumber, parseQuantityCell } from './numbers.ts'

/** Reads an item whose name, quantity and unit are apart, in a table's cells or in members of JSON. */

export const isUnitWord = (text: string): boolean =>
  text.length <= MAX_UNIT_LENGTH && getAllUnitWords().has(foldCaseAndAccents(text).replace(/\.$/, ''))

/** Splits a quantity into the number as written and its unit. The unit is undefined if it is invalid. */
export function splitQuantityCell(quantity: string, unit: string): { number: string; unit: string | undefined } {
  const number = extractLeadingNumber(quantity)
  const suffix = quantity.slice(number.length).trim()
  // A second number, as in the range `2 a 3`, is not a unit.
  return { number, unit: /\d/.test(suffix) ? undefined : parseUnit(suffix || unit) }
}

type ItemCells = Record<'name' | 'quantity' | 'unit', string>

interface CellOptions extends Pick<ImportParseOptions, 'expectedCurrency'> {
  notation: DecimalNotation
  /** Set if another cell has a price. One in the name then stays there. */
  hasPrice: boolean
}

interface CellReading extends Pick<ParsedNumber, 'warning' | 'isAmbiguous'> {
  item: ParsedQuickEntryItem
  /** The cells that belong in the note. */
  unused: ('quantity' | 'unit')[]
}

function parseNameAsLine(
  name: string,
  readsPrices: boolean,
  options: LineParseOptions
): ParsedQuickEntryItem | undefined {
  if (name.length > MAX_QUICK_ENTRY_LINE_LENGTH) return undefined
  const [first, second] = readLine(name, false, options).value?.items ?? []
  const item = second ? parseItemLine(name, options).value : first
  return !item || !hasAnyPrice(item) || readsPrices ? item : parseItemLine(name, { readsPrices }).value
}

/** Without a quantity, the name is read as a typed line. With one, it stays as it is, unless it is too long. */
export function parseItemCells(cells: ItemCells, { notation, hasPrice, ...options }: CellOptions): CellReading {
  const [name, quantity] = [cells.name, cells.quantity.normalize()]
  const { number, unit } = splitQuantityCell(quantity, cells.unit)
  const isSize = isSizeUnit(quantity.slice(number.length).trim())
  const parsed = number === '' || unit === undefined || isSize ? undefined : parseQuantityCell(number, notation)
  // A typed line has further notations: `½`, `meia dúzia`, `2-3`, `about 2 kg`.
  const text = `${quantity} ${cells.unit.normalize()}`.trim().slice(0, MAX_TEXT_FIELD_LENGTH)
  const combined = parsed || !quantity ? undefined : parseAmountText(text, {}, name)
  const amount = parsed
    ? { ...parsed, unit, name }
    : quantity
      ? (combined ?? parseAmountText(quantity, {}, name))
      : undefined
  const isLine = quantity === '' || hasMoreCodePointsThan(name, MAX_TEXT_FIELD_LENGTH)
  const line = isLine ? parseNameAsLine(name, !hasPrice && !unit && !quantity, options) : undefined
  const itemUnit = quantity === '' ? line?.unit || unit || '' : (amount?.unit ?? '')
  const item = {
    ...(line ?? { name: amount?.name ?? name, shop: '', done: false, text: '' }),
    thousandths: (amount ?? line)?.thousandths ?? QUANTITY_SCALE,
    unit: itemUnit,
    explicit: { quantity: Boolean(amount ?? line?.explicit.quantity), unit: itemUnit !== '', shop: false }
  }
  if (quantity !== '' && !amount) return { item, warning: 'file.quantity', unused: ['quantity', 'unit'] }
  const isUnitUsed = combined || cells.unit === '' || parseUnit(cells.unit) === itemUnit
  return { ...parsed, item, unused: isUnitUsed ? [] : ['unit'] }
}
