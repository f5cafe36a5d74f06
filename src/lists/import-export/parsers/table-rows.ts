import { hasVisibleCharacters } from '../../../shared/text.ts'
import { findAisleByLabel } from '../../aisles/labels.ts'
import { getItemFieldSpec, POST_V1_ITEM_FIELD_KEYS } from '../../items/fields.ts'
import { joinShopNames } from '../../shops/shop-names.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { parseImportRowAmount, splitRowQuantityAndUnit } from './amount-cells.ts'
import { createBoughtColumnParser, parseBoughtCell } from './bought-column.ts'
import {
  createImportCollector,
  type ImportCollector,
  MAX_IMPORT_VALUE_LENGTH,
  TOO_MANY_ITEMS_FAILURE
} from './collector.ts'
import { detectDecimalNotation } from './numbers.ts'
import type { DetectedImportTable, ImportColumnKind, ImportRowCellGetter } from './table-detection.ts'
import { importedLabelToNote } from './text-headings.ts'

/** Converts the rows of a table into lists. */

/** Matches the apostrophe that our CSV export adds to stop spreadsheets from treating a cell as a formula. */
const FORMULA_ESCAPE = /^'(?='*[=+\-@\t\r＝＋－＠])/
const cleanCell = (cell: string): string => cell.slice(0, MAX_IMPORT_VALUE_LENGTH).trim().replace(FORMULA_ESCAPE, '')

/** Columns that hold no item data. */
const NON_ITEM_COLUMNS = new Set<ImportColumnKind | undefined>(['list', 'template', 'number', 'nothing', 'count'])
/** Columns whose cells go into the note unchanged. A label, such as a Koffan section, names a place within the shop. */
const NOTE_COLUMNS = new Set<ImportColumnKind | undefined>(['note', 'label'])

/** Matches the name cell of a spreadsheet's total row. */
const TOTAL_LABEL = /^(?:sub-?)?(?:total|totais|totales|soma|suma|sum)(?: geral| general)?:?$/i

/** Marks the rows that Koffan appends after its lists, one per previously bought item. */
const KOFFAN_HISTORY_MARKER = '[HISTORY]'

/**
 * Returns the list title from the rows above the header: the first row with a single filled cell. Other rows are
 * reported as skipped.
 */
function extractTitle(rows: readonly string[][], { reportSkipped }: ImportCollector): string {
  let title = ''
  for (const [index, row] of rows.entries()) {
    const cells = row.map(cell => cell.trim()).filter(hasVisibleCharacters)
    const text = cells.join(' ')
    if (text === '' || /^sep=.?$/i.test(text)) continue
    if (title === '' && cells.length === 1) title = text.replace(/\s*[:：]$/, '')
    else reportSkipped(text, { key: 'file.aside' }, index + 1)
  }
  return title
}

/** Creates functions that read a row's cells by column. */
function createCellReaders({ names, columns }: DetectedImportTable) {
  const columnIndexes = new Map<ImportColumnKind, number>()
  for (const [index, column] of columns.entries())
    if (column && !columnIndexes.has(column)) columnIndexes.set(column, index)
  return {
    cellGetter:
      (row: readonly string[]): ImportRowCellGetter =>
      column =>
        row[columnIndexes.get(column) ?? -1] ?? '',

    /**
     * Returns the cells that fit no item field, prefixed with their column's name. `unusedColumns` are item columns
     * whose content was not used.
     */
    getNotes: (row: readonly string[], unusedColumns: readonly ImportColumnKind[]): string[] =>
      row.flatMap((cell, index) => {
        const column = columns[index]
        if (cell === '' || NON_ITEM_COLUMNS.has(column)) return []
        if (NOTE_COLUMNS.has(column)) return cell
        if (column === 'unsure') return parseBoughtCell(cell) ? '?' : []
        const isUsed =
          column && column !== 'other' && columnIndexes.get(column) === index && !unusedColumns.includes(column)
        return isUsed ? [] : names[index] ? `${names[index]}: ${cell}` : cell
      })
  }
}

/**
 * Tracks label rows: rows with only a text in the quantity column, which applies to the rows below, such as Tandoor's
 * categories.
 */
function createLabelTracker({ reportSkipped }: ImportCollector) {
  let label = { text: '', line: 0, isUsed: true }
  const close = () => {
    if (!label.isUsed) reportSkipped(label.text, { key: 'file.onlyHeading' }, label.line)
  }
  return {
    close,
    begin(text: string, line: number): void {
      close()
      label = { text, line, isUsed: false }
    },
    use(): string {
      label.isUsed = true
      return importedLabelToNote(label.text)
    }
  }
}

