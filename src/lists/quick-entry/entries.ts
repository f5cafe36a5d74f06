/**
 * Parses items that users type or paste, in any of the three languages. Anything uncertain stays in the name, because a
 * name that lost its number would be silently wrong. This module runs on the server and in all supported browsers,
 * including the oldest.
 */

import { createFieldErrorResult, type FieldError } from '../../shared/field-error.ts'
import {
  foldCaseAndAccents,
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters,
  stripInvisible
} from '../../shared/text.ts'
import { pickOnlyAisle } from '../aisles/headings.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import { areLinesNumbered, ONLY_LIST_MARKERS_REGEX, stripBulletsAndCheckboxes } from './bullets-and-checkboxes.ts'
import {
  type PastedTableHeader,
  parsePastedTableHeader,
  parsePastedTableRow,
  splitPastedRowIntoCells
} from './cells.ts'
import { parsePastedChatMessage } from './chat-messages.ts'
import {
  EMPTY_MULTI_ITEM_RESULT,
  type ParsedLine,
  type ParsedQuickEntryItem,
  parseItemLine,
  parseLineWithLongRemark,
  parseMultiItemLine,
  stripMarkersAndNumbering,
  validateItemNameAndShop
} from './line.ts'
import { findHeadings, mayBeProduct } from './outline.ts'
import type { LineRemark, OutlineLine } from './remarks.ts'
import { type QuickEntryHeading, RECIPE_HEADING_LEVEL } from './shops.ts'

/** The maximum number of characters in a quick-entry line. Parsing takes up to quadratic time in the length. */
export const MAX_QUICK_ENTRY_LINE_LENGTH = 600
export const MAX_QUICK_ENTRY_LINES = 200

export interface QuickEntryLineError {
  line: number
  error: FieldError
}

export interface QuickEntryParseOptions {
  maxLines?: number
  /** The account's known shops, which a line may start with. */
  shops?: readonly string[]
  /** @see LineParseOptions */
  readsPrices?: boolean
  /** @see LineParseOptions */
  expectedCurrency?: string | undefined
}

export type QuickEntryParseResult =
  | {
      ok: true
      entries: ParsedLine[]
      /** Text that belongs to no item, such as chat senders, list titles and column headers. */
      ignored: string[]
      /**
       * Each entry's text without shop and list markers, which as a whole may be a known name.
       * @see findParsesWithNumberInName
       */
      texts: string[]
      /** The other interpretation of a single line: as several items, or as one. */
      alternatives: ParsedLine[]
      outline: OutlineLine[]
      /** The readings that are not certain. */
      doubts: LineRemark[]
    }
  | { ok: false; errors: QuickEntryLineError[] }

interface InputLine {
  /** The line with its leading whitespace, which may contain an empty cell. */
  untrimmed: string
  content: string
  note: string | undefined
  line: number
}

/** A heading, and whether lines have followed and used it. */
type OpenHeading = QuickEntryHeading & { line: number; hasLines: boolean; isUsed: boolean }

export const ITEM_NOTE_LINE_REGEX = /^\s+> ?(.*)$/

/** Returns the lines with content, without the senders of chat messages. Stops at one more than `maxLines`. */
function splitInputLines(text: string, maxLines: number, ignored: string[]): InputLine[] {
  const rawLines = text.split(/\r\n|[\n\r\u2028\u2029]/)
  const lines: InputLine[] = []
  for (const [index, raw] of rawLines.entries()) {
    if (raw === '') continue
    if (lines.length > maxLines) break
    const message =
      raw.length > MAX_QUICK_ENTRY_LINE_LENGTH ? undefined : parsePastedChatMessage(raw, rawLines[index + 1])
    ignored.push(...(message?.metadata ?? []))
    const untrimmed = message?.text ?? stripInvisible(raw)
    const note = ITEM_NOTE_LINE_REGEX.exec(untrimmed)?.[1]
    const content = untrimmed.trim()
    if (
      note !== undefined ||
      hasMoreCodePointsThan(untrimmed, MAX_QUICK_ENTRY_LINE_LENGTH) ||
      !ONLY_LIST_MARKERS_REGEX.test(content)
    ) {
      lines.push({ untrimmed, content, note, line: index + 1 })
    }
  }
  return lines
}

