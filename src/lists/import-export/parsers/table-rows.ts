import { stripBulletsAndCheckboxes } from '../../quick-entry/bullets-and-checkboxes.ts'
import { createHeadingTracker, type TrackedHeading } from '../../quick-entry/heading-tracker.ts'
import {
  classifyHeading,
  classifyPlace,
  PLAIN_HEADING_LEVEL,
  parseHeadingMarks,
  stripHeadingMarks,
  toUnmarkedHeading
} from '../../quick-entry/headings.ts'
import { isRecipeFact } from '../../quick-entry/recipe-outline.ts'
import { isTotalLabel } from '../../quick-entry/totals.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { parseBoughtCell } from './bought-column.ts'
import { createImportCollector, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import type { DetectedImportTable } from './table-detection.ts'
import { isOwnExport } from './table-headers.ts'
import { createShopPredicate, findHeadingRows } from './table-headings.ts'
import { createItemReader, formatRow, type TableItem } from './table-items.ts'
import {
  divideIntoSections,
  MAX_TABLE_ROWS,
  type OutsideLine,
  type TableBlock,
  type TableLine
} from './table-layout.ts'
import { isTotalRow } from './table-totals.ts'
import type { ImportRowCellGetter, TableRow } from './table-types.ts'

/** Converts the rows of a table into lists, and decides which rows are items, headings, titles or sums. */

/** Marks the rows that Koffan appends after its lists, one per previously bought item. */
const KOFFAN_HISTORY_MARKER = '[HISTORY]'

/** Creates the row of an item that stands outside the tables of a Markdown text. */
const createNameRow = (line: number, name: string): TableRow => ({
  line,
  cells: [name],
  getCell: kind => (kind === 'name' ? name : ''),
  getColumn: () => undefined,
  isBare: true,
  isTooLong: false
})
const NAME_COLUMNS = [{ index: 0, title: '', kind: 'name', cells: [] }] as const

interface TableReading {
  file: ParsedFile
  items: TableItem[]
  headings: TrackedHeading[]
  headers: TableLine[]
}

export function parseListsFromTable(
  table: DetectedImportTable,
  options: ImportParseOptions
): ParsedFile | ParseFailure {
  const reading = readTable(table, options, true)
  return 'why' in reading ? reading : reading.file
}

/** @param isFile makes an unknown Markdown heading a shop, as in a text */
export function readTable(
  table: DetectedImportTable,
  options: ImportParseOptions,
  isFile: boolean
): TableReading | ParseFailure {
  const isShop = createShopPredicate(options.shops)
  const isLiteral = isOwnExport(table.rows)
  const sections = divideIntoSections(table, options, isShop)
  const collector = createImportCollector()
  const { reportSkipped, reportWarning } = collector
  const allRows = sections.flatMap(({ blocks }) => blocks.flatMap(({ rows }) => rows))
  if (allRows.length === MAX_TABLE_ROWS) return TOO_MANY_ITEMS_FAILURE
  const items = createItemReader(allRows, { delimiter: table.delimiter, isLiteral }, options, collector)
  const headings = createHeadingTracker()
  const listsByKey = new Map<string, ListData>()
  let title = { text: '', isUsed: true }

  /** Returns a row's list, by name. Our own exports number the lists if several have the same name. */
  function getList(getCell: ImportRowCellGetter): ListData {
    const isTemplate = parseBoughtCell(getCell('template')) !== false
    const name = getCell('list') || title.text
    const key = JSON.stringify([getCell('number'), name, isTemplate])
    const list = listsByKey.get(key) ?? collector.addList(name, isTemplate)
    listsByKey.set(key, list)
    title.isUsed ||= name === title.text
    return list
  }

  function setTitle(text: string): void {
    if (!title.isUsed) reportSkipped(title.text, { key: 'file.aside' })
    headings.end()
    title = { text, isUsed: false }
  }

  function beginHeading({ text, line }: TableLine, isInShopColumn = false): void {
    const marked = parseHeadingMarks(text) ?? toUnmarkedHeading(text)
    const heading = classifyHeading(marked, name => isInShopColumn || isShop(name), isFile && marked.mark === 'hashes')
    // In a table, a shop's heading lasts until the next shop's.
    if (heading.kind === 'shop' && heading.level === PLAIN_HEADING_LEVEL) heading.level -= 1
    headings.begin(heading, line)
  }

  const readItem = (row: TableRow, columns: TableBlock['columns']) =>
    items.read(row, columns, getList(row.getCell), headings.applyToItem(row.getCell('shop') !== ''))

  /** Reads the lines between the tables: the list's title, headings and, in Markdown, items with a bullet. */
  function readOutsideLines(lines: readonly OutsideLine[], isFirst: boolean, isAboveRows: boolean): void {
    const hasSeveralHeadings = sections.length > 2 && sections[1]?.preamble.length !== 0
    for (const [index, { line, cells }] of lines.entries()) {
      if (collector.isFull()) return
      const text = cells.join(' ')
      const name = stripHeadingMarks(text)
      const isProse = table.prose.has(line - 1)
      const isLast = index === lines.length - 1 && isAboveRows
      const isPlace = classifyPlace(name, isShop) !== undefined
      const canBeTitle = isFirst && title.text === '' && listsByKey.size === 0
      const isHeading = isProse
        ? name !== text &&
          (isPlace || (text.startsWith('#') ? !canBeTitle || hasSeveralHeadings : isLast && !canBeTitle))
        : isLast && (canBeTitle ? hasSeveralHeadings : !isFirst || isPlace || hasSeveralHeadings)
      if (cells.length > 1 || isTotalLabel(stripBulletsAndCheckboxes(text).text))
        reportSkipped(text, { key: 'file.aside' }, line)
      else if (isProse && /^(?:[-*+]|\d{1,3}[.)]) /.test(text))
        readItem(createNameRow(line, text.replace(/^\S+ +/, '')), NAME_COLUMNS)
      else if (isProse && /^# /.test(text) && !isPlace) setTitle(name)
      else if (isHeading) beginHeading({ text, line })
      else if (canBeTitle) setTitle(name)
      else reportSkipped(text, { key: 'file.aside' }, line)
    }
  }

  /** @param interjections the text between the rows, last line first. Its lines are removed as they are read. */
  function readBlock({ columns, rows }: TableBlock, interjections: OutsideLine[]): void {
    // Every row that we export has a quantity, so one without it was added in a spreadsheet.
    const judged = isLiteral ? rows.filter(({ getCell }) => getCell('quantity') === '') : rows
    const totals = new Map(judged.map(row => [row, isTotalRow(row, isShop)]))
    const asides = new Set(judged.filter(row => totals.get(row) || (row.isBare && isRecipeFact(row.getCell('name')))))
    const headingRows = findHeadingRows(isLiteral ? [] : rows.filter(row => !asides.has(row)), isShop)
    for (const row of rows) {
      if (collector.isFull()) return
      const { getCell, line } = row
      const text = formatRow(row)
      readOutsideLines(
        interjections.splice(interjections.findLastIndex(other => other.line > line) + 1).reverse(),
        false,
        true
      )
      const isOnly = (kind: 'quantity' | 'aisle' | 'shop' | 'done') => getCell(kind) === text && /\p{L}{2}/u.test(text)
      if (getCell('list') === KOFFAN_HISTORY_MARKER && row.getColumn('unsure')) {
        reportSkipped(KOFFAN_HISTORY_MARKER, { key: 'file.aside' }, line)
        return
      }
      if (totals.has(row) && totals.get(row) === undefined) reportWarning(text, { key: 'import.total' }, line)
      if (asides.has(row)) reportSkipped(text, { key: 'file.aside' }, line)
      else if (headingRows.has(row)) {
        const name = getCell('name')
        beginHeading({ text: name, line })
        // Capitals alone may also be a brand.
        if (stripHeadingMarks(name) === name && !classifyPlace(name, isShop))
          reportWarning(name, { key: 'import.heading' }, line)
      } else if (getCell('name') !== '') readItem(row, columns)
      // Tandoor writes its categories into the first column, which is that of the quantities.
      else if (isOnly('quantity') || isOnly('aisle') || isOnly('shop')) beginHeading({ text, line }, isOnly('shop'))
      else if (row.cells[0] === text && classifyPlace(stripHeadingMarks(text), isShop)) beginHeading({ text, line })
      else if (!row.isBare) reportSkipped(text, { key: 'file.noName' }, line)
      else if (getCell('list') + getCell('template') + getCell('number') !== '') getList(getCell)
    }
  }

  for (const [index, section] of sections.entries()) {
    const { preamble, blocks, header } = section
    const interjections = section.interjections.toReversed()
    if (preamble.length > 0 && table.prose.size === 0) headings.end()
    readOutsideLines(preamble, index === 0, blocks.length > 0)
    const [firstRow] = blocks.flatMap(({ rows }) => rows)
    if (header?.kind === 'guess') reportWarning(header.text, { key: 'import.header' }, header.line)
    if (firstRow && blocks.some(({ columns }) => columns.some(({ isDoubtful }) => isDoubtful)))
      reportWarning(table.rows[firstRow.line - 1]?.join(' ') ?? '', { key: 'import.layout' }, firstRow.line)
    for (const block of blocks) {
      if (block.headings.length > 0 && blocks.length > 1) headings.end()
      for (const heading of block.headings) beginHeading(heading)
      readBlock(block, interjections)
      if (blocks.length > 1) headings.end()
    }
    readOutsideLines(interjections.reverse(), false, false)
    if (collector.isFull()) break
  }
  setTitle('')
  for (const heading of headings.headings) collector.reportIfUnused(heading)
  const file = collector.result()
  if ('why' in file) return file
  const decimal = items.getAssumedDecimal()
  const headers = sections.flatMap(({ header }) => (header && header.kind !== 'places' ? header : []))
  return { file: decimal ? { ...file, decimal } : file, items: items.items, headings: headings.headings, headers }
}
