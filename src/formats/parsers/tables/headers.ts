import { V1_ITEM_FIELD_KEYS } from '../../../model/items/fields.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { findAisleByHeading } from '../../../text/outline/aisle-names.ts'
import {
  classifyPlace,
  isListTitle,
  isOnlyPlace,
  type KnownPlaces,
  stripHeadingMarks
} from '../../../text/outline/headings.ts'
import { isCapitalised } from '../../../text/outline/line-roles.ts'
import { isTotalLabel } from '../../../text/outline/totals.ts'
import { SAMPLE_ROWS } from '../../../text/table-hint.ts'
import { FIELD_WORDS } from '../../../text/words/index.ts'
import { COLUMN_TITLES } from '../../column-titles.ts'
import { isBoughtCell } from '../cells/bought.ts'
import { MAX_CELLS } from './cells.ts'
import { areProducts, areTexts, createColumns, findPlaceKind, isNumberCell, isVagueAmount } from './columns.ts'
import { isInAisle, isProduct } from './headings.ts'
import { parseColumnTitle } from './titles.ts'

/** Finds the rows of a table that are headers. */

export interface TableHeader {
  /** The row's index. */
  index: number
  /**
   * `titles` has known column titles. `places` has a column of items for each aisle, shop or other heading. `guess`
   * has only words, above a column of numbers.
   */
  kind: 'titles' | 'places' | 'guess'
}

type Rows = readonly (readonly string[])[]

/** How many rows are searched for the first header, which may follow a title, an author and a date. */
export const MAX_HEADER_SEARCH_ROWS = 20

export const countFilledCells = (row: readonly string[]): number => row.filter(Boolean).length

const OWN_HEADERS = Object.values(COLUMN_TITLES).map(titles =>
  ([...V1_ITEM_FIELD_KEYS, 'done', 'list'] as const).map(column => titles[column])
)

/** Returns whether a table's first row starts as the header of our CSV exports does, in every release. */
export function isOwnExport(rows: Rows): boolean {
  const header = rows.find(row => countFilledCells(row) > 0) ?? []
  return OWN_HEADERS.some(titles => titles.every((title, index) => header[index] === title))
}

/** The titles that make a header without any other known title. */
const SUFFICIENT_KINDS = new Set(['quantity', 'price', 'unitPrice', 'total', 'aisle', 'shop', 'note'])

/** Rates the evidence that a row is a header. A single known title is `weak`. */
export function rateTitles(row: readonly string[]): 'certain' | 'weak' | 'none' {
  if (row.length < 2 || row.length > MAX_CELLS) return 'none'
  const known = row.flatMap(cell => {
    const title = parseColumnTitle(cell)
    return title?.isCertain && !isVagueAmount(cell)
      ? {
          kind: title.kind,
          isLikeCell: isBoughtCell(cell) || FIELD_WORDS.titlesLikeCells.has(foldCaseAndAccents(cell))
        }
      : []
  })
  if (known.length === 0) return 'none'
  const distinct = known.filter(({ isLikeCell }) => !isLikeCell).length
  const hasName = known.some(({ kind }) => kind === 'name' || kind === 'description')
  if (row.some(isNumberCell)) return hasName && distinct > 1 ? 'certain' : 'none'
  if (hasName ? known.length > 1 && distinct > 0 : distinct > 1)
    return isTotalLabel(row.find(Boolean) ?? '') && !hasName ? 'none' : 'certain'
  const isSufficient = hasName || known.some(({ kind, isLikeCell }) => !isLikeCell && SUFFICIENT_KINDS.has(kind))
  return isSufficient && (countFilledCells(row) > 1 || (row[0] === '' && !hasName)) ? 'weak' : 'none'
}

/**
 * Returns whether a row has a heading above each column of items: aisles, shops, or days. `leite;Laticínios` is an item
 * with its aisle, and `Dairy,milk,butter` an aisle with its items.
 */
