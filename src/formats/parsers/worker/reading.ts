import { MAX_IMPORT_BYTES } from '../../../model/limits.ts'
import type { DecodedFile, ImportParseOptions, ParsedFile, ParseFailure } from '../../types.ts'
import { decodeImportFileToText } from '../decode.ts'
import { parseImportText } from '../parse.ts'
import { type ColumnSummary, summarizeImportTables } from '../tables/summary.ts'

export interface ImportJob {
  /** An uploaded file, or a pasted text. */
  source: Uint8Array | string
  options: ImportParseOptions
  /** Whether the result needs `decoded` and `tables`. */
  isForPage?: boolean
}

export interface ImportReading {
  status: 'done'
  parsed: ParsedFile | ParseFailure
  /** Set only for a file that could be decoded. */
  decoded?: DecodedFile
  tables?: ColumnSummary[][]
}

/** Decodes and parses an import. This may block for seconds, so a server calls `readImportQueued`. */
export async function readImport({ source, options, isForPage }: ImportJob): Promise<ImportReading> {
  const isText = typeof source === 'string'
  const decoded: DecodedFile | ParseFailure = isText
    ? { status: 'decoded', text: source, sheetNotes: options.sheetNotes }
    : await decodeImportFileToText(source)
  if (decoded.status === 'rejected') return { status: 'done', parsed: decoded }
  const { text, sheetNotes } = decoded
  const parsed = parseImportText(text, { ...options, sheetNotes })
  if (!isForPage) return { status: 'done', parsed }
  // A larger text is an export, whose columns need no choice.
  const tables = text.length <= MAX_IMPORT_BYTES ? summarizeImportTables(text, options) : []
  return { status: 'done', parsed, tables, ...(!isText && { decoded }) }
}