/**
 * Parses typed or pasted text into items. If any line is invalid, returns the errors and no items. A line such as
 * `# Lidl` or `Lidl:` sets the shop for the lines below, `Dairy:` their aisle, and an indented line starting with `>` is
 * a note for the item above. Leading bullets, checkboxes and numbering are stripped, and table cells become an item's
 * fields.
 */
export function parseQuickEntryText(
  text: string,
  {
    maxLines = MAX_QUICK_ENTRY_LINES,
    shops: shopNames = [],
    readsPrices = true,
    expectedCurrency
  }: QuickEntryParseOptions = {}
): QuickEntryParseResult {
  const knownShops = new Map(shopNames.filter(Boolean).map(shop => [foldCaseAndAccents(shop), shop]))
  const ignored: string[] = []
  const lines = splitInputLines(text, maxLines, ignored)
  if (lines.length > maxLines) {
    return {
      ok: false,
      errors: [{ line: lines[maxLines]?.line ?? 0, error: { key: 'quick.tooManyLines', params: { max: maxLines } } }]
    }
  }
  // Reject overlong lines before any parser sees them.
  const tooLong = lines.filter(({ untrimmed }) => hasMoreCodePointsThan(untrimmed, MAX_QUICK_ENTRY_LINE_LENGTH))
  if (tooLong.length > 0) {
    return {
      ok: false,
      errors: tooLong.map(({ line }) => ({
        line,
        ...createFieldErrorResult('field.tooLong', { max: MAX_QUICK_ENTRY_LINE_LENGTH })
      }))
    }
  }
  const headings = findHeadings(
    text,
    lines.map(({ content }) => content),
    knownShops
  )
  const itemLines = lines.filter(({ note }, index) => note === undefined && !headings[index])
  const isNumbered = areLinesNumbered(itemLines.map(({ content }) => stripBulletsAndCheckboxes(content).text))
  const isSingleLine = itemLines.length === 1 && lines.every(({ note }) => note === undefined)
  // If every line has a check mark, the marks are bullets.
  const isBulleted =
    itemLines.length > 1 && itemLines.every(({ content }) => stripMarkersAndNumbering(content, isNumbered).hasTick)

  const lineOptions = { knownShops, isNumbered, readsPrices, expectedCurrency }
  const entries: ParsedLine[] = []
  const texts: string[] = []
  const doubts: LineRemark[] = []
  let alternatives: ParsedLine[] = []
  const errors: QuickEntryLineError[] = []
  /** The latest heading that is not an aisle's. */
  let shopHeading: OpenHeading | undefined
  let table: PastedTableHeader | undefined
  let currentHeading: OpenHeading | undefined
  const openedHeadings: OpenHeading[] = []
  /** A heading without lines is an error, unless a subheading follows. Any heading may follow a recipe's. */
  const closeHeading = (next?: QuickEntryHeading) => {
    if (!currentHeading) return
    const { level, shop, hasLines, line } = currentHeading
    const isParent = next && (next.level > level || level === RECIPE_HEADING_LEVEL || (shop !== '' && next.aisles))
    if (!hasLines && !isParent) errors.push({ line, ...createFieldErrorResult('quick.onlyShop') })
  }
  for (const [index, { untrimmed, content, note, line }] of lines.entries()) {
    const addError = ({ error }: { error: FieldError }) => errors.push({ line, error })
    const last = entries[entries.length - 1]
    if (note !== undefined && last) {
      last.note = last.note === '' ? note : `${last.note}\n${note}`
      continue
    }
    const heading = headings[index]
    if (heading) {
      const checked = validateItemNameAndShop({ name: heading.shop || content, shop: '' })
      if (checked.error) addError(checked)
      closeHeading(heading)
      currentHeading = { ...heading, line, hasLines: false, isUsed: false }
      openedHeadings.push(currentHeading)
      if (!heading.aisles) shopHeading = currentHeading
      // An aisle is in the shop above it, unless it stands beside the shop: at its level, after the shop's own lines.
      else if (shopHeading?.hasLines && heading.level <= shopHeading.level) shopHeading = undefined
      continue
    }
    const header = parsePastedTableHeader(untrimmed)
    if (header) {
      table = header
      ignored.push(header.names.join(' '))
      continue
    }
    if (currentHeading) currentHeading.hasLines = true
    const shop = shopHeading?.shop ?? ''
    const aisle = pickOnlyAisle(currentHeading?.aisles ?? [])
    const stripped = stripMarkersAndNumbering(content, isNumbered)
    const cells = splitPastedRowIntoCells(untrimmed, stripped.text, table)
    const toParsedLine = ({
      text: _text,
      doubt: _doubt,
      ...value
    }: ParsedQuickEntryItem & { note?: string }): ParsedLine => ({
      note: '',
      ...value,
      done: (value.done || stripped.done) && !isBulleted,
      shop: value.shop || shop,
      ...(aisle && { aisle }),
      explicit: { ...value.explicit, shop: value.explicit.shop || shop !== '' },
      line
    })
    // Only a single line may name several items.
    const { items, isCertain, mayBeOne } =
      isSingleLine && !cells && stripped.text === content
        ? parseMultiItemLine(content, lineOptions)
        : EMPTY_MULTI_ITEM_RESULT
    const whole = cells ? parsePastedTableRow(cells, table, readsPrices) : parseItemLine(content, lineOptions)
    const isTooLong = !cells && !isCertain && whole?.error?.key === 'field.tooLong'
    const parsed = (isTooLong ? parseLineWithLongRemark(content, lineOptions) : undefined) ?? whole
    if (!parsed) ignored.push((cells ?? []).filter(Boolean).join(' '))
    else if (parsed.error && !isCertain && items.length < 2) addError(parsed)
    else {
      const asOne = parsed.value ? [parsed.value] : []
      const asSeveral = items.length > 1 ? items : []
      const [chosen, alternative] =
        isCertain || parsed.error ? [items, asSeveral.length > 0 && mayBeOne ? asOne : []] : [asOne, asSeveral]
      for (const { doubt } of chosen) if (doubt) doubts.push({ line, text: content, why: doubt })
      texts.push(...chosen.map(({ text }) => text))
      if (shopHeading && shop !== '' && chosen.some(value => value.shop === '')) shopHeading.isUsed = true
      if (currentHeading && aisle) currentHeading.isUsed = !mayBeProduct(currentHeading)
      entries.push(...chosen.map(toParsedLine))
      alternatives = alternative.map(toParsedLine)
    }
  }
  closeHeading()
  for (const { text, isUsed } of openedHeadings) if (!isUsed) ignored.push(text)
  for (const entry of entries) {
    entry.note = hasVisibleCharacters(entry.note) ? entry.note.trim() : ''
    if (hasControlCharacters(entry.note.replace(/\n/g, '')))
      errors.push({ line: entry.line, ...createFieldErrorResult('field.controlCharacters') })
    else if (hasMoreCodePointsThan(entry.note, MAX_NOTE_LENGTH))
      errors.push({ line: entry.line, ...createFieldErrorResult('field.tooLong', { max: MAX_NOTE_LENGTH }) })
  }
  if (entries.length > maxLines)
    errors.push({ line: 1, ...createFieldErrorResult('quick.tooManyLines', { max: maxLines }) })
  if (entries.length === 0 && errors.length === 0) errors.push({ line: 1, ...createFieldErrorResult('field.required') })
  const outline = openedHeadings.map(
    ({ line, text, shop, aisles }): OutlineLine => ({ line, text, kind: shop ? 'shop' : aisles ? 'aisle' : 'title' })
  )
  return errors.length > 0
    ? { ok: false, errors }
    : {
        ok: true,
        entries,
        texts,
        alternatives,
        outline,
        doubts,
        ignored: [...new Set(ignored)].filter(hasVisibleCharacters)
      }
}
