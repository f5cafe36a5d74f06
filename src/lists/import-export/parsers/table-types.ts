import type { ItemFieldKey } from '../../items/fields.ts'
import type { ColumnRole } from '../types.ts'

/** The meaning of a column in an imported table. The cells of `other` go into the note, with the column's title. */
export type ImportColumnKind = ColumnRole | ItemFieldKey | 'currency' | 'template' | 'number' | 'unsure' | 'other'

export interface TableColumn {
  /** The position in the row. */
  index: number
  title: string
  kind: ImportColumnKind
  /** Set if neither the title nor the cells show the meaning, and the user has not chosen one. */
  isDoubtful?: boolean
  /** The unit and the currency that the title names. */
  unit?: string | undefined
  currency?: string | undefined
  /** The filled cells of the first rows. */
  cells: readonly string[]
}

/** Returns a row's cell in the given column, or an empty string if it has none. */
export type ImportRowCellGetter = (column: ImportColumnKind) => string

/** The part of a row that belongs to one block. */
export interface TableRow {
  line: number
  /** The cells, in the order of the block's columns. Any further cells follow. */
  cells: readonly string[]
  getCell: ImportRowCellGetter
  getColumn(kind: ImportColumnKind): TableColumn | undefined
  /** Set if the row says nothing about an item but its name. */
  isBare: boolean
  /** Set if the row has filled cells beyond the header's last. */
  isTooLong: boolean
}
