import { stripMarkdownEmphasis } from '../../../text/markup/bullets-and-checkboxes.ts'
import {
  findRowDelimiter,
  isMarkdownLine,
  mayBeTable,
  SAMPLE_ROWS,
  withDigitsForCents
} from '../../../text/table-hint.ts'
import { isMarkdownRule, iterateCsvRows, MAX_CELLS, splitMarkdownRow, trimCell } from './cells.ts'
import { areProducts, assignColumnKinds, createColumns, findPlaceKind, isNumberCell, isVagueAmount } from './columns.ts'
import { countFilledCells, findFirstHeader, findFirstItem, isOwnExport, rateTitles } from './headers.ts'
import { createTablePlaces } from './headings.ts'
import { convertTodoistRows } from './todoist.ts'

/** Detects whether a text is a table, as a spreadsheet saves it or as Markdown, and splits it into cells. */

export interface DetectedImportTable {
  delimiter: string
  /** All rows, with trimmed cells. Index 0 is line 1. */
  rows: string[][]
  /** In Markdown, the lines outside the tables by their index. Their rows are empty. */
  prose: ReadonlyMap<number, string>
  /** In Markdown, the indexes of the rows above a row of dashes. */
  ruledRows: ReadonlySet<number>
}

const DELIMITERS = ['\t', ';', ',', '|']

/** Matches Excel's optional first line, which declares the delimiter. */
const SEP_DIRECTIVE = /^sep=(.)(?=\n)/i

const QUOTED_CELL = /(?<=^|[\t;,|])"(?:[^"]|"")*"(?=$|[\t;,|])/g

export const toCsvTable = (rows: string[][], delimiter: string): DetectedImportTable => ({
  delimiter,
  rows,
  prose: new Map(),
  ruledRows: new Set()
})

/** Keeps the bold markers of a row's only cell, where they mark a heading. */
const stripEmphasis = (cells: string[]): string[] =>
  countFilledCells(cells) === 1 ? cells : cells.map(stripMarkdownEmphasis)

function parseMarkdownTable(text: string): DetectedImportTable {
  const prose = new Map<number, string>()
  const ruledRows = new Set<number>()
  const rows = text.split('\n').map((line, index) => {
    if (isMarkdownRule(line)) {
      if (!prose.has(index - 1)) ruledRows.add(index - 1)
      return []
    }
    const cells = splitMarkdownRow(line)
    if (!cells && /[^-=*_+\s]/.test(line)) prose.set(index, trimCell(line))
    return stripEmphasis(cells?.map(trimCell) ?? [])
  })
  return { delimiter: '|', rows, prose, ruledRows }
}

/** Returns whether lines without a header are a table. Plain text may also contain commas. */
function isHeaderlessTable({ rows: allRows, delimiter, prose }: DetectedImportTable, isSpaced: boolean): boolean {
  const places = createTablePlaces()
  const rows = allRows.slice(findFirstItem(allRows, places)).filter(row => countFilledCells(row) > 0)
  const wide = rows.filter(({ length }) => length > 1)
  if (prose.size > 0 || rows.length < 2 || wide.length === 0) return false
  if (rows.some(row => row.length > MAX_CELLS || isMarkdownLine(row[0] ?? ''))) return false
  // `leite 1,5 l` has a decimal comma.
  const splitsNumber = ([first = '', next = '', third]: string[]) =>
    /(?:^|[\s\p{Sc}])\d+$/u.test(first) && /^\d/.test(next) && (third === undefined || /\D/.test(first + next))
  if (delimiter === ',' && 2 * wide.filter(splitsNumber).length > wide.length) return false
  const columns = assignColumnKinds(createColumns([], rows), places)
  const amounts = columns.filter(({ kind }) => ['quantity', 'price', 'done'].includes(kind))
  if (!columns.some(({ kind }) => kind === 'name')) return false
  if (!isSpaced && columns.some(({ cells }) => cells.length > 1 && findPlaceKind(cells, places))) return true
  const isValue = (cell = '') => cell === '' || isNumberCell(cell) || isVagueAmount(cell)
  const isRegular = amounts.some(
    ({ index, kind }) => 2 * wide.filter(row => kind === 'done' || isValue(row[index])).length > wide.length
  )
  const productCount = columns.filter(({ cells }) => areProducts(cells)).length
  if (rows.every(({ length }) => length === rows[0]?.length))
    return delimiter === '\t' || delimiter === ';' || (isSpaced ? isRegular : amounts.length > 0 || productCount > 1)
  const hasHeadings = rows.some(row => row.length === 1 && /[:：]$/.test(row[0] ?? ''))
  const hasNames = columns.some(({ kind, cells }) => kind === 'name' && 2 * cells.length > rows.length)
  return isRegular && hasNames && !isSpaced && (!hasHeadings || 2 * wide.length > rows.length)
}

