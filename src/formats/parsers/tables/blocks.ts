import { classifyPlace, type KnownPlaces, stripHeadingMarks } from '../../../text/outline/headings.ts'
import type { ColumnRole } from '../../types.ts'
import { areAmounts, areProducts, assignColumnKinds, findPlaceKind } from './columns.ts'
import type { TableHeader } from './headers.ts'
import { splitTitleIntoWords } from './titles.ts'
import type { TableColumn } from './types.ts'

/** Divides a table's columns into blocks that stand side by side. Each block has one column of names. */

export interface ColumnBlock {
  columns: TableColumn[]
  /** The aisle or shop that the column of names has as its title. */
  heading?: string | undefined
}

const isSpacer = ({ title, cells }: TableColumn): boolean => title === '' && cells.length === 0
const findName = (columns: readonly TableColumn[]) => columns.find(({ kind }) => kind === 'name')

/** Splits columns at `anchors`. Each part has as many columns before its anchor as the first has. */
function splitAt(columns: readonly TableColumn[], anchors: readonly TableColumn[]): TableColumn[][] {
  const positions = anchors.map(anchor => columns.indexOf(anchor))
  const lead = (positions[0] ?? 0) - columns.findIndex(column => !isSpacer(column))
  const starts = positions.map((position, index) =>
    index === 0 ? 0 : Math.max(position - lead, (positions[index - 1] ?? 0) + 1)
  )
  return starts.map((start, index) => columns.slice(start, starts[index + 1]))
}

const REPEATED_KINDS = new Set(['name', 'description', 'quantity', 'unit', 'price', 'unitPrice', 'done'])

/** Returns the first columns that have the same title, such as `Item` and `Item 2`. */
function findRepeatedTitles(columns: readonly TableColumn[]): TableColumn[] {
  const candidates = columns.filter(({ meaning }) => REPEATED_KINDS.has(meaning?.kind ?? ''))
  const keys = candidates.map(({ title }) => splitTitleIntoWords(title).join(' '))
  const repeated = keys.find((key, index) => keys.includes(key, index + 1))
  return candidates.filter((_, index) => keys[index] === repeated)
}

/** Returns the columns of products in a table without a header. Either each has its own quantities, or none has. */
function findProductColumns(columns: readonly TableColumn[], places: KnownPlaces): TableColumn[] {
  const names = columns.filter(({ cells }) => areProducts(cells) && !findPlaceKind(cells, places))
  const amountCount = columns.filter(({ cells }) => areAmounts(cells)).length
  return amountCount % names.length === 0 ? names : []
}

/** Gives the columns their meanings, and divides them into blocks. */
export function divideIntoBlocks(
  columns: readonly TableColumn[],
  header: TableHeader | undefined,
  places: KnownPlaces
): ColumnBlock[] {
  if (header?.kind === 'places') {
    const names = columns.filter(({ title, cells, meaning }) => title && !areAmounts(cells) && !meaning?.isCertain)
    const isDoubtful = !names.every(({ title }) => classifyPlace(stripHeadingMarks(title), places))
    for (const name of names) Object.assign(name, { kind: 'name', isDoubtful })
    return splitAt(columns, names).map(part => ({
      heading: findName(part)?.title,
      columns: assignColumnKinds(part, places)
    }))
  }
  const anchors = header ? findRepeatedTitles(columns) : findProductColumns(columns, places)
  const parts = splitAt(columns, anchors).map(part => assignColumnKinds(part, places))
  const isDivided =
    parts.filter(findName).length > 1 &&
    parts.every(part => findName(part) || part.every(({ cells }) => cells.length === 0))
  return (isDivided ? parts : [assignColumnKinds(columns, places)]).map(part => {
    const name = findName(part)
    if (name && isDivided && !header) name.isDoubtful = true
    const title = name?.title ?? ''
    const place = name?.meaning?.isCertain ? undefined : classifyPlace(stripHeadingMarks(title), places)
    return { columns: part, ...(place && { heading: title }) }
  })
}

/** The meanings that several columns of a block may have. */
const SHARED_KINDS = new Set(['note', 'other', 'nothing'])

/**
 * Applies the user's choices. A column that loses its role to another goes into the note; the latest choice wins. The
 * columns of names that remain stand side by side.
 * @param choices pairs of a column's index and its role
 */
export function applyColumnChoices(blocks: ColumnBlock[], choices: (readonly [number, ColumnRole])[]): ColumnBlock[] {
  if (choices.length === 0) return blocks
  const roles = new Map(choices)
  const columns = blocks.flatMap(block => {
    const hasChosenName = block.columns.some(({ index }) => roles.get(index) === 'name')
    return block.columns.map((column): TableColumn => {
      const kind = roles.get(column.index) ?? (hasChosenName && column.kind === 'name' ? 'other' : column.kind)
      return { ...column, kind: kind === 'note' && column.meaning?.kind !== 'note' ? 'other' : kind, isDoubtful: false }
    })
  })
  const names = columns.filter(({ kind }) => kind === 'name')
  const getRank = (column: TableColumn) => choices.findIndex(([index]) => index === column.index)
  return (names.length > 1 ? splitAt(columns, names) : [columns]).map(part => {
    const taken = new Set<string>()
    for (const column of part.toSorted((a, b) => getRank(b) - getRank(a))) {
      const role = column.kind === 'unitPrice' ? 'price' : column.kind
      if (taken.has(role) && !SHARED_KINDS.has(role)) column.kind = 'other'
      taken.add(role)
    }
    return { columns: part, heading: blocks.find(({ heading }) => heading === findName(part)?.title)?.heading }
  })
}
