import Papa from 'papaparse'
import { fold } from '../../../shared/text.ts'
import { columnNamed, guessColumns, type Column as ItemColumn } from '../../quick-entry/cells.ts'

/** Finds out whether a text is a table, as spreadsheets save them, and what is in its columns. */

/** What a column holds: a field of an item, or of its list. */
export type Column = ItemColumn | 'list' | 'template' | 'number' | 'label' | 'unsure' | 'nothing'

/** What a row has in a column; empty where it has none. */
export type Cells = (column: Column) => string

export interface Table {
  /** The delimiter. */
  sign: string
  /** In the order of the lines: the first one is line 1. */
  rows: string[][]
  /** Where its items begin. */
  start: number
  /** The cells of the header. */
  names: readonly string[]
  columns: readonly (Column | undefined)[]
}

const signs = ['\t', ';', ',', '|']
/** Above the header there may be a title, who made it, and when. */
const MAX_ABOVE = 20
/** How many rows are sampled to guess the columns. */
const SAMPLE = 60
/** Nothing in a list has more; the rest of a row is left out, as millions of cells would hold the web server up. */
const MAX_CELLS = 100

/** Names that only files have, folded; Koffan's are among them. A section says where in a shop something stands: it is no shop. */
const fileColumns = new Map<string, Column>([
  ...['lista', 'nome da lista', 'list', 'list name', 'nombre de la lista'].map(it => [it, 'list'] as const),
  ...['modelo', 'template', 'plantilla'].map(it => [it, 'template'] as const),
  ...['n.o da lista', 'list no', 'n.o de la lista'].map(it => [it, 'number'] as const),
  ['section name', 'label'],
  ['item name', 'name'],
  ['item description', 'note'],
  ['item completed', 'done'],
  ['item uncertain', 'unsure'],
  ['list icon', 'nothing']
])

function columnsOf(names: readonly string[]): (Column | undefined)[] {
  const folded = names.map(name =>
    fold(name)
      .replaceAll('_', ' ')
      .replace(/[.:?]$/, '')
  )
  const own = folded.map(name => fileColumns.get(name))
  const items = names.map(columnNamed)
  // `Lista` may stand above the items, too.
  const hasName = items.some((column, index) => column === 'name' && own[index] === undefined) || own.includes('name')
  const hasList = hasName && own.includes('list')
  // `Modelo` means a template only beside a column of lists; otherwise it is a product's model.
  return names.map(
    (_, index) => (hasList || own[index] !== 'list' ? ofFiles(own[index], hasList) : undefined) ?? items[index]
  )
}

const ofFiles = (column: Column | undefined, hasList: boolean): Column | undefined =>
  column === 'template' && !hasList ? 'other' : column

/** If several columns could hold the names, those without letters are row numbers. */
const withoutCounts = (columns: readonly (Column | undefined)[], rows: readonly string[][]): (Column | undefined)[] =>
  columns.map((column, index) =>
    column === 'name' &&
    columns.lastIndexOf('name') !== columns.indexOf('name') &&
    rows.every(row => !/\p{L}/u.test(row[index] ?? ''))
      ? 'count'
      : column
  )

/** Parses CSV. If a quote is never closed, all quotes count as ordinary characters. */
function rowsOf(text: string, delimiter: string): string[][] {
  const options = { delimiter, newline: '\n' } as const
  const { data, errors } = Papa.parse<string[]>(text, options)
  const isOpen = errors.some(({ code }) => code === 'MissingQuotes')
  const rows = isOpen ? Papa.parse<string[]>(text, { ...options, quoteChar: '\0' }).data : data
  return rows.map(row => row.slice(0, MAX_CELLS + 1))
}

/** Between commas one name alone may be part of a sentence. */
const isHeader = (row: readonly string[], sign: string): boolean => {
  const columns = columnsOf(row)
  const others = sign === ',' ? columns : row.map(cell => cell.trim())
  return columns.includes('name') && others.filter(Boolean).length > 1
}

/** A heading of Markdown, or an item of it: with commas in it, it is no row. */
const isMarked = ([first = '']: readonly string[]): boolean => /^\s*(?:#{1,6}(?:\s|$)|[-*+>]\s)/.test(first)

/** What most rows have in each column, where no header says it. */
function guessedColumns(rows: readonly string[][]): (Column | undefined)[] {
  const votes: Map<Column, number>[] = []
  for (const row of rows) {
    for (const [index, column] of guessColumns(row).entries()) {
      const of = votes[index] ?? new Map<Column, number>()
      votes[index] = of
      if (column) of.set(column, (of.get(column) ?? 0) + 1)
    }
  }
  const taken = new Set<Column>()
  return votes.map(of => {
    const [most] = [...of].filter(([column]) => !taken.has(column)).sort(([, one], [, other]) => other - one)
    if (most) taken.add(most[0])
    return most?.[0]
  })
}

/** Without a header: rows of as many cells each, with more in them than names. */
function withoutHeader(sample: readonly string[][], sign: string): (Column | undefined)[] | undefined {
  const rows = sample.filter(row => row.some(cell => cell.trim() !== ''))
  const [first] = rows
  if (!first || rows.length < 2 || first.length < 2 || first.length > MAX_CELLS) return undefined
  if (rows.some(row => row.length !== first.length || isMarked(row))) return undefined
  const columns = guessedColumns(rows.map(row => row.map(cell => cell.trim())))
  const hasAmounts = columns.includes('quantity') || columns.includes('done')
  // A line of text may have a comma, too.
  return columns.includes('name') && (hasAmounts || sign === '\t' || sign === ';') ? columns : undefined
}

/** Excel writes into the first line what divides the cells, if it is told to. */
const told = /^sep=(.)\n/i

/** The table in a text of lines that end with `\n`; undefined where it is none. */
export function tableIn(text: string): Table | undefined {
  const [, only] = told.exec(text) ?? []
  const lines = text.slice(0, 200_000).split('\n', SAMPLE)
  const samples = (only ? [only] : signs)
    .filter(sign => lines.some(line => line.includes(sign)))
    .map(sign => ({ sign, sample: rowsOf(lines.join('\n'), sign) }))
  const headers = samples.flatMap(({ sign, sample }) => {
    const at = sample
      .slice(0, MAX_ABOVE)
      .findIndex(row => row.length <= MAX_CELLS && !isMarked(row) && isHeader(row, sign))
    return at < 0 ? [] : { sign, sample, at }
  })
  // The earliest header wins, as a cell further down may look like one.
  const [header] = headers.sort((one, other) => one.at - other.at)
  if (header) {
    const { sign, sample, at } = header
    const names = (sample[at] ?? []).map(name => name.trim())
    const columns = withoutCounts(columnsOf(names), sample.slice(at + 1))
    return { sign, rows: rowsOf(text, sign), start: at + 1, names, columns }
  }
  for (const { sign, sample } of samples) {
    const columns = withoutHeader(only ? sample.slice(1) : sample, sign)
    if (columns) return { sign, rows: rowsOf(text, sign), start: only ? 1 : 0, names: [], columns }
  }
  return undefined
}