function findTable(source: string): DetectedImportTable | undefined {
  const [, declared] = SEP_DIRECTIVE.exec(source) ?? []
  const text = source.replace(SEP_DIRECTIVE, '')
  const lines = withDigitsForCents(text.slice(0, 200_000)).split('\n', SAMPLE_ROWS)
  const isMarkdown = lines.some(line => isMarkdownRule(line) || /^\s*\|.*\|\s*$/.test(line))
  const parse = (table: string, delimiter: string) =>
    delimiter === '|' && isMarkdown
      ? parseMarkdownTable(table)
      : toCsvTable(convertTodoistRows([...iterateCsvRows(table, delimiter)]), delimiter)
  const places = createTablePlaces()
  // The commas in the quoted cells of a tab-separated table are no delimiters.
  const unquoted = lines.map(line => line.replace(QUOTED_CELL, ''))
  const candidates = (declared ? [declared] : DELIMITERS)
    .filter(delimiter => unquoted.some(line => line.includes(delimiter)))
    .map(delimiter => {
      const sample = parse(lines.join('\n'), delimiter)
      const rows = sample.rows.map(row => (isMarkdownLine(row[0] ?? '') && row[0] !== '#' ? [] : row))
      const spacedCount = lines.filter(line => /, /.test(line.replace(/"[^"]*"/g, ''))).length
      const isSpaced = delimiter === ',' && 2 * spacedCount > lines.filter(line => line.includes(',')).length
      const header = findFirstHeader(rows, places)
      const isCertain = header !== undefined && rateTitles(rows[header.index] ?? []) === 'certain'
      // A single known word before a comma could be part of a sentence.
      const isCredible = isCertain || (header !== undefined && header.kind !== 'guess' && !isSpaced)
      const index = isCredible ? header.index : Infinity
      return { delimiter, sample, isSpaced, index, isCertain }
    })
  // The earliest header wins, as a cell further down may look like one.
  const headed = candidates.filter(({ index }) => index < Infinity).sort((a, b) => a.index - b.index)
  const found =
    candidates.find(({ sample }) => isOwnExport(sample.rows)) ??
    candidates.find(({ sample }) => sample.ruledRows.size > 0) ??
    headed.find(({ isCertain }) => isCertain) ??
    headed[0] ??
    candidates.find(({ sample, isSpaced }) => isHeaderlessTable(sample, isSpaced)) ??
    // Rows among other lines are a table too, unless the text has notes, which only lines can have.
    candidates.find(
      ({ delimiter }) => lines.some(line => findRowDelimiter(line) === delimiter) && !/^[ \t]+>/m.test(text)
    )
  return found && parse(text, found.delimiter)
}

/** Detects and parses a table in a text with `\n` line endings. Returns undefined if the text is not a table. */
export function detectImportTable(text: string): DetectedImportTable | undefined {
  if (!mayBeTable(text)) return undefined
  const table = findTable(text)
  if (table || !text.startsWith('"')) return table
  // A spreadsheet may have opened the table as a single column, and saved each row in quotes.
  const rows = [...iterateCsvRows(text, '\t')]
  const areQuoted = rows.every(({ length }) => length === 1) && !/^[^"\n]/m.test(text)
  return areQuoted ? findTable(rows.join('\n')) : undefined
}
