import Papa from 'papaparse'
import { getDecimalSeparator, type Language, toParserLanguage } from '../../i18n/languages.ts'
import {
  buildRecordFromItemFields,
  formatItemFieldValue,
  getItemFieldSpec,
  type ItemFieldKey,
  isShelfPriceField,
  POST_V1_ITEM_FIELD_KEYS,
  V1_ITEM_FIELD_KEYS
} from '../../model/items/fields.ts'
import { formatIsoTime } from '../../model/items/timing-json.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { formatExportedAisle } from '../../text/words/exports.ts'
import { COLUMN_TITLES, type CsvColumn, TIMING_COLUMNS } from '../column-titles.ts'
import type { ImportExportItem, ListData } from '../types.ts'

/** Writes lists as CSV that a spreadsheet in the user's locale opens with a double click. */

/**
 * Matches a cell that a spreadsheet would treat as a formula. Leading apostrophes are escaped too, so that they survive
 * an import.
 */
const FORMULA_START = /^'*[=+\-@\t\r＝＋－＠]/
const escapeFormula = (text: string): string => (FORMULA_START.test(text) ? `'${text}` : text)

const hasShelfPrice = ({ shelfPrice }: ImportExportItem): boolean => typeof shelfPrice === 'number'

function formatCell(key: ItemFieldKey, item: ImportExportItem, language: Language): string {
  if (isShelfPriceField(key) && !hasShelfPrice(item)) return ''
  if (key === 'aisle') return formatExportedAisle(item.aisle ?? '', language)
  const text = formatItemFieldValue(key, item[key] ?? getItemFieldSpec(key).default ?? null, language)
  // A quantity gets four decimals where three could be mistaken for thousands.
  return key === 'thousandths' || key === 'pricePer' ? text.replace(/[.,]\d{3}$/, '$&0') : escapeFormula(text)
}

/**
 * The columns that a CSV export can have, in order. Fields added after release 1.0 come last, so that the other columns
 * keep their positions.
 */
const COLUMNS = [
  ...V1_ITEM_FIELD_KEYS,
  'done',
  'list',
  'template',
  'number',
  ...POST_V1_ITEM_FIELD_KEYS.flatMap(key => (key === 'pricePer' ? ([key, 'currency'] as const) : key)),
  ...TIMING_COLUMNS,
  'archived'
] as const
type CsvRow = Partial<Record<CsvColumn, string>>

function* iterateRows(lists: readonly ListData[], language: Language): Generator<CsvRow> {
  for (const [index, { name, isTemplate, isArchived, items, currency = '' }] of lists.entries()) {
    const listCells: CsvRow = {
      list: escapeFormula(name),
      template: isTemplate ? 'x' : '',
      archived: isArchived ? 'x' : '',
      number: String(index + 1)
    }
    if (items.length === 0) yield listCells
    for (const item of items)
      yield {
        done: item.done ? 'x' : '',
        urgent: item.urgent ? 'x' : '',
        snoozedUntil: formatIsoTime(item.snoozedUntil ?? null) ?? '',
        currency: hasAnyPrice(item) ? currency : '',
        ...buildRecordFromItemFields(key => [key, formatCell(key, item, language)]),
        ...listCells
      }
  }
}

/** Yields the file row by row. */
export function* iterateCsvChunks(lists: readonly ListData[], language: Language): Generator<string> {
  const keys = lists.map(({ name, isTemplate }) => `${name} ${isTemplate}`)
  // List numbers distinguish lists with the same name, and keep an unnamed, empty list from becoming an empty row.
  const areNumbered =
    new Set(keys).size < keys.length ||
    lists.some(({ name, isTemplate, items }) => !name && !isTemplate && !items.length)
  const hasTemplates = lists.some(({ isTemplate }) => isTemplate)
  const hasShelfPrices = lists.some(({ items }) => items.some(hasShelfPrice))
  const unusedTimings: CsvColumn[] = TIMING_COLUMNS.filter(
    key => !lists.some(({ items }) => items.some(item => item[key]))
  )
  const usedColumns = COLUMNS.filter(
    column =>
      (column !== 'template' || hasTemplates) &&
      (column !== 'archived' || lists.some(({ isArchived }) => isArchived)) &&
      !unusedTimings.includes(column) &&
      (column !== 'number' || areNumbered) &&
      (!isShelfPriceField(column) || hasShelfPrices)
  )
  // Spreadsheets expect semicolons where the comma is the decimal separator.
  const delimiter = getDecimalSeparator(language) === ',' ? ';' : ','
  const formatRow = (cells: string[]) => `${Papa.unparse([cells], { delimiter })}\r\n`
  // Without the byte order mark, Excel assumes Windows-1252.
  yield `\ufeff${formatRow(usedColumns.map(column => COLUMN_TITLES[toParserLanguage(language)][column]))}`
  for (const row of iterateRows(lists, language)) yield formatRow(usedColumns.map(column => row[column] ?? ''))
}
