import { MAX_IMPORT_BYTES } from '../../limits.ts'
import type { DecodedFile, ImportParseOptions, ParsedFile, ParseFailure } from '../types.ts'
import { decodeImportFileToText } from './decode.ts'
import { parseImportText } from './parse.ts'
import { type ColumnSummary, summarizeImportTables } from './table-summary.ts'

export interface ImportJob {
  /** An uploaded file, or a pasted text. */
  source: Uint8Array | string
  options: ImportParseOptions
  /** Whether the result needs `decoded` and `tables`. */
  isForPage?: boolean
}

export interface ImportReading {
  parsed: ParsedFile | ParseFailure
  /** Set only for a file that could be decoded. */
  decoded?: DecodedFile
  tables?: ColumnSummary[][]
}

/** Decodes and parses an import. This may block for seconds, so a server calls `readImportQueued`. */
export async function readImport({ source, options, isForPage }: ImportJob): Promise<ImportReading> {
  const isText = typeof source === 'string'
  const decoded = isText ? { text: source, sheetNotes: options.sheetNotes } : await decodeImportFileToText(source)
  if ('why' in decoded) return { parsed: decoded }
  const { text, sheetNotes } = decoded
  const parsed = parseImportText(text, { ...options, sheetNotes })
  if (!isForPage) return { parsed }
  // A larger text is an export, whose columns need no choice.
  const tables = text.length <= MAX_IMPORT_BYTES ? summarizeImportTables(text, options) : []
  return { parsed, tables, ...(!isText && { decoded }) }
}
