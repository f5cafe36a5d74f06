/** Converts a table's rows into items. */

import { getItemFieldSpec, POST_V1_ITEM_FIELD_KEYS } from '../../../model/items/fields.ts'
import { parseIsoTime } from '../../../model/items/timing-json.ts'
import { joinShopNames } from '../../../model/shops/shop-names.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import { stripMarkersAndNumbering, validateItemNameAndShop } from '../../../text/items/line.ts'
import { isPriceForEachDoubtful, PRICE_FOR_EACH_DOUBT } from '../../../text/items/price-doubts.ts'
import { areLinesNumbered } from '../../../text/markup/bullets-and-checkboxes.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import { AISLES_BY_NAME } from '../../../text/outline/export-marks.ts'
import type { KnownPlaces } from '../../../text/outline/headings.ts'
import { joinItemNotes } from '../../../text/reader.ts'
import type { ImportParseOptions } from '../../types.ts'
import { parseItemCells, splitQuantityCell } from '../cells/amounts.ts'
import { createBoughtColumnParser, parseBoughtCell } from '../cells/bought.ts'
import { detectDecimalNotation } from '../cells/numbers.ts'
import { cleanNote, type FileLine, interpretCategory, toSingleLine } from '../collector.ts'
import { createRowPriceParser, PRICE_COLUMNS } from './prices.ts'
import type { ImportColumnKind, TableRow } from './types.ts'

/** Returns the cells that fit no item field, prefixed with their column's title. */
const listNotes = ({ cells, columns }: TableRow, unused: readonly ImportColumnKind[]): string[] =>
  cells.flatMap((cell, position) => {
    const { kind = 'other', title = '' } = columns[position] ?? {}
    if (kind === 'note') return cell
    if (kind === 'unsure') return parseBoughtCell(cell) ? '?' : []
    if (cell === '' || (kind !== 'other' && !unused.includes(kind))) return []
    return title ? `${title}: ${cell}` : cell
  })

/** Returns a row's unit, which for a bare number may be that of the title `Quantidade (kg)`. */
const getUnitText = ({ getCell, getColumn }: TableRow): string =>
  getCell('unit') ||
  (/^\P{L}+$/u.test(getCell('quantity')) && getColumn('quantity')?.meaning?.unit?.replace(/^\d+ .*/, '')) ||
  ''

/**
 * Creates a reader for the items of a table. `isLiteral` is set for our own exports, whose names have no markup.
 * @param rows all rows, which show the notation of numbers and ticks
 * @param doubts receives the doubts
 */
export function createItemReader(
  rows: readonly TableRow[],
  { delimiter, isLiteral, places }: { delimiter: string; isLiteral: boolean; places: KnownPlaces },
  options: ImportParseOptions,
  doubts: LineRemark[]
) {
  const amounts = rows.flatMap(row =>
    /[.,]/.test(row.getCell('quantity')) ? splitQuantityCell(row.getCell('quantity'), getUnitText(row)) : []
  )
  const notation = detectDecimalNotation(amounts, delimiter, options)
  const isTicked = createBoughtColumnParser(rows.map(({ getCell }) => getCell('done')))
  const isUrgent = createBoughtColumnParser(rows.map(({ getCell }) => getCell('urgent')))
  const parsePrice = createRowPriceParser(rows, options.expectedCurrency)
  const isNumbered = areLinesNumbered(rows.flatMap(({ getCell, isBare }) => (isBare ? [] : getCell('name'))))
  const reported = new Set<string>()
  let hasAmbiguousNumber = false

  function read(row: TableRow): Pick<FileLine, 'item' | 'laterFields'> {
    const { getCell, line, text } = row
    /** @param subject if set, the warning is given once for each subject */
    const warn = (key: FieldError['key'] | undefined, subject?: string) => {
      if (key && !reported.has(key + subject)) doubts.push({ line, text, why: { key } })
      if (subject !== undefined) reported.add(key + subject)
    }
    const name = toSingleLine(getCell('name'))
    const stripped = isLiteral ? undefined : stripMarkersAndNumbering(name, isNumbered)
    const cells = { name: stripped?.text || name, quantity: getCell('quantity'), unit: getUnitText(row) }
    const { item, ...amount } = parseItemCells(cells, { ...options, notation, hasPrice: PRICE_COLUMNS.some(getCell) })
    const { value: price, isBasisAssumed = false, ...priceRemarks } = parsePrice(row, item)
    const unused: ImportColumnKind[] = [...amount.unused, ...priceRemarks.unusedColumns]
    hasAmbiguousNumber ||= amount.isAmbiguous === true
    warn(amount.warning)
    warn(priceRemarks.warning, price && '')
    if (isPriceForEachDoubtful({ ...item, ...price, isBasisAssumed }))
      doubts.push({ line, text: item.name, why: PRICE_FOR_EACH_DOUBT })
    // Extra cells appear when, for example, an unquoted `1,5` is in a comma-separated file.
    if (row.isTooLong) warn('file.moreCells')
    if (getCell('name').includes('\n') && getCell('name').includes(delimiter)) warn('import.quote')

    const done = isTicked(getCell('done'))
    if (done === undefined) {
      warn('file.tick')
      unused.push('done')
    }
    const [urgent, snoozedUntil] = [isUrgent(getCell('urgent')), parseIsoTime(getCell('snoozedUntil'))]
    if (urgent === undefined) unused.push('urgent')
    if (snoozedUntil === undefined) unused.push('snoozedUntil')
    const isExported = isLiteral && AISLES_BY_NAME.has(getCell('aisle'))
    const { aisle, label } = interpretCategory(getCell('aisle'), isExported ? undefined : places)
    if (label) {
      warn('import.aisle', label)
      unused.push('aisle')
    }
    const shop = toSingleLine(item.shop ? joinShopNames([item.shop, getCell('shop')]) : getCell('shop'))
    return {
      item: validateItemNameAndShop({
        ...item,
        ...price,
        ...(aisle && { aisle }),
        ...(urgent && { urgent }),
        ...(snoozedUntil && { snoozedUntil }),
        shop,
        note: cleanNote(joinItemNotes(item.note ?? '', ...listNotes(row, unused))),
        done: Boolean(done || item.done || stripped?.done),
        explicit: { ...item.explicit, shop: shop !== '' }
      }),
      laterFields: Object.fromEntries(
        POST_V1_ITEM_FIELD_KEYS.map(key => [getItemFieldSpec(key).form.field, getCell(key) || undefined])
      )
    }
  }

  return { read, getAssumedDecimal: () => (hasAmbiguousNumber ? notation.decimal : undefined) }
}
