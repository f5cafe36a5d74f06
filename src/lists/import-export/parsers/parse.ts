import type { MessageKey } from '../../../i18n/index.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_ITEMS_PER_LIST } from '../../limits.ts'
import type { ImportParseOptions, ParsedFile, ParseFailure } from '../types.ts'
import { sanitizeListName, TOO_MANY_ITEMS_FAILURE, toExcerpt } from './collector.ts'
import { extractFrontMatter, stripCodeFences } from './front-matter.ts'
import { parseJsonImport } from './json.ts'
import { normalizeLineEndings } from './line-endings.ts'
import { checkImportSize, parseOwnExport, TOO_LARGE_FAILURE } from './own-exports.ts'
import { splitTextIntoWorksheets, type WorksheetText } from './sheets.ts'
import { detectImportTable } from './table-detection.ts'
import { parseListsFromTable, parsePlainTextImport } from './text-lists.ts'

/** Parses the lists in an imported text, detecting its format from the content. */
export function parseImportText(text: string, options: ImportParseOptions = {}): ParsedFile | ParseFailure {
  const tooLarge = checkImportSize(text, text.length)
  if (tooLarge) return tooLarge
  const source = normalizeLineEndings(text.replace(/^\ufeff/, ''))
  const parsed = parseOwnExport(source, options) ?? parseOtherText(source, options)
  return 'why' in parsed ? parsed : (findNothingReadFailure(parsed) ?? parsed)
}

/** Returns the failure for a file that has items, none of which could be read. */
function findNothingReadFailure({ lists, unread }: ParsedFile): ParseFailure | undefined {
  if (lists.some(({ items }) => items.length > 0)) return undefined
  const invalid = unread.filter(({ why }) => !NON_ITEM_REMARKS.includes(why.key))
  const [first] = invalid
  if (!first) return lists.length > 0 ? undefined : { why: { key: 'file.nothing' } }
  if (invalid.every(({ why }) => why.key === 'file.noName')) return { why: { key: 'file.noNames' } }
  return {
    why: first.why.key === 'file.onlyNumbers' ? first.why : { key: 'file.noneRead', params: { text: first.text } }
  }
}

/** The reasons for skipping something that is not an item. */
const NON_ITEM_REMARKS: readonly MessageKey[] = ['file.aside', 'file.onlyHeading', 'file.onlyNames']

function parseOtherText(source: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  if (source.length > MAX_IMPORT_BYTES) return TOO_LARGE_FAILURE
  const { text, title, others } = extractFrontMatter(stripCodeFences(source))
  const normalized = trimEmptyRows(text)
  if (normalized === '') return { why: { key: 'file.empty' } }
  if (hasMoreLines(normalized, MAX_IMPORT_LINES))
    return { why: { key: 'file.tooManyLines', params: { max: MAX_IMPORT_LINES } } }
  if (/^\s*<(?:!doctype|html|\?xml|div|ul|table)\b/i.test(normalized)) return { why: { key: 'file.page' } }
  if (/^\{\\rtf/.test(normalized)) return { why: { key: 'file.document' } }
  const sheets = splitTextIntoWorksheets(normalized).map(sheet => ({ ...sheet, name: sheet.name || title }))
  const parsed = parseSheets(sheets, options)
  if (others && 'unread' in parsed)
    parsed.unread.unshift({ line: 1, text: toExcerpt(others), why: { key: 'file.aside' } })
  return parsed
}

function parseSheet(text: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  const json = parseJsonImport(text, options)
  if (json) return json
  const table = detectImportTable(text)
  return table ? parseListsFromTable(table, options) : parsePlainTextImport(text, options)
}

/** Combines the lists of all sheets. A sheet that cannot be parsed is reported as skipped. */
function parseSheets(sheets: readonly WorksheetText[], options: ImportParseOptions): ParsedFile | ParseFailure {
  const combined: ParsedFile = { lists: [], unread: [], doubts: [] }
  const failures: ParseFailure[] = []
  for (const { name, text } of sheets) {
    const result = parseSheet(text, options)
    if ('why' in result) {
      failures.push(result)
      combined.unread.push({ text: name, why: result.why })
      continue
    }
    combined.lists.push(...result.lists.map(list => ({ ...list, name: list.name || sanitizeListName(name) })))
    for (const remark of result.unread) combined.unread.push(remark)
    combined.doubts.push(...result.doubts)
    if (result.decimal) combined.decimal = result.decimal
  }
  const [first] = failures
  if (first && failures.length === sheets.length) return first
  return combined.lists.reduce((sum, { items }) => sum + items.length, 0) > MAX_ITEMS_PER_LIST
    ? TOO_MANY_ITEMS_FAILURE
    : combined
}

/** Removes trailing rows that contain only delimiters, which spreadsheets save for rows that were once edited. */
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
