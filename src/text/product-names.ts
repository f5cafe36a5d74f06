// Compares the names of products beyond their stored keys, which must not change: by further plurals, and by synonyms.

import type { Language } from '../i18n/languages.ts'
import { MAX_ITEMS_PER_LIST } from '../model/limits.ts'
import { toDistinctFormKey } from '../model/names/distinct-forms.ts'
import { stemItemName } from '../model/names/stems.ts'
import { memoize } from '../shared/memoize.ts'
import { foldCaseAndAccents } from '../shared/text.ts'
import { toUnitKey } from './amounts/units.ts'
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

/** Returns the key by which a name is looked up in a list of products. */
export const toProductStem = (name: string): string => stemItemName(removeEndings(name))

type ProductList = 'preparedAtHome' | 'soldFresh' | 'soldPrepared' | 'freshOrTinned' | 'soldByLength' | 'citrus'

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
    const singular = removeEndings(ordered)
    const findSynonym = (text: string) => getSynonyms().get(toDistinctFormKey(text))
    const [, first = '', rest = ''] = /^(\S+) (.+)/.exec(singular) ?? []
    const ofVariety = ITEM_WORDS.varieties.has(first) && findSynonym(rest)
    return findSynonym(singular) ?? (ofVariety ? `${first} ${ofVariety}` : singular)
  }, MAX_CACHED_NAMES)
)

/** Returns a name that stands for all names of its product. */
export const toMergeName = (name: string): string => getNameResolver()(name)

export const isTin = (unit = ''): boolean => PRODUCT_WORDS.tins.has(toUnitKey(unit))

/**
 * Creates a function whose result is equal for the items that share a row when a user enters them. Tinned tomatoes do not
 * share one with fresh ones. The key is never stored.
 * @param toNameKey the key of names that differ only in spelling
 */
export const createMergeKey =
  (toNameKey: (name: string) => string, language: Language | undefined) =>
  ({ name, unit }: { name: string; unit?: string }): string =>
    withVocabulary(language, () => {
      const key = toNameKey(toMergeName(name))
      return unit && isTin(unit) && isListed('freshOrTinned', name) ? `${key}\ntin` : key
    })
