// Reads an edit of an item's note. A page sends its words, and any other client the whole text with the amounts.

import { decodeRow, type NoteAmountEdit, readEditedNote, splitSeenNote } from '../../model/row/columns.ts'
import { mergeNotes } from '../../model/row/merge.ts'
import type { FieldEditConflict, ItemContent } from '../changes/diff.ts'

interface NoteEdit {
  /** Undefined if they stay as they are. */
  words?: string
  amounts: NoteAmountEdit[]
  conflict?: FieldEditConflict
}

/** Only another user's words are in conflict with the new ones. What a dish has brought meanwhile is kept beside them. */
export function resolveNoteEdit(
  item: ItemContent,
  { seen, value }: { seen?: string | undefined; value: string }
): NoteEdit {
  const row = decodeRow(item)
  const shown = splitSeenNote(item, seen)
  const { words, edits: amounts } = readEditedNote(value, shown)
  if (words === shown.words || words === row.note) return { amounts }
  const seenLines = shown.words.split('\n')
  const brought = row.needs.flatMap(need => need.words ?? []).filter(line => !seenLines.includes(line))
  const theirs = row.note.split('\n').filter(line => !brought.includes(line))
  const merged = theirs.join('\n').trim() === shown.words.trim() ? mergeNotes(words, brought.join('\n')) : undefined
  if (merged !== undefined) return { words: merged, amounts }
  return { amounts, conflict: { field: 'note', seen: shown.words, theirs: row.note, yours: words } }
}
