import { fieldWords as en } from './en/fields.ts'
import { fieldWords as es } from './es/fields.ts'
import { fieldWords as pt } from './pt/fields.ts'
import { mergeWordLists } from './word-lists.ts'

/** The words of tables and JSON. Browsers do not load them. */
export const FIELD_WORDS = mergeWordLists(en, pt, es)
