/**
 * Decodes a table into the lines of a text, which are then classified and read like any others. A row with nothing but a
 * name is a plain line, and any other row comes with its item.
 */

import { MAX_ITEMS_PER_LIST } from '../../../model/limits.ts'
import { createFieldErrorResult, type FieldError } from '../../../shared/field-error.ts'
import { normalizeText, stripInvisible } from '../../../shared/text.ts'
import { MAX_QUICK_ENTRY_LINES } from '../../../text/entries.ts'
import type { LineRemark, OutlineLine } from '../../../text/markup/remarks.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import {
  classifyHeading,
  classifyPlace,
  isListTitle,
  parseHeadingMarks,
  toTitle,
  toUnmarkedHeading
} from '../../../text/outline/headings.ts'
import { isCapitalised, isListEntry } from '../../../text/outline/line-roles.ts'
import { isTotalLine } from '../../../text/outline/totals.ts'
import { readText, type TextReading } from '../../../text/reader.ts'
import type { DecimalSeparator, ImportParseOptions } from '../../types.ts'
import { parseBoughtCell } from '../cells/bought.ts'
import type { FileLine } from '../collector.ts'
import type { DetectedImportTable } from './detection.ts'
import { isOwnExport } from './headers.ts'
import { createTablePlaces, isProduct, markHeadingRows } from './headings.ts'
import { createItemReader } from './items.ts'
import { divideIntoSections, joinCells, type OutsideLine, type TableLine } from './layout.ts'
import { isTotalRow } from './totals.ts'
import type { TableRow } from './types.ts'

/** Marks the rows that Koffan appends after its lists, one per previously bought item. */
const KOFFAN_HISTORY_MARKER = '[HISTORY]'

interface TableReading extends TextReading {
  lines: FileLine[]
  /** The assumed decimal separator, if the other one would have given different quantities. */
  decimal: DecimalSeparator | undefined
}

/**
 * Our own exports number the lists if several have exactly the same name. In other tables, someone types the name into
 * each row, so its case may vary. Accents still count: `Avó` is not `Avô`.
 */
function findNamedList({ getCell }: TableRow, isLiteral: boolean): FileLine['namedList'] {
  const [name, number] = [getCell('list'), getCell('number')]
  const isTemplate = parseBoughtCell(getCell('template')) !== false
  if (!name && !number && !isTemplate) return undefined
  const isArchived = parseBoughtCell(getCell('archived')) !== false
  const nameKey = isLiteral ? name : normalizeText(name).toLowerCase()
  return { key: JSON.stringify([number, nameKey, isTemplate]), name, isTemplate, isArchived }
}

/**
 * Returns undefined for a table with too many rows.
 * @param isFile raises that limit, and reports a row without a name as invalid
 */
