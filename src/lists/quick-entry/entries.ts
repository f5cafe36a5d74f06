/**
 * Parses the text of the add field, within its limits. This module runs on the server and in all supported browsers,
 * including the oldest.
 */

import type { FieldError } from '../../shared/field-error.ts'
import {
  foldCaseAndAccents,
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters
} from '../../shared/text.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import type { TrackedHeading } from './heading-tracker.ts'
import { isExplicit, labelToNote } from './headings.ts'
import { validateItemNameAndShop } from './line.ts'
import type { OutlineLine } from './remarks.ts'
import { decodeTextLines, MAX_QUICK_ENTRY_LINE_LENGTH } from './text-lines.ts'
import { readText, type TextReading, type TextReadOptions } from './text-reader.ts'
import { OUTLINE_WORDS } from './words/index.ts'

export const MAX_QUICK_ENTRY_LINES = 200

export interface QuickEntryLineError {
  line: number
  error: FieldError
}

export interface QuickEntryParseOptions extends TextReadOptions {
  maxLines?: number
}

interface QuickEntry extends Pick<TextReading, 'entries' | 'texts' | 'alternatives' | 'doubts'> {
  ok: true
  /** The lines that are no items, in their order. */
  outline: OutlineLine[]
  /** Text that belongs to no item, such as chat senders, list titles and column headers. */
  ignored: string[]
}

export type QuickEntryParseResult = QuickEntry | { ok: false; errors: QuickEntryLineError[] }

const createLengthError = (max: number): FieldError => ({ key: 'field.tooLong', params: { max } })

function findHeadingError(heading: TrackedHeading, isInTable: boolean): FieldError | undefined {
  const mayBeEmpty = isInTable || heading.kind === 'section' || heading.kind === 'aisle' || !isExplicit(heading)
  if (!heading.hasLines && !mayBeEmpty) return { key: 'quick.onlyShop' }
  return heading.kind === 'shop' ? validateItemNameAndShop({ name: heading.text, shop: '' }).error : undefined
}

function findNoteError(note: string): FieldError | undefined {
  if (hasControlCharacters(note.replace(/\n/g, ''))) return { key: 'field.controlCharacters' }
  return hasMoreCodePointsThan(note, MAX_NOTE_LENGTH) ? createLengthError(MAX_NOTE_LENGTH) : undefined
}

/** Returns whether a heading had no effect, or may have been meant as an item, as `pão:` may. */
const isIgnored = ({ kind, text, aisle, isUsed }: TrackedHeading): boolean =>
  !isUsed || (kind === 'aisle' && (!aisle || OUTLINE_WORDS.staples.has(foldCaseAndAccents(text))))

/**
 * Parses typed or pasted text into items. If any line is invalid, returns the errors and no items.
 * @param readTable returns the reading of a text that is a table, which only the server can provide
 */
export function parseQuickEntryText(
  text: string,
  { maxLines = MAX_QUICK_ENTRY_LINES, ...options }: QuickEntryParseOptions = {},
  readTable?: () => TextReading | 'tooManyRows' | undefined
): QuickEntryParseResult {
  const tooMany: FieldError = { key: 'quick.tooManyLines', params: { max: maxLines } }
  const decoded = decodeTextLines(text, maxLines)
  if (decoded.excessLine) return { ok: false, errors: [{ line: decoded.excessLine, error: tooMany }] }
  const errors = decoded.longLines.map(({ line }) => ({ line, error: createLengthError(MAX_QUICK_ENTRY_LINE_LENGTH) }))
  if (errors.length > 0) return { ok: false, errors }

  const table = readTable?.()
  if (table === 'tooManyRows') return { ok: false, errors: [{ line: 1, error: tooMany }] }
  const { entries, texts, alternatives, doubts, headings, asides, invalidLines } =
    table ?? readText(decoded, options, false)
  const addError = (line: number, error: FieldError | undefined) => error && errors.push({ line, error })
  for (const { line = 1, why } of invalidLines) addError(line, why)
  for (const heading of headings) addError(heading.line, findHeadingError(heading, table !== undefined))
  for (const { line, note } of entries) addError(line, findNoteError(note))
  if (entries.length > maxLines) addError(1, tooMany)
  if (entries.length === 0 && errors.length === 0) addError(1, { key: 'field.required' })
  const byLine = (a: { line?: number }, b: { line?: number }) => (a.line ?? 0) - (b.line ?? 0)
  if (errors.length > 0) return { ok: false, errors: errors.sort(byLine) }

  for (const { kind, isUsed, line, text } of headings)
    if (kind === 'label' && isUsed && labelToNote(text)) doubts.push({ line, text, why: { key: 'doubt.js.label' } })
  const ignored = [...asides, ...headings.filter(isIgnored)].sort(byLine).map(({ text }) => text)
  return {
    ok: true,
    entries,
    texts,
    alternatives,
    doubts: doubts.sort(byLine),
    outline: [...asides, ...headings].sort(byLine).map(({ line, text, kind }) => ({ line, text, kind })),
    ignored: [...new Set(ignored)].filter(hasVisibleCharacters)
  }
}
