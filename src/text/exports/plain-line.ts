/** Parses the most common line with an amount, `2 kg laranjas`, for a fraction of the cost of `parseItemLine`. */

import type { NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { normalizeRecipeAmount } from '../amounts/recipe-notation.ts'
import { maskSizes } from '../amounts/sizes.ts'
import { getUnitsByShorthand } from '../amounts/units.ts'
import { splitOffPreparation } from '../items/notes.ts'
import { containsPrice } from '../prices/prices.ts'

const LETTER = '[A-Za-zÀ-ÖØ-öø-ÿ]'
const CHARACTER = '[A-Za-zÀ-ÖØ-öø-ÿ\\d%&]'
/**
 * Matches a number, a word, and further words that have punctuation only inside. Such a text has no list marker,
 * emphasis, quotation, shop, bracket, separator or final full stop.
 */
const PLAIN_TEXT = new RegExp(`^\\d+(?:[.,]\\d+)? (${LETTER}+)(?:[ '’.,-]${CHARACTER}+)*$`)

/**
 * Returns the item that `parseItemLine` finds in a text after a bullet, whatever `isOwnFormat` and `readsPrices` are.
 * Returns undefined if only the full parser can tell.
 */
export function parsePlainLine(text: string): NamedAmount | undefined {
  const word = text.length <= MAX_TEXT_FIELD_LENGTH && PLAIN_TEXT.exec(text)?.[1]
  if (!word || containsPrice(text)) return undefined
  // These are all the rules by which those options change how a leading amount is read.
  const dependsOnOptions =
    getUnitsByShorthand().has(foldCaseAndAccents(word)) ||
    text.includes(' and a half ') ||
    maskSizes(text) !== text ||
    normalizeRecipeAmount(text) !== text
  const item = dependsOnOptions ? undefined : parseNameAndAmount(text, { isOwnFormat: true, readsPrices: false })
  // A name that starts with the number is left by an amount at the end, which has further rules.
  return item && !/^\d/.test(item.name) && !splitOffPreparation(text, item.unit) ? item : undefined
}
