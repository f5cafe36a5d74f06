import { fold, isVisible, MAX_TEXT } from '../../../shared/text.ts'
import { MAX_ITEMS } from '../../items/schema.ts'
import { columnNamed } from '../../quick-entry/cells.ts'
import { MAX_LINE, noteLine, readEntries } from '../../quick-entry/entries.ts'
import type { Entry } from '../../quick-entry/line.ts'
import { headingOf } from '../../quick-entry/shops.ts'
import type { FileList, NotRead, ReadFile, ReadOptions } from '../types.ts'
import { type Gathering, gathering, tooMany } from './collector.ts'
import { type Heading, headingsIn, labelAsNote } from './headings.ts'
import { isTemplateLine } from './template-line.ts'

/** Lists as people and programs write them, a line an item: plain, and as Markdown. */

/** Longer than any item is written, with a shop or two: reading it would take up to the square of its length. */
function isFarTooLong(line: string): boolean {
  const [item = '', ...shops] = line.split(' @')
  // A name in quotes may hold anything, and has its own quotes twice.
  const isQuoted = line.includes('"')
  const most = (isQuoted ? 2 * MAX_TEXT : MAX_TEXT) + MAX_AROUND
  return line.length > MAX_TEXT && (line.length > MAX_LINE || item.length > most || (shops.length > 9 && !isQuoted))
}
/** An amount, a box and a bullet. */
const MAX_AROUND = 60

const MOST_ROUNDS = 10
/** With more leftover texts than this, such as the senders in a chat, their line numbers are not looked up. */
const MOST_SOUGHT = 50

/** Lines below one heading, the first of them at `from`. */
interface Block {
  from: number
  lines: string[]
}

/**
 * Items of some lines. What cannot be read is named and left out, and the others are read again, as one line may say how others are
 * meant.
 */
function entriesIn({ from, lines }: Block, { unread }: Gathering): { entries: Entry[]; title: string } {
  const left = lines.map((line, index) => {
    if (!isFarTooLong(line)) return line
    unread(line, { key: 'field.tooLong', params: { max: MAX_TEXT } }, from + index + 1)
    return ''
  })
  // Dropping a line may leave its heading empty, which is an error in the next round.
  for (let round = 0; round < MOST_ROUNDS && left.some(isVisible); round += 1) {
    const read = readEntries(left.join('\n'), { maxLines: MAX_ITEMS })
    if (read.ok) {
      const [first = '', ...others] = read.left
      const title = left.find(isVisible)?.trim().startsWith(first) ? first : ''
      for (const text of title === '' ? read.left : others) {
        const index = read.left.length > MOST_SOUGHT ? -1 : lines.findIndex(line => line.includes(text))
        unread(text, { key: 'file.aside' }, index < 0 ? undefined : from + index + 1)
      }
      return { entries: read.entries, title }
    }
    let isLess = false
    for (const { line, error } of read.errors) {
      const text = left[line - 1] ?? ''
      const why = error.key === 'quick.onlyShop' ? ({ key: 'file.onlyHeading' } as const) : error
      if (isVisible(text)) unread(text, why, from + line)
      isLess ||= isVisible(text)
      left[line - 1] = ''
    }
    if (!isLess) break
  }
  for (const [index, line] of left.entries()) {
    if (isVisible(line)) unread(line, { key: 'file.aside' }, from + index + 1)
  }
  return { entries: [], title: '' }
}

/** Notes, by the number of the line that they stand below; they are taken out. */
function takeNotes(lines: string[], from: number): Map<number, string> {
  const notes = new Map<number, string[]>()
  let last = -1
  for (const [index, line] of lines.entries()) {
    const note = noteLine.exec(line)?.[1]
    if (note === undefined || last < 0) {
      if (isVisible(line)) last = index
      continue
    }
    const below = notes.get(from + last + 1) ?? []
    notes.set(from + last + 1, below)
    below.push(note)
    lines[index] = ''
  }
  return new Map([...notes].map(([line, texts]) => [line, texts.join('\n')]))
}

/** `Artigo`; not `Compras`, which is what a list is called. */
const isHeader = (line: string): boolean =>
  line.length <= MAX_TEXT && columnNamed(line) === 'name' && headingOf(line.trim(), true) === undefined

export function readText(text: string, { shops = [] }: ReadOptions): ReadFile | NotRead {
  const known = new Set(shops.map(fold))
  const lines = text.split('\n')
  if (countVisible(lines) > MAX_ITEMS) return tooMany
  const header = lines.findIndex(isVisible)
  // Drops the header of a spreadsheet with a single column.
  if (isHeader(lines[header] ?? '') && header < lines.length - 1) lines[header] = ''
  const gathered = gathering()
  const headingAt = headingsIn(lines, name => known.has(fold(name)))
  let list: FileList | undefined
  let heading: Heading | undefined
  let block: Block = { from: 0, lines: [] }

  const close = () => {
    const notes = takeNotes(block.lines, block.from)
    const { entries, title } = entriesIn(block, gathered)
    const { of, text: above = '' } = heading ?? {}
    const label = of === 'label' ? labelAsNote(above) : ''
    if (title && list) gathered.unread(title, { key: 'file.aside' })
    for (const { name, thousandths, unit, shop, note, done, line } of entries) {
      list ??= gathered.list(title)
      const at = block.from + line
      const all = [note, notes.get(at) ?? '', label].filter(isVisible).join('\n')
      const item = { type: name, thousandths, unit, shop: shop || (of === 'shop' ? above : ''), note: all, done }
      gathered.add(list, item, lines[at - 1] ?? '', at)
    }
    const isUsed = of === 'shop' ? entries.some(({ shop }) => shop === '') : of === 'label' && entries.length > 0
    if (above && of !== 'list' && !isUsed) gathered.unread(above, { key: 'file.onlyHeading' }, block.from)
    for (const { line } of entries) notes.delete(block.from + line)
    for (const [line, note] of notes) if (isVisible(note)) gathered.unread(note, { key: 'file.aside' }, line + 1)
  }
  for (const [index, line] of lines.entries()) {
    if (gathered.isFull()) return tooMany
    const next = headingAt(index)
    if (next) {
      close()
      block = { from: index + 1, lines: [] }
      heading = next
      if (next.of === 'list') list = gathered.list(next.text)
    } else if (list?.items.length === 0 && heading?.of === 'list' && isTemplateLine(line)) {
      list.isTemplate = true
      block.lines.push('')
    } else block.lines.push(line)
  }
  close()
  return gathered.result()
}

/** Lines that may be items: notes are not counted. */
function countVisible(lines: readonly string[]): number {
  let count = 0
  for (const line of lines) if (!/^(?:\s*$|\s+>|#)/.test(line)) count += 1
  return count
}
