import { POST_V1_ITEM_FIELD_KEYS } from '../../../model/items/fields.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { looksLikePrice, parseAmountOnlyText } from '../../../text/amounts/amount.ts'
import { findAisleByHeading } from '../../../text/outline/aisle-names.ts'
import { classifyPlace, type KnownPlaces } from '../../../text/outline/headings.ts'
import { isCapitalised } from '../../../text/outline/line-roles.ts'
import { FIELD_WORDS } from '../../../text/words/index.ts'
import { TIMING_COLUMNS } from '../../column-titles.ts'
import { isUnitWord } from '../cells/amounts.ts'
import { isBoughtCell, parseBoughtCell } from '../cells/bought.ts'
import { splitPriceCell } from '../cells/prices.ts'
import { isProduct } from './headings.ts'
import { parseColumnTitle } from './titles.ts'
import type { ColumnTitle, ImportColumnKind, TableColumn } from './types.ts'

/** Decides what the columns of a table contain, from their titles and their cells. */

const MAX_EXAMINED_LENGTH = 60
/** How many cells of all columns together are examined. */
const MAX_EXAMINED_CELLS = 600
/** The meanings that a title alone gives a column. They include every new field of an item. */
const UNCHECKED_KINDS = [
  'currency',
  'number',
  'unsure',
  'nothing',
  ...TIMING_COLUMNS,
  ...POST_V1_ITEM_FIELD_KEYS.filter(key => !['aisle', 'price', 'pricePer'].includes(key))
] as const

const isMostly = (cells: readonly string[], matches: (cell: string) => boolean): boolean =>
  cells.length > 0 && 2 * cells.filter(matches).length >= cells.length

const isPlainNumber = (cell: string): boolean => /^\d{1,7}(?:[.,]\d+)*$/.test(cell)
const hasCurrency = (cell: string): boolean => splitPriceCell(cell)?.currency !== undefined
const isAmount = (cell: string): boolean => isPlainNumber(cell) || parseAmountOnlyText(cell) !== undefined
const hasUnit = (cell: string): boolean => !isPlainNumber(cell) && Boolean(parseAmountOnlyText(cell)?.unit)
export const isVagueAmount = (cell: string): boolean => FIELD_WORDS.vagueAmounts.has(foldCaseAndAccents(cell))
/** Returns whether a cell is a quantity or a price. */
export const isNumberCell = (cell: string): boolean => /[\d¼-¾]/.test(cell) && (isAmount(cell) || hasCurrency(cell))

/** Returns whether the cells are quantities. A shop is never a number, so a few numbers among words are enough. */
export function areAmounts(cells: readonly string[]): boolean {
  const numbers = cells.filter(isAmount).length
  return cells.length > 0 && 4 * numbers >= cells.length - cells.filter(isVagueAmount).length
}

const areTicks = (cells: readonly string[]): boolean =>
  cells.some(cell => /\d/.test(cell))
    ? cells.includes('0') && cells.every(cell => cell === '0' || cell === '1')
    : isMostly(cells, isBoughtCell) && !cells.every(cell => cell === '-')

/** Returns whether the cells are prices, rather than quantities such as `0,25` and `1,50`. */
const arePrices = (cells: readonly string[]): boolean =>
  isMostly(cells, hasCurrency) ||
  (cells.filter(cell => /^\d+[.,]\d+$/.test(cell)).length * 2 > cells.length &&
    cells.some(cell => looksLikePrice(cell) && !/(?:25|50|75)$/.test(cell)))

const areRowNumbers = (cells: readonly string[]): boolean =>
  cells.length > 1 && cells.every((cell, index) => Number(cell) === Number(cells[0]) + index)

const isText = (cell: string): boolean =>
  /\p{L}/u.test(cell) &&
  ![isAmount, isVagueAmount, isUnitWord, hasCurrency, isBoughtCell].some(matches => matches(cell)) &&
  !/^https?:/.test(cell)

export const areTexts = (cells: readonly string[]): boolean => isMostly(cells, isText) && !areTicks(cells)

export const areProducts = (cells: readonly string[]): boolean =>
  isMostly(cells, cell => isProduct(cell) && isText(cell))

/** Returns whether the cells name aisles or shops. `Padaria` and `Talho` alone count as shops. */
export function findPlaceKind(cells: readonly string[], places: KnownPlaces): 'aisle' | 'shop' | undefined {
  const found = cells.map(cell => classifyPlace(cell, places))
  const isMajority = (...kinds: typeof found) => 2 * found.filter(place => kinds.includes(place)).length > cells.length
  if (found.includes('aisle') && isMajority('aisle', 'aisleOrShop', 'aisleOrProduct')) return 'aisle'
  const mayBeShop = (cell: string, index: number) => found[index] || (isCapitalised(cell) && !areProducts([cell]))
  const isAmongShops = found.includes('shop') && cells.every(mayBeShop)
  return isAmongShops || isMajority('shop', 'aisleOrShop') ? 'shop' : undefined
}

