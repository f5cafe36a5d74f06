import { isParserLanguage } from '../../../i18n/languages.ts'
import { findImpliedAisle } from '../../../model/aisles/guess.ts'
import { parseItemLine } from '../../../text/items/line.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import { hasExportMarks, splitOffItemMarks, unescapeMarkdownHeading } from '../../../text/outline/export-marks.ts'
import { createKnownShopCheck, parseHeadingMarks } from '../../../text/outline/headings.ts'
import type { ImportExportItem, ImportParseOptions, ParsedFile, ParseFailure } from '../../types.ts'
import { createImportCollector, MAX_IMPORT_VALUE_LENGTH } from '../collector.ts'
import { MAX_GUESSED_ITEMS, parseListMark } from './markdown-marks.ts'

/**
 * Parses the Markdown that we export, which has no marker and is recognised by its exact shape. Nothing in it is guessed:
 * every subheading is a shop, and every checkbox is an item. The text is not split into lines, of which the notes of one
 * list can have millions.
 */

// Editors may leave a few spaces at the end of a line.
const EOL = String.raw`(?: {0,4}\n)`
const LIST_MARK = String.raw`\*.{1,60}\*(?:${EOL}{2}|$)`
const LIST = String.raw`${EOL}{0,2}#(?: (?<name>\S.{0,400}))?(?:${EOL}{2}|$)(?<listMarks>(?:${LIST_MARK}){0,3})`
const SHOP = String.raw`${EOL}?##(?: (?<heading>\S.{0,600}))?${EOL}{2}(?=- \[)`
const NOTE = String.raw`(?<note> {2}>[^]*?)(?:\n(?! {2}>)|$)`
const ITEM = String.raw`(?<line>- \[[ xX]\] \S.{0,${MAX_QUICK_ENTRY_LINE_LENGTH}})(?:\n|$)(?:${NOTE})?`
const BLOCK = new RegExp(`${LIST}|${SHOP}|${ITEM}|(?<other>[^])`, 'g')
/** A note of line breaks is five times as long with its markers. */
const MAX_NOTE_SOURCE_LENGTH = 2 * MAX_IMPORT_VALUE_LENGTH

/** Sets the aisles that an export left out. A further lexicon might guess others: `paprika` is a vegetable in German. */
function setImpliedAisles(items: readonly ImportExportItem[]): void {
  if (items.length > MAX_GUESSED_ITEMS) return
  for (const item of items.filter(({ aisle }) => !aisle)) {
    const aisle = findImpliedAisle(item.name)
    if (aisle && aisle !== 'other') item.aisle = aisle
  }
}

/** Returns undefined unless the whole text has the shape of an export. */
export function parseOwnMarkdown(
  text: string,
  { shops = [], language = 'en' }: ImportParseOptions
): ParsedFile | ParseFailure | undefined {
  const collector = createImportCollector()
  let shop = ''
  for (const { groups = {} } of text.matchAll(BLOCK)) {
    if (collector.isFull()) break
    const { name = '', listMarks, heading = '', line, note = '', other } = groups
    if (listMarks !== undefined) {
      const settings = listMarks.match(/\*.+/g)?.map(parseListMark) ?? []
      if (settings.includes(undefined)) return undefined
      Object.assign(collector.addList(unescapeMarkdownHeading(name)), ...settings)
    }
    const list = collector.parsed.lists.at(-1)
    if (!list || other) return undefined
    if (line) {
      const { text: itemText, marks } = splitOffItemMarks(line)
      // Before lists had prices, `vale 5€` was written without quotes.
      const { value } = parseItemLine(itemText, { isOwnFormat: true, readsPrices: list.currency !== undefined })
      if (!value || value.explicit.shop || parseHeadingMarks(itemText)) return undefined
      const unquoted = note.slice(0, MAX_NOTE_SOURCE_LENGTH).replace(/^ {2}> ?/gm, '')
      collector.addItem(list, { ...value, ...marks, shop, note: unquoted }, line)
    } else shop = unescapeMarkdownHeading(heading)
  }
  if (!isParserLanguage(language)) setImpliedAisles(collector.parsed.lists.flatMap(({ items }) => items))
  if (!hasExportMarks(text)) {
    const isKnown = createKnownShopCheck(shops)
    for (const name of new Set(collector.parsed.lists.flatMap(({ items }) => items.map(item => item.shop))))
      if (name && !isKnown(name)) collector.reportWarning(name, { key: 'doubt.js.newShop' })
  }
  return collector.result()
}
