import { findAislesByHeading, pickOnlyAisle } from '../../aisles/headings.ts'
import { getItemFieldSpec, ITEM_FIELDS, POST_V1_ITEM_FIELD_KEYS } from '../../items/fields.ts'
import { formatQuantity } from '../../items/quantity.ts'
import { resolveCurrency } from '../../prices/currency.ts'
import { centsToDecimal } from '../../prices/price.ts'
import { areLinesNumbered } from '../../quick-entry/bullets-and-checkboxes.ts'
import type { HeadingContext } from '../../quick-entry/heading-tracker.ts'
import { labelToNote } from '../../quick-entry/headings.ts'
import { stripMarkersAndNumbering } from '../../quick-entry/line.ts'
import { joinItemNotes } from '../../quick-entry/text-reader.ts'
import { joinShopNames } from '../../shops/shop-names.ts'
import type { ImportExportItem, ImportParseOptions, ListData } from '../types.ts'
import { parseImportRowAmount, splitRowQuantityAndUnit } from './amount-cells.ts'
import { createBoughtColumnParser, parseBoughtCell } from './bought-column.ts'
import type { ImportCollector } from './collector.ts'
import { detectDecimalNotation } from './numbers.ts'
import { NON_ITEM_COLUMNS } from './table-layout.ts'
import { createRowPriceParser, PRICE_COLUMNS } from './table-prices.ts'
import type { ImportColumnKind, ImportRowCellGetter, TableColumn, TableRow } from './table-types.ts'

/** Converts a table's rows into items. */

/** An item, with where it came from. */
export interface TableItem {
  item: ImportExportItem
  list: ListData
  line: number
  label: string
  hasQuantity: boolean
}

export const formatRow = ({ cells }: TableRow): string => cells.filter(Boolean).join(' ')

/** Returns the cells that fit no item field, prefixed with their column's title. */
const listNotes = (row: TableRow, columns: readonly TableColumn[], unused: readonly ImportColumnKind[]): string[] =>
  row.cells.flatMap((cell, position) => {
    const { kind = 'other', title = '' } = columns[position] ?? {}
    if (cell === '' || NON_ITEM_COLUMNS.has(kind)) return []
    if (kind === 'note') return cell
    if (kind === 'unsure') return parseBoughtCell(cell) ? '?' : []
    if (kind !== 'other' && !unused.includes(kind)) return []
    return title ? `${title}: ${cell}` : cell
  })

/** Returns a row's cells, with the unit of `Quantidade (kg)` for a bare number in that column. */
const withTitleUnit =
  ({ getCell, getColumn }: TableRow): ImportRowCellGetter =>
  kind =>
    kind === 'unit' && getCell('unit') === '' && /^[^\p{L}]+$/u.test(getCell('quantity'))
      ? (getColumn('quantity')?.unit?.replace(/^\d+ .*/, '') ?? '')
      : getCell(kind)

/**
 * Creates a reader for the items of a table. `isLiteral` is set for our own exports, whose names have no markup.
 * @param rows all rows, which show the notation of numbers and ticks
 */
