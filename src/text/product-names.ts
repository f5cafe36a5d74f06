// Compares the names of products beyond their stored keys, which must not change: by further plurals, and by synonyms.

import type { Language } from '../i18n/languages.ts'
import { QUANTITY_SCALE } from '../model/amounts/quantity.ts'
import { convertQuantity } from '../model/amounts/units.ts'
import { MAX_ITEMS_PER_LIST } from '../model/limits.ts'
import { toDistinctFormKey } from '../model/names/distinct-forms.ts'
import { stemItemName } from '../model/names/stems.ts'
import { memoize } from '../shared/memoize.ts'
import { foldCaseAndAccents } from '../shared/text.ts'
import { isSpoonOrCup, toUnitKey } from './amounts/units.ts'
import { parseMeasure } from './recipes/bracketed-measures.ts'
import { ITEM_WORDS, PRODUCT_WORDS, toMeanings, toPattern } from './words/index.ts'
import { cacheByVocabulary, withVocabulary } from './words/vocabulary.ts'

/** Every addition compares all names of its list. */
const MAX_CACHED_NAMES = 2 * MAX_ITEMS_PER_LIST

const getPluralRules = cacheByVocabulary(() => {
  const singulars = toMeanings(PRODUCT_WORDS.plurals)
  return { singulars, regex: new RegExp(`${toPattern(singulars.keys())}$`) }
})

function toBaseForm(word: string): string {
  const { singulars, regex } = getPluralRules()
  const adjective = word.replace(/e[nrs]?$/, '')
  if (ITEM_WORDS.varieties.has(adjective) && ITEM_WORDS.varieties.has(word)) return adjective
  return PRODUCT_WORDS.notPlurals.has(word) ? word : word.replace(regex, ending => singulars.get(ending) ?? ending)
}

/** Folds a name, and removes the endings that `stemWord` does not know: `rote Zwiebeln` becomes `rot zwiebel`. */
const removeEndings = (name: string): string => foldCaseAndAccents(name).replace(/\p{L}+/gu, toBaseForm)

const getStemmer = cacheByVocabulary(() => memoize(name => stemItemName(removeEndings(name)), MAX_CACHED_NAMES))

/** Returns the key by which a name is looked up in a list of products. */
export const toProductStem = (name: string): string => getStemmer()(name)

type ProductList =
  | 'preparedAtHome'
  | 'soldFresh'
  | 'soldPrepared'
  | 'freshOrTinned'
  | 'soldByLength'
  | 'citrus'
  | 'freshOrGround'
  | 'withSharedNoun'

const getStemsByList = cacheByVocabulary(() => new Map<ProductList, ReadonlySet<string>>())

/** Returns whether a name is one of a list's products, in the singular or plural. */
export function isListed(list: ProductList, name: string): boolean {
  const stems = getStemsByList().get(list) ?? new Set(Array.from(PRODUCT_WORDS[list], toProductStem))
  getStemsByList().set(list, stems)
  return stems.has(toProductStem(name))
}

const getSynonyms = cacheByVocabulary(() => {
  const groups = Array.from(PRODUCT_WORDS.synonyms, group => group.split(' = ').map(removeEndings))
  return new Map(groups.flatMap(([first = '', ...others]) => others.map(name => [toDistinctFormKey(name), first])))
})

const getNameResolver = cacheByVocabulary(() =>
  memoize(name => {
    // `butter, unsalted` is `unsalted butter`.
    const [, product, variety = ''] = /^([^,(]+)(?:, | \()([\p{L}-]+)\)?$/u.exec(name) ?? []
    const isVariety = [ITEM_WORDS.varieties, ITEM_WORDS.preparations].some(words =>
      words.has(foldCaseAndAccents(variety))
    )
    const ordered = isVariety ? `${variety} ${product}` : name
    const singular = removeEndings(ordered).replace(/,/g, '')
    const findSynonym = (text: string) => getSynonyms().get(toDistinctFormKey(text))
    const [, first = '', rest = ''] = /^(\S+) (.+)/.exec(singular) ?? []
    const ofVariety = ITEM_WORDS.varieties.has(first) && findSynonym(rest)
    const plain = ofVariety ? `${first} ${ofVariety}` : singular
    return findSynonym(singular) ?? findSynonym(plain) ?? plain
  }, MAX_CACHED_NAMES)
)

/** Returns a name that stands for all names of its product. */
export const toMergeName = (name: string): string => getNameResolver()(name)

export const isTin = (unit = ''): boolean => PRODUCT_WORDS.tins.has(toUnitKey(unit))

/** The grams or millilitres of the tin that is meant unless a name says otherwise. */
const USUAL_TIN = { min: 380, max: 460 }

function removeUsualTinSize(name: string): string {
  const [, product = '', size] = (name.endsWith(')') && /^(.+) \((?:à )?([^()]+?)(?: each)?\)$/.exec(name)) || []
  const measure = size && parseMeasure(size)
  if (!measure) return name
  const contents = ['g', 'ml'].map(
    unit => convertQuantity(measure.thousandths / QUANTITY_SCALE, measure.unit, unit) ?? 0
  )
  return contents.some(content => content >= USUAL_TIN.min && content <= USUAL_TIN.max) ? product : name
}

/**
 * Creates a function whose result is equal for the items that share a row when a user enters them. The usual tin shares
 * one with a tin of no size, but tinned tomatoes share none with fresh ones. Without a unit, the result is equal for all
 * names that may share a row. It is never stored.
 * @param toNameKey the key of names that differ only in spelling
 */
export const createMergeKey =
  (toNameKey: (name: string) => string, language: Language | undefined) =>
  ({ name, unit }: { name: string; unit?: string }): string =>
    withVocabulary(language, () => {
      const isTinned = Boolean(unit) && isTin(unit)
      const product = isTinned || unit === undefined ? removeUsualTinSize(name) : name
      const key = toNameKey(toMergeName(product))
      const isPreserved = isTinned
        ? isListed('freshOrTinned', product)
        : unit && isSpoonOrCup(unit) && isListed('freshOrGround', product)
      return isPreserved ? `${key}\npreserved` : key
    })
