import type { FieldValidationResult } from '../../shared/field-error.ts'
import type { ParsedQuickEntryItem } from '../items/line.ts'
import type { TextLine } from '../markup/text-lines.ts'
import type { Heading } from './headings.ts'

/** A line with what the classifiers have found out about it. With neither `heading` nor `isAside`, it is an item. */
export interface ClassifiedLine extends TextLine {
  heading?: Heading | undefined
  /** The items that follow a heading on its line: `Dairy: milk, eggs`. */
  inlineItems?: string | undefined
  isAside?: boolean
  /** Set for an aside that is part of a recipe's method. */
  isStep?: boolean
  /** The item of a table's row that has more than a name. */
  item?: FieldValidationResult<ParsedQuickEntryItem>
  /** Set for an item that could also be a title or a heading. */
  mayBeHeading?: boolean
  /** Set for a recipe's title that only its position tells from an ingredient. */
  mayBeIngredient?: boolean
  /** Set for a line that the user has declared to be a recipe's title. */
  isChosenTitle?: boolean
}

export const isItemLine = ({ heading, isAside }: ClassifiedLine): boolean => !heading && !isAside
/** Returns whether a line can still turn out to be anything. */
export const isPlainLine = (line: ClassifiedLine): boolean => isItemLine(line) && !line.item

export const markAsAside = (line: ClassifiedLine) => Object.assign(line, { heading: undefined, isAside: true })

/** Returns whether a line starts with a bullet, a list number or a checkbox. Tandoor indents its amounts instead. */
export const isListEntry = (line: TextLine | undefined): boolean =>
  line !== undefined &&
  (/^(?:(?:[-*+·–—]|\d{1,3}[.)]|\[[ xX]\])\s|[•◦☐☑✓✔✅⬜\u25a0-\u25ff])/.test(line.content) ||
    (line.indent === 1 && /^\d/.test(line.content)))

export const isCapitalised = (text: string): boolean => /^\P{L}*\p{Lu}/u.test(text)
export const isInCapitals = (text: string): boolean => /\p{Lu}{2}/u.test(text) && !/\p{Ll}/u.test(text)
