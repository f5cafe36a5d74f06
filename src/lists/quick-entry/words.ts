import { ITEM_WORDS } from './words/items.ts'

export const { and: AND_WORDS, prepositions: PREPOSITIONS } = ITEM_WORDS
/** The short units that are not standard. They are stored in lower case, and never start a name. */
export const UNITS_ONLY_BEFORE_NAME = ['cl', 'dl', 'lb', 'lbs', 'oz']

/**
 * Compiles a case-insensitive pattern in which `\p{L}`, outside brackets, is a Latin letter. With all of Unicode's
 * letters, the patterns for units would take a tenth of a second to compile.
 */
export const createLatinRegex = (source: string): RegExp => new RegExp(source.replace(/\\p\{L\}/g, '[a-zà-öø-ÿ]'), 'i')
