/**
 * The reader's words are data, in one file for each language; the English one explains each list. A list has folded words
 * or phrases between commas, and `picad*` stands for its four endings. The languages are merged, because users mix them.
 */

import { foldCaseAndAccents } from '../../shared/text.ts'
import * as en from './en.ts'
import * as es from './es.ts'
import * as pt from './pt.ts'

export type WordSet = ReadonlySet<string>

function mergeWordLists<Name extends string>(...languages: Record<Name, string>[]): Record<Name, WordSet> {
  const inflect = (list: string) => list.replace(/\b(\w+)\*([^,]*)/g, '$1o$2, $1a$2, $1os$2, $1as$2')
  const split = (list: string) => list.split(',').flatMap(word => word.trim().replace(/\s+/g, ' ') || [])
  const names = Object.keys(languages[0] ?? {}) as Name[]
  // The first words of all languages come first, because in JSON an earlier word wins.
  const merge = (lists: string[][]) => new Set([...lists.flatMap(words => words.slice(0, 1)), ...lists.flat()])
  const merged = names.map(name => [name, merge(languages.map(lists => split(inflect(lists[name]))))])
  return Object.fromEntries(merged)
}

export const ITEM_WORDS = mergeWordLists(pt.itemWords, en.itemWords, es.itemWords)
export const UNIT_WORDS = mergeWordLists(pt.unitWords, en.unitWords, es.unitWords)
export const PRICE_WORDS = mergeWordLists(pt.priceWords, en.priceWords, es.priceWords)
export const OUTLINE_WORDS = mergeWordLists(pt.outlineWords, en.outlineWords, es.outlineWords)
/** The words of tables and JSON. The annotation keeps them out of the browser's bundle. */
export const FIELD_WORDS = /* @__PURE__ */ mergeWordLists(en.fieldWords, pt.fieldWords, es.fieldWords)
export const AND_WORDS = ITEM_WORDS.and
export const PREPOSITIONS = ITEM_WORDS.prepositions

/** These return a word folded, as the lists have it. */
export const getFirstWord = (text: string): string => foldCaseAndAccents(/^\p{L}[\p{L}\p{M}'’]+/u.exec(text)?.[0] ?? '')
export const getLastWord = (text: string): string => foldCaseAndAccents(text.slice(text.lastIndexOf(' ') + 1))

/** Maps each word to what it stands for, in a list with entries such as `oz: ounce ounces`. */
export function toMeanings(entries: WordSet): ReadonlyMap<string, string> {
  const pairs = Array.from(entries, entry => entry.split(': '))
  return new Map(pairs.flatMap(([meaning = '', words = '']) => words.split(' ').map(word => [word, meaning] as const)))
}

/**
 * Compiles a case-insensitive pattern in which `\p{L}`, outside brackets, is a Latin letter. With all of Unicode's
 * letters, the patterns for units would take a tenth of a second to compile.
 */
export const createLatinRegex = (source: string): RegExp => new RegExp(source.replace(/\\p\{L\}/g, '[a-zà-öø-ÿ]'), 'i')

/** Returns the source of a regular expression that matches any of the words, the longest first. */
export function toPattern(words: Iterable<string>): string {
  const sorted = Array.from(words).sort((a, b) => b.length - a.length)
  return `(?:${sorted.map(word => word.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})`
}
