import { computeSha256Digest } from '../../../shared/crypto.ts'
import { hasVisibleCharacters } from '../../../shared/text.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import { isOnlyPlace, type KnownPlaces, stripHeadingMarks } from '../../../text/outline/headings.ts'
import { isInCapitals } from '../../../text/outline/line-roles.ts'
import { SAMPLE_ROWS } from '../../../text/table-hint.ts'
import type { ImportParseOptions } from '../../types.ts'
import { applyColumnChoices, type ColumnBlock, divideIntoBlocks } from './blocks.ts'
import { createColumns, isNumberCell } from './columns.ts'
import type { DetectedImportTable } from './detection.ts'
import {
  countFilledCells,
  findFirstHeader,
  findFirstItem,
  isOwnExport,
  isPlacesHeader,
  rateTitles,
  type TableHeader
} from './headers.ts'
import { createTablePlaces, isProduct } from './headings.ts'
import { parseColumnTitle } from './titles.ts'
import type { ImportColumnKind, TableColumn, TableRow } from './types.ts'

/** Divides a sheet into sections, one below each header, and those into blocks of columns that stand side by side. */

/** A text outside the rows of items. */
export interface TableLine {
  line: number
  text: string
}

export type OutsideLine = TableLine & { cellCount: number }

export interface TableSection {
  /** A digest of the header, or else of the first row. */
  id: string
  /** The lines above the header. */
  preamble: OutsideLine[]
  header?: TableLine & Pick<TableHeader, 'kind'>
  blocks: (ColumnBlock & { rows: TableRow[] })[]
}

export const joinCells = (cells: readonly string[]): string => cells.filter(Boolean).join(' ')

/** Columns that hold no item data. */
const NON_ITEM_COLUMNS = new Set<ImportColumnKind | undefined>(['list', 'template', 'archived', 'number', 'nothing'])

/** Matches the apostrophe that our CSV export adds to stop spreadsheets from treating a cell as a formula. */
const FORMULA_ESCAPE = /^'(?='*[=+\-@\t\r＝＋－＠])/
/** Matches what a formula or a checkbox leaves in a row without an item: `0,00 €`, `FALSE`. */
const PLACEHOLDER = /^(?:(?:R\$)?[-\p{Sc}\s0.,]*|false|falso|☐)$/iu

/** How many cells of a row below the first header are searched for titles. */
const MAX_LATER_TITLES = 12

function findHeaders({ rows, ruledRows }: DetectedImportTable, places: KnownPlaces, maxRows: number): TableHeader[] {
  const first = findFirstHeader(rows, places)
  if (first && isOwnExport(rows)) return [first]
  const firstRow = rows[first?.index ?? -1] ?? []
  const findKind = (row: readonly string[], index: number): TableHeader['kind'] | undefined => {
    if (index === first?.index) return first.kind
    const isRuled = ruledRows.has(index)
    if (!isRuled && (!first || index < first.index || countFilledCells(row) < 2)) return undefined
    const cells = row.slice(0, MAX_LATER_TITLES)
    if ((isRuled || first?.kind === 'places') && isPlacesHeader(cells, rows.slice(index + 1, index + 10), places))
      return 'places'
    if (row.some(cell => /^\d/.test(cell))) return undefined
    const rating = rateTitles(cells)
    // A row with weak titles is a header if it repeats an unambiguous title of the first header in the same column, as
    // `Limpeza;Qtd` repeats the `Qtd` of `Frutas;Qtd`.
    const repeatsTitle = () =>
      cells.some((cell, column) => cell === firstRow[column] && parseColumnTitle(cell)?.isCertain)
    const isRepeated = row.every((cell, column) => cell === (firstRow[column] ?? ''))
    return isRuled || isRepeated || rating === 'certain' || (rating === 'weak' && repeatsTitle()) ? 'titles' : undefined
  }
  const headers: TableHeader[] = []
  // Guessing a column takes a while, so beyond this many, further headers are read as rows.
  let remainingColumns = Math.min(maxRows / 2, 2000)
  for (const [index, row] of rows.slice(0, maxRows).entries()) {
    const kind = findKind(row, index)
    if (!kind) continue
    headers.push({ index, kind })
    remainingColumns -= Math.max(row.length, rows[index + 1]?.length ?? 0)
    if (remainingColumns <= 0) break
  }
  return headers
}

/** Returns the index at which the lines start that introduce a header, and do not belong to the table above it. */
function findPreambleStart(table: DetectedImportTable, from: number, header: number, places: KnownPlaces): number {
  const { rows } = table
  const skipEmpty = (end: number) => {
    let index = end
    while (index > from && countFilledCells(rows[index - 1] ?? []) === 0) index -= 1
    return index
  }
  const end = skipEmpty(header)
  const cells = end > from && table.ruledRows.size === 0 ? (rows[end - 1] ?? []).filter(Boolean) : []
  if (cells.length === 0 || cells.some(isNumberCell)) return end
  const isHeading = (cell: string) =>
    stripHeadingMarks(cell) !== cell || isInCapitals(cell) || isOnlyPlace(cell, places)
  const standsApart = skipEmpty(end - 1) < end - 1 && (cells.length === 1 || end === header)
  return standsApart || (end === header && cells.every(isHeading)) ? skipEmpty(end - 1) : end
}

