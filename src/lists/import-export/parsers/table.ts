import Papa from 'papaparse'
import { foldText } from '../../../shared/text.ts'
import { findColumnByHeader, guessColumns, type ItemColumn } from '../../quick-entry/cells.ts'

/** Finds out whether a text is a table, as spreadsheets save them, and what is in its columns. */

/** What a column holds: a field of an item, or of its list. */
export type ImportColumn = ItemColumn | 'list' | 'template' | 'number' | 'label' | 'unsure' | 'nothing'

/** What a row has in a column; empty where it has none. */
export type CellGetter = (column: ImportColumn) => string

export interface ImportTable {
  /** The delimiter. */
  delimiter: string
  /** In the order of the lines: the first one is line 1. */
  rows: string[][]
  /** Where its items begin. */
  start: number
  /** The cells of the header. */
  names: readonly string[]
  columns: readonly (ImportColumn | undefined)[]
}

const DELIMITERS = ['\t', ';', ',', '|']
/** Above the header there may be a title, who made it, and when. */
const MAX_HEADER_SEARCH_ROWS = 20
/** How many rows are sampled to guess the columns. */
const SAMPLE_ROWS = 60
/** Nothing in a list has more; the rest of a row is left out, as millions of cells would hold the web server up. */
const MAX_CELLS = 100

/** Names that only files have, folded; Koffan's are among them. A section says where in a shop something stands: it is no shop. */
const FILE_COLUMNS = new Map<string, ImportColumn>([
  ...['lista', 'nome da lista', 'list', 'list name', 'nombre de la lista'].map(name => [name, 'list'] as const),
  ...['modelo', 'template', 'plantilla'].map(name => [name, 'template'] as const),
  ...['n.o da lista', 'list no', 'n.o de la lista'].map(name => [name, 'number'] as const),
  ['section name', 'label'],
  ['item name', 'name'],
  ['item description', 'note'],
  ['item completed', 'done'],
  ['item uncertain', 'unsure'],
  ['list icon', 'nothing']
])

function mapHeaderColumns(names: readonly string[]): (ImportColumn | undefined)[] {
  const folded = names.map(name =>
    foldText(name)
      .replaceAll('_', ' ')
      .replace(/[.:?]$/, '')
  )
  const fileColumns = folded.map(name => FILE_COLUMNS.get(name))
  const itemColumns = names.map(findColumnByHeader)
  // `Lista` may stand above the items, too.
  const hasName =
    itemColumns.some((column, index) => column === 'name' && fileColumns[index] === undefined) ||
    fileColumns.includes('name')
  const hasList = hasName && fileColumns.includes('list')
  // `Modelo` means a template only beside a column of lists; otherwise it is a product's model.
  return names.map(
    (_, index) =>
      (hasList || fileColumns[index] !== 'list' ? resolveFileColumn(fileColumns[index], hasList) : undefined) ??
      itemColumns[index]
  )
}

const resolveFileColumn = (column: ImportColumn | undefined, hasList: boolean): ImportColumn | undefined =>
  column === 'template' && !hasList ? 'other' : column

/** If several columns could hold the names, those without letters are row numbers. */
const markRowNumberColumns = (
  columns: readonly (ImportColumn | undefined)[],
  rows: readonly string[][]
): (ImportColumn | undefined)[] =>
  columns.map((column, index) =>
    column === 'name' &&
    columns.lastIndexOf('name') !== columns.indexOf('name') &&
    rows.every(row => !/\p{L}/u.test(row[index] ?? ''))
      ? 'count'
      : column
  )

/** Parses CSV. If a quote is never closed, all quotes count as ordinary characters. */
function parseCsvRows(text: string, delimiter: string): string[][] {
  const options = { delimiter, newline: '\n' } as const
  const { data, errors } = Papa.parse<string[]>(text, options)
  const hasUnclosedQuote = errors.some(({ code }) => code === 'MissingQuotes')
  const rows = hasUnclosedQuote ? Papa.parse<string[]>(text, { ...options, quoteChar: '\0' }).data : data
  return rows.map(row => row.slice(0, MAX_CELLS + 1))
}

