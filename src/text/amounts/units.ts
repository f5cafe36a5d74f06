/** The words that the parser reads as units. */

import { FURTHER_UNIT_FORMS, toUnitComparisonKey, UNIT_FORMS } from '../../model/amounts/quantity.ts'
import { parseUnitField, UNITS_BY_ALIAS } from '../../model/amounts/standard-units.ts'
import { findDimension, type NamedAmount, SPOON_OR_CUP } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { toMeanings, UNIT_WORDS } from '../words/index.ts'
import { COMMON_VOCABULARY, cacheByVocabulary } from '../words/vocabulary.ts'

export const getUnitsByShorthand = cacheByVocabulary(() => toMeanings(UNIT_WORDS.shorthand))

const getShortForms = cacheByVocabulary(() => {
  const shortForms = toMeanings(UNIT_WORDS.spellings)
  return new Map([...shortForms, ...Array.from(shortForms.values(), unit => [unit, unit] as const)])
})

const getUnitsByAlias = cacheByVocabulary(() => new Map([...UNITS_BY_ALIAS, ...toMeanings(UNIT_WORDS.standard)]))

/** Like `findStandardUnit`, with the words of the current vocabulary. */
export const findUnitByAlias = (word: string): string | undefined =>
  getUnitsByAlias().get(foldCaseAndAccents(word).replace(/\.$/, ''))

/** Like `parseUnitField`, with the words of the current vocabulary. Returns undefined for an invalid unit. */
export const parseUnit = (text: string): string | undefined => findUnitByAlias(text) ?? parseUnitField(text).value

/** Returns the form in which a recipe's unit is stored: `tbsp` for `Tablespoons`. Any other word stays as it is. */
export const toShortUnit = (word: string): string => getShortForms().get(foldCaseAndAccents(word)) ?? word

/** The folded singular of each form and spelling of a unit. */
const getKeysByWord = cacheByVocabulary(vocabulary => {
  const further = vocabulary === COMMON_VOCABULARY ? [] : FURTHER_UNIT_FORMS
  const forms = [...UNIT_FORMS, ...further].flat().map(form => [form, toUnitComparisonKey(form)] as const)
  return new Map(
    [...forms, ...getShortForms()].map(([word, unit]) => [foldCaseAndAccents(word), foldCaseAndAccents(unit)])
  )
})

/** Returns the folded singular of the unit that a written word means: `kg` for `Quilos`. */
export function toUnitKey(unit: string): string {
  const folded = foldCaseAndAccents(unit)
  return getKeysByWord().get(folded) ?? findUnitByAlias(folded) ?? folded
}

/** The folded words that can be a unit, even those that more often start a name, such as `sacos`. */
export const getAllUnitWords = cacheByVocabulary(
  () => new Set([...getKeysByWord().keys(), ...getUnitsByAlias().keys()].filter(Boolean))
)

/** `piece` comes first, because the German `Dose` is a tin, and the Portuguese `dose` a measure. */
const RECIPE_UNIT_KINDS = ['piece', 'measure', 'measureBeforeOf', 'measureOrName', 'pieceBeforeOf'] as const

export function findRecipeUnitKind(word: string): (typeof RECIPE_UNIT_KINDS)[number] | undefined {
  const key = toUnitKey(word)
  return RECIPE_UNIT_KINDS.find(kind => UNIT_WORDS[kind].has(key))
}

/** Returns whether a word is a unit whatever the name. An English singular needs `of`, because of `1 can opener`. */
export function isContainer(word: string, hasOfWord = false): boolean {
  const key = toUnitComparisonKey(word)
  if (/^(?:box|packet|can|tin|bottle|jar|carton|tub|bunch)$/.test(key)) return hasOfWord || /s$/i.test(word)
  return UNIT_WORDS.container.has(key) || (hasOfWord && /^(?:pint|pound|loaf|pai?r)$/.test(key))
}

export function isWeightOrVolume(unit: string): boolean {
  const dimension = findDimension(toUnitKey(unit))
  return dimension !== undefined && dimension !== 'count' && dimension !== 'spoons'
}

/** Returns whether a unit measures an amount, as opposed to counting pieces or containers. */
export const isMeasureUnit = (unit: string): boolean =>
  isWeightOrVolume(unit) || findRecipeUnitKind(unit)?.startsWith('measure') === true

export const isKitchenMeasure = (unit: string): boolean => isMeasureUnit(unit) && !isWeightOrVolume(unit)

/** Returns whether a unit is a spoon or a cup, which recipes use and shopping lists do not. */
export const isSpoonOrCup = (unit: string): boolean => SPOON_OR_CUP.test(toUnitKey(unit))

export const isKnownUnit = (word: string): boolean =>
  findUnitByAlias(word) !== undefined || findRecipeUnitKind(word) !== undefined || isContainer(word, true)

/** Returns whether a recipe can use any part of a unit. */
export const isDivisible = (unit: string): boolean =>
  isWeightOrVolume(unit) || isSpoonOrCup(unit) || /^(?:glass|copo|vaso|stick)$/.test(toUnitKey(unit))

/** Unlike a pot or a sachet, a head of broccoli has no fixed size. */
const isPackaging = (unit: string): boolean =>
  findRecipeUnitKind(unit)?.startsWith('piece') === true && !UNIT_WORDS.unpackaged.has(toUnitKey(unit))

/** Returns whether an item is counted in containers, which its unit or its name may say: `1 tomato can`. */
export const isInContainer = ({ name, unit }: Pick<NamedAmount, 'name' | 'unit'>): boolean =>
  isPackaging(unit) ||
  [unit, ...name.split(/\P{L}+/u)].some(word => isContainer(word, true) || /^pack(?:age)?s?$/i.test(word))
