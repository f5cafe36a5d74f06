/**
 * Parses items that users type or paste, in any of the three languages. Anything uncertain stays in the name, because a
 * name that lost its number would be silently wrong. This module runs on the server and in all supported browsers,
 * including the oldest.
 */

import { type FieldError, failField } from '../../shared/field-error.ts'
import {
  foldText,
  hasControlCharacters,
  hasVisibleCharacters,
  isLongerThan,
  stripInvisible
} from '../../shared/text.ts'
import { parseTableHeader, parseTableRow, splitTableRow, type TableHeader } from './cells.ts'
import { parseChatMessage } from './chat-messages.ts'
import {
  NOT_MULTI_ITEM,
  type ParsedItem,
  type ParsedLine,
  parseItemLine,
  parseMultiItemLine,
  stripLinePrefix,
  validateNameAndShop
} from './line.ts'
import { isNumberedList, ONLY_LIST_MARKERS, stripListMarkers } from './marks.ts'
import { parseHeading, type QuickEntryHeading } from './shops.ts'

/** The maximum number of characters in a quick-entry line. Parsing takes up to quadratic time in the length. */
export const MAX_LINE_LENGTH = 600
export const MAX_QUICK_ENTRY_LINES = 200
export const MAX_NOTE_LENGTH = 500

export interface LineError {
  line: number
  error: FieldError
}

export interface QuickEntryOptions {
  maxLines?: number
  /** The account's known shops, which a line may start with. */
  shops?: readonly string[]
}

export type QuickEntryResult =
  | {
      ok: true
      entries: ParsedLine[]
      /** Text that belongs to no item, such as chat senders, list titles and column headers. */
      ignored: string[]
      /**
       * Each entry's text without shop and list markers, which as a whole may be a known name.
       * @see findNumberedNameReadings
       */
      texts: string[]
      /** The other interpretation of a single line: as several items, or as one. */
      alternatives: ParsedLine[]
    }
  | { ok: false; errors: LineError[] }

interface InputLine {
  /** The line with its leading whitespace, which may contain an empty cell. */
  untrimmed: string
  content: string
  note: string | undefined
  line: number
}

export const NOTE_LINE = /^\s+> ?(.*)$/

/** Returns the lines with content, without the senders of chat messages. Stops at one more than `maxLines`. */
function splitInputLines(text: string, maxLines: number, ignored: string[]): InputLine[] {
  const rawLines = text.split(/\r\n|[\n\r\u2028\u2029]/)
  const lines: InputLine[] = []
  for (const [index, raw] of rawLines.entries()) {
    if (raw === '') continue
    if (lines.length > maxLines) break
    const message = raw.length > MAX_LINE_LENGTH ? undefined : parseChatMessage(raw, rawLines[index + 1])
    ignored.push(...(message?.metadata ?? []))
    const untrimmed = message?.text ?? stripInvisible(raw)
    const note = NOTE_LINE.exec(untrimmed)?.[1]
    const content = untrimmed.trim()
    if (note !== undefined || isLongerThan(untrimmed, MAX_LINE_LENGTH) || !ONLY_LIST_MARKERS.test(content)) {
      lines.push({ untrimmed, content, note, line: index + 1 })
    }
  }
  return lines
}

/**
 * Parses typed or pasted text into items. If any line is invalid, returns the errors and no items. A line such as `#
 * Lidl` or `Lidl:` sets the shop for the lines below, and an indented line starting with `>` is a note for the item
 * above. Leading bullets, checkboxes and numbering are stripped, and table cells become an item's fields.
 */
