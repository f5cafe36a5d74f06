import type { MessageKey } from '../../i18n/index.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES } from '../../model/limits.ts'
import type { LineRemark } from '../../text/markup/remarks.ts'
import { stripMarkup } from '../../text/strip-markup.ts'
import { SAMPLE_ROWS } from '../../text/table-hint.ts'
import { withVocabulary } from '../../text/words/vocabulary.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { findExceededLimit, rejectFile, sanitizeListName, toExcerpt } from './collector.ts'
import { parseJsonImport } from './json/json.ts'
import { normalizeLineEndings } from './line-endings.ts'
import { checkImportSize, parseOwnExport, TOO_LARGE_FAILURE } from './own-exports.ts'
import { detectImportTable } from './tables/detection.ts'
import { isProduct } from './tables/headings.ts'
import { parseListsFromTable, parsePlainTextImport } from './text/lists.ts'
import { isLeftOut, NOTHING_VISIBLE_FAILURE, restoreRowNumbers, withSheetRemarks } from './workbooks/sheet-notes.ts'
import { MAX_SHEETS, splitTextIntoWorksheets, type WorksheetText } from './workbooks/sheets.ts'

/** Parses the lists in an imported text, detecting its format from the content. */
export function parseImportText(text: string, options: ImportParseOptions = {}): ParsedFile | ParseFailure {
  const tooLarge = checkImportSize(text, text.length)
  if (tooLarge) return tooLarge
  const source = normalizeLineEndings(text.replace(/^\ufeff/, ''))
  const parsed =
    parseOwnExport(source, options) ?? withVocabulary(options.language, () => parseOtherText(source, options))
  const result = parsed.status === 'rejected' ? parsed : (rejectIfNoItemIsReadable(parsed) ?? parsed)
  if (result.status === 'parsed') return withSheetRemarks(result, options.sheetNotes)
  return NO_ITEMS.includes(result.why.key) && options.sheetNotes?.some(isLeftOut) ? NOTHING_VISIBLE_FAILURE : result
}

/** The failures that a workbook's hidden cells may explain. */
const NO_ITEMS: readonly MessageKey[] = ['file.nothing', 'file.noNames', 'file.onlyNumbers']

/** Returns the reason to reject a file in which no item could be read, or undefined to accept the file. */
function rejectIfNoItemIsReadable({ lists, unread }: ParsedFile): ParseFailure | undefined {
  if (lists.some(({ items }) => items.length > 0)) return undefined
  const invalid = unread.filter(({ why }) => !NON_ITEM_REMARKS.includes(why.key))
  const [first] = invalid
  if (!first) return lists.length > 0 ? undefined : rejectFile('file.nothing')
  if (invalid.every(({ why }) => why.key === 'file.noName')) return rejectFile('file.noNames')
  if (first.why.key === 'file.onlyNumbers') return { status: 'rejected', why: first.why }
  return { status: 'rejected', why: { key: 'file.noneRead', params: { text: first.text } } }
}

/** The reasons for skipping something that is not an item. */
const NON_ITEM_REMARKS: readonly MessageKey[] = ['file.aside', 'file.onlyHeading', 'file.onlyNames']

function parseOtherText(source: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  if (source.length > MAX_IMPORT_BYTES) return TOO_LARGE_FAILURE
  if (/^\s*(?:```\w*\s+)?<(?:!doctype|html|\?xml|table)\b/i.test(source)) return rejectFile('file.page')
  const { text, removed } = stripMarkup(source)
  const normalized = trimEmptyRows(text)
  if (normalized === '') return rejectFile('file.empty')
  const lineCount = normalized.split(/[\n\v]/, MAX_IMPORT_LINES + 1).length
  if (lineCount > MAX_IMPORT_LINES) return rejectFile('file.tooManyLines', MAX_IMPORT_LINES)
  if (/^\{\\rtf/.test(normalized)) return rejectFile('file.document')
  const title = removed.find(({ kind }) => kind === 'title')?.text ?? ''
  const parsed = parseSheets(splitTextIntoWorksheets(normalized), title, options)
  if (parsed.status !== 'parsed') return parsed
  const asides = removed.filter(({ kind }) => kind === 'aside')
  const unread = asides.map(({ line, text }) => ({ line, text: toExcerpt(text), why: { key: 'file.aside' } as const }))
  const file = { ...parsed, unread: [...unread, ...parsed.unread] }
  return findExceededLimit(file, 0) ?? file
}

function parseSheet(text: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  const json = parseJsonImport(text, options)
  if (json) return json
  const table = detectImportTable(text)
  return table ? parseListsFromTable(table, options) : parsePlainTextImport(text, options)
}

/** A sheet that exceeds one of these limits rejects the whole file. */
const FILE_LIMITS: readonly MessageKey[] = ['file.tooMany', 'file.tooManyLists', 'file.tooManyUnread']

/** Doubts a sheet that has only phrases and no known product, as a workbook's instructions have. */
function findProseDoubt({ items }: ListData): LineRemark[] {
  const isProse = items.slice(0, SAMPLE_ROWS).every(({ name }) => /\S \S+ \S/.test(name) && !isProduct(name))
  return items[0] && isProse ? [{ text: toExcerpt(items[0].name), why: { key: 'doubt.js.mayBeHeading' } }] : []
}

/** Combines the lists of all sheets. A sheet that cannot be parsed is reported as skipped. */
function parseSheets(sheets: WorksheetText[], title: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  if (sheets.length > MAX_SHEETS) return rejectFile('import.workbook.tooManySheets', MAX_SHEETS)
  const combined: ParsedFile = { status: 'parsed', lists: [], unread: [], doubts: [] }
  const failures: ParseFailure[] = []
  for (const { name, tabName = '', text } of sheets) {
    const file = parseSheet(text, options)
    if (file.status === 'rejected') {
      if (FILE_LIMITS.includes(file.why.key)) return file
      failures.push(file)
      combined.unread.push({ text: toExcerpt(name || title), why: file.why })
      continue
    }
    if (sheets.length > 1) file.doubts.push(...file.lists.flatMap(findProseDoubt))
    restoreRowNumbers(file, tabName, options.sheetNotes)
    combined.lists.push(...file.lists.map(list => ({ ...list, name: list.name || sanitizeListName(name || title) })))
    combined.unread = combined.unread.concat(file.unread)
    combined.doubts = combined.doubts.concat(file.doubts)
    if (file.decimal) combined.decimal = file.decimal
    const exceeded = findExceededLimit(combined, combined.lists.flatMap(({ items }) => items).length)
    if (exceeded) return exceeded
  }
  return failures[0] && failures.length === sheets.length ? failures[0] : combined
}

/** Removes trailing rows that contain only delimiters, which spreadsheets save for rows that were once edited. */
function trimEmptyRows(text: string): string {
  let end = text.trimEnd().length
  while (end > 0) {
    const start = text.lastIndexOf('\n', end - 1) + 1
    if (!/^(?:;*|,*)$/.test(text.slice(start, end).trim())) {
      // The tabs at the end of the last row are its empty cells.
      return text.slice(0, end) + (/^[ \t]*\t/.exec(text.slice(end))?.[0] ?? '')
    }
    end = start - 1
  }
  return ''
}
