/** The words that the parser reads as units. */

import { toUnitComparisonKey, UNIT_FORMS } from '../../model/amounts/quantity.ts'
import { findStandardUnit, UNITS_BY_ALIAS } from '../../model/amounts/standard-units.ts'
import { findDimension, type NamedAmount, SPOON_OR_CUP } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { toMeanings, UNIT_WORDS, type WordSet } from '../words/index.ts'

export const UNITS_BY_SHORTHAND = toMeanings(UNIT_WORDS.shorthand)

const shortFormsBySpelling = new Map(toMeanings(UNIT_WORDS.spellings))
for (const unit of [...shortFormsBySpelling.values()]) shortFormsBySpelling.set(unit, unit)

/** Returns the form in which a recipe's unit is stored: `tbsp` for `Tablespoons`. Any other word stays as it is. */
export const toShortUnit = (word: string): string => shortFormsBySpelling.get(foldCaseAndAccents(word)) ?? word

/** The folded singular of each form and spelling of a unit. */
const keysByWord = new Map(UNIT_FORMS.flat().map(form => [foldCaseAndAccents(form), toUnitComparisonKey(form)]))
for (const [word, unit] of shortFormsBySpelling) keysByWord.set(foldCaseAndAccents(word), foldCaseAndAccents(unit))

/** Returns the folded singular of the unit that a written word means: `kg` for `Quilos`. */
export function toUnitKey(unit: string): string {
  const folded = foldCaseAndAccents(unit)
  return keysByWord.get(folded) ?? UNITS_BY_ALIAS.get(folded.replace(/\.$/, '')) ?? folded
}

/** The folded words that can be a unit, even those that more often start a name, such as `sacos`. */
export const ALL_UNIT_WORDS: WordSet = new Set([...keysByWord.keys(), ...UNITS_BY_ALIAS.keys()].filter(Boolean))

const RECIPE_UNIT_KINDS = ['measure', 'measureBeforeOf', 'measureOrName', 'piece', 'pieceBeforeOf'] as const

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
  findStandardUnit(word) !== undefined || findRecipeUnitKind(word) !== undefined || isContainer(word, true)

/** Returns whether a recipe can use any part of a unit. */
export const isDivisible = (unit: string): boolean =>
  isWeightOrVolume(unit) || isSpoonOrCup(unit) || /^(?:glass|copo|vaso|stick)$/.test(toUnitKey(unit))

/** Unlike a pot or a sachet, a head of broccoli has no fixed size. */
const isPackaging = (unit: string): boolean =>
  findRecipeUnitKind(unit)?.startsWith('piece') === true &&
  !/^(?:head|bulb|piece|cabe[cz]a|pieza)$/.test(toUnitKey(unit))

/** Returns whether an item is counted in containers, which its unit or its name may say: `1 tomato can`. */
export const isInContainer = ({ name, unit }: Pick<NamedAmount, 'name' | 'unit'>): boolean =>
  isPackaging(unit) ||
  [unit, ...name.split(/\P{L}+/u)].some(word => isContainer(word, true) || /^pack(?:age)?s?$/i.test(word))
