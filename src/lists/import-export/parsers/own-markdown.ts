import { parseHeadingMarks } from '../../quick-entry/headings.ts'
import { parseItemLine } from '../../quick-entry/line.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../quick-entry/text-lines.ts'
import type { ListData, ParsedFile, ParseFailure } from '../types.ts'
import { collectFileItem } from './collect-item.ts'
import { createImportCollector, MAX_IMPORT_VALUE_LENGTH } from './collector.ts'
import { parseListMark, splitOffItemMarks, unescapeMarkdownHeading } from './markdown-marks.ts'

/**
 * Parses the Markdown that we export, which has no marker and is recognised by its exact shape. Nothing in it is guessed:
 * every subheading is a shop, and every checkbox is an item. The text is not split into lines, of which the notes of one
 * list can have millions.
 */

// Editors may leave a few spaces at the end of a line.
const LIST_HEADING = /(?: {0,4}\n){0,2}#(?: (\S.{0,400})| {0,4})(?:\n {0,4}\n|$)/y
const LIST_MARK = /(\*.{1,60}\*) {0,4}(?:\n {0,4}\n|$)/y
const SHOP_HEADING = /(?: {0,4}\n)?##(?: (\S.{0,600})| {0,4})\n {0,4}\n(?=- \[)/y
const ITEM = new RegExp(String.raw`(- \[[ xX]\] \S.{0,${MAX_QUICK_ENTRY_LINE_LENGTH}})(?:\n|$)`, 'y')
const END_OF_NOTE = /\n(?! {2}>)|$/g
/** A note of line breaks is five times as long with its markers. */
const MAX_NOTE_SOURCE_LENGTH = 2 * MAX_IMPORT_VALUE_LENGTH

function createScanner(text: string) {
  let position = 0
  return {
    isAtEnd: (): boolean => position >= text.length,

    /** Consumes a sticky pattern and returns its group; undefined if it does not match here. */
    read(pattern: RegExp): string | undefined {
      pattern.lastIndex = position
      const match = pattern.exec(text)
      if (match) position = pattern.lastIndex
      return match ? (match[1] ?? '') : undefined
    },

    readNote(): string {
      if (!text.startsWith('  >', position)) return ''
      END_OF_NOTE.lastIndex = position
      const end = END_OF_NOTE.exec(text)?.index ?? text.length
      const source = text.slice(position, Math.min(end, position + MAX_NOTE_SOURCE_LENGTH))
      position = end + 1
      return source.replace(/^ {2}> ?/gm, '')
    }
  }
}

/** Returns undefined unless the whole text has the shape of an export. */
export function parseOwnMarkdown(text: string): ParsedFile | ParseFailure | undefined {
  const { isAtEnd, read, readNote } = createScanner(text)
  const collector = createImportCollector()

  /** Returns false if the line is not one that an export can have. */
  const collectItem = (list: ListData, shop: string, line: string): boolean => {
    const { text: itemText, marks } = splitOffItemMarks(line)
    // Before lists had prices, `vale 5€` was written without quotes.
    const { value } = parseItemLine(itemText, { isOwnFormat: true, readsPrices: list.currency !== undefined })
    if (!value || value.explicit.shop || parseHeadingMarks(itemText)) return false
    collectFileItem(collector, list, { ...value, ...marks, shop, note: readNote() }, { text: line })
    return true
  }

  while (!isAtEnd() && !collector.isFull()) {
    const name = read(LIST_HEADING)
    if (name === undefined) return undefined
    const list = collector.addList(unescapeMarkdownHeading(name))
    for (let mark = read(LIST_MARK); mark !== undefined; mark = read(LIST_MARK)) {
      const settings = parseListMark(mark)
      if (!settings) return undefined
      Object.assign(list, settings)
    }
    for (let shop: string | undefined = ''; shop !== undefined; shop = read(SHOP_HEADING)) {
      for (let line = read(ITEM); line !== undefined && !collector.isFull(); line = read(ITEM))
        if (!collectItem(list, unescapeMarkdownHeading(shop), line)) return undefined
    }
  }
  return collector.result()
}
