import { hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { MAX_ITEMS_PER_LIST } from '../../limits.ts'
import { findColumnKindByHeader } from '../../quick-entry/column-headers.ts'
import { ITEM_NOTE_LINE_REGEX, MAX_QUICK_ENTRY_LINE_LENGTH, parseQuickEntryText } from '../../quick-entry/entries.ts'
import type { ParsedLine } from '../../quick-entry/line.ts'
import { parseQuickEntryHeading } from '../../quick-entry/shops.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { collectFileItem, joinItemNotes } from './collect-item.ts'
import { createImportCollector, type ImportCollector, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { createHeadingStack } from './heading-stack.ts'
import { parseListMark, splitOffItemMarks } from './markdown-marks.ts'
import { isOnlyMoney, isTotalLine } from './text-asides.ts'
import { createImportHeadingDetector, createKnownShopCheck } from './text-headings.ts'

/** Parses lists with one item per line, in plain text or Markdown. */

/**
 * Returns whether a line is longer than any valid item with a few shops. Such a line is not parsed, as that takes up to
 * quadratic time.
 */
function isFarTooLong(line: string): boolean {
  const [item = '', ...shops] = line.split(' @')
  // A quoted name may contain anything, and its own quotes are doubled.
  const isQuoted = line.includes('"')
  const maxLength = (isQuoted ? 2 * MAX_TEXT_FIELD_LENGTH : MAX_TEXT_FIELD_LENGTH) + MAX_DECORATION_LENGTH
  return (
    line.length > MAX_TEXT_FIELD_LENGTH &&
    (line.length > MAX_QUICK_ENTRY_LINE_LENGTH || item.length > maxLength || (shops.length > 9 && !isQuoted))
  )
}
/** How many characters of a line are allowed for its amount, checkbox and bullet. */
const MAX_DECORATION_LENGTH = 60

/** Matches a horizontal rule, or the underline of a heading. */
const RULE = /^[-=_*]{3,}\s*$/

const MAX_PARSE_ROUNDS = 10
/**
 * The maximum number of ignored texts, such as the senders in a chat, for which line numbers are looked up. With more,
 * none is looked up.
 */
const MAX_LINE_LOOKUPS = 50

/** The lines below one heading. `from` is the index of the first line. */
interface Block {
  from: number
  lines: string[]
}

/**
 * Parses the items of a block. Invalid lines are reported and dropped, and the rest is parsed again, because one line
 * can affect the meaning of others.
 */
function parseBlock(
  { from, lines }: Block,
  { reportSkipped }: ImportCollector
): { entries: ParsedLine[]; title: string } {
  const remaining = lines.map((line, index) => {
    if (!isFarTooLong(line)) return RULE.test(line) ? '' : line
    reportSkipped(line, { key: 'field.tooLong', params: { max: MAX_TEXT_FIELD_LENGTH } }, from + index + 1)
    return ''
  })
  // Dropping a line may leave its heading empty, which is an error in the next round.
  for (let round = 0; round < MAX_PARSE_ROUNDS && remaining.some(hasVisibleCharacters); round += 1) {
    const result = parseQuickEntryText(remaining.join('\n'), { maxLines: MAX_ITEM_LINES })
    if (result.ok) {
      const [first = '', ...others] = result.ignored
      const title = remaining.find(hasVisibleCharacters)?.trim().startsWith(first) ? first : ''
      for (const text of title === '' ? result.ignored : others) {
        const index = result.ignored.length > MAX_LINE_LOOKUPS ? -1 : lines.findIndex(line => line.includes(text))
        reportSkipped(text, { key: 'file.aside' }, index < 0 ? undefined : from + index + 1)
      }
      return { entries: result.entries, title }
    }
    let hasDroppedLine = false
    for (const { line, error } of result.errors) {
      const text = remaining[line - 1] ?? ''
      const why = error.key === 'quick.onlyShop' ? ({ key: 'file.onlyHeading' } as const) : error
      if (hasVisibleCharacters(text)) reportSkipped(text, why, from + line)
      hasDroppedLine ||= hasVisibleCharacters(text)
      remaining[line - 1] = ''
    }
    if (!hasDroppedLine) break
  }
  for (const [index, line] of remaining.entries()) {
    if (hasVisibleCharacters(line)) reportSkipped(line, { key: 'file.aside' }, from + index + 1)
  }
  return { entries: [], title: '' }
}

/** Removes the note lines from `lines` and returns the notes, keyed by the number of the line above them. */
function extractNotes(lines: string[], from: number): Map<number, string> {
  const notes = new Map<number, string[]>()
  let lastItemIndex = -1
  for (const [index, line] of lines.entries()) {
    const note = ITEM_NOTE_LINE_REGEX.exec(line)?.[1]
    if (note === undefined || lastItemIndex < 0) {
      if (hasVisibleCharacters(line)) lastItemIndex = index
      continue
    }
    const noteLines = notes.get(from + lastItemIndex + 1) ?? []
    notes.set(from + lastItemIndex + 1, noteLines)
    noteLines.push(note)
    lines[index] = ''
  }
  return new Map([...notes].map(([line, texts]) => [line, texts.join('\n')]))
}

/** Returns whether a line is a column header such as `Artigo`, rather than a list title such as `Compras`. */
const isHeader = (line: string): boolean =>
  line.length <= MAX_TEXT_FIELD_LENGTH &&
  findColumnKindByHeader(line) === 'name' &&
  parseQuickEntryHeading(line.trim(), true) === undefined

/** Empties the lines that sum up the list, and reports them. */
function dropTotals(lines: string[], { reportSkipped }: ImportCollector): void {
  for (const [index, line] of lines.entries()) {
    if (ITEM_NOTE_LINE_REGEX.test(line)) continue
    const isAmountBelow = isOnlyMoney(lines[index + 1] ?? '') && isTotalLine(`${line} ${lines[index + 1]}`)
    if (!isAmountBelow && !isTotalLine(line)) continue
    reportSkipped(isAmountBelow ? `${line} ${lines[index + 1]}` : line, { key: 'file.aside' }, index + 1)
    lines.fill('', index, index + (isAmountBelow ? 2 : 1))
  }
}

export function parsePlainTextImport(
  text: string,
  { shops = [], expectedCurrency }: ImportParseOptions
): ParsedFile | ParseFailure {
  const lines = text.split('\n')
  if (countItemLines(lines) > MAX_ITEM_LINES) return TOO_MANY_ITEMS_FAILURE
  const header = lines.findIndex(hasVisibleCharacters)
  // Drops the header of a spreadsheet with a single column.
  if (isHeader(lines[header] ?? '') && header < lines.length - 1) lines[header] = ''
  const collector = createImportCollector()
  dropTotals(lines, collector)
  const headingAt = createImportHeadingDetector(lines, createKnownShopCheck(shops))
  const headings = createHeadingStack(collector)
  let list: ListData | undefined
  let isBelowListName = false
  let block: Block = { from: 0, lines: [] }

  /** Collects the current block's items, and starts a new block at a line index. */
  const flushBlock = (nextIndex: number) => {
    const notes = extractNotes(block.lines, block.from)
    const marked = block.lines.map(splitOffItemMarks)
    const { entries, title } = parseBlock({ ...block, lines: marked.map(({ text }) => text) }, collector)
    if (title && list) collector.reportSkipped(title, { key: 'file.aside' })
    for (const entry of entries) {
      list ??= collector.addList(title)
      const line = block.from + entry.line
      const item = {
        ...entry,
        ...marked[entry.line - 1]?.marks,
        category: headings.use('category'),
        shop: entry.shop || headings.use('shop'),
        note: joinItemNotes(entry.note, notes.get(line) ?? '')
      }
      collectFileItem(collector, list, item, { text: lines[line - 1] ?? '', line, expectedCurrency })
    }
    for (const { line } of entries) notes.delete(block.from + line)
    for (const [line, note] of notes)
      if (hasVisibleCharacters(note)) collector.reportSkipped(note, { key: 'file.aside' }, line + 1)
    block = { from: nextIndex, lines: [] }
  }

  for (const [index, line] of lines.entries()) {
    if (collector.isFull()) return collector.result()
    const heading = headingAt(index)
    const mark = isBelowListName ? parseListMark(line) : undefined
    if (list && mark) Object.assign(list, mark)
    if (!heading) {
      block.lines.push(mark ? '' : line)
      continue
    }
    flushBlock(index + 1)
    isBelowListName = heading.kind === 'list'
    if (isBelowListName) {
      headings.closeAll()
      list = collector.addList(heading.text)
    } else headings.push(heading, index + 1)
    if (heading.rest === undefined) continue
    block = { from: index, lines: [heading.rest] }
    flushBlock(index + 1)
    headings.push({ kind: 'category', text: '', level: heading.level }, index + 1)
  }
  flushBlock(lines.length)
  headings.closeAll()
  return collector.result()
}

/** The maximum number of lines that may be items, with an allowance for titles, headings and totals. */
const MAX_ITEM_LINES = MAX_ITEMS_PER_LIST + 200

/** Counts the lines that may be items, which excludes notes, headings and empty lines. */
function countItemLines(lines: readonly string[]): number {
  let count = 0
  for (const line of lines) if (!/^(?:\s*$|\s+>|#)/.test(line)) count += 1
  return count
}
