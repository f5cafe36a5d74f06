import { toPlainText } from './plain-text.ts'
import { getText, isSchemaNode, listValues } from './schema-node.ts'

const MAX_SERVINGS = 1000
const MAX_YIELDS = 5
const MAX_YIELD_HTML_LENGTH = 2000

/** A number or a range, with the word after it. */
const AMOUNT = /(\d+(?:[.,/]\d+| ?[¼-¾⅐-⅞]| \d\/\d)?)(?: ?(?:[-–—~]|to|or|a|à|ou|o|bis) ?\d+)?[ -]?(\p{L}*["”″]?)/gu
/** The start of a word for servings or people. */
const SERVINGS_WORD = /^(?:serv|por[tcçzs]|pe(?:rs|ss|op)|raci|dose|comensal|人)/
const SERVINGS_PREFIX = /\b(?:serves?|servings|feeds)\W*$/
/** The units of weight, volume and length, and UN/CEFACT's codes for them. */
const MEASURES = new Set(
  `g gr grm gram grams grama gramas gramos gramm grammes kg kgm kilo kilos quilo quilos oz onz ounce ounces lb lbs lbr
   pound pounds ml mlt cl dl l ltr liter liters litre litres litro litros fl cup cups chávena chávenas xícara xícaras
   taza tazas pint pints quart quarts qt gallon gallons tbsp tablespoon tablespoons tsp teaspoon teaspoons
   cm inch inches in x " ” ″`.split(/\s+/)
)

interface Amount {
  count: number
  isServings: boolean
  isMeasure: boolean
}

/** Returns the text of a yield, which may be a `QuantitativeValue`. */
function getYieldText(value: unknown): string {
  if (!isSchemaNode(value)) return getText(value)
  const amount = getText(value.value ?? value.minValue ?? value.maxValue ?? value)
  return `${amount} ${getText(value.unitText ?? value.unitCode)}`
}

function listAmounts(html: string): Amount[] {
  const text = toPlainText(html.slice(0, MAX_YIELD_HTML_LENGTH)).toLowerCase()
  return [...text.matchAll(AMOUNT)].map(({ 1: number = '', 2: word = '', index }) => ({
    count: /^\d+(?:[.,]00?)?$/.test(number) ? Number.parseInt(number, 10) : Number.NaN,
    isServings: SERVINGS_WORD.test(word) || SERVINGS_PREFIX.test(text.slice(0, index)),
    isMeasure: MEASURES.has(word)
  }))
}

/**
 * Reads the number of servings, or else of pieces, from `recipeYield`. Of a range, it takes the lower end. Returns null
 * if the yield is a measure, such as 500 ml, or no whole number.
 */
export function readServings(recipeYield: unknown): number | null {
  const amounts = listValues(recipeYield).slice(0, MAX_YIELDS).map(getYieldText).flatMap(listAmounts)
  const [first] = amounts
  // Plug-ins give the bare number first: ["500", "500 ml"].
  const isMeasure = amounts.some(amount => amount.isMeasure && amount.count === first?.count)
  const { count = 0 } = amounts.find(amount => amount.isServings) ?? (isMeasure ? undefined : first) ?? {}
  return count >= 1 && count <= MAX_SERVINGS ? count : null
}
