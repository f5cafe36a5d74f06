/** The units that the parser knows, and how they convert. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { findStandardUnit, RECIPE_UNIT_FORMS, toUnitComparisonKey } from '../items/quantity.ts'
import { PACKAGING_UNIT_WORDS, PACKAGING_UNITS_NEEDING_OF } from './words.ts'

/** Groups of units that convert exactly, each with its size in the group's smallest. */
const UNIT_SIZES: readonly ReadonlyMap<string, number>[] = [
  { g: 1, kg: 1000 },
  { ml: 1, cl: 10, dl: 100, l: 1000 },
  { oz: 1, ounce: 1, ounces: 1, onza: 1, onzas: 1, lb: 16, pound: 16, libra: 16, libras: 16 },
  { pint: 1, quart: 2, gallon: 8 }
].map(sizes => new Map(Object.entries(sizes)))

const OTHER_UNITS = 'cup cups tbsp tbsps tbs tsp tsps slice slices fatia fatias loncha lonchas rebanada rebanadas'
export const RECIPE_UNITS = new Set(foldCaseAndAccents(`${RECIPE_UNIT_FORMS} ${OTHER_UNITS}`).split(/[ /]/))

const toKey = (unit: string): string => findStandardUnit(unit) ?? toUnitComparisonKey(unit)

export const isWeightOrVolume = (unit: string): boolean => UNIT_SIZES.some(sizes => sizes.has(toKey(unit)))

/** Returns whether a unit measures an amount, as opposed to counting pieces or containers. */
export const isMeasureUnit = (unit: string): boolean =>
  isWeightOrVolume(unit) || RECIPE_UNITS.has(foldCaseAndAccents(unit)) || unit.startsWith('c. ')

export const isKnownUnit = (word: string): boolean =>
  findStandardUnit(word) !== undefined ||
  isMeasureUnit(word) ||
  [PACKAGING_UNIT_WORDS, PACKAGING_UNITS_NEEDING_OF].some(words => words.has(foldCaseAndAccents(word)))

/** Converts a quantity to another unit. The result may be a fraction, and is undefined for unrelated units. */
export function convertQuantity(quantity: number, from: string, to: string): number | undefined {
  const [fromKey, toUnitKey] = [toKey(from), toKey(to)]
  if (fromKey === toUnitKey) return quantity
  const sizes = UNIT_SIZES.find(group => group.has(fromKey))
  const [fromSize, toSize] = [sizes?.get(fromKey), sizes?.get(toUnitKey)]
  return fromSize && toSize && (quantity * fromSize) / toSize
}