/** Between commas one name alone may be part of a sentence. */
const isHeader = (row: readonly string[], delimiter: string): boolean => {
  const columns = mapHeaderColumns(row)
  const candidates = delimiter === ',' ? columns : row.map(cell => cell.trim())
  return columns.includes('name') && candidates.filter(Boolean).length > 1
}

/** A heading of Markdown, or an item of it: with commas in it, it is no row. */
const isMarkdownLine = ([first = '']: readonly string[]): boolean => /^\s*(?:#{1,6}(?:\s|$)|[-*+>]\s)/.test(first)

/** What most rows have in each column, where no header says it. */
function voteOnColumns(rows: readonly string[][]): (ImportColumn | undefined)[] {
  const votes: Map<ImportColumn, number>[] = []
  for (const row of rows) {
    for (const [index, column] of guessColumns(row).entries()) {
      const counts = votes[index] ?? new Map<ImportColumn, number>()
      votes[index] = counts
      if (column) counts.set(column, (counts.get(column) ?? 0) + 1)
    }
  }
  const taken = new Set<ImportColumn>()
  return votes.map(counts => {
    const [winner] = [...counts].filter(([column]) => !taken.has(column)).sort(([, a], [, b]) => b - a)
    if (winner) taken.add(winner[0])
    return winner?.[0]
  })
}

/** Without a header: rows of as many cells each, with more in them than names. */
function guessHeaderlessColumns(
  sample: readonly string[][],
  delimiter: string
): (ImportColumn | undefined)[] | undefined {
  const rows = sample.filter(row => row.some(cell => cell.trim() !== ''))
  const [first] = rows
  if (!first || rows.length < 2 || first.length < 2 || first.length > MAX_CELLS) return undefined
  if (rows.some(row => row.length !== first.length || isMarkdownLine(row))) return undefined
  const columns = voteOnColumns(rows.map(row => row.map(cell => cell.trim())))
  const hasAmounts = columns.includes('quantity') || columns.includes('done')
  // A line of text may have a comma, too.
  return columns.includes('name') && (hasAmounts || delimiter === '\t' || delimiter === ';') ? columns : undefined
}

/** Excel writes into the first line what divides the cells, if it is told to. */
const SEP_DIRECTIVE = /^sep=(.)\n/i

/** The table in a text of lines that end with `\n`; undefined where it is none. */
export function detectTable(text: string): ImportTable | undefined {
  const [, declared] = SEP_DIRECTIVE.exec(text) ?? []
  const lines = text.slice(0, 200_000).split('\n', SAMPLE_ROWS)
  const samples = (declared ? [declared] : DELIMITERS)
    .filter(delimiter => lines.some(line => line.includes(delimiter)))
    .map(delimiter => ({ delimiter, sample: parseCsvRows(lines.join('\n'), delimiter) }))
  const headers = samples.flatMap(({ delimiter, sample }) => {
    const headerIndex = sample
      .slice(0, MAX_HEADER_SEARCH_ROWS)
      .findIndex(row => row.length <= MAX_CELLS && !isMarkdownLine(row) && isHeader(row, delimiter))
    return headerIndex < 0 ? [] : { delimiter, sample, at: headerIndex }
  })
  // The earliest header wins, as a cell further down may look like one.
  const [header] = headers.sort((a, b) => a.at - b.at)
  if (header) {
    const { delimiter, sample, at: headerIndex } = header
    const names = (sample[headerIndex] ?? []).map(name => name.trim())
    const columns = markRowNumberColumns(mapHeaderColumns(names), sample.slice(headerIndex + 1))
    return { delimiter, rows: parseCsvRows(text, delimiter), start: headerIndex + 1, names, columns }
  }
  for (const { delimiter, sample } of samples) {
    const columns = guessHeaderlessColumns(declared ? sample.slice(1) : sample, delimiter)
    if (columns) return { delimiter, rows: parseCsvRows(text, delimiter), start: declared ? 1 : 0, names: [], columns }
  }
  return undefined
}
