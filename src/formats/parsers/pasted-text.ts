import { parseQuickEntryText, type QuickEntryParseOptions, type QuickEntryParseResult } from '../../text/entries.ts'
import type { ImportParseOptions } from '../types.ts'
import { normalizeLineEndings } from './line-endings.ts'
import { detectImportTable } from './tables/detection.ts'
import { readTable } from './tables/lines.ts'

/** Parses the text of the add field on the server, where a table is read as it would be imported. */
export function parsePastedText(
  text: string,
  options: QuickEntryParseOptions & ImportParseOptions = {}
): QuickEntryParseResult {
  return parseQuickEntryText(text, options, plain => {
    const table = detectImportTable(normalizeLineEndings(plain.replace(/^\ufeff/, '')))
    return table && (readTable(table, options, false) ?? 'tooManyRows')
  })
}
