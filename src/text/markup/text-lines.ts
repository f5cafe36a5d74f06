/** Decodes a text into its lines with content. Notes, empty lines, rules and the senders of a chat are taken out. */

import { hasMoreCodePointsThan, stripInvisible } from '../../shared/text.ts'
import { ONLY_LIST_MARKERS_REGEX } from './bullets-and-checkboxes.ts'
import { parsePastedChatMessage } from './chat-messages.ts'
import type { OutlineLine } from './remarks.ts'

/** The maximum number of characters in a line. Parsing takes up to quadratic time in the length. */
export const MAX_QUICK_ENTRY_LINE_LENGTH = 600
export const ITEM_NOTE_LINE_REGEX = /^\s+> ?(.*)$/
export const LINE_BREAK = /\r\n|[\n\r\u2028\u2029]/
/** Starts a new line that has the same number, where HTML has a `<br>`. */
export const INLINE_BREAK = '\v'

export interface TextLine {
  /** The line number, from 1. */
  line: number
  content: string
  indent: number
  /** The indented lines that start with `>` below this one. */
  notes: string[]
  startsParagraph: boolean
  isUnderlined?: boolean
}

export interface DecodedText {
  lines: TextLine[]
  /** The lines that are too long to be parsed. */
  longLines: TextLine[]
  asides: OutlineLine[]
  /** The number of the first line beyond `maxLines`, at which decoding stopped. */
  excessLine?: number
}

function* iterateParts(lines: readonly string[]): Generator<[index: number, part: string]> {
  for (const [index, line] of lines.entries()) for (const part of line.split(INLINE_BREAK)) yield [index, part]
}

export function decodeTextLines(text: string, maxLines = Number.POSITIVE_INFINITY): DecodedText {
  const decoded: DecodedText = { lines: [], longLines: [], asides: [] }
  const rawLines = text.split(LINE_BREAK)
  let previous: TextLine | undefined
  let startsParagraph = true
  let count = 0
  for (const [index, raw] of iterateParts(rawLines)) {
    const line = index + 1
    const mayBeMessage = raw !== '' && raw.length <= MAX_QUICK_ENTRY_LINE_LENGTH
    const message = mayBeMessage ? parsePastedChatMessage(raw, rawLines[index + 1]) : undefined
    for (const metadata of message?.metadata ?? []) decoded.asides.push({ line, text: metadata, kind: 'aside' })
    const untrimmed = message?.text ?? stripInvisible(raw)
    const content = untrimmed.trim()
    const note = ITEM_NOTE_LINE_REGEX.exec(untrimmed)?.[1]
    const isLong = hasMoreCodePointsThan(untrimmed, MAX_QUICK_ENTRY_LINE_LENGTH)
    if (previous && note !== undefined) previous.notes.push(note)
    else if (isLong || !ONLY_LIST_MARKERS_REGEX.test(content)) {
      previous = { line, content, indent: untrimmed.search(/\S/), notes: [], startsParagraph }
      decoded[isLong ? 'longLines' : 'lines'].push(previous)
    } else {
      if (previous?.line === index && /^(?:-{3,}|={3,})$/.test(content)) previous.isUnderlined = true
      startsParagraph ||= content === ''
      continue
    }
    startsParagraph = false
    count += 1
    if (count > maxLines) return { ...decoded, excessLine: line }
  }
  return decoded
}
