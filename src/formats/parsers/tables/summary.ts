import { stripMarkup } from '../../../text/strip-markup.ts'
import { SAMPLE_ROWS } from '../../../text/table-hint.ts'
import { withVocabulary } from '../../../text/words/vocabulary.ts'
import { COLUMN_ROLES, type ColumnRole, type ImportParseOptions } from '../../types.ts'
import { normalizeLineEndings } from '../line-endings.ts'
import { splitTextIntoWorksheets } from '../workbooks/sheets.ts'
import { detectImportTable } from './detection.ts'
import { isOwnExport } from './headers.ts'
import { divideIntoSections, type TableSection } from './layout.ts'

/**
 * Describes how the columns of a text's tables are read, for the preview. This is apart from parsing the items, because
 * the user needs it most when no item could be read.
 */

export interface ColumnSummary {
  /** Identifies the column in `ImportParseOptions.columns`. Tables with the same header share their ids. */
  id: string
  /** The position in its table, from 1. */
  number: number
  /** Empty if the table has no header. */
  title: string
  /** The first few cells, truncated. */
  examples: string[]
  role: ColumnRole
}

/** How many characters of all sheets together are examined. */
const MAX_EXAMINED_LENGTH = 64_000
const MAX_EXAMINED_SHEET_LENGTH = 16_000
const MAX_TABLES = 10
const MAX_EXAMPLES = 3
const MAX_TEXT_LENGTH = 30

const JSON_START = /^\s*(?:```.*\s*)?(?:\{|\[\s*["{[])/

const truncate = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${[...text.slice(0, MAX_TEXT_LENGTH)].slice(0, -1).join('')}…` : text

/** Leaves out the empty columns, and those that only complete another, such as a price's currency. */
const summarizeSection = ({ id, blocks }: TableSection): ColumnSummary[] =>
  blocks
    .flatMap(({ columns }) => columns)
    .flatMap(({ index, title, kind, cells }) => {
      const role = kind === 'other' ? 'note' : COLUMN_ROLES.find(candidate => candidate === kind)
      if (!role || cells.length === 0) return []
      const examples = [...new Set(cells)].slice(0, MAX_EXAMPLES).map(truncate)
      return { id: `${id}-${index}`, number: index + 1, title: truncate(title), examples, role }
    })

/** Returns the columns of the first tables that have different headers. Our own exports need no choice and have none. */
export const summarizeImportTables = (text: string, options: ImportParseOptions): ColumnSummary[][] =>
  withVocabulary(options.language, () => summarizeTables(text, options))

function summarizeTables(text: string, options: ImportParseOptions): ColumnSummary[][] {
  const summaries = new Map<string, ColumnSummary[]>()
  let remaining = MAX_EXAMINED_LENGTH
  for (const sheet of splitTextIntoWorksheets(text)) {
    const start = sheet.text.slice(0, Math.min(remaining, MAX_EXAMINED_SHEET_LENGTH))
    remaining -= start.length
    const normalized = normalizeLineEndings(start.replace(/^\ufeff/, ''))
    const table = JSON_START.test(normalized) ? undefined : detectImportTable(stripMarkup(normalized).text)
    if (!table || isOwnExport(table.rows)) continue
    for (const section of divideIntoSections(table, options, SAMPLE_ROWS * MAX_TABLES)) {
      const summary = summarizeSection(section)
      if (summary.length > 0 && !summaries.has(section.id)) summaries.set(section.id, summary)
    }
  }
  return [...summaries.values()].slice(0, MAX_TABLES)
}
