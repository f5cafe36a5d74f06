import { MAX_ITEMS } from '../../items/schema.ts'
import {
  type ImportOptions,
  MAX_IMPORT_LINES,
  MAX_IMPORT_MB,
  MAX_IMPORT_SIZE,
  type ParsedFile,
  type ParseFailure
} from '../types.ts'
import { TOO_MANY_ITEMS, toListName } from './collector.ts'
import { parseJsonLists } from './json.ts'
import { parsePlainText } from './plain-text.ts'
import { type Sheet, splitSheets } from './sheets.ts'
import { detectTable } from './table.ts'
import { parseTable } from './table-rows.ts'

/** Assistants and Markdown put it around CSV and JSON. */
const CODE_FENCE = /^```.*$/gm

/** Lists in a text, whatever its format; finds out by looking what it is. */
export function parseLists(text: string, options: ImportOptions = {}): ParsedFile | ParseFailure {
  if (text.length > MAX_IMPORT_SIZE) return { why: { key: 'file.tooLarge', params: { max: MAX_IMPORT_MB } } }
  const normalised = trimEmptyRows(
    text
      .replace(/^\ufeff/, '')
      .replaceAll('\r\n', '\n')
      .replaceAll('\r', '\n')
      .replace(CODE_FENCE, '')
  )
  if (normalised === '') return { why: { key: 'file.empty' } }
  if (hasMoreLines(normalised, MAX_IMPORT_LINES))
    return { why: { key: 'file.tooManyLines', params: { max: MAX_IMPORT_LINES } } }
  if (/^\s*<(?:!doctype|html|\?xml|div|ul|table)\b/i.test(normalised)) return { why: { key: 'file.page' } }
  if (/^\{\\rtf/.test(normalised)) return { why: { key: 'file.document' } }
  return parseSheets(splitSheets(normalised), options)
}

function parseSheet(text: string, options: ImportOptions): ParsedFile | ParseFailure {
  const json = parseJsonLists(text)
  if (json) return json
  const table = detectTable(text) ?? detectTable(unquoteRows(text))
  return table ? parseTable(table, options) : parsePlainText(text, options)
}

const QUOTED_LINE = /^"(?:[^"]|"")*"$/
const MAX_ROW_LENGTH = 5000

/** The rows of a table that a spreadsheet took for a single column, and saved so; empty for any other text. */
function unquoteRows(text: string): string {
  const lines = text.split('\n')
  const areQuoted = lines.every(line => line === '' || (line.length < MAX_ROW_LENGTH && QUOTED_LINE.test(line)))
  return areQuoted ? lines.map(line => line.slice(1, -1).replace(/""/g, '"')).join('\n') : ''
}

/** All that several sheets have; one of which nothing can be made is named. */
function parseSheets(sheets: readonly Sheet[], options: ImportOptions): ParsedFile | ParseFailure {
  const combined: ParsedFile = { lists: [], unread: [], doubts: [] }
  const failures: ParseFailure[] = []
  for (const { name, text } of sheets) {
    const result = parseSheet(text, options)
    if ('why' in result) {
      failures.push(result)
      combined.unread.push({ text: name, why: result.why })
      continue
    }
    combined.lists.push(...result.lists.map(list => ({ ...list, name: list.name || toListName(name) })))
    for (const remark of result.unread) combined.unread.push(remark)
    combined.doubts.push(...result.doubts)
    if (result.decimal) combined.decimal = result.decimal
  }
  const [first] = failures
  if (first && failures.length === sheets.length) return first
  return combined.lists.reduce((sum, { items }) => sum + items.length, 0) > MAX_ITEMS ? TOO_MANY_ITEMS : combined
}

/** Spreadsheets save rows that somebody once touched: nothing but what divides their cells. */
function trimEmptyRows(text: string): string {
  let end = text.trimEnd().length
  while (end > 0) {
    const start = text.lastIndexOf('\n', end - 1) + 1
    if (!/^(?:;*|,*)$/.test(text.slice(start, end).trim())) return text.slice(0, end)
    end = start - 1
  }
  return ''
}

function hasMoreLines(text: string, max: number): boolean {
  let index = -1
  for (let count = 0; count < max; count += 1) {
    index = text.indexOf('\n', index + 1)
    if (index < 0) return false
  }
  return true
}