export function parseListsFromTable(
  table: DetectedImportTable,
  options: ImportParseOptions
): ParsedFile | ParseFailure {
  const { start, names, columns, delimiter } = table
  const { cellGetter, getNotes } = createCellReaders(table)
  const rows = table.rows.slice(start).map(row => row.map(cleanCell))
  const amounts = rows
    .map(cellGetter)
    .flatMap(getCell => (/[.,]/.test(getCell('quantity')) ? splitRowQuantityAndUnit(getCell) : []))
  const notation = detectDecimalNotation(amounts, delimiter, options)
  const isTicked = createBoughtColumnParser(rows.map(row => cellGetter(row)('done')))
  const collector = createImportCollector()
  const { reportSkipped, reportWarning } = collector
  const title = extractTitle(table.rows.slice(0, Math.max(0, start - 1)), collector)
  const getList = createListLookup(collector, title)
  const label = createLabelTracker(collector)
  let hasAmbiguousNumber = false

  const collectItem = (row: readonly string[], getCell: ImportRowCellGetter, text: string, line: number) => {
    const { unusedColumns, warning, isAmbiguous, ...item } = parseImportRowAmount(getCell, notation, delimiter)
    const done = isTicked(getCell('done'))
    if (isAmbiguous) hasAmbiguousNumber = true
    if (warning) reportWarning(text, { key: warning }, line)
    if (done === undefined) reportWarning(text, { key: 'file.tick' }, line)
    // Extra cells appear when, for example, an unquoted `1,5` is in a comma-separated file.
    if (names.length > 0 && row.length > names.length) reportWarning(text, { key: 'file.moreCells' }, line)
    const aisle = findAisleByLabel(getCell('aisle'))
    const unread: ImportColumnKind[] = [...unusedColumns]
    if (done === undefined) unread.push('done')
    if (aisle === undefined) unread.push('aisle')
    const note = [...getNotes(row, unread), label.use()].filter(Boolean)
    const shop =
      item.shop && getCell('shop') ? joinShopNames([item.shop, getCell('shop')]) : item.shop || getCell('shop')
    const laterFields = Object.fromEntries(
      POST_V1_ITEM_FIELD_KEYS.map(key => [getItemFieldSpec(key).form.field, getCell(key) || undefined])
    )
    collector.addItem(getList(getCell), { ...item, shop, note: note.join('\n'), done: done || item.done }, text, line, {
      ...laterFields,
      aisle
    })
  }

  for (const [index, row] of rows.entries()) {
    if (collector.isFull()) return TOO_MANY_ITEMS_FAILURE
    const line = start + index + 1
    const getCell = cellGetter(row)
    const filled = row.filter(Boolean)
    const text = filled.join(' ')
    // A Markdown table has a row of dashes below its header.
    if (!hasVisibleCharacters(text) || (delimiter === '|' && /^[-: ]+$/.test(text))) continue
    if (getCell('list') === KOFFAN_HISTORY_MARKER && columns.includes('unsure')) {
      reportSkipped(KOFFAN_HISTORY_MARKER, { key: 'file.aside' }, line)
      break
    }
    if (getCell('name') !== '') {
      if (TOTAL_LABEL.test(getCell('name')) && getCell('shop') === '' && getCell('list') === '')
        reportSkipped(text, { key: 'file.aside' }, line)
      else collectItem(row, getCell, text, line)
    } else if (row.every((cell, columnIndex) => cell === '' || NON_ITEM_COLUMNS.has(columns[columnIndex])))
      getList(getCell)
    else if (filled.length === 1 && /\p{L}/u.test(getCell('quantity'))) label.begin(text, line)
    else reportSkipped(text, { key: 'file.noName' }, line)
  }
  label.close()
  if (title && !collector.parsed.lists.some(({ name }) => name === title)) reportSkipped(title, { key: 'file.aside' })
  const result = collector.result()
  return 'lists' in result && hasAmbiguousNumber ? { ...result, decimal: notation.decimal } : result
}

/**
 * Creates a function that returns a row's list, by name. Our own exports number the lists if several have the same
 * name.
 */
function createListLookup({ addList }: ImportCollector, title: string): (getCell: ImportRowCellGetter) => ListData {
  const listsByKey = new Map<string, ListData>()
  return getCell => {
    const isTemplate = parseBoughtCell(getCell('template')) !== false
    const key = JSON.stringify([getCell('number'), getCell('list'), isTemplate])
    const found = listsByKey.get(key) ?? addList(getCell('list') || title, isTemplate)
    listsByKey.set(key, found)
    return found
  }
}
