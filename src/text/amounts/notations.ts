import { inflectUnit, parseThousandthsWithUnitHint, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { isDescription } from '../words/descriptions.ts'
import { getFirstWord, hasCapitalisedNouns, ITEM_WORDS, UNIT_WORDS } from '../words/index.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { findUnitByAlias, getUnitsByShorthand, isContainer } from './units.ts'

/** The plain notations for an amount before a name. */

export interface AmountContext {
  /**
   * Set to false for an export without prices, which an earlier release may have written. There, `vale 5€` and a
   * recipe's notation such as `2-3 cebolas` are names.
   */
  readsPrices?: boolean
  /** Set for a line of an export or a sent list, which must give the item that its release wrote. */
  isOwnFormat?: boolean
  /** Set if the line has our bullet, and our price or a text that we wrote. Any unit can then stand in brackets. */
  mayBeOwnLine?: boolean
  /** The character that stands for a quoted name in the text. */
  placeholder?: string
}

/** The short units that are not standard. They are stored in lower case, and never start a name. */
const UNITS_ONLY_BEFORE_NAME = ['cl', 'dl', 'lb', 'lbs', 'oz']

const NUMBER = `(${QUANTITY_REGEX_SOURCE})`
const LEADING_MULTIPLIER = new RegExp(`^${NUMBER} ?(?:[xX] |× ?)(.+)$`, 'u')
const LEADING_UNIT = new RegExp(String.raw`^${NUMBER} ?(\p{L}+\.?):? (.+)$`, 'u')
const LEADING_COUNT = new RegExp(`^${NUMBER}( ?)(.+)$`, 'u')

export const isYear = (text: string): boolean => /^(19|20)\d\d$/.test(text)
/** Returns the standard unit for a word after a number. `5G` and `64G` are not weights. */
export function findUnitAfterNumber(word: string, numberText: string): string | undefined {
  const number = Number.parseFloat(numberText) || 0
  if (word === 'G' && (number < 50 || Number.isInteger(Math.log2(number)))) return undefined
  return word === 'x' || word === 'X' ? undefined : findUnitByAlias(word)
}

export function parseLeadingMultiplier(text: string): NamedAmount | undefined {
  const [, number = '', name = ''] = LEADING_MULTIPLIER.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(number, '')
  if (thousandths === undefined) return undefined
  // `10 x 15 fotos` is a size; `2 x 500 g massa` is not.
  const [, size, unit = ''] = LEADING_UNIT.exec(name) ?? []
  if (/^\d/.test(name) && (size === undefined || findUnitByAlias(unit) === undefined)) return undefined
  return { name, thousandths, unit: '' }
}

/** Matches what follows a unit: an optional `e meio` (and a half), an optional `de`, and the name. */
const AFTER_UNIT = /^((?:e mei|y medi)[oa](?: |$))?((?:de|of)(?: |$))?(.*)$/i

/** Returns the unit that an abbreviation stands for before a name. In `2 PC games` and `2 DOC Douro`, it is none. */
function expandShorthand(word: string, name: string): string | undefined {
  const unit = getUnitsByShorthand().get(foldCaseAndAccents(word).replace('.', ''))
  if (unit === undefined || /^(?:PC|DOC)$/.test(word)) return undefined
  const folded = foldCaseAndAccents(name)
  return UNIT_WORDS.productsAfterOf.has(folded.split(' ')[0] ?? '') || isDescription(folded) ? undefined : unit
}

/** Parses a unit before the name: `2 kg de batatas`, `1 cx ovos`. Dozens and pairs become pieces. */
export function parseLeadingUnit(text: string, { isOwnFormat }: AmountContext = {}): NamedAmount | undefined {
  const [, number = '', word = '', rest = ''] = LEADING_UNIT.exec(text) ?? []
  const [, half, ofWord, name = ''] =
    AFTER_UNIT.exec(isOwnFormat ? rest : rest.replace(/^and a half /, 'e meio ')) ?? []
  if (name === '') return undefined
  const expanded = isOwnFormat ? undefined : expandShorthand(word, name)
  const folded = foldCaseAndAccents(expanded ?? word)
  const isTwo =
    /^(?:par|couple)$/.test(folded) && !ITEM_WORDS.soldInPairs.has(foldCaseAndAccents(rest.split(' ')[1] ?? ''))
  // Releases up to 1.1 exported `eggs: ½ dozen` as a name.
  const isWord = expanded || (text.startsWith(`${number} ${word} `) && (!isOwnFormat || /^\d\S*$/.test(number)))
  const multiple = isWord && UNIT_WORDS.dozens.has(folded) ? 12 : isWord && isTwo ? 2 : 1
  const other = UNITS_ONLY_BEFORE_NAME.includes(folded) ? folded : isContainer(word, !!ofWord) ? word : expanded
  const unit = multiple > 1 ? '' : (findUnitAfterNumber(expanded ?? word, number) ?? other)
  const count = parseThousandthsWithUnitHint(number, unit)
  if (unit === undefined || count === undefined) return undefined
  const thousandths = (count + (half ? QUANTITY_SCALE / 2 : 0)) * multiple
  return { name, thousandths, unit: expanded ? inflectUnit(thousandths, unit) : unit }
}

/** Parses a count before the name: `3 leite`, `½ melancia`. */
export function parseLeadingCount(text: string, { placeholder }: AmountContext): NamedAmount | undefined {
  const [, number = '', space, name = ''] = LEADING_COUNT.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(number, '')
  if (thousandths === undefined) return undefined
  if (name === placeholder || /\D$/.test(number))
    return /^[\p{L}\p{Co}]/u.test(name) ? { name, thousandths, unit: '' } : undefined
  const isNumbered = /^0\d/.test(number) || isYear(number) || thousandths >= 1000 * QUANTITY_SCALE
  // The letter in `2 H-Milch` is no unit.
  const word = hasCapitalisedNouns() && /^\p{L}\.?-\p{L}{2}/u.test(name) ? name : getFirstWord(name)
  const isMeasure =
    ITEM_WORDS.afterNumber.has(word) || UNITS_ONLY_BEFORE_NAME.includes(word) || findUnitByAlias(word) !== undefined
  return space && !isNumbered && !isMeasure ? { name, thousandths, unit: '' } : undefined
}