/** Creates the columns of a table, with no meaning yet. */
export function createColumns(titles: readonly string[], sample: readonly (readonly string[])[]): TableColumn[] {
  const length = Math.max(titles.length, ...sample.map(row => row.length))
  return Array.from({ length }, (_, index) => ({
    index,
    title: titles[index] ?? '',
    meaning: parseColumnTitle(titles[index] ?? ''),
    kind: 'other',
    cells: sample.flatMap(row => row[index]?.slice(0, MAX_EXAMINED_LENGTH) || []).slice(0, MAX_EXAMINED_CELLS / length)
  }))
}

/** Tracks which columns have been given a meaning. */
function createAssignment(source: readonly TableColumn[]) {
  const columns = source.map(column => ({ ...column }))
  const open = new Set(columns.filter(({ kind }) => kind === 'other'))
  const find = (kind: ImportColumnKind) => columns.find(column => column.kind === kind)
  return {
    columns,
    open,
    find,
    /** Gives `kind` to the first open column that matches, unless a column has it already. */
    assign(kind: ImportColumnKind, matches: (column: TableColumn) => boolean): void {
      const column = find(kind) ? undefined : [...open].find(matches)
      if (!column) return
      column.kind = kind
      open.delete(column)
    }
  }
}
type Assignment = ReturnType<typeof createAssignment>

/** Assigns the columns whose titles are known, and whose cells do not contradict them. */
function assignByTitles({ columns, open, find, assign }: Assignment, places: KnownPlaces): void {
  const assignTitled = (
    kind: ImportColumnKind,
    titleKinds: readonly ColumnTitle['kind'][],
    matches: (cells: readonly string[], title: ColumnTitle) => boolean = () => true
  ) => {
    for (const titleKind of titleKinds) {
      for (const isCertain of [true, false]) {
        assign(
          kind,
          ({ meaning, cells }) =>
            meaning?.kind === titleKind && meaning.isCertain === isCertain && matches(cells, meaning)
        )
      }
    }
  }
  const areNumbers = (cells: readonly string[]) => isMostly(cells, isNumberCell)
  const hasLetters = (cells: readonly string[]) => cells.some(cell => /\p{L}/u.test(cell))

  // Beside `Item`, `Name` may be a person's.
  if (columns.filter(({ meaning }) => meaning?.kind === 'name').length > 1) assignTitled('name', ['name'], areProducts)
  assignTitled('name', ['name', 'description'], hasLetters)
  assignTitled('name', ['need'], areTexts)
  assignTitled('name', ['name'], (_, { isCertain }) => isCertain)
  assignTitled('name', ['list'])
  assignTitled('list', ['list'])
  // `Modelo` means a template only next to a list column; otherwise it is a product's model.
  if (find('list')) for (const kind of ['template', 'archived'] as const) assignTitled(kind, [kind])
  assignTitled('quantity', ['quantity'], (cells, { isCertain }) =>
    isMostly(cells, hasCurrency) ? false : isCertain || areAmounts(cells)
  )
  assignTitled('quantity', ['unit', 'need'], cells => areNumbers(cells) && !isMostly(cells, hasCurrency))
  const nameIndex = find('name')?.index ?? columns.findIndex(({ cells }) => areTexts(cells))
  for (const column of open) {
    const title = column.meaning
    const isBeforeName = column.index < nameIndex && !title?.unit
    const countsRows = areRowNumbers(column.cells) || find('quantity') || column.cells.length === 1
    if (title?.kind === 'note') column.kind = 'note'
    else if (title?.kind === 'name' && !hasLetters(column.cells)) column.kind = 'nothing'
    else if (title?.kind === 'count' && isBeforeName && countsRows) column.kind = 'nothing'
    else continue
    open.delete(column)
  }
  assignTitled('quantity', ['count'], areNumbers)
  assignTitled('unit', ['unit'], cells => !areNumbers(cells))
  assignTitled('unitPrice', ['unitPrice'], (cells, { unit }) => !unit && cells.length > 0)
  if (!find('unitPrice')) assignTitled('price', ['price'], cells => cells.length > 0)
  if (!find('price')) assignTitled('unitPrice', ['unitPrice'])
  if (!find('unitPrice')) assignTitled('price', ['price'])
  assignTitled(find('price') || find('unitPrice') ? 'pricePer' : 'unitPrice', ['pricePer'])
  // A `Total` of whole numbers is a count, if nothing else is counted or priced.
  if (!find('price') && !find('unitPrice'))
    assignTitled('quantity', ['total'], (cells, { currency }) => !currency && /^\d+$/.test(cells.join('')))
  assignTitled('total', ['total'])
  assignTitled('total', ['quantity'], arePrices)
  if (find('unitPrice')) assignTitled('total', ['price'])
  assign('done', ({ title }) => FIELD_WORDS.done.has(foldCaseAndAccents(title)))
  assignTitled(
    'done',
    ['done'],
    cells => cells.length === 0 || isMostly(cells, cell => isBoughtCell(cell) || parseBoughtCell(cell) === true)
  )
  assignTitled('aisle', ['aisle'], (cells, { isCertain }) => isCertain || areTexts(cells))
  assignTitled('aisle', ['group'], cells => findPlaceKind(cells, places) === 'aisle')
  assignTitled('shop', ['shop'], (cells, { isCertain }) => isCertain || areTexts(cells))
  assignTitled('shop', ['group'], cells => findPlaceKind(cells, places) === 'shop')
  for (const kind of UNCHECKED_KINDS) assignTitled(kind, [kind])
  for (const column of open) {
    // Other titles may still be those of the names: `Bought for the party`, `Tipo`.
    if (column.meaning?.isCertain && column.meaning.kind !== 'group') open.delete(column)
    column.isDoubtful = column.meaning?.kind === 'name' && areProducts(column.cells)
  }
}

