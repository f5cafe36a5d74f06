import type { FieldValidationResult } from '../../shared/field-error.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { findStandardUnit, parseUnitField } from '../items/quantity.ts'
import { joinShopNames } from '../shops/shop-names.ts'
import { looksLikePrice, parseAmountOnlyText } from './amount.ts'
import { stripBulletsAndCheckboxes } from './bullets-and-checkboxes.ts'
import { findColumnKindByHeader, type PastedColumnKind, parsePriceHeader } from './column-headers.ts'
import { type ParsedQuickEntryItem, parseItemLine, toPriceFields, validateItemNameAndShop } from './line.ts'
import { extractPrice, type WrittenPrice } from './prices.ts'
import type { QuantityWithUnit } from './units.ts'
import { PACKAGING_UNIT_WORDS, UNITS_ONLY_BEFORE_NAME } from './words.ts'

/** Parses rows pasted from a spreadsheet or table, with separate cells for the name, amount and shop. */

export interface PastedTableHeader {
  delimiter: string
  /** The cells of the header. */
  names: readonly string[]
  /** The meaning of each column; undefined if it is not recognised. */
  columns: readonly (PastedColumnKind | undefined)[]
}

export type ParsedPastedRow = ParsedQuickEntryItem & { note: string }

/** The maximum number of a row's cells that are searched for a quantity or a shop. */
const MAX_CELLS = 12

/** Splits a line into cells. A cell may be quoted, with its own quotes doubled. */
const splitCells = (line: string, delimiter: string): string[] =>
  Array.from(
    `${line}${delimiter}`.matchAll(new RegExp(`("(?:[^"]|"")*"|[^${delimiter}]*)[${delimiter}]`, 'g')),
    ([, cell = '']) => (/^".*"$/.test(cell) ? cell.slice(1, -1).replace(/""/g, '"') : cell).replace(/\s+/g, ' ').trim()
  )

/** Matches a row of a Markdown table. */
const MARKDOWN_ROW = /^\|(.*)\|$/
const stripOuterPipes = (line: string): string => MARKDOWN_ROW.exec(line.trim())?.[1] ?? line

/** Parses a table's header line. Returns undefined if the line is not a header. */
export function parsePastedTableHeader(line: string): PastedTableHeader | undefined {
  const delimiter = ['\t', '|', ';', ','].find(candidate => stripOuterPipes(line).includes(candidate))
  // A bulleted line is an item in our own list format, whatever its name.
  if (!delimiter || /^- /.test(line)) return undefined
  const names = splitCells(stripOuterPipes(line), delimiter)
  const columns = names.map(
    name => findColumnKindByHeader(name) ?? (parsePriceHeader(name) === undefined ? undefined : 'other')
  )
  return columns.includes('name') && columns.filter(Boolean).length > 1 ? { delimiter, names, columns } : undefined
}

/**
 * Splits a line into cells. Returns undefined if it is not a table row.
 * @param text the line without its list markers
 */
export function splitPastedRowIntoCells(line: string, text: string, header?: PastedTableHeader): string[] | undefined {
  if (header && stripOuterPipes(line).includes(header.delimiter))
    return splitCells(stripOuterPipes(line), header.delimiter)
  if (text.includes('\t')) return splitCells(text, '\t')
  if (MARKDOWN_ROW.test(line.trim())) return splitCells(stripOuterPipes(line), '|')
  // A line with quotes, or with a bullet as in our own list format, is not a row.
  return /^- |"/.test(line)
    ? undefined
    : ['|', ';']
        .map(delimiter => splitCells(line, delimiter))
        .find(cells => cells.length > 2 && cells.slice(1, MAX_CELLS).some(cell => parseAmountOnlyText(cell)))
}

const YES_WORD = /^(?:true|verdadeiro|verdadero|sim|s[ií]|yes|x)$/i
const NO_WORD = /^(?:false|falso|n[ãa]o|no)$/i
const isTicked = (cell: string): boolean =>
  YES_WORD.test(cell) || (stripBulletsAndCheckboxes(cell).text === '' && stripBulletsAndCheckboxes(cell).done)
const isUnit = (word: string): boolean =>
  findStandardUnit(word) !== undefined ||
  PACKAGING_UNIT_WORDS.has(foldCaseAndAccents(word)) ||
  UNITS_ONLY_BEFORE_NAME.includes(foldCaseAndAccents(word))

/**
 * Guesses the meaning of each cell in a row without a header: the name, the amount before or after it, then the shop.
 */
