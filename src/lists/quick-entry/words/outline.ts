import { outlineWords as en } from './en/outline.ts'
import { outlineWords as es } from './es/outline.ts'
import { outlineWords as pt } from './pt/outline.ts'
import { mergeWordLists } from './word-lists.ts'

/** The words of the lines that are no items: titles, headings, totals and the rest of a recipe. */
export const OUTLINE_WORDS = mergeWordLists(en, pt, es)
