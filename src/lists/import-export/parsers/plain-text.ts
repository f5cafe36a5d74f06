import { MAX_TEXT_FIELD_LENGTH } from '../../../shared/text.ts'
import { MAX_ITEMS_PER_LIST } from '../../limits.ts'
import { isNameHeader } from '../../quick-entry/headings.ts'
import { decodeTextLines } from '../../quick-entry/text-lines.ts'
import { readText } from '../../quick-entry/text-reader.ts'
import type { ImportParseOptions, ListData, ParsedFile, ParseFailure } from '../types.ts'
import { collectFileItem } from './collect-item.ts'
import { createImportCollector, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { parseListMark, splitOffItemMarks, unescapeMarkdownHeading } from './markdown-marks.ts'

/** The maximum number of lines that may be items, with an allowance for titles, headings and totals. */
const MAX_ITEM_LINES = MAX_ITEMS_PER_LIST + 200

const indexByLine = <T extends { line: number }>(values: readonly T[]) =>
  new Map(values.map(value => [value.line, value]))

/** Parses lists with one item per line, in plain text or Markdown. An edited export may still have its marks. */
export function parsePlainTextImport(text: string, options: ImportParseOptions): ParsedFile | ParseFailure {
  const decoded = decodeTextLines(text)
  if (decoded.lines.filter(({ content }) => !content.startsWith('#')).length > MAX_ITEM_LINES)
    return TOO_MANY_ITEMS_FAILURE
  const lines = decoded.lines.map(line => {
    const { text: content, marks } = splitOffItemMarks(line.content)
    const listMark = line.notes.length === 0 ? parseListMark(content) : undefined
    return { ...line, content: content.startsWith('#') ? unescapeMarkdownHeading(content) : content, marks, listMark }
  })
  const reading = readText({ ...decoded, lines: lines.filter(({ listMark }) => !listMark) }, options, true)
  const collector = createImportCollector()
  const headings = indexByLine(reading.headings)
  const entries = reading.entries.toReversed()
  let list: ListData | undefined
  for (const { line, content, marks, listMark } of lines) {
    if (collector.isFull()) return collector.result()
    const heading = headings.get(line)
    if (heading?.kind === 'title' && (!list || /^#(?!#)/.test(content))) list = collector.addList(heading.text)
    else if (heading) collector.reportIfUnused(heading)
    if (list) Object.assign(list, listMark)
    for (let entry = entries.at(-1); entry?.line === line; entry = entries.at(-1)) {
      list ??= collector.addList('')
      collectFileItem(collector, list, { ...entry, ...marks }, { ...options, text: content, line })
      entries.pop()
    }
  }
  for (const { line, content, notes } of decoded.longLines) {
    collector.reportSkipped(content, { key: 'field.tooLong', params: { max: MAX_TEXT_FIELD_LENGTH } }, line)
    if (notes.length > 0) collector.reportSkipped(notes.join(' '), { key: 'file.aside' }, line + 1)
  }
  for (const { text, why, line } of reading.invalidLines)
    collector.reportSkipped(text, why.key === 'quick.onlyShop' ? { key: 'file.onlyHeading' } : why, line)
  // A chat repeats its senders.
  for (const { text, line } of new Map(reading.asides.map(aside => [aside.text, aside])).values())
    if (!isNameHeader(text)) collector.reportSkipped(text, { key: 'file.aside' }, line)
  for (const { text, why, line } of reading.doubts) collector.reportWarning(text, why, line)
  return collector.result()
}
