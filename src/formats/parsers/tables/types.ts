import type { CsvColumn } from '../../column-titles.ts'
import type { ColumnRole } from '../../types.ts'

/** The meaning of a column in an imported table. The cells of `other` go into the note, with the column's title. */
export type ImportColumnKind = ColumnRole | CsvColumn | 'unsure' | 'other'

export interface ColumnTitle {
  /** The last four depend on the cells and on the other columns. */
  kind: ImportColumnKind | 'description' | 'need' | 'count' | 'group'
  /** Set if every word is known, so that the text is unlikely to be an item. */
  isCertain: boolean
  /** The unit of the column's quantities, or the one that its prices are for. */
  unit?: string | undefined
  /** The sign or code of the column's prices. */
  currency?: string | undefined
}

export interface TableColumn {
  /** The position in the row. */
  index: number
  title: string
  kind: ImportColumnKind
  /** Set if neither the title nor the cells show the meaning, and the user has not chosen one. */
  isDoubtful?: boolean
  /** What the title says, if any of its words is known. */
  meaning: ColumnTitle | undefined
  /** The filled cells of the first rows. */
  cells: readonly string[]
}

/** The part of a row that belongs to one block. */
export interface TableRow {
  line: number
  /** The filled cells, for remarks. */
  text: string
  columns: readonly TableColumn[]
  /** The cells, in the order of the block's columns. Any further cells follow. */
  cells: readonly string[]
  /** Returns an empty string if the block has no such column. */
  getCell(kind: ImportColumnKind): string
  getColumn(kind: ImportColumnKind): TableColumn | undefined
  /** Set if the row says nothing about an item but its name. */
  isBare: boolean
  /** Set if the row has filled cells beyond the header's last. */
  isTooLong?: boolean | undefined
}
