// Decides when two items are the same product. That goes beyond their stored name keys, by further plurals and synonyms.

import type { Language } from '../../i18n/languages.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { convertQuantity, toCanonicalUnit } from '../../model/amounts/units.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { toDistinctFormKey } from '../../model/names/distinct-forms.ts'
import { stemItemName } from '../../model/names/stems.ts'
import { memoize } from '../../shared/memoize.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountText } from '../amounts/amount.ts'
import { isSpoonOrCup, toUnitKey } from '../amounts/units.ts'
import { hasCapitalisedNouns, ITEM_WORDS, PRODUCT_WORDS, toMeanings, toPattern } from '../words/index.ts'
import { cacheByVocabulary, withVocabulary } from '../words/vocabulary.ts'

/** Every addition compares all names of its list. */
const MAX_CACHED_NAMES = 2 * MAX_ITEMS_PER_LIST

const getPluralRules = cacheByVocabulary(() => {
  const singulars = toMeanings(PRODUCT_WORDS.plurals)
  return { singulars, regex: new RegExp(`${toPattern(singulars.keys())}$`) }
})

const isAdjective = (word: string): boolean => ITEM_WORDS.varieties.has(word) || ITEM_WORDS.preparations.has(word)

function toBaseForm(word: string): string {
  const { singulars, regex } = getPluralRules()
  // `gemahlen` has no ending to lose.
  const adjective = [word.replace(/e[nrs]?$/, ''), word].find(base => isAdjective(base) && isAdjective(`${base}er`))
  if (adjective && isAdjective(word)) return adjective
  return PRODUCT_WORDS.notPlurals.has(word) ? word : word.replace(regex, ending => singulars.get(ending) ?? ending)
}

/** Folds a name, and removes the endings that `stemWord` does not know: `rote Zwiebeln` becomes `rot zwiebel`. */
function removeEndings(name: string): string {
  // Normalising resolves the ligatures of a PDF.
  const singular = foldCaseAndAccents(name.normalize('NFKC'))
    .replace(/^dry /, 'dried ')
    .replace(/\p{L}+/gu, toBaseForm)
  if (!hasCapitalisedNouns()) return singular
  // `Chili-Pulver` is one word. Folding has turned `Öl` into `ol`, and `Oel` is the same word.
  return singular
    .replace(/-(\p{L}+)$/u, (end, head) => (PRODUCT_WORDS.cupboardHeads.has(head) ? head : end))
    .replace(/(^|[^aeq])([aou])e(?=\p{L})/gu, '$1$2')
}

const getStemmer = cacheByVocabulary(() => memoize(name => stemItemName(removeEndings(name)), MAX_CACHED_NAMES))

/** Returns the key by which a name is looked up in a list of products. */
export const toProductStem = (name: string): string => getStemmer()(name)

type ProductList = keyof typeof PRODUCT_WORDS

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
    const [, product, gap, variety = ''] = /^([^,(]+)(, | \(| )([\p{L}-]+)\)?$/u.exec(name) ?? []
    const followsNoun = hasCapitalisedNouns() && /^\p{Lu}\S*$/u.test(product ?? '')
    const isVariety = isAdjective(foldCaseAndAccents(variety))
      ? gap !== ' ' || followsNoun
      : gap === ', ' && followsNoun && /^\p{Ll}+e[rs]?$/u.test(variety)
    const ordered = isVariety ? `${variety} ${product}` : name
    const singular = removeEndings(ordered).replace(/[,()]/g, '')
    const findSynonym = (text: string) => getSynonyms().get(toDistinctFormKey(text))
    const [, first = '', rest = ''] = /^(\S+) (.+)/.exec(singular) ?? []
    const ofVariety = ITEM_WORDS.varieties.has(first) && findSynonym(rest)
    const plain = ofVariety ? `${first} ${ofVariety}` : singular
    return findSynonym(singular) ?? findSynonym(plain) ?? plain
  }, MAX_CACHED_NAMES)
)

/** Returns a name that stands for all names of its product. */
export const toProductName = (name: string): string => getNameResolver()(name)

