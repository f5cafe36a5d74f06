import type { FieldError } from '../../shared/field-error.ts'

/** A line that the user should review, because it was skipped or is ambiguous. */
export interface LineRemark {
  /** The line number, from 1. Undefined for a remark on the whole text, or for a format without lines. */
  line?: number
  text: string
  why: FieldError
}

/**
 * What a heading names. A `section` is a part of a recipe, and has no effect. A `label` is unknown, and goes into the
 * notes of its items.
 */
export type HeadingKind = 'title' | 'shop' | 'aisle' | 'section' | 'label'

/** A line that is no item, for a preview. An `aside` is a total, a chat's sender or a remark such as `Serves 4`. */
export interface OutlineLine {
  line: number
  text: string
  kind: HeadingKind | 'aside'
  /** The first line to which a heading no longer applies; undefined if it applies to the end. */
  endLine?: number
}