/** Returns whether a cell says nothing about an item but its name. */
function isBareCell(cell: string, kind: ImportColumnKind | undefined): boolean {
  if (kind === 'name') return cell.length <= MAX_QUICK_ENTRY_LINE_LENGTH
  return NON_ITEM_COLUMNS.has(kind) || (kind === 'quantity' ? cell === '' : PLACEHOLDER.test(cell))
}

/** Returns a block's part of a row. The last block also gets the cells beyond its columns. */
function createRow(
  table: DetectedImportTable,
  index: number,
  columns: TableColumn[],
  isLast: boolean
): TableRow | undefined {
  const offset = columns[0]?.index ?? 0
  // Markdown text between the rows is read as a name.
  const prose = offset === 0 ? table.prose.get(index) : undefined
  const row = prose ? columns.map(({ kind }) => (kind === 'name' ? prose : '')) : (table.rows[index] ?? [])
  const cells = row
    .slice(offset, isLast ? undefined : offset + columns.length)
    .map(cell => cell.replace(FORMULA_ESCAPE, ''))
  const text = joinCells(cells)
  if (!hasVisibleCharacters(text)) return undefined
  const getColumn = (kind: ImportColumnKind) => columns.find(column => column.kind === kind)
  const getCell = (kind: ImportColumnKind) => cells[(getColumn(kind)?.index ?? -1) - offset] ?? ''
  const isBare = cells.every((cell, position) => isBareCell(cell, columns[position]?.kind))
  return { line: index + 1, text, columns, cells, getCell, getColumn, isBare }
}

/**
 * Divides a table into its sections, with at most `maxRows` rows in all. A last one without blocks holds the
 * Markdown text below the tables.
 */
export function divideIntoSections(
  table: DetectedImportTable,
  options: ImportParseOptions,
  maxRows: number
): TableSection[] {
  const places = createTablePlaces(options)
  const { rows, prose } = table
  const headers: (TableHeader | undefined)[] = findHeaders(table, places, maxRows)
  // Sorting a sheet can move items above its header.
  const isItem = ([name = '', amount = '']: readonly string[]) => isNumberCell(amount) && isProduct(name)
  if (!headers[0] || rows.slice(0, Math.min(headers[0].index, SAMPLE_ROWS)).some(isItem)) headers.unshift(undefined)
  const listLines = (from: number, to: number): OutsideLine[] =>
    rows.slice(from, to).flatMap((row, position) => {
      const text = prose.get(from + position) ?? joinCells(row)
      return text === '' ? [] : { line: from + position + 1, text, cellCount: countFilledCells(row) }
    })
  let from = 0
  let rowCount = 0
  const sections = headers.map((header, position): TableSection => {
    const start = header ? header.index + 1 : findFirstItem(rows, places)
    const next = headers[position + 1]
    let end = next ? findPreambleStart(table, start, next.index, places) : rows.length
    while (end > start && countFilledCells(rows[end - 1] ?? []) === 0) end -= 1
    const titles = rows[header?.index ?? -1] ?? []
    const sample = rows.slice(start, Math.min(end, start + SAMPLE_ROWS))
    const columns = createColumns(titles, sample)
    const tableId = computeSha256Digest(JSON.stringify(header ? titles : (rows[start] ?? []))).slice(0, 8)
    const choices = Object.entries(options.columns ?? {})
      .filter(([id]) => id.startsWith(`${tableId}-`))
      .map(([id, role]) => [Number(id.slice(tableId.length + 1)), role] as const)
    const blocks = applyColumnChoices(divideIntoBlocks(columns, header, places), choices)
    const preamble = listLines(from, header?.index ?? start)
    // Blocks side by side may each have a heading in the row above the header.
    const hasHeadings = blocks.length > 1 && preamble.at(-1)?.cellCount === blocks.length && !blocks[0]?.heading
    const headings = hasHeadings ? rows[(preamble.pop()?.line ?? 0) - 1]?.filter(Boolean) : undefined
    from = end
    return {
      preamble,
      ...(header && { header: { kind: header.kind, line: start, text: joinCells(titles) } }),
      id: tableId,
      blocks: blocks.map((block, index) => {
        const blockRows: TableRow[] = []
        for (let at = start; at < end && rowCount + blockRows.length < maxRows; at += 1) {
          const row = createRow(table, at, block.columns, block === blocks.at(-1))
          if (row) blockRows.push({ ...row, isTooLong: header && rows[at]?.slice(titles.length).some(Boolean) })
        }
        rowCount += blockRows.length
        return { ...block, heading: block.heading ?? headings?.[index], rows: blockRows }
      })
    }
  })
  return [...sections, { preamble: listLines(from, rows.length), blocks: [], id: '' }]
}
