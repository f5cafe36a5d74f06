// Reads the amounts and units that recipes write inside a name: `juice of 1 lemon`, `2 cm ginger`, `3 garlic cloves`.

import { inflectUnit, parseQuantityToThousandths } from '../../model/amounts/quantity.ts'
import type { NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { QUANTITY_REGEX_SOURCE } from '../amounts/quantity-pattern.ts'
import { normalizeRecipeAmount } from '../amounts/recipe-notation.ts'
import { maskSizes } from '../amounts/sizes.ts'
import { toUnitKey } from '../amounts/units.ts'
import { isListed, toProductStem } from '../items/product-names.ts'
import { getLastWord, ITEM_WORDS, PRODUCT_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheByVocabulary, cacheRegex } from '../words/vocabulary.ts'

/** `finely grated zest and juice of` has six. */
const MAX_WORDS_BEFORE_COUNT = 8
const getFruitPartRegex = cacheRegex(() => `${toPattern(ITEM_WORDS.citrusParts)}\\b`)

/** Parses the fruit of which a recipe uses the juice or zest. */
function parseFruit(name: string): NamedAmount | undefined {
  const words = name.split(' ')
  if (!name.split(/[ -]/).some(word => isListed('citrus', word))) return undefined
  for (let index = 1; index < Math.min(words.length, MAX_WORDS_BEFORE_COUNT); index += 1) {
    if (!getFruitPartRegex().test(foldCaseAndAccents(words.slice(0, index).join(' ')))) continue
    const rest = words.slice(index).join(' ')
    const fruit = parseNameAndAmount(rest.replace(/^\p{Lu}/u, letter => letter.toLowerCase()))
    const isCitrus = fruit?.name.split(/[ -]/).some(word => isListed('citrus', word))
    if (fruit?.unit === '' && isCitrus && rest.endsWith(fruit.name)) return fruit
  }
  return undefined
}

const LENGTH = new RegExp(
  `^(${QUANTITY_REGEX_SOURCE})[ -]?(?:(cm|thumb)s?|inch(?:es)?|in\\.?|["”]) (?:\\([^()]*\\) )?(?:piece )?(?:of |de )?(.+)`,
  'i'
)

/** In `9 inch pie crust`, the length is a size. */
function parseLength(text: string): NamedAmount | undefined {
  const [, number = '', unit = 'inch', name = ''] = LENGTH.exec(normalizeRecipeAmount(text)) ?? []
  const thousandths = parseQuantityToThousandths(number)
  const isCut = name.split(' ').some(word => isListed('soldByLength', word))
  return thousandths && isCut ? { name, thousandths, unit: unit.toLowerCase() } : undefined
}

/** Parses a name in which the reader of lines has found no amount. */
export const parseInnerAmount = (name: string): NamedAmount | undefined => parseFruit(name) ?? parseLength(name)

/** Parses a small unit without its number: `dash nutmeg`, `Zimt Prise`. */
export function parseImpliedAmount(text: string): NamedAmount | undefined {
  const words = text.split(' ')
  const index = [0, words.length - 1].find(end => PRODUCT_WORDS.pinches.has(toUnitKey(words[end] ?? '')))
  // `chocolate drops` and `lemon drizzle` are products.
  if (index === undefined || words.length < 2 || (index > 0 && !UNIT_WORDS.impliesOne.has(getLastWord(text))))
    return undefined
  return parseNameAndAmount(['1', ...words.splice(index, 1), ...words].join(' '))
}

/** Returns whether a text has a number that may be an amount, unlike those of `00 flour`, `2% milk` and `5 spice`. */
export const mayHideAmount = (text: string): boolean => /(?:^|[ (])[1-9¼-¾⅐-⅞][\d.,/]*-? ?\p{L}/u.test(maskSizes(text))

/** Maps the stem of a product with its unit, as two words or one, to the length of the product. */
const getPartNames = cacheByVocabulary(() => {
  const pairs = Array.from(PRODUCT_WORDS.parts, entry => entry.split(': ')).flatMap(([unit, products = '']) =>
    products
      .split(' ')
      .flatMap(product => [' ', ''].map(gap => [toProductStem(product + gap + unit), product.length] as const))
  )
  return new Map(pairs)
})

/** Moves a unit from the end of a name. An ingredient that has a unit already, or no amount, just loses it. */
export function moveTrailingUnit(item: NamedAmount, isCounted: boolean): NamedAmount {
  const words = item.name.split(' ')
  const end = [2, 1].map(count => words.slice(-count).join(' ')).find(text => getPartNames().has(toProductStem(text)))
  if (end === undefined) return item
  const index = item.name.length - end.length + (getPartNames().get(toProductStem(end)) ?? 0)
  // The last part of a compound is a noun of its own.
  const word = item.name
    .slice(index)
    .replace(/^\S/, letter => letter.toUpperCase())
    .trim()
  const unit = isCounted && item.unit === '' ? inflectUnit(item.thousandths, word) : item.unit
  return { name: item.name.slice(0, index), thousandths: item.thousandths, unit }
}