const getSynonymGroups = cacheByVocabulary(() => {
  const groups = Array.from(PRODUCT_WORDS.synonyms, group => group.split(' = '))
  return new Map(groups.map(names => [toDistinctFormKey(toProductName(names[0] as string)), names]))
})

/** Returns a name in the numbers that `stemWord` does not know. */
function listNumbers(name: string): string[] {
  const singular = name.replace(/\p{L}+$/u, toBaseForm)
  const endings = [...getPluralRules().singulars].filter(([, ending]) => ending && singular.endsWith(ending))
  return [name, singular, ...endings.map(([plural, ending]) => singular.slice(0, -ending.length) + plural)]
}

const listSynonyms = (name: string): string[] =>
  [name, ...(getSynonymGroups().get(toDistinctFormKey(toProductName(name))) ?? [])].flatMap(listNumbers)

const getSpellingLister = cacheByVocabulary(() =>
  memoize(name => {
    const folded = foldCaseAndAccents(removeUsualTinSize(name))
    const [, product, last] = /^([^,(]+)(?:, | \()([\p{L}-]+)\)?$/u.exec(folded) ?? []
    const [, first = '', rest = ''] = /^(\S+) (.+)/.exec(product ? `${last} ${product}` : folded) ?? []
    const stem = toBaseForm(first)
    const varieties = [first, ...['', 'e', 'er', 'es', 'en'].map(ending => stem + ending)].filter(isAdjective)
    const varied = varieties.flatMap(word =>
      listSynonyms(rest).flatMap(noun => [`${word} ${noun}`, `${noun}, ${word}`])
    )
    const key = toDistinctFormKey(toProductName(folded))
    const others = [...listSynonyms(folded), ...varied].filter(other => toDistinctFormKey(toProductName(other)) === key)
    return [...new Set([name, ...others])]
  }, MAX_CACHED_NAMES)
)

/** Returns a name and the other names of its product, to look it up in a table that is keyed by name. */
export const listProductSpellings = (name: string, language: Language | undefined): string[] =>
  withVocabulary(language, () => getSpellingLister()(name))

export const isTin = (unit = ''): boolean => PRODUCT_WORDS.tins.has(toUnitKey(unit))

/** The grams or millilitres of the tin that is meant unless a name says otherwise. */
const USUAL_TIN = { min: 380, max: 460 }

function removeUsualTinSize(name: string): string {
  const [, product = '', size] = (name.endsWith(')') && /^(.+) \((?:à )?([^()]+?)(?: each)?\)$/.exec(name)) || []
  const measure = size && parseAmountText(size)
  if (!measure) return name
  const contents = ['g', 'ml'].map(
    unit => convertQuantity(measure.thousandths / QUANTITY_SCALE, measure.unit, unit) ?? 0
  )
  return contents.some(content => content >= USUAL_TIN.min && content <= USUAL_TIN.max) ? product : name
}

/** Returns the lists of the products that are another one in this unit. */
function findOtherForms(unit: string): ProductList[] {
  if (isTin(unit)) return ['freshOrTinned']
  if (isSpoonOrCup(unit)) return toCanonicalUnit(unit) === 'tsp' ? ['freshOrGround', 'leafOrSeed'] : ['freshOrGround']
  return PRODUCT_WORDS.wholeUnits.has(toUnitKey(unit)) ? ['groundOrWhole'] : []
}

/**
 * Creates the function whose result is equal for two items of one product. The usual tin is the same as a tin of no size,
 * but tinned tomatoes are not fresh ones. Without a unit, the result is equal for all names that may be one product. It is
 * never stored.
 * @param toNameKey the key of names that differ only in spelling
 */
export const createProductKey =
  (toNameKey: (name: string) => string, language: Language | undefined) =>
  ({ name, unit }: { name: string; unit?: string }): string =>
    withVocabulary(language, () => {
      const product = unit === undefined || (unit && isTin(unit)) ? removeUsualTinSize(name) : name
      const key = toNameKey(toProductName(product))
      return unit && findOtherForms(unit).some(list => isListed(list, product)) ? `${key}\nother` : key
    })
