/**
 * Items as people write or paste them, in any of the three languages. What is not certain is part of the name: a name that
 * lost its number would be wrong in silence. For web servers and browsers alike, the oldest included.
 */

import { type FieldError, fail } from '../../shared/field-error.ts'
import { fold, hasControl, isLonger, isVisible, withoutUnseen } from '../../shared/text.ts'
import { cellsIn, readCells, type Table, tableOf } from './cells.ts'
import { messageIn } from './chat-messages.ts'
import { bare, checkTexts, type Entry, NOT_SEVERAL, type Own, readLine, readSeveral } from './line.ts'
import { areNumbered, onlyMarks, unmarked } from './marks.ts'
import { type Heading, headingOf } from './shops.ts'

/** The longest line. Parsing takes time up to the square of its length. */
export const MAX_LINE = 600
export const MAX_LINES = 200
export const MAX_NOTE = 500

export interface LineError {
  line: number
  error: FieldError
}

export interface ReadOptions {
  maxLines?: number
  /** Shops that are known: a line may begin with one of them. */
  shops?: readonly string[]
}

export type Entries =
  | {
      ok: true
      entries: Entry[]
      /** What was written and is part of none: who sent a message, what a list is called, what its columns are. */
      left: string[]
      /** Each entry's text without shop and marks, which as a whole may be a known name. @see readingsOf */
      texts: string[]
      /** What a single line may mean instead: several things, or all of it one. */
      others: Entry[]
    }
  | { ok: false; errors: LineError[] }

interface Line {
  /** With the spaces before it, where an empty cell may be. */
  whole: string
  content: string
  note: string | undefined
  line: number
}

export const noteLine = /^\s+> ?(.*)$/

/** The lines with content, without the senders of chat messages. Stops at one more than `most`. */
function linesOf(text: string, most: number, left: string[]): Line[] {
  const all = text.split(/\r\n|[\n\r\u2028\u2029]/)
  const lines: Line[] = []
  for (const [index, raw] of all.entries()) {
    if (raw === '') continue
    if (lines.length > most) break
    const message = raw.length > MAX_LINE ? undefined : messageIn(raw, all[index + 1])
    left.push(...(message?.said ?? []))
    const whole = message?.text ?? withoutUnseen(raw)
    const note = noteLine.exec(whole)?.[1]
    const content = whole.trim()
    if (note !== undefined || isLonger(whole, MAX_LINE) || !onlyMarks.test(content)) {
      lines.push({ whole, content, note, line: index + 1 })
    }
  }
  return lines
}

/**
 * All items of what was typed or pasted, or what is wrong with which line: then there is none. A line `# Lidl` or `Lidl:` is
 * the shop of those below it, a line that begins with spaces and `>` a note to the one above; bullets, boxes to tick and numbers in
 * front are no part of an item. Cells of a table are its parts.
 */
export function readEntries(text: string, { maxLines = MAX_LINES, shops: known = [] }: ReadOptions = {}): Entries {
  const knownShops = new Map(known.filter(Boolean).map(shop => [fold(shop), shop]))
  const left: string[] = []
  const lines = linesOf(text, maxLines, left)
  if (lines.length > maxLines) {
    return {
      ok: false,
      errors: [{ line: lines[maxLines]?.line ?? 0, error: { key: 'quick.tooManyLines', params: { max: maxLines } } }]
    }
  }
  // Before anything else reads them.
  const tooLong = lines.filter(({ whole }) => isLonger(whole, MAX_LINE))
  if (tooLong.length > 0) {
    return { ok: false, errors: tooLong.map(({ line }) => ({ line, ...fail('field.tooLong', { max: MAX_LINE }) })) }
  }
  const headingAt = ({ content, line }: Line) => headingOf(content, lines.length > 1 && line === lines[0]?.line)
  const own = lines.filter(line => line.note === undefined && !headingAt(line))
  const isNumbered = areNumbered(own.map(({ content }) => unmarked(content).text))
  const isAlone = own.length === 1 && lines.every(({ note }) => note === undefined)
  // Where each line has a tick it is a bullet.
  const isBulleted = own.length > 1 && own.every(({ content }) => bare(content, isNumbered).hasTick)

  const entries: Entry[] = []
  const texts: string[] = []
  let others: Entry[] = []
  const errors: LineError[] = []
  let shop = ''
  let table: Table | undefined
  /** The latest heading, and what became of it. */
  let open: (Heading & { line: number; hasLines: boolean; isUsed: boolean }) | undefined
  /** A heading without lines is an error, unless a subheading follows. */
  const close = (next?: Heading) => {
    if (open && !open.hasLines && !(next && next.level > open.level)) {
      errors.push({ line: open.line, ...fail('quick.onlyShop') })
    } else if (open && !open.isUsed) left.push(open.text)
  }
  for (const at of lines) {
    const { whole, content, note, line } = at
    const refuse = ({ error }: { error: FieldError }) => errors.push({ line, error })
    const last = entries[entries.length - 1]
    if (note !== undefined && last) {
      last.note = last.note === '' ? note : `${last.note}\n${note}`
      continue
    }
    const heading = headingAt(at)
    if (heading) {
      const checked = checkTexts({ name: heading.shop || content, shop: '' })
      if (checked.error) refuse(checked)
      close(heading)
      open = { ...heading, line, hasLines: false, isUsed: false }
      shop = heading.shop
      continue
    }
    const found = tableOf(whole)
    if (found) {
      table = found
      left.push(found.names.join(' '))
      continue
    }
    if (open) open.hasLines = true
    const own = bare(content, isNumbered)
    const cells = cellsIn(whole, own.text, table)
    const entryOf = ({ text: _text, ...value }: Own & { note?: string }): Entry => ({
      ...{ note: '', ...value },
      done: (value.done || own.done) && !isBulleted,
      shop: value.shop || shop,
      said: { ...value.said, shop: value.said.shop || shop !== '' },
      line
    })
    // Only a single line may name several items.
    const { items, isCertain, mayBeOne } =
      isAlone && !cells && own.text === content ? readSeveral(content, knownShops) : NOT_SEVERAL
    const read = cells ? readCells(cells, table) : readLine(content, isNumbered, knownShops)
    if (!read) left.push((cells ?? []).filter(Boolean).join(' '))
    else if (read.error && !isCertain && items.length < 2) refuse(read)
    else {
      const one = read.value ? [read.value] : []
      const several = items.length > 1 ? items : []
      const [meant, other] =
        isCertain || read.error ? [items, several.length > 0 && mayBeOne ? one : []] : [one, several]
      texts.push(...meant.map(({ text }) => text))
      if (open && shop !== '' && meant.some(value => value.shop === '')) open.isUsed = true
      entries.push(...meant.map(entryOf))
      others = other.map(entryOf)
    }
  }
  close()
  for (const entry of entries) {
    entry.note = isVisible(entry.note) ? entry.note.trim() : ''
    if (hasControl(entry.note.replace(/\n/g, ''))) errors.push({ line: entry.line, ...fail('field.controlCharacters') })
    else if (isLonger(entry.note, MAX_NOTE))
      errors.push({ line: entry.line, ...fail('field.tooLong', { max: MAX_NOTE }) })
  }
  if (entries.length > maxLines) errors.push({ line: 1, ...fail('quick.tooManyLines', { max: maxLines }) })
  if (entries.length === 0 && errors.length === 0) errors.push({ line: 1, ...fail('field.required') })
  return errors.length > 0
    ? { ok: false, errors }
    : { ok: true, entries, texts, others, left: [...new Set(left)].filter(isVisible) }
}
