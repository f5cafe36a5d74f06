import type { FieldError } from '../../shared/field-error.ts'

/** What files of lists hold, whatever their format. */

/** An item as files have it. */
export interface ItemData {
  type: string
  thousandths: number
  unit: string
  /** Empty: it can be bought anywhere. */
  shop: string
  note: string
  done: boolean
}

export interface ListData {
  /** Empty where the file does not say it. */
  name: string
  isTemplate: boolean
  items: ItemData[]
}

/** What whoever brings a file should look at: a line that was left out, or one that may mean something else. */
export interface ImportRemark {
  /** As an editor or a spreadsheet numbers it; undefined where it concerns the whole file, or one without lines. */
  line?: number
  /** What stands there, shortened. */
  text: string
  why: FieldError
}

/** How a point and a comma are read where the file's other rows do not tell. */
export type DecimalSeparator = 'point' | 'comma'

export interface ImportOptions {
  /** What a person chose, who was asked because of `ReadFile.decimal`. */
  decimal?: DecimalSeparator
  /** Shops that are known. A heading that is none of them only says where in a shop to look. */
  shops?: readonly string[]
}

export interface ParsedFile {
  lists: ListData[]
  /** Lines of which nothing came into a list. */
  unread: ImportRemark[]
  /** Lines that were read in one of several ways. */
  doubts: ImportRemark[]
  /** The decimal sign that was assumed. Set only if the other one would give other quantities. */
  decimal?: DecimalSeparator
}

/** Nothing can be made of it: `why` tells what was seen, and what would do. */
export interface ParseFailure {
  why: FieldError
}

/** Bytes of a file, and characters of a text. */
export const MAX_IMPORT_MB = 5
export const MAX_IMPORT_SIZE = MAX_IMPORT_MB * 1024 * 1024
/** The most lines in a file, notes and empty rows included. */
export const MAX_IMPORT_LINES = 100_000