export function readTable(
  table: DetectedImportTable,
  options: ImportParseOptions,
  isFile: boolean
): TableReading | undefined {
  const places = createTablePlaces(options)
  const isLiteral = isOwnExport(table.rows)
  // This allows for any headings and sums.
  const maxRows = 3 * (isFile ? MAX_ITEMS_PER_LIST : MAX_QUICK_ENTRY_LINES)
  const sections = divideIntoSections(table, options, maxRows)
  const allRows = sections.flatMap(({ blocks }) => blocks.flatMap(({ rows }) => rows))
  if (allRows.length + table.prose.size >= maxRows) return undefined
  const doubts: LineRemark[] = []
  const addDoubt = ({ line, text }: TableLine, key: FieldError['key']) => doubts.push({ line, text, why: { key } })
  const asides: OutlineLine[] = []
  const lines: FileLine[] = []
  const items = createItemReader(allRows, { delimiter: table.delimiter, isLiteral, places }, options, doubts)
  let canHaveTitle = !allRows.some(row => findNamedList(row, isLiteral))

  function toLine({ line, text }: TableLine): FileLine {
    const content = stripInvisible(text.slice(0, MAX_QUICK_ENTRY_LINE_LENGTH)).replace(/\s+/g, ' ').trim()
    return { line, content, indent: 0, notes: [], startsParagraph: !table.rows[line - 2]?.some(Boolean) }
  }

  function toHeadingLine(source: TableLine, isShop = places.isShop): FileLine {
    const line = toLine(source)
    const marked = parseHeadingMarks(line.content) ?? toUnmarkedHeading(line.content)
    return { ...line, heading: classifyHeading(marked, { ...places, isShop }) }
  }

  /** Text outside the tables is a title, a heading or an aside, unless it is written like an item. */
  function decodeOutsideLine(source: OutsideLine, isAboveTable: boolean): FileLine {
    const { heading, ...line } = toHeadingLine(source)
    if (!heading || source.cellCount > 1 || isTotalLine(line.content)) return { ...line, isAside: true }
    const isMarked = heading.mark !== 'none'
    if (isListEntry(line) || (!isMarked && !isCapitalised(line.content) && isProduct(line.content))) return line
    const headsOneOfSeveral = isAboveTable && sections.length > 2 && sections[1]?.preamble.length !== 0
    const isPlace =
      heading.mark === 'atSign' || (isMarked && classifyPlace(heading.text, places)) || places.isShop(heading.text)
    const isLabel = headsOneOfSeveral || (!isFile && heading.mark === 'colon' && !isListTitle(heading.text))
    // Outside Markdown, further lines with a hash are comments.
    if (heading.level === 1 && table.prose.size === 0 && !canHaveTitle && !isPlace && !isLabel)
      return { ...line, isAside: true }
    const isTitle = !isPlace && (heading.level === 1 || (canHaveTitle && !isLabel))
    canHaveTitle &&= !isTitle
    if (isTitle) return { ...line, heading: toTitle(heading) }
    const isHeading = isMarked || headsOneOfSeveral || (isAboveTable && classifyPlace(heading.text, places))
    return isHeading ? { ...line, heading } : { ...line, isAside: true }
  }

  function decodeRow(row: TableRow, hasHeader: boolean): FileLine {
    const { getCell, text, isBare } = row
    const [name, namedList, line] = [getCell('name'), findNamedList(row, isLiteral), toLine(row)]
    if (getCell('list') === KOFFAN_HISTORY_MARKER && row.getColumn('unsure'))
      return { ...line, content: KOFFAN_HISTORY_MARKER, isAside: true }
    // Every row that we export has a quantity, so one without it was added in a spreadsheet.
    const mayBeExported = isLiteral && getCell('quantity') !== ''
    const isTotal = !mayBeExported && isTotalRow(row, places)
    if (isTotal) return { ...line, isAside: true }
    // Below a named list, a last row without one is either a sum or the only item of an unnamed list.
    const isAppended = row === allRows.at(-1) && !namedList && allRows.at(-2)?.getCell('list')
    const mayBeSum = mayBeExported && isAppended && isTotalRow(row, places)
    if (isTotal === undefined || mayBeSum) addDoubt(row, 'import.total')
    if (namedList) asides.push({ line: row.line, text: namedList.name, kind: 'title' })
    if (isBare && !(isLiteral && name)) return { ...toLine({ ...row, text: name }), namedList }
    if (name !== '') return { ...line, namedList, ...items.read(row) }
    // Tandoor writes its categories into the first column, which is that of the quantities.
    const isOnlyCell = [row.cells[0], getCell('aisle'), getCell('shop')].includes(text) && /\p{L}{2}/u.test(text)
    if (!isOnlyCell)
      return isFile ? { ...line, item: createFieldErrorResult('file.noName') } : { ...line, isAside: true }
    return hasHeader ? toHeadingLine(row, other => places.isShop(other) || getCell('shop') === text) : line
  }

  for (const { preamble, header, blocks } of sections) {
    // Several lines such as `Exported: 2026-01-08` describe the file, and none of them is its title.
    const facts = new Set(preamble.filter(({ text }) => /^[# ]*[\p{L} ]{2,30}: \S/u.test(text.slice(0, 100))))
    for (const line of preamble) {
      const isAboveTable = line === preamble.at(-1) && blocks.length > 0
      const decoded =
        facts.size > 1 && facts.has(line) && canHaveTitle && blocks.length > 0
          ? { ...toLine(line), isAside: true }
          : decodeOutsideLine(line, isAboveTable)
      lines.push(decoded)
    }
    canHaveTitle = false
    const [first] = blocks.flatMap(({ rows }) => rows.slice(0, 1))
    if (header && header.kind !== 'places') asides.push({ ...header, kind: 'section' })
    if (header?.kind === 'guess') addDoubt(header, 'import.header')
    if (first && blocks.some(({ columns }) => columns.some(({ isDoubtful }) => isDoubtful)))
      addDoubt({ line: first.line, text: joinCells(table.rows[first.line - 1] ?? []) }, 'import.layout')
    for (const { heading, rows } of blocks) {
      // An empty heading ends that of the block before.
      if (heading || blocks.length > 1) lines.push(toHeadingLine({ line: header?.line ?? 1, text: heading ?? '' }))
      const rowLines = rows.map(row => decodeRow(row, header !== undefined))
      lines.push(...markHeadingRows(rowLines, places))
    }
  }
  const decoded = { lines: lines.filter(({ content, heading }) => content || heading), longLines: [], asides }
  const reading = readText(decoded, options, false)
  return { ...reading, doubts: [...doubts, ...reading.doubts], lines, decimal: items.getAssumedDecimal() }
}
