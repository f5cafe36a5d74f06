/** Collects the lists of an imported text or table. */

import { MAX_ITEMS_PER_LIST } from '../../../model/limits.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { decodeTextLines } from '../../../text/markup/text-lines.ts'
import { hasExportMarks, parseLineMarks } from '../../../text/outline/export-marks.ts'
import { findLabelDoubts, findNewShopDoubts } from '../../../text/outline/heading-tracker.ts'
import { isNameHeader, isStaple } from '../../../text/outline/headings.ts'
import { isLikelyShop } from '../../../text/outline/own-layouts.ts'
import { readText, type TextReading } from '../../../text/reader.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../../types.ts'
import { createImportCollector, type FileLine, TOO_MANY_ITEMS_FAILURE } from '../collector.ts'
import type { DetectedImportTable } from '../tables/detection.ts'
import { readTable } from '../tables/lines.ts'
import { parseListMark } from './markdown-marks.ts'

/** The maximum number of lines that may be items, with an allowance for titles, headings and totals. */
const MAX_ITEM_LINES = MAX_ITEMS_PER_LIST + 200

function collectLists(lines: readonly FileLine[], reading: TextReading, options: ImportParseOptions) {
  const collector = createImportCollector(options)
  const { reportSkipped, reportWarning, addList } = collector
  const titles = new Map(reading.headings.filter(({ kind }) => kind === 'title').map(title => [title.line, title]))
  const listsByKey = new Map<string, ListData>()
  const entries = reading.entries.toReversed()
  let list: ListData | undefined
  for (const { line, content, marks, listMark, namedList, laterFields } of lines) {
    if (collector.isFull()) return collector.result()
    const title = titles.get(line)
    if (title && (!list || /^#(?!#)/.test(content))) {
      list = addList(title.text)
      title.isUsed = true
    }
    if (list) Object.assign(list, listMark)
    if (namedList && !listsByKey.has(namedList.key)) listsByKey.set(namedList.key, addList(namedList.name, namedList))
    for (let entry = entries.at(-1); entry?.line === line; entry = entries.at(-1)) {
      if (!namedList) list ??= addList('')
      const target = (namedList ? listsByKey.get(namedList.key) : list) as ListData
      collector.addItem(target, { ...entry, ...marks }, content, { line, laterFields })
      entries.pop()
    }
  }
  for (const { kind, text, line, isUsed } of reading.headings)
    if (!isUsed)
      reportSkipped(text, { key: kind === 'section' || kind === 'title' ? 'file.aside' : 'file.onlyHeading' }, line)
    // `Cheese:` may have been meant as an item.
    else if (kind === 'aisle' && isStaple(text)) reportSkipped(text, { key: 'file.aside' }, line)
  for (const { text, why, line } of reading.invalidLines)
    reportSkipped(text, why.key === 'quick.onlyShop' ? { key: 'file.onlyHeading' } : why, line)
  // A chat repeats its senders.
  for (const { text, line, kind } of new Map(reading.asides.map(aside => [aside.text, aside])).values())
    if (kind === 'aside' && !isNameHeader(text)) reportSkipped(text, { key: 'file.aside' }, line)
  const headingDoubts = [...findNewShopDoubts(reading.headings, options.shops), ...findLabelDoubts(reading.headings)]
  for (const { text, why, line } of [...headingDoubts, ...reading.doubts]) reportWarning(text, why, line)
  return collector.result()
}

/** Parses lists with one item per line, in plain text or Markdown. An edited export may still have its marks. */
export function parsePlainTextImport(text: string, fileOptions: ImportParseOptions): ParsedFile | ParseFailure {
  const decoded = decodeTextLines(text)
  if (decoded.lines.filter(({ content }) => !content.startsWith('#')).length > MAX_ITEM_LINES)
    return TOO_MANY_ITEMS_FAILURE
  const lines = decoded.lines.map((line): FileLine => {
    const listMark = line.notes.length === 0 ? parseListMark(line.content) : undefined
    return { ...parseLineMarks(line), listMark }
  })
  // Such marks show that the subheadings are shops, unless someone has added one of an aisle.
  const subheadings = hasExportMarks(text) ? lines.flatMap(({ content }) => /^## (.+)/.exec(content)?.[1] ?? []) : []
  const options = { ...fileOptions, shops: [...(fileOptions.shops ?? []), ...subheadings.filter(isLikelyShop)] }
  const reading = readText({ ...decoded, lines: lines.filter(({ listMark }) => !listMark) }, options, true)
  for (const { line, content, notes } of decoded.longLines) {
    reading.invalidLines.push({
      line,
      text: content,
      why: { key: 'field.tooLong', params: { max: MAX_TEXT_FIELD_LENGTH } }
    })
    if (notes.length > 0) reading.asides.push({ line: line + 1, text: notes.join(' '), kind: 'aside' })
  }
  return collectLists(lines, reading, options)
}

export function parseListsFromTable(
  table: DetectedImportTable,
  options: ImportParseOptions
): ParsedFile | ParseFailure {
  const reading = readTable(table, options, true)
  const file = reading ? collectLists(reading.lines, reading, options) : TOO_MANY_ITEMS_FAILURE
  return file.status === 'parsed' && reading?.decimal ? { ...file, decimal: reading.decimal } : file
}
