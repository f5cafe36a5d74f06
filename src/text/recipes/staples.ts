// The ingredients that every kitchen has, and those that a household may have in its cupboard.

import type { Language } from '../../i18n/languages.ts'
import { isPackageUnit } from '../../model/amounts/units.ts'
import { toDistinctFormKey } from '../../model/names/distinct-forms.ts'
import { toStoredKey } from '../../model/names/stems.ts'
import type { CupboardChoice } from '../../model/recipes/recipe.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { isKitchenMeasure, isSpoonOrCup, toUnitKey } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import { toProductName } from '../items/product-names.ts'
import { hasCapitalisedNouns, ITEM_WORDS, PRODUCT_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary, withVocabulary } from '../words/vocabulary.ts'

type Ingredient = Pick<ParsedLine, 'name' | 'unit' | 'explicit'>

/** Returns whether a text names only what recipes list without an amount: `olive oil`. */
export const isStaple = (text: string): boolean =>
  foldCaseAndAccents(text)
    .split(/[ ,&]+/)
    .every(word => ITEM_WORDS.staples.has(word))

const toKey = (name: string): string => toDistinctFormKey(toProductName(name))
const isAmong = (name: string, list: Iterable<string>): boolean => Array.from(list, toKey).includes(toKey(name))

const isCup = (unit: string): boolean => /^(?:cup|xicara|chavena|taza|tasse)/.test(toUnitKey(unit))

/** Returns whether an ingredient is plain salt or ground pepper, in spoons, in pinches or without an amount. */
export function isSeasoning({ name, unit, explicit }: Ingredient): boolean {
  return (!explicit.quantity || (isKitchenMeasure(unit) && !isCup(unit))) && isAmong(name, PRODUCT_WORDS.seasonings)
}

/** Returns whether an ingredient starts unchecked in any new recipe. Water in bottles is bought. */
export const isInEveryKitchen = (ingredient: Ingredient, language: Language): boolean =>
  withVocabulary(
    language,
    () => isSeasoning(ingredient) || (isAmong(ingredient.name, PRODUCT_WORDS.water) && !isPackageUnit(ingredient.unit))
  )

const getCupboardRegexes = cacheByVocabulary(() => {
  const { cupboardHeads, cupboardLeads, dried, fresh, freshly, ground, perishable } = PRODUCT_WORDS
  // A German word may end a compound.
  const start = hasCapitalisedNouns() ? '' : '\\b'
  const toWord = (words: Iterable<string>) => `${start}${toPattern(words)}(?:e?[sn]?)\\b`
  return {
    fresh: new RegExp(`\\b(?!${toPattern([...freshly, ...fresh])} ${toPattern(ground)})${toPattern(fresh)}s?\\b`),
    good: new RegExp(`${toWord(cupboardHeads)}(?:$|,| \\()|^${toWord(cupboardLeads)}`),
    dried: new RegExp(toWord(dried)),
    perishable: new RegExp(toWord(perishable))
  }
})

/** Returns whether an ingredient is a spoonful or pinch of something that keeps, or a cupboard good without an amount. */
export const isCupboardGood = (ingredient: Ingredient & { note: string }, language: Language): boolean =>
  isInEveryKitchen(ingredient, language) ||
  withVocabulary(language, () => {
    const { unit, note, explicit } = ingredient
    const { fresh, good, dried, perishable } = getCupboardRegexes()
    const name = foldCaseAndAccents(ingredient.name)
    const isSpoonful = (isSpoonOrCup(unit) && !isCup(unit)) || PRODUCT_WORDS.pinches.has(toUnitKey(unit))
    if ((explicit.quantity && !isSpoonful) || fresh.test(`${name} ${foldCaseAndAccents(note)}`)) return false
    return good.test(name) || (isSpoonful && (dried.test(name) || !perishable.test(name)))
  })

/** Returns the key of a list's choice for a product. It is stored, and browsers compute it too, without the lexicon. */
export const toCupboardKey = (name: string, language: Language | undefined): string =>
  toStoredKey(withVocabulary(language, () => toKey(name)))

/**
 * Returns whether an ingredient starts unchecked in a preview. Salt that was bought once is still in every kitchen.
 * @param cupboard the list's choices, by `toCupboardKey`
 * @param wasLeftOut the choice of last time; undefined for a recipe that is not kept
 */
export function startsUnchecked(
  ingredient: Ingredient & { note: string },
  language: Language,
  cupboard: ReadonlyMap<string, CupboardChoice>,
  wasLeftOut: boolean | undefined
): boolean {
  const choice = isCupboardGood(ingredient, language) && cupboard.get(toCupboardKey(ingredient.name, language))
  if (isInEveryKitchen(ingredient, language)) return choice === 'have' || (wasLeftOut ?? true)
  return choice ? choice === 'have' : wasLeftOut === true
}