export function parseQuickEntryText(
  text: string,
  { maxLines = MAX_QUICK_ENTRY_LINES, shops: shopNames = [] }: QuickEntryOptions = {}
): QuickEntryResult {
  const knownShops = new Map(shopNames.filter(Boolean).map(shop => [foldText(shop), shop]))
  const ignored: string[] = []
  const lines = splitInputLines(text, maxLines, ignored)
  if (lines.length > maxLines) {
    return {
      ok: false,
      errors: [{ line: lines[maxLines]?.line ?? 0, error: { key: 'quick.tooManyLines', params: { max: maxLines } } }]
    }
  }
  // Reject overlong lines before any parser sees them.
  const tooLong = lines.filter(({ untrimmed }) => isLongerThan(untrimmed, MAX_LINE_LENGTH))
  if (tooLong.length > 0) {
    return {
      ok: false,
      errors: tooLong.map(({ line }) => ({ line, ...failField('field.tooLong', { max: MAX_LINE_LENGTH }) }))
    }
  }
  const headingAt = ({ content, line }: InputLine) => parseHeading(content, lines.length > 1 && line === lines[0]?.line)
  const itemLines = lines.filter(line => line.note === undefined && !headingAt(line))
  const isNumbered = isNumberedList(itemLines.map(({ content }) => stripListMarkers(content).text))
  const isSingleLine = itemLines.length === 1 && lines.every(({ note }) => note === undefined)
  // If every line has a check mark, the marks are bullets.
  const isBulleted =
    itemLines.length > 1 && itemLines.every(({ content }) => stripLinePrefix(content, isNumbered).hasTick)

  const entries: ParsedLine[] = []
  const texts: string[] = []
  let alternatives: ParsedLine[] = []
  const errors: LineError[] = []
  let shop = ''
  let table: TableHeader | undefined
  /** The latest heading, and whether lines have followed and used it. */
  let currentHeading: (QuickEntryHeading & { line: number; hasLines: boolean; isUsed: boolean }) | undefined
  /** A heading without lines is an error, unless a subheading follows. */
  const closeHeading = (next?: QuickEntryHeading) => {
    if (currentHeading && !currentHeading.hasLines && !(next && next.level > currentHeading.level)) {
      errors.push({ line: currentHeading.line, ...failField('quick.onlyShop') })
    } else if (currentHeading && !currentHeading.isUsed) ignored.push(currentHeading.text)
  }
  for (const inputLine of lines) {
    const { untrimmed, content, note, line } = inputLine
    const addError = ({ error }: { error: FieldError }) => errors.push({ line, error })
    const last = entries[entries.length - 1]
    if (note !== undefined && last) {
      last.note = last.note === '' ? note : `${last.note}\n${note}`
      continue
    }
    const heading = headingAt(inputLine)
    if (heading) {
      const checked = validateNameAndShop({ name: heading.shop || content, shop: '' })
      if (checked.error) addError(checked)
      closeHeading(heading)
      currentHeading = { ...heading, line, hasLines: false, isUsed: false }
      shop = heading.shop
      continue
    }
    const header = parseTableHeader(untrimmed)
    if (header) {
      table = header
      ignored.push(header.names.join(' '))
      continue
    }
    if (currentHeading) currentHeading.hasLines = true
    const stripped = stripLinePrefix(content, isNumbered)
    const cells = splitTableRow(untrimmed, stripped.text, table)
    const toParsedLine = ({ text: _text, ...value }: ParsedItem & { note?: string }): ParsedLine => ({
      note: '',
      ...value,
      done: (value.done || stripped.done) && !isBulleted,
      shop: value.shop || shop,
      explicit: { ...value.explicit, shop: value.explicit.shop || shop !== '' },
      line
    })
    // Only a single line may name several items.
    const { items, isCertain, mayBeOne } =
      isSingleLine && !cells && stripped.text === content ? parseMultiItemLine(content, knownShops) : NOT_MULTI_ITEM
    const parsed = cells ? parseTableRow(cells, table) : parseItemLine(content, isNumbered, knownShops)
    if (!parsed) ignored.push((cells ?? []).filter(Boolean).join(' '))
    else if (parsed.error && !isCertain && items.length < 2) addError(parsed)
    else {
      const asOne = parsed.value ? [parsed.value] : []
      const asSeveral = items.length > 1 ? items : []
      const [chosen, alternative] =
        isCertain || parsed.error ? [items, asSeveral.length > 0 && mayBeOne ? asOne : []] : [asOne, asSeveral]
      texts.push(...chosen.map(({ text }) => text))
      if (currentHeading && shop !== '' && chosen.some(value => value.shop === '')) currentHeading.isUsed = true
      entries.push(...chosen.map(toParsedLine))
      alternatives = alternative.map(toParsedLine)
    }
  }
  closeHeading()
  for (const entry of entries) {
    entry.note = hasVisibleCharacters(entry.note) ? entry.note.trim() : ''
    if (hasControlCharacters(entry.note.replace(/\n/g, '')))
      errors.push({ line: entry.line, ...failField('field.controlCharacters') })
    else if (isLongerThan(entry.note, MAX_NOTE_LENGTH))
      errors.push({ line: entry.line, ...failField('field.tooLong', { max: MAX_NOTE_LENGTH }) })
  }
  if (entries.length > maxLines) errors.push({ line: 1, ...failField('quick.tooManyLines', { max: maxLines }) })
  if (entries.length === 0 && errors.length === 0) errors.push({ line: 1, ...failField('field.required') })
  return errors.length > 0
    ? { ok: false, errors }
    : { ok: true, entries, texts, alternatives, ignored: [...new Set(ignored)].filter(hasVisibleCharacters) }
}
