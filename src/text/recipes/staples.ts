// The ingredients that every kitchen has.

import type { Language } from '../../i18n/languages.ts'
import { isPackageUnit } from '../../model/amounts/units.ts'
import { toDistinctFormKey } from '../../model/names/distinct-forms.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { isKitchenMeasure, isSpoonOrCup, toUnitKey } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import { toProductName } from '../product-names.ts'
import { ITEM_WORDS, PRODUCT_WORDS } from '../words/index.ts'
import { withVocabulary } from '../words/vocabulary.ts'

type Ingredient = Pick<ParsedLine, 'name' | 'unit' | 'explicit'>

/** Returns whether a text names only what recipes list without an amount: `olive oil`. */
export const isStaple = (text: string): boolean =>
  foldCaseAndAccents(text)
    .split(/[ ,&]+/)
    .every(word => ITEM_WORDS.staples.has(word))

const toKey = (name: string): string => toDistinctFormKey(toProductName(name))
const isAmong = (name: string, list: Iterable<string>): boolean => Array.from(list, toKey).includes(toKey(name))

/** Returns whether an ingredient is plain salt or ground pepper, in spoons, in pinches or without an amount. */
export function isSeasoning({ name, unit, explicit }: Ingredient): boolean {
  const isCup = isSpoonOrCup(unit) && /^(?:cup|xicara|chavena|taza|tasse)/.test(toUnitKey(unit))
  return (!explicit.quantity || (isKitchenMeasure(unit) && !isCup)) && isAmong(name, PRODUCT_WORDS.seasonings)
}

/** Returns whether an ingredient starts unchecked in the preview of a new recipe. Water in bottles is bought. */
export const isInEveryKitchen = (ingredient: Ingredient, language: Language): boolean =>
  withVocabulary(
    language,
    () => isSeasoning(ingredient) || (isAmong(ingredient.name, PRODUCT_WORDS.water) && !isPackageUnit(ingredient.unit))
  )
