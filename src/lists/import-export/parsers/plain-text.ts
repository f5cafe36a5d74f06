import { foldCaseAndAccents, hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { MAX_ITEMS_PER_LIST } from '../../limits.ts'
import { findColumnKindByHeader } from '../../quick-entry/column-headers.ts'
import { ITEM_NOTE_LINE_REGEX, MAX_QUICK_ENTRY_LINE_LENGTH, parseQuickEntryText } from '../../quick-entry/entries.ts'
import type { ParsedLine } from '../../quick-entry/line.ts'
import { parseQuickEntryHeading } from '../../quick-entry/shops.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { createImportCollector, type ImportCollector, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { isTemplateListMarker } from './template-line.ts'
import { createImportHeadingDetector, type ImportHeading, importedLabelToNote } from './text-headings.ts'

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
    if (!isFarTooLong(line)) return line
    reportSkipped(line, { key: 'field.tooLong', params: { max: MAX_TEXT_FIELD_LENGTH } }, from + index + 1)
    return ''
  })
  // Dropping a line may leave its heading empty, which is an error in the next round.
  for (let round = 0; round < MAX_PARSE_ROUNDS && remaining.some(hasVisibleCharacters); round += 1) {
    const result = parseQuickEntryText(remaining.join('\n'), { maxLines: MAX_ITEMS_PER_LIST })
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

export function parsePlainTextImport(text: string, { shops = [] }: ImportParseOptions): ParsedFile | ParseFailure {
  const knownShops = new Set(shops.map(foldCaseAndAccents))
  const lines = text.split('\n')
  if (countItemLines(lines) > MAX_ITEMS_PER_LIST) return TOO_MANY_ITEMS_FAILURE
  const header = lines.findIndex(hasVisibleCharacters)
  // Drops the header of a spreadsheet with a single column.
  if (isHeader(lines[header] ?? '') && header < lines.length - 1) lines[header] = ''
  const collector = createImportCollector()
  const headingAt = createImportHeadingDetector(lines, name => knownShops.has(foldCaseAndAccents(name)))
  let list: ListData | undefined
  let heading: ImportHeading | undefined
  let block: Block = { from: 0, lines: [] }

  const flushBlock = () => {
    const notes = extractNotes(block.lines, block.from)
    const { entries, title } = parseBlock(block, collector)
    const { kind, text: headingText = '' } = heading ?? {}
    const label = kind === 'label' ? importedLabelToNote(headingText) : ''
    if (title && list) collector.reportSkipped(title, { key: 'file.aside' })
    for (const { name, thousandths, unit, shop, note, done, line } of entries) {
      list ??= collector.addList(title)
      const lineNumber = block.from + line
      const fullNote = [note, notes.get(lineNumber) ?? '', label].filter(hasVisibleCharacters).join('\n')
      const item = {
        name,
        thousandths,
        unit,
        shop: shop || (kind === 'shop' ? headingText : ''),
        note: fullNote,
        done
      }
      collector.addItem(list, item, lines[lineNumber - 1] ?? '', lineNumber)
    }
    const isUsed = kind === 'shop' ? entries.some(({ shop }) => shop === '') : kind === 'label' && entries.length > 0
    if (headingText && kind !== 'list' && !isUsed)
      collector.reportSkipped(headingText, { key: 'file.onlyHeading' }, block.from)
    for (const { line } of entries) notes.delete(block.from + line)
    for (const [line, note] of notes)
      if (hasVisibleCharacters(note)) collector.reportSkipped(note, { key: 'file.aside' }, line + 1)
  }
  for (const [index, line] of lines.entries()) {
    if (collector.isFull()) return TOO_MANY_ITEMS_FAILURE
    const next = headingAt(index)
    if (next) {
      flushBlock()
      block = { from: index + 1, lines: [] }
      heading = next
      if (next.kind === 'list') list = collector.addList(next.text)
    } else if (list?.items.length === 0 && heading?.kind === 'list' && isTemplateListMarker(line)) {
      list.isTemplate = true
      block.lines.push('')
    } else block.lines.push(line)
  }
  flushBlock()
  return collector.result()
}

/** Counts the lines that may be items, which excludes notes, headings and empty lines. */
function countItemLines(lines: readonly string[]): number {
  let count = 0
  for (const line of lines) if (!/^(?:\s*$|\s+>|#)/.test(line)) count += 1
  return count
}
