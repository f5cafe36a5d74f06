/** The preview's form carries a workbook's notes beside its text, so that each further preview shows them too. */

import { MAX_SHEETS, startsWithWorksheet } from '../../formats/parsers/workbooks/sheets.ts'
import { SHEET_NOTE_KINDS, type SheetNote } from '../../formats/types.ts'
import { parseJsonArray } from '../../shared/json.ts'

export const SHEET_NOTES_FIELD = 'sheets'
/** Enough for a workbook in which every line is hidden. */
const MAX_FIELD_LENGTH = 700_000

export const formatSheetNotes = (notes: readonly SheetNote[]): string => (notes.length > 0 ? JSON.stringify(notes) : '')

const isSheetNote = (note: Partial<SheetNote> | null): note is SheetNote =>
  typeof note?.sheet === 'string' &&
  SHEET_NOTE_KINDS.some(kind => kind === note.kind) &&
  Array.isArray(note.indexes) &&
  note.indexes.every(Number.isSafeInteger)

/** Returns no notes if the field is damaged, or if the user has replaced the workbook's text. */
export function parseSheetNotes(field: string, text: string): SheetNote[] {
  if (field.length > MAX_FIELD_LENGTH || !startsWithWorksheet(text)) return []
  return (parseJsonArray(field) as (Partial<SheetNote> | null)[])
    .slice(0, MAX_SHEETS * SHEET_NOTE_KINDS.length)
    .filter(isSheetNote)
    .map(({ sheet, kind, indexes }) => ({ sheet, kind, indexes }))
}
