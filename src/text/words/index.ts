/**
 * The reader's words are data, in one file for each language; the English one explains each list. A list has folded words
 * or phrases between commas. The languages are merged, because users mix them.
 */

import { foldCaseAndAccents } from '../../shared/text.ts'
import * as en from './en.ts'
import * as es from './es.ts'
import { FURTHER_WORDS, type LanguageWords } from './further-languages.ts'
import * as pt from './pt.ts'
import { cacheByVocabulary } from './vocabulary.ts'

export type WordSet = ReadonlySet<string>
type Lists = Partial<Record<string, string>>

/** `picad*` stands for the endings `o`, `a`, `os` and `as`, and `gehackt~` for none, `e`, `er`, `es` and `en`. */
const inflect = (list: string): string =>
  list
    .replace(/\b(\w+)\*([^,]*)/g, '$1o$2, $1a$2, $1os$2, $1as$2')
    .replace(/([\p{L}.-]+)~([^,]*)/gu, '$1$2, $1e$2, $1er$2, $1es$2, $1en$2')

function mergeLists(lists: readonly (string | undefined)[]): Set<string> {
  const split = (list = '') =>
    inflect(list)
      .split(',')
      .flatMap(word => word.trim().replace(/\s+/g, ' ') || [])
  const words = lists.map(split)
  // The first words of all languages come first, because in JSON an earlier word wins.
  return new Set([...words.flatMap(list => list.slice(0, 1)), ...words.flat()])
}

/** Returns an object whose properties are the lists of the current vocabulary. */
function mergeGroup<Group extends keyof LanguageWords>(group: Group, ...common: Lists[]) {
  const names = new Set(common.flatMap(Object.keys))
  const properties = Array.from(names, name => {
    const get = cacheByVocabulary(language => {
      const further = FURTHER_WORDS[language]
      const words = mergeLists([...common, further?.[group] as Lists | undefined].map(lists => lists?.[name]))
      if (name !== 'lookalikes') for (const word of mergeLists([further?.itemWords.lookalikes])) words.delete(word)
      return words
    })
    return [name, { get, enumerable: true }]
  })
  return Object.defineProperties({}, Object.fromEntries(properties)) as Record<keyof LanguageWords[Group], WordSet>
}

export const ITEM_WORDS = mergeGroup('itemWords', pt.itemWords, en.itemWords, es.itemWords)
export const UNIT_WORDS = mergeGroup('unitWords', pt.unitWords, en.unitWords, es.unitWords)
export const PRICE_WORDS = mergeGroup('priceWords', pt.priceWords, en.priceWords, es.priceWords)
export const OUTLINE_WORDS = mergeGroup('outlineWords', pt.outlineWords, en.outlineWords, es.outlineWords)
export const PRODUCT_WORDS = mergeGroup('productWords', pt.productWords, en.productWords, es.productWords)
/** The words of tables and JSON. The annotation keeps them out of the browser's bundle. */
export const FIELD_WORDS = /* @__PURE__ */ mergeGroup('fieldWords', en.fieldWords, pt.fieldWords, es.fieldWords)

/** Returns whether a capital letter says nothing about a word, because a language of the vocabulary gives nouns one. */
export const hasCapitalisedNouns = (): boolean => ITEM_WORDS.numbersBeforeCapital.size > 0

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
  if (sorted.length === 0) return '(?!)'
  return `(?:${sorted.map(word => word.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})`
}