/** Assigns the remaining columns by their cells. Under an unknown title, bare numbers and ticks may mean anything. */
function assignByCells({ columns, open, find, assign }: Assignment, places: KnownPlaces): void {
  const hasKnownTitle = open.size < columns.length
  const isUntitled = ({ title }: TableColumn) => title === '' || !hasKnownTitle
  const texts = [...open].filter(({ cells }) => areTexts(cells))
  const isPlace = ({ cells }: TableColumn) => findPlaceKind(cells, places) !== undefined
  const [left = texts[0], right] = texts.filter(column => !isPlace(column) && !areAmounts(column.cells))
  // What groups the items, such as a day or a category, stands before them.
  const isGrouping = ({ cells }: TableColumn) =>
    !areProducts(cells) || (cells.length > 1 && cells.every(findAisleByHeading))
  const name = left && right?.index === left.index + 1 && isGrouping(left) && areProducts(right.cells) ? right : left
  assign('name', column => column === name)
  const nameIndex = find('name')?.index ?? 0
  const areUnits = ({ cells }: TableColumn) => isMostly(cells, isUnitWord) && !areTicks(cells)
  const hasUnitBeside = ({ index }: TableColumn) => columns.some(next => next.index === index + 1 && areUnits(next))

  assign('nothing', ({ cells }) => cells.length > 0 && cells.every(cell => /^\d+[.)]$/.test(cell)))
  // Zeros and ones are ticks only beside another column of quantities.
  const isOnlyNumberColumn = (column: TableColumn) =>
    areAmounts(column.cells) && !columns.some(other => other !== column && areAmounts(other.cells))
  assign('done', column => isUntitled(column) && areTicks(column.cells) && !isOnlyNumberColumn(column))
  const amounts = [...open].filter(
    column =>
      (isUntitled(column) ? areAmounts(column.cells) : isMostly(column.cells, hasUnit)) &&
      (!arePrices(column.cells) || column.index < nameIndex || hasUnitBeside(column))
  )
  const [first, second] = amounts
  const isSecondCount =
    second !== undefined && isMostly(second.cells, cell => /^\d+(?: |$)/.test(cell) && !hasUnit(cell) && isAmount(cell))
  // A number before the name may be the row's.
  const isRowNumber =
    first !== undefined &&
    first.index < nameIndex &&
    areRowNumbers(first.cells) &&
    (find('quantity') !== undefined || isSecondCount || (second && hasUnitBeside(second)) || first.cells.length > 3)
  if (isRowNumber) assign('nothing', column => column === first)
  // `leite⇥1 L⇥6` means six one-litre packs.
  const isPackSize = first !== undefined && first.index > nameIndex && isSecondCount && first.cells.every(hasUnit)
  assign('quantity', column => column === (isRowNumber || isPackSize ? second : first))
  assign('unit', column => column.index - 1 === find('quantity')?.index && areUnits(column))
  const quantity = find('quantity')
  if (quantity?.title === '' && !find('unit') && quantity.cells.some(looksLikePrice)) quantity.isDoubtful = true

  const isPrice = (column: TableColumn) =>
    isMostly(column.cells, hasCurrency) ||
    (isUntitled(column) && isMostly(column.cells, isPlainNumber) && column.cells.some(cell => /[.,]/.test(cell)))
  if (!find('unitPrice')) assign('price', isPrice)
  assign('total', column => isUntitled(column) && isPrice(column))
  for (const kind of ['aisle', 'shop'] as const) assign(kind, ({ cells }) => findPlaceKind(cells, places) === kind)
  // What is left has not been recognised. After a quantity, proper names are most likely shops.
  for (const column of open) {
    const { title, cells, index } = column
    const mayMatter = () => (!quantity && areAmounts(cells)) || areProducts(cells)
    column.isDoubtful = cells.length > 0 && (isUntitled(column) || (!column.meaning && mayMatter()))
    const followsQuantity = title === '' && index > Math.max(nameIndex, find('quantity')?.index ?? index)
    if (followsQuantity && areTexts(cells) && cells.every(isCapitalised) && !areProducts(cells))
      assign('shop', other => other === column)
  }
}

/** Returns the columns with their meanings. No two have the same, except for notes. */
export function assignColumnKinds(columns: readonly TableColumn[], places: KnownPlaces): TableColumn[] {
  const assignment = createAssignment(columns)
  assignByTitles(assignment, places)
  assignByCells(assignment, places)
  return assignment.columns
}
