import type { Language } from '../i18n/index.ts'
import type { SubmittedItemFields } from '../model/items/fields.ts'
import type { RequestedTiming } from '../model/items/timing-json.ts'
import type { AisleOrder } from '../model/layout/layout.ts'
import type { RowFacts } from '../model/row/columns.ts'
import type { FieldError } from '../shared/field-error.ts'
import type { LineRemark } from '../text/markup/remarks.ts'
import type { PlaceNames } from '../text/outline/headings.ts'

/** Format-independent types for importing and exporting lists. */

/** An item in an imported or exported file. An imported item has an aisle or price only if the file does. */
export interface ImportExportItem extends SubmittedItemFields, Partial<RowFacts>, RequestedTiming {
  done: boolean
  /** See `PriceFields`. */
  isBasisAssumed?: boolean
}

/** A list's layout, as a JSON file has it. The ids of own aisles are valid only within that list of the file. */
export interface FileLayout {
  /** The own aisles, and the built-in ones that were renamed. */
  aisles: { id: string; name: string }[]
  aisleOrders: AisleOrder[]
}

/** A list in an imported or exported file. The names and order of its members are part of the import's digest. */
export interface ListData {
  /** Empty if the file does not name the list. */
  name: string
  isTemplate: boolean
  items: ImportExportItem[]
  /** The ISO 4217 code of the items' prices. Absent if the file names none, so that such a file's digest has none. */
  currency?: string
  layout?: FileLayout
  isArchived?: true
}

/** The decimal separator to assume for an ambiguous number, if the file's other rows do not show it. */
export type DecimalSeparator = 'point' | 'comma'

/** The meanings that a user can give a column. */
export const COLUMN_ROLES = [
  'name',
  'quantity',
  'unit',
  'shop',
  'aisle',
  'price',
  'unitPrice',
  'total',
  'done',
  'note',
  'list',
  'nothing'
] as const
export type ColumnRole = (typeof COLUMN_ROLES)[number]

export const SHEET_NOTE_KINDS = ['hidden', 'hiddenRows', 'hiddenColumns', 'farColumns', 'mergedRows'] as const

/** A part of a workbook's sheet that its text leaves out or repeats. */
export interface SheetNote {
  sheet: string
  kind: (typeof SHEET_NOTE_KINDS)[number]
  /** The rows or columns, ascending from 0. For `farColumns`, the last column that was read. */
  indexes: number[]
}

export interface DecodedFile {
  status: 'decoded'
  text: string
  sheetNotes?: readonly SheetNote[] | undefined
}

export interface ImportParseOptions extends PlaceNames {
  /** The notes of the workbook that the text comes from. */
  sheetNotes?: readonly SheetNote[] | undefined
  /** The roles that the user chose, by the ids of `summarizeImportTables`. */
  columns?: Readonly<Record<string, ColumnRole>>
  /** The separator that the user chose after being prompted because of `ParsedFile.decimal`. */
  decimal?: DecimalSeparator
  /** The currency of the target list, or else of the user's locale. It decides between the meanings of `$`. */
  expectedCurrency?: string | undefined
  /** The user's input language, in which the file is read, and the aisles that it lacks will be guessed. */
  language?: Language
}

export interface ParsedFile {
  status: 'parsed'
  lists: ListData[]
  /** Lines that were skipped entirely. */
  unread: LineRemark[]
  /** Ambiguous lines, which were imported with one of several possible meanings. */
  doubts: LineRemark[]
  /** The decimal separator that was assumed. Set only if the other one would give different quantities. */
  decimal?: DecimalSeparator
}

/**
 * The result for a file that cannot be imported. `why` is a message that explains what was found and what is accepted.
 */
export interface ParseFailure {
  status: 'rejected'
  why: FieldError
}
