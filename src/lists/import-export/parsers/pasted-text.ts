/** Parses the text of the add field on the server, where a table is read as it would be imported. */

import { MAX_NOTE_LENGTH } from '../../limits.ts'
import {
  parseQuickEntryText,
  type QuickEntryParseOptions,
  type QuickEntryParseResult
} from '../../quick-entry/entries.ts'
import type { LineRemark, OutlineLine } from '../../quick-entry/remarks.ts'
import type { TextEntry, TextReading } from '../../quick-entry/text-reader.ts'
import type { ImportParseOptions } from '../types.ts'
import { stripCodeFences } from './front-matter.ts'
import { normalizeLineEndings } from './line-endings.ts'
import { detectImportTable } from './table-detection.ts'
import type { TableItem } from './table-items.ts'
import { readTable } from './table-rows.ts'

function toEntry({ item, list, line, label, hasQuantity }: TableItem): TextEntry {
  const { price, pricePer, ...fields } = item
  return {
    ...fields,
    ...(typeof price === 'number' && { price, ...(list.currency && { currency: list.currency }) }),
    ...(pricePer && { pricePer }),
    ...(label && { label }),
    explicit: { quantity: hasQuantity, unit: item.unit !== '', shop: item.shop !== '' },
    line
  }
}

const isInvalid = ({ why }: LineRemark): boolean => why.key.startsWith('field.')

function readPastedTable(text: string, options: ImportParseOptions): TextReading | undefined {
  const table = detectImportTable(stripCodeFences(normalizeLineEndings(text.replace(/^\ufeff/, ''))))
  const reading = table && readTable(table, options, false)
  if (!reading || 'why' in reading) return undefined
  const { file, items, headings, headers } = reading
  const titles = file.lists.flatMap(({ name }): OutlineLine[] => (name ? [{ line: 1, text: name, kind: 'title' }] : []))
  const skipped = [...headers, ...file.unread.filter(remark => !isInvalid(remark))]
  // Without a preview, a note must not be cut.
  const longNotes = file.doubts
    .filter(({ why }) => why.key === 'file.noteCut')
    .map((remark): LineRemark => ({ ...remark, why: { key: 'field.tooLong', params: { max: MAX_NOTE_LENGTH } } }))
  return {
    entries: items.map(toEntry),
    texts: items.map(() => ''),
    alternatives: [],
    headings: headings.filter(({ isUsed }) => isUsed),
    asides: [...titles, ...skipped.map(({ line = 1, text }): OutlineLine => ({ line, text, kind: 'aside' }))],
    doubts: file.doubts,
    invalidLines: [...file.unread.filter(isInvalid), ...longNotes]
  }
}

export const parsePastedText = (
  text: string,
  options: QuickEntryParseOptions & ImportParseOptions = {}
): QuickEntryParseResult => parseQuickEntryText(text, options, () => readPastedTable(text, options))
