import Papa from 'papaparse'
import { getTranslatorForLanguage, SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { getItemFieldSpec, type ItemFieldKey, POST_V1_ITEM_FIELD_KEYS } from '../../items/fields.ts'
import { guessPastedColumnKinds } from '../../quick-entry/cells.ts'
import { findColumnKindByHeader, type PastedColumnKind } from '../../quick-entry/column-headers.ts'

/** Detects whether a text is a table saved by a spreadsheet, and what its columns contain. */

/** The meaning of a column in an imported table: a field of an item or of its list. */
export type ImportColumnKind =
  | PastedColumnKind
  | ItemFieldKey
  | 'list'
  | 'template'
  | 'number'
  | 'label'
  | 'unsure'
  | 'nothing'

/** Returns a row's cell in the given column, or an empty string if it has none. */
export type ImportRowCellGetter = (column: ImportColumnKind) => string

export interface DetectedImportTable {
  delimiter: string
  /** All rows, including the header. Index 0 is line 1. */
  rows: string[][]
  /** The index of the first item row. */
  start: number
  /** The cells of the header. */
  names: readonly string[]
  columns: readonly (ImportColumnKind | undefined)[]
}

const DELIMITERS = ['\t', ';', ',', '|']
/** How many rows are searched for the header, which may follow a title, an author and a date. */
const MAX_HEADER_SEARCH_ROWS = 20
/** How many rows are sampled to guess the columns. */
const SAMPLE_ROWS = 60
/**
 * The maximum cells per row. The rest is dropped, because no list needs more and millions of cells would block the
 * server.
 */
const MAX_CELLS = 100

/** Folded header names that occur only in files, including Koffan's. A section is a place within a shop, not a shop. */
const FILE_COLUMNS = new Map<string, ImportColumnKind>([
  ...['lista', 'nome da lista', 'list', 'list name', 'nombre de la lista'].map(name => [name, 'list'] as const),
  ...['modelo', 'template', 'plantilla'].map(name => [name, 'template'] as const),
  ...['n.o da lista', 'list no', 'n.o de la lista'].map(name => [name, 'number'] as const),
  ...['categoria', 'seccao', 'secao', 'category', 'section', 'department', 'seccion'].map(
    name => [name, 'aisle'] as const
  ),
  ['section name', 'label'],
  ['item name', 'name'],
  ['item description', 'note'],
  ['item completed', 'done'],
  ['item uncertain', 'unsure'],
  ['list icon', 'nothing'],
  ...POST_V1_ITEM_FIELD_KEYS.flatMap(key =>
    SUPPORTED_LANGUAGES.map(
      language =>
        [foldCaseAndAccents(getTranslatorForLanguage(language)(getItemFieldSpec(key).columnTitle)), key] as const
    )
  )
])

function mapHeaderColumns(names: readonly string[]): (ImportColumnKind | undefined)[] {
  const folded = names.map(name =>
    foldCaseAndAccents(name)
      .replaceAll('_', ' ')
      .replace(/[.:?]$/, '')
  )
  const fileColumns = folded.map(name => FILE_COLUMNS.get(name))
  const itemColumns = names.map(findColumnKindByHeader)
  // `Lista` may also be the header of the item names.
  const hasName =
    itemColumns.some((column, index) => column === 'name' && fileColumns[index] === undefined) ||
    fileColumns.includes('name')
  const hasList = hasName && fileColumns.includes('list')
  // `Modelo` means a template only next to a list column; otherwise it is a product's model.
  return names.map(
    (_, index) =>
      (hasList || fileColumns[index] !== 'list' ? resolveFileColumn(fileColumns[index], hasList) : undefined) ??
      itemColumns[index]
  )
}

const resolveFileColumn = (column: ImportColumnKind | undefined, hasList: boolean): ImportColumnKind | undefined =>
  column === 'template' && !hasList ? 'other' : column

/** Marks name columns without letters as row numbers, if there are several name columns. */
const markRowNumberColumns = (
  columns: readonly (ImportColumnKind | undefined)[],
  rows: readonly string[][]
): (ImportColumnKind | undefined)[] =>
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

/**
 * Returns whether a row is a header. With commas, two known column names are required, because one could be part of a
 * sentence.
 */
const isHeader = (row: readonly string[], delimiter: string): boolean => {
  const columns = mapHeaderColumns(row)
  const candidates = delimiter === ',' ? columns : row.map(cell => cell.trim())
  return columns.includes('name') && candidates.filter(Boolean).length > 1
}

/** Returns whether a row is a Markdown heading or list item, which is not a table row even if it contains commas. */
const isMarkdownLine = ([first = '']: readonly string[]): boolean => /^\s*(?:#{1,6}(?:\s|$)|[-*+>]\s)/.test(first)

/** Guesses each column's meaning by a majority of the rows, for a table without a header. */
function voteOnColumns(rows: readonly string[][]): (ImportColumnKind | undefined)[] {
  const votes: Map<ImportColumnKind, number>[] = []
  for (const row of rows) {
    for (const [index, column] of guessPastedColumnKinds(row).entries()) {
      const counts = votes[index] ?? new Map<ImportColumnKind, number>()
      votes[index] = counts
      if (column) counts.set(column, (counts.get(column) ?? 0) + 1)
    }
  }
  const taken = new Set<ImportColumnKind>()
  return votes.map(counts => {
    const [winner] = [...counts].filter(([column]) => !taken.has(column)).sort(([, a], [, b]) => b - a)
    if (winner) taken.add(winner[0])
    return winner?.[0]
  })
}

/**
 * Guesses the columns of a table without a header. Returns undefined unless all rows have the same number of cells and
 * hold more than names.
 */
function guessHeaderlessColumns(
  sample: readonly string[][],
  delimiter: string
): (ImportColumnKind | undefined)[] | undefined {
  const rows = sample.filter(row => row.some(cell => cell.trim() !== ''))
  const [first] = rows
  if (!first || rows.length < 2 || first.length < 2 || first.length > MAX_CELLS) return undefined
  if (rows.some(row => row.length !== first.length || isMarkdownLine(row))) return undefined
  const columns = voteOnColumns(rows.map(row => row.map(cell => cell.trim())))
  const hasAmounts = columns.includes('quantity') || columns.includes('done')
  // Plain text may also contain commas.
  return columns.includes('name') && (hasAmounts || delimiter === '\t' || delimiter === ';') ? columns : undefined
}

/** Matches Excel's optional first line, which declares the delimiter. */
const SEP_DIRECTIVE = /^sep=(.)\n/i

/** Detects and parses a table in a text with `\n` line endings. Returns undefined if the text is not a table. */
export function detectImportTable(text: string): DetectedImportTable | undefined {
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
