/** Tells the user where a workbook's text differs from its cells. */

import type { FieldError } from '../../../shared/field-error.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import { type ParsedFile, SHEET_NOTE_KINDS, type SheetNote } from '../../types.ts'
import { rejectFile, toExcerpt } from '../collector.ts'
import { MAX_CELLS } from '../tables/cells.ts'
import { toColumnName } from './xlsx/references.ts'

export const NOTHING_VISIBLE_FAILURE = rejectFile('import.workbook.nothingVisible', MAX_CELLS)

const MAX_LISTED_RANGES = 10

/** Formats ascending indexes as `2–4, 7`. */
function formatRanges(indexes: readonly number[], toLabel: (index: number) => string): string {
  const firsts = indexes.filter((index, at) => indexes[at - 1] !== index - 1)
  const lasts = indexes.filter((index, at) => indexes[at + 1] !== index + 1)
  const ranges = firsts
    .slice(0, MAX_LISTED_RANGES)
    .map((first, at) => [...new Set([first, lasts[at] ?? first])].map(toLabel).join('–'))
  return ranges.join(', ') + (firsts.length > ranges.length ? '…' : '')
}

export function toSheetRemark({ sheet, kind, indexes }: SheetNote): LineRemark {
  const list = formatRanges(indexes, kind.endsWith('Columns') ? toColumnName : index => String(index + 1))
  const why: FieldError = { key: `import.sheet.${kind}`, params: { count: indexes.length, list } }
  return { text: toExcerpt(sheet), why }
}

export const isSheetRemark = ({ why }: LineRemark): boolean =>
  SHEET_NOTE_KINDS.some(kind => why.key === `import.sheet.${kind}`)

export const isLeftOut = ({ kind }: SheetNote): boolean => kind !== 'mergedRows'

/** Reports what was left out as skipped, and repeated values as doubts. */
export const withSheetRemarks = (file: ParsedFile, notes: readonly SheetNote[] = []): ParsedFile => ({
  ...file,
  unread: [...notes.filter(isLeftOut).map(toSheetRemark), ...file.unread],
  doubts: [...notes.filter(note => !isLeftOut(note)).map(toSheetRemark), ...file.doubts]
})

/** Changes the line numbers of a sheet's remarks into the spreadsheet's row numbers, which count the hidden rows. */
export function restoreRowNumbers(
  { unread, doubts }: ParsedFile,
  sheet: string,
  notes: readonly SheetNote[] = []
): void {
  const hidden = notes.find(note => note.kind === 'hiddenRows' && note.sheet === sheet)?.indexes
  if (!hidden) return
  let skipped = 0
  for (const remark of [...unread, ...doubts].sort((a, b) => (a.line ?? 0) - (b.line ?? 0))) {
    if (remark.line === undefined) continue
    while ((hidden[skipped] ?? Infinity) < remark.line + skipped) skipped += 1
    remark.line += skipped
  }
}