export function isPlacesHeader(row: readonly string[], below: Rows, places: KnownPlaces): boolean {
  const titles = row.filter(cell => cell !== '' && !parseColumnTitle(cell)?.isCertain).map(stripHeadingMarks)
  if (titles.length < 2 || row.length > MAX_CELLS || row.some(isNumberCell)) return false
  if (new Set(titles.map(isCapitalised)).size > 1) return false
  const columns = createColumns(row, below).filter(({ title }) => titles.includes(stripHeadingMarks(title)))
  if (columns.some(({ cells }) => findPlaceKind(cells, places)) || !columns.some(({ cells }) => areTexts(cells)))
    return false
  // `Bread;Meat;Fish` may be products, but not above items of those aisles.
  const headed = columns.filter(
    ({ title, cells }) =>
      isOnlyPlace(stripHeadingMarks(title), places) ||
      (isCapitalised(title) && isInAisle(cells[0] ?? '', findAisleByHeading(title))) ||
      (!areProducts([title]) && areProducts(cells))
  )
  const isAboveLowerCase =
    titles.every(isCapitalised) && columns.every(({ cells }) => areTexts(cells) && !cells.some(isCapitalised))
  return 2 * headed.length > titles.length || (headed.length > 0 && isAboveLowerCase)
}

/** Returns whether a row has only words, and one of them stands above nothing but numbers. */
function isAboveNumbers(row: readonly string[], below: Rows): boolean {
  const isValue = (cell: string) =>
    isNumberCell(cell) || isVagueAmount(cell) || (isBoughtCell(cell) && !parseColumnTitle(cell)?.isCertain)
  if (row.length > MAX_CELLS || row.some(cell => cell !== '' && isValue(cell))) return false
  // `Leite;Meio gordo` starts with a product.
  const first = row.find(Boolean) ?? ''
  if (!row.some(parseColumnTitle) && isProduct(first)) return false
  return createColumns(row, below).some(
    ({ title, cells, meaning }) =>
      /\p{L}/u.test(title) &&
      cells.length >= (meaning ? 1 : 2) &&
      cells.every(isNumberCell) &&
      // `Tea,loads` is an item. A title is written like the first one.
      (meaning !== undefined || /^\p{Lu}/u.test(title) || cells.length > 4)
  )
}

/** Finds the first header of a table whose cells are trimmed. */
export function findFirstHeader(rows: Rows, places: KnownPlaces): TableHeader | undefined {
  let weak: TableHeader | undefined
  let isFirst = true
  for (const [index, row] of rows.slice(0, MAX_HEADER_SEARCH_ROWS).entries()) {
    const rating = rateTitles(row)
    if (rating === 'certain') return { index, kind: 'titles' }
    if (rating === 'none' && countFilledCells(row) < 2) continue
    const below = rows.slice(index + 1, index + SAMPLE_ROWS)
    const hasNumbers = row.some(isNumberCell)
    // A weak header yields to a certain one only until its items start.
    if (weak && hasNumbers) break
    if (!weak && isFirst && isPlacesHeader(row, below, places)) weak = { index, kind: 'places' }
    else if (!weak && rating === 'weak' && (isFirst || row.some(cell => parseColumnTitle(cell)?.kind === 'name')))
      weak = { index, kind: 'titles' }
    else if (!weak && isFirst && isAboveNumbers(row, below)) weak = { index, kind: 'guess' }
    isFirst = false
  }
  return weak
}

/** Returns the index of the first item in a table without a header, which may have a title and other lines above it. */
export function findFirstItem(rows: Rows, places: KnownPlaces): number {
  const isTitle = ([text = '', another]: readonly string[], next: readonly string[] = []) =>
    !another &&
    (/^$|^# /.test(text) ||
      isListTitle(stripHeadingMarks(text)) ||
      (/^\p{Lu}.* /u.test(text) && countFilledCells(next) === 0 && !classifyPlace(stripHeadingMarks(text), places)))
  return Math.max(
    0,
    rows.slice(0, MAX_HEADER_SEARCH_ROWS).findIndex((row, at) => !isTitle(row.filter(Boolean), rows[at + 1]))
  )
}
