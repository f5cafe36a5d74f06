import { classifyPlace, type ShopPredicate, stripHeadingMarks } from '../../quick-entry/headings.ts'
import type { ColumnRole } from '../types.ts'
import { areAmounts, areProducts, assignColumnKinds, findPlaceKind } from './table-columns.ts'
import type { TableHeader } from './table-headers.ts'
import { parseColumnTitle, splitTitleIntoWords } from './table-titles.ts'
import type { TableColumn } from './table-types.ts'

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
  const groups = new Map<string, TableColumn[]>()
  for (const column of columns) {
    if (!REPEATED_KINDS.has(parseColumnTitle(column.title)?.kind ?? '')) continue
    const key = splitTitleIntoWords(column.title).join(' ')
    groups.set(key, [...(groups.get(key) ?? []), column])
  }
  const repeated = [...groups.values()].find(({ length }) => length > 1)
  // `Item,Qty,Product,Amount`.
  const [names = [], quantities = []] = (['name', 'quantity'] as const).map(kind =>
    columns.filter(({ title }) => parseColumnTitle(title)?.kind === kind && parseColumnTitle(title)?.isCertain)
  )
  const isAlternating = names.every(({ index }, at) => at === 0 || index > (quantities[at - 1]?.index ?? index))
  return repeated ?? (names.length === quantities.length && isAlternating ? names : [])
}

/** Returns the columns of products in a table without a header. Either each has its own quantities, or none has. */
function findProductColumns(columns: readonly TableColumn[], isShop: ShopPredicate): TableColumn[] {
  const names = columns.filter(({ cells }) => areProducts(cells) && !findPlaceKind(cells, isShop))
  const amountCount = columns.filter(({ cells }) => areAmounts(cells)).length
  return amountCount % names.length === 0 ? names : []
}

/** Gives the columns their meanings, and divides them into blocks. */
export function divideIntoBlocks(
  columns: readonly TableColumn[],
  header: TableHeader | undefined,
  isShop: ShopPredicate
): ColumnBlock[] {
  if (header?.kind === 'places') {
    const names = columns.filter(
      ({ title, cells }) => title !== '' && !areAmounts(cells) && !parseColumnTitle(title)?.isCertain
    )
    const isDoubtful = !names.every(({ title }) => classifyPlace(stripHeadingMarks(title), isShop))
    return splitAt(columns, names).map((part, index) => {
      const titled = part.map(column => (column === names[index] ? { ...column, title: 'name', isDoubtful } : column))
      const assigned = assignColumnKinds(titled, isShop).map((column, at) => ({
        ...column,
        title: part[at]?.title ?? ''
      }))
      return { heading: names[index]?.title, columns: assigned }
    })
  }
  const anchors = header ? findRepeatedTitles(columns) : findProductColumns(columns, isShop)
  const parts = splitAt(columns, anchors).map(part => assignColumnKinds(part, isShop))
  const isDivided =
    parts.filter(findName).length > 1 &&
    parts.every(part => findName(part) || part.every(({ cells }) => cells.length === 0))
  return (isDivided ? parts : [assignColumnKinds(columns, isShop)]).map(part => {
    const name = findName(part)
    if (name && isDivided && !header) name.isDoubtful = true
    const title = name?.title ?? ''
    const place = parseColumnTitle(title)?.isCertain ? undefined : classifyPlace(stripHeadingMarks(title), isShop)
    return { columns: part, ...(place && { heading: title }) }
  })
}

const PRICE_ROLES = new Set<string>(['price', 'unitPrice'])

/**
 * Applies the user's choices in their order. A column that loses its role to another goes into the note. Columns that
 * were all chosen as names stand side by side.
 * @param choices pairs of a column's index and its role
 */
export function applyColumnChoices(
  blocks: readonly ColumnBlock[],
  choices: readonly (readonly [number, ColumnRole])[]
): ColumnBlock[] {
  const chosenNames = new Set(choices.filter(([, role]) => role === 'name').map(([index]) => index))
  return blocks.flatMap(block => {
    const columns = block.columns.map(column => ({ ...column, ...(choices.length > 0 && { isDoubtful: false }) }))
    for (const column of columns) if (chosenNames.has(column.index)) column.kind = 'name'
    const names = columns.filter(({ index }) => chosenNames.has(index))
    const parts = names.length > 1 ? splitAt(columns, names) : [columns]
    for (const part of parts) {
      for (const [index, role] of choices) {
        const chosen = part.find(column => column.index === index)
        if (!chosen) continue
        const isRival = ({ kind }: TableColumn) => kind === role || (PRICE_ROLES.has(kind) && PRICE_ROLES.has(role))
        if (role !== 'note' && role !== 'nothing') for (const rival of part.filter(isRival)) rival.kind = 'other'
        chosen.kind = role === 'note' && parseColumnTitle(chosen.title)?.kind !== 'note' ? 'other' : role
      }
    }
    return parts.map(part => ({
      columns: part,
      ...(block.heading && findName(part)?.title === block.heading && { heading: block.heading })
    }))
  })
}
