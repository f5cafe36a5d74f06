import { MAX_ITEMS } from '../../items/schema.ts'
import { MAX_FILE, MAX_LINES, MAX_MB, type NotRead, type ReadFile, type ReadOptions } from '../types.ts'
import { asListName, tooMany } from './collector.ts'
import { readJson } from './json.ts'
import { readText } from './plain-text.ts'
import { type Sheet, sheetsIn } from './sheets.ts'
import { tableIn } from './table.ts'
import { readTable } from './table-rows.ts'

/** Assistants and Markdown put it around CSV and JSON. */
const fence = /^```.*$/gm

/** Lists in a text, whatever its format; finds out by looking what it is. */
export function readLists(text: string, options: ReadOptions = {}): ReadFile | NotRead {
  if (text.length > MAX_FILE) return { why: { key: 'file.tooLarge', params: { max: MAX_MB } } }
  const plain = withoutEmptyEnd(
    text
      .replace(/^\ufeff/, '')
      .replaceAll('\r\n', '\n')
      .replaceAll('\r', '\n')
      .replace(fence, '')
  )
  if (plain === '') return { why: { key: 'file.empty' } }
  if (hasMoreLines(plain, MAX_LINES)) return { why: { key: 'file.tooManyLines', params: { max: MAX_LINES } } }
  if (/^\s*<(?:!doctype|html|\?xml|div|ul|table)\b/i.test(plain)) return { why: { key: 'file.page' } }
  if (/^\{\\rtf/.test(plain)) return { why: { key: 'file.document' } }
  return readSheets(sheetsIn(plain), options)
}

function readSheet(text: string, options: ReadOptions): ReadFile | NotRead {
  const json = readJson(text)
  if (json) return json
  const table = tableIn(text) ?? tableIn(withoutQuotes(text))
  return table ? readTable(table, options) : readText(text, options)
}

const quotedLine = /^"(?:[^"]|"")*"$/
const MAX_ROW = 5000

/** The rows of a table that a spreadsheet took for a single column, and saved so; empty for any other text. */
function withoutQuotes(text: string): string {
  const lines = text.split('\n')
  const areQuoted = lines.every(line => line === '' || (line.length < MAX_ROW && quotedLine.test(line)))
  return areQuoted ? lines.map(line => line.slice(1, -1).replace(/""/g, '"')).join('\n') : ''
}

/** All that several sheets have; one of which nothing can be made is named. */
function readSheets(sheets: readonly Sheet[], options: ReadOptions): ReadFile | NotRead {
  const all: ReadFile = { lists: [], unread: [], doubts: [] }
  const refused: NotRead[] = []
  for (const { name, text } of sheets) {
    const read = readSheet(text, options)
    if ('why' in read) {
      refused.push(read)
      all.unread.push({ text: name, why: read.why })
      continue
    }
    all.lists.push(...read.lists.map(list => ({ ...list, name: list.name || asListName(name) })))
    for (const remark of read.unread) all.unread.push(remark)
    all.doubts.push(...read.doubts)
    if (read.decimal) all.decimal = read.decimal
  }
  const [first] = refused
  if (first && refused.length === sheets.length) return first
  return all.lists.reduce((sum, { items }) => sum + items.length, 0) > MAX_ITEMS ? tooMany : all
}

/** Spreadsheets save rows that somebody once touched: nothing but what divides their cells. */
function withoutEmptyEnd(text: string): string {
  let end = text.trimEnd().length
  while (end > 0) {
    const start = text.lastIndexOf('\n', end - 1) + 1
    if (!/^(?:;*|,*)$/.test(text.slice(start, end).trim())) return text.slice(0, end)
    end = start - 1
  }
  return ''
}

function hasMoreLines(text: string, max: number): boolean {
  let at = -1
  for (let count = 0; count < max; count += 1) {
    at = text.indexOf('\n', at + 1)
    if (at < 0) return false
  }
  return true
}