function guessPastedColumnKinds(allCells: readonly string[]): (PastedColumnKind | undefined)[] {
  const cells = allCells.slice(0, MAX_CELLS)
  const columns = cells.map((cell): PastedColumnKind | undefined =>
    NO_WORD.test(cell) || isTicked(cell) ? 'done' : undefined
  )
  const findUnassigned = (from: number, matches: (cell: string, index: number) => boolean) =>
    cells.findIndex((cell, index) => index >= from && !columns[index] && cell !== '' && matches(cell, index))
  const assign = (index: number, column: PastedColumnKind) => {
    if (index >= 0) columns[index] = column
  }
  const units = cells.map(isUnit)
  const bareAmounts = cells.map(parseAmountOnlyText)
  // `1.500` is an amount only together with its unit, and a price can only follow the name.
  const amounts = cells.map(
    (cell, index) =>
      (bareAmounts[index] !== undefined && (index === 0 || !looksLikePrice(cell))) ||
      (units[index + 1] && parseAmountOnlyText(`${cell} ${cells[index + 1]}`) !== undefined)
  )
  const isAmount = (_: string, index: number) => amounts[index] === true
  const isUnitAt = (index: number) => units[index] === true && amounts[index - 1] === true
  const name = findUnassigned(0, (cell, index) => /\p{L}/u.test(cell) && !isAmount(cell, index) && !isUnitAt(index))
  assign(name, 'name')
  // A number before the name may be a row number; a price after the name has decimals.
  const [before, after] = [findUnassigned(0, isAmount), findUnassigned(name, isAmount)]
  const isCount = before >= 0 && before < name && /^\d+$/.test(cells[after] ?? '')
  const quantity = isCount ? after : before
  assign(before, isCount ? 'count' : 'quantity')
  assign(quantity, 'quantity')
  if (isUnitAt(quantity + 1) && !columns[quantity + 1]) assign(quantity + 1, 'unit')
  // `leite⇥1 L⇥6` means six one-litre packs.
  const count = findUnassigned(quantity + 1, (cell, index) => isAmount(cell, index) && bareAmounts[index]?.unit === '')
  if (name >= 0 && name < quantity && count > 0 && bareAmounts[quantity]?.unit) {
    assign(quantity, 'name')
    assign(count, 'quantity')
  }
  assign(
    findUnassigned(name, cell => /^[^\d€$£]*\p{L}/u.test(cell) && !parsePriceCell(cell)),
    'shop'
  )
  return columns
}

/**
 * Parses a table row into an item, putting cells that fit no field into its note. Returns undefined if the row has no
 * name.
 */
export function parsePastedTableRow(
  cells: readonly string[],
  header: PastedTableHeader | undefined,
  readsPrices: boolean
): FieldValidationResult<ParsedPastedRow> | undefined {
  const columns = header?.columns ?? guessPastedColumnKinds(cells)
  const getCell = (column: PastedColumnKind) =>
    cells.filter((cell, index) => columns[index] === column && cell !== '').join(' ')
  const [name, quantity, unit, shop] = [getCell('name'), getCell('quantity'), getCell('unit'), getCell('shop')]
  if (name === '') return undefined
  const amount = parseAmountOnlyText(`${quantity} ${unit}`.trim()) ?? withUnit(parseAmountOnlyText(quantity), unit)
  // With a quantity in its own cell, the name is taken as it stands.
  const parsed = parseItemLine(name, { readsPrices: readsPrices && amount === undefined })
  if (parsed.error) return parsed
  const prices = cells.slice(0, readsPrices ? MAX_CELLS : 0).map((cell, index) => {
    if (!header) return columns[index] ? undefined : parsePriceCell(cell)
    const suffix = parsePriceHeader(header.names[index] ?? '')
    return suffix === undefined ? undefined : parsePriceCell(cell, suffix)
  })
  // A second price is usually the row's total.
  const priceIndex = parsed.value.price === undefined ? prices.findIndex(Boolean) : -1
  const price = prices[priceIndex]
  if (price?.error) return price
  const priceFields = price && toPriceFields(price.value, amount ?? parsed.value, `${quantity} ${unit} ${name}`)
  const notes = cells.flatMap((cell, index) => {
    const column = columns[index]
    const isAmount = column === 'quantity' || column === 'unit'
    const isUsed = isAmount ? amount !== undefined : column && column !== 'note' && column !== 'other'
    if (cell === '' || isUsed || (priceFields && index === priceIndex)) return []
    return column === 'note' || !header ? cell : `${header.names[index] ?? ''}: ${cell}`
  })
  return validateItemNameAndShop({
    ...parsed.value,
    ...(amount && { ...amount, name: stripBulletsAndCheckboxes(name).text, text: '' }),
    ...priceFields,
    shop: joinShopNames([parsed.value.shop, shop]),
    done: parsed.value.done || isTicked(getCell('done')),
    explicit: {
      quantity: parsed.value.explicit.quantity || amount !== undefined,
      unit: (amount ?? parsed.value).unit !== '',
      shop: parsed.value.explicit.shop || shop !== ''
    },
    note: notes.join('\n')
  })
}

function withUnit(amount: QuantityWithUnit | undefined, word: string): QuantityWithUnit | undefined {
  const unit = parseUnitField(word).value
  return amount && unit !== undefined ? { thousandths: amount.thousandths, unit } : undefined
}

const CURRENCY_IN_HEADER = /^(?:[A-Z]*\p{Sc}|[A-Z]{3}) ?/u

/**
 * Parses a table cell that holds only a price. Returns undefined for any other cell.
 * @param suffix what a price column's header adds to its numbers, such as `€/kg`; with it, a cell needs no currency
 */
function parsePriceCell(cell: string, suffix?: string): FieldValidationResult<WrittenPrice> | undefined {
  const basisText = suffix?.replace(CURRENCY_IN_HEADER, '').replace(/^(?=\p{L})/u, ' ') ?? ''
  // The last candidate adds a sign only so that a bare number parses.
  const candidates =
    suffix === undefined ? [cell] : [cell + basisText, cell, `${cell} ${suffix}`, `${cell} €${basisText}`]
  for (const [index, text] of candidates.entries()) {
    // The name makes a rare currency's code count, as it does not at the start of a line.
    const { value, error } = extractPrice(`_ ${text}`)
    if (error) return { error }
    if (value?.rest === '_') return { value: index < 3 ? value.price : { ...value.price, currency: '' } }
  }
  return undefined
}
