import {
  MAX_IMPORT_MB,
  MAX_IMPORTED_EXPORT_MB,
  MAX_ITEMS_PER_LIST,
  MAX_JOINED_LISTS,
  MAX_OWNED_LISTS
} from '../../model/limits.ts'
import type { ImportParseOptions, ParsedFile, ParseFailure } from '../types.ts'
import { rejectFile, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { parseJsonImport } from './json/json.ts'
import { iterateCsvRows } from './tables/cells.ts'
import { toCsvTable } from './tables/detection.ts'
import { isOwnExport } from './tables/headers.ts'
import { parseListsFromTable } from './text/lists.ts'
import { parseOwnMarkdown } from './text/own-markdown.ts'

/**
 * Recognises our own exports. They may be larger than other files, because their shape bounds the work of parsing them,
 * and nothing is stripped from them.
 */

const JSON_START = /^\{\r?\n {2}"lists": \[/
const MARKDOWN_START = /^#[ \r\n]/
const findCsvDelimiter = (text: string) =>
  [',', ';'].find(delimiter => isOwnExport([text.slice(0, 200).split(new RegExp(`[${delimiter}\r\n]`))]))

export const TOO_LARGE_FAILURE = rejectFile('file.tooLarge', MAX_IMPORT_MB)

/** Returns the failure for a file or text that is too large, judging by its first 200 characters or more. */
export function checkImportSize(start: string, size: number): ParseFailure | undefined {
  const text = start.slice(0, 200).replace(/^\ufeff/, '')
  const isExport = JSON_START.test(text) || MARKDOWN_START.test(text) || findCsvDelimiter(text)
  const maxMb = isExport ? MAX_IMPORTED_EXPORT_MB : MAX_IMPORT_MB
  return size > maxMb * 1024 * 1024 ? rejectFile('file.tooLarge', maxMb) : undefined
}

/** Parses a text with `\n` line endings. Returns undefined unless it has the shape of an export. */
export function parseOwnExport(text: string, options: ImportParseOptions): ParsedFile | ParseFailure | undefined {
  if (JSON_START.test(text)) return parseJsonImport(text, options)
  if (MARKDOWN_START.test(text)) return parseOwnMarkdown(text.trimEnd(), options)
  const delimiter = findCsvDelimiter(text)
  if (!delimiter) return undefined
  const rows: string[][] = []
  for (const row of iterateCsvRows(text.trimEnd(), delimiter)) {
    if (row.length > MAX_CSV_CELLS || !row.some(Boolean)) return undefined
    if (rows.push(row) > MAX_CSV_ROWS) return TOO_MANY_ITEMS_FAILURE
  }
  return parseListsFromTable(toCsvTable(rows, delimiter), options)
}

/** The header, the items, and a row for each empty list. */
const MAX_CSV_ROWS = 1 + MAX_ITEMS_PER_LIST + MAX_OWNED_LISTS + MAX_JOINED_LISTS
const MAX_CSV_CELLS = 20
