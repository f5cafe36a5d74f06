import { unitWords as en } from './en/units.ts'
import { unitWords as es } from './es/units.ts'
import { unitWords as pt } from './pt/units.ts'
import { mergeWordLists } from './word-lists.ts'

export const UNIT_WORDS = mergeWordLists(pt, en, es)