export function createItemReader(
  rows: readonly TableRow[],
  { delimiter, isLiteral }: { delimiter: string; isLiteral: boolean },
  options: ImportParseOptions,
  { addItem, reportWarning }: ImportCollector
) {
  const amounts = rows.flatMap(row =>
    /[.,]/.test(row.getCell('quantity')) ? splitRowQuantityAndUnit(withTitleUnit(row)) : []
  )
  const notation = detectDecimalNotation(amounts, delimiter, options)
  const isTicked = createBoughtColumnParser(rows.map(({ getCell }) => getCell('done')))
  const parsePrice = createRowPriceParser(rows, options.expectedCurrency)
  const isNumbered = areLinesNumbered(rows.flatMap(({ getCell, isBare }) => (isBare ? [] : getCell('name'))))
  const items: TableItem[] = []
  const reported = new Set<string>()
  let hasAmbiguousNumber = false

  function read(row: TableRow, columns: readonly TableColumn[], list: ListData, context: HeadingContext): void {
    const { getCell, line } = row
    const text = formatRow(row)
    const warn = (key: Parameters<typeof reportWarning>[1]['key']) => reportWarning(text, { key }, line)
    const warnOnce: (key: Parameters<typeof warn>[0], subject?: string) => void = (key, subject = '') => {
      if (!reported.has(key + subject)) warn(key)
      reported.add(key + subject)
    }
    const toCurrencyCode = (sign = '') => resolveCurrency(sign, list.currency ?? options.expectedCurrency ?? '')
    const stripped = isLiteral ? undefined : stripMarkersAndNumbering(getCell('name'), isNumbered)
    const { unusedColumns, warning, isAmbiguous, nameAsLine, ...item } = parseImportRowAmount(
      kind => (kind === 'name' && stripped?.text) || withTitleUnit(row)(kind),
      notation,
      delimiter,
      ({ currency }) =>
        PRICE_COLUMNS.every(kind => getCell(kind) === '') &&
        (!list.currency || toCurrencyCode(currency) === list.currency)
    )
    const unused: ImportColumnKind[] = [...unusedColumns]
    if (isAmbiguous) hasAmbiguousNumber = true
    if (warning) warn(warning)
    if (nameAsLine?.doubt) reportWarning(text, nameAsLine.doubt, line)

    const done = isTicked(getCell('done'))
    if (done === undefined) {
      warn('file.tick')
      unused.push('done')
    }
    // Extra cells appear when, for example, an unquoted `1,5` is in a comma-separated file.
    if (row.isTooLong) warn('file.moreCells')
    if (getCell('name').includes('\n') && getCell('name').includes(delimiter)) warn('import.quote')

    const category = labelToNote(getCell('aisle'))
    const aisles = category === '' ? [] : findAislesByHeading(category)
    if (category !== '' && aisles.length === 0) {
      warnOnce('import.aisle', category)
      unused.push('aisle')
    }

    let { value: price, ...priceRemarks } = parsePrice(row, item)
    if (nameAsLine?.price !== undefined) {
      const { price: cents, pricePer = null, currency } = nameAsLine
      price = { price: cents, pricePer, currency: toCurrencyCode(currency) }
    }
    unused.push(...priceRemarks.unusedColumns)
    if (price?.currency && list.currency && price.currency !== list.currency) {
      price = undefined
      warn('file.currencyInNote')
      unused.push(...PRICE_COLUMNS)
    } else if (priceRemarks.warning) (price ? warnOnce : warn)(priceRemarks.warning)
    if (price?.currency) list.currency = price.currency

    const shop = joinShopNames([item.shop, getCell('shop')].filter(Boolean))
    const note = joinItemNotes(item.note, ...listNotes(row, columns, unused), context.label)
    const added = addItem(
      list,
      {
        ...item,
        shop: (item.shop ? shop : getCell('shop')) || context.shop,
        note,
        done: done || item.done || stripped?.done === true
      },
      text,
      line,
      {
        ...Object.fromEntries(
          POST_V1_ITEM_FIELD_KEYS.map(key => [getItemFieldSpec(key).form.field, getCell(key) || undefined])
        ),
        [ITEM_FIELDS.aisle.form.field]: pickOnlyAisle(aisles) ?? context.aisle,
        [ITEM_FIELDS.price.form.field]: typeof price?.price === 'number' ? centsToDecimal(price.price) : undefined,
        [ITEM_FIELDS.pricePer.form.field]: price?.pricePer ? formatQuantity(price.pricePer, 'en') : undefined
      }
    )
    const hasQuantity = nameAsLine?.explicit.quantity ?? true
    if (added) items.push({ item: added, list, line, label: context.label, hasQuantity })
  }

  return {
    items,
    read,
    /** Returns the assumed decimal separator, if the other one would have given different quantities. */
    getAssumedDecimal: () => (hasAmbiguousNumber ? notation.decimal : undefined)
  }
}
