import {
  inflectUnit,
  parseThousandthsWithUnitHint,
  QUANTITY_SCALE,
  toUnitComparisonKey
} from '../../model/amounts/quantity.ts'
import type { NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { isDescription } from '../items/descriptions.ts'
import type { LineParseOptions } from '../items/line-options.ts'
import { getFirstWord, getLastWord, hasCapitalisedNouns, ITEM_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import { getNumbersByWord, toDigits } from './number-words.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { mayBeTableware, parseRecipeMeasure } from './recipe-measures.ts'
import { MIN_PACK_SIZE } from './sizes.ts'
import {
  findUnitByAlias,
  getAllUnitWords,
  getUnitsByShorthand,
  isContainer,
  isKitchenMeasure,
  isWeightOrVolume
} from './units.ts'

/** The notations for an amount. Each parser looks for the quantity and unit in one position; the rest is the name. */

/** `placeholder` is the character that stands for a quoted name in the text. */
export type AmountContext = Pick<LineParseOptions, 'isOwnFormat' | 'mayBeOwnLine' | 'readsPrices'> & {
  placeholder?: string
}

/** The short units that are not standard. They are stored in lower case, and never start a name. */
const UNITS_ONLY_BEFORE_NAME = ['cl', 'dl', 'lb', 'lbs', 'oz']

const NUMBER = `(${QUANTITY_REGEX_SOURCE})`
const LEADING_MULTIPLIER = new RegExp(`^${NUMBER} ?(?:[xX] |× ?)(.+)$`, 'u')
const TRAILING_MULTIPLIER = new RegExp(`^(.+?) (?:([x×]) ?${NUMBER}|${NUMBER} ?[x×])$`, 'u')
const LEADING_UNIT = new RegExp(String.raw`^${NUMBER} ?(\p{L}+\.?):? (.+)$`, 'u')
const TRAILING_UNIT = new RegExp(String.raw`^(.+?) ${NUMBER} ?(\p{L}+\.?)$`, 'u')
const LEADING_COUNT = new RegExp(`^${NUMBER}( ?)(.+)$`, 'u')

export const isYear = (text: string): boolean => /^(19|20)\d\d$/.test(text)
const endsIncomplete = (name: string): boolean =>
  /[\d+×*/-]$|\dx$|\d (?:a|o|ou|or)$/i.test(name) || ITEM_WORDS.prepositions.has(getLastWord(name))

/**
 * Returns whether a name contains another item's count, as in `leite (2), pão (3)`, where the last count does not apply
 * to the whole line.
 */
export const hasEarlierCount = (name: string): boolean =>
  /(?:\((?:x ?)?\d{1,4}\)| [x×] ?\d{1,4}| \d{1,4} ?[x×]), /.test(name)

/** Returns the standard unit for a word after a number. `5G` and `64G` are not weights. */
function findUnitAfterNumber(word: string, numberText: string): string | undefined {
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

function parseTrailingMultiplier(text: string): NamedAmount | undefined {
  const [match = '', name = '', sign, after, before] = TRAILING_MULTIPLIER.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(after ?? before ?? '', '')
  if (thousandths === undefined || /[x×*/+-]$/.test(name)) return undefined
  const isSpaced = / [x×] /.test(match.slice(name.length))
  // `foto 10 x 15` and `Windows x64` are names.
  if (isSpaced ? /\d$/.test(name) : sign === 'x' && thousandths > 50 * QUANTITY_SCALE) return undefined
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

function parseTrailingUnit(text: string): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = TRAILING_UNIT.exec(text) ?? []
  if (name === '' || endsIncomplete(name)) return undefined
  const unit = findUnitAfterNumber(word, number) ?? (isContainer(word) ? word : undefined)
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : { name, thousandths, unit }
}

/**
 * The highest number after a name that is read as a quantity. A higher one is more likely part of the name: `farinha
 * 55`, `protetor 50`.
 */
export const MAX_TRAILING_COUNT = 24

/** Parses a count after the name, as in `leite 2`. `omega 3` and `iPhone 15` are names. */
function parseTrailingCount(text: string): NamedAmount | undefined {
  const [, name = '', number = ''] = /^(.+) ([1-9]\d?)$/.exec(text) ?? []
  if (name === '' || Number(number) > MAX_TRAILING_COUNT || endsIncomplete(name)) return undefined
  const words = foldCaseAndAccents(name).split(' ')
  const isModel = /[\d:;=,/+*×()@]|\p{Ll}\p{Lu}/u.test(name) || words.some(word => ITEM_WORDS.beforeNumber.has(word))
  if (isModel || ITEM_WORDS.afterNumber.has(getLastWord(name))) return undefined
  return { name, thousandths: Number(number) * QUANTITY_SCALE, unit: '' }
}

/** A quick test that spares `leite meio gordo` the notations. */
const getUnitWordRegex = cacheByVocabulary(
  () => new RegExp(`[\\d ]${toPattern([...getAllUnitWords(), ...getUnitsByShorthand().keys(), 'c', 'couple'])}\\b`)
)

/** Parses a number with any unit, unless it is more likely a size: `33cl`, `6 tazas`, `12 rolos`, `80 bags`. */
function parseAnyUnit(text: string): Omit<NamedAmount, 'name'> | undefined {
  if (!getUnitWordRegex().test(foldCaseAndAccents(text)) || /^\d+ ?[ct]$/i.test(text)) return undefined
  const plain = `${text} de produto`
  const known = parseLeadingUnit(plain) ?? parseRecipeMeasure(plain)
  const [, number = '', word = ''] = /^(\d+) (\p{L}{3,})$/u.exec(text) ?? []
  const unit =
    known?.name === 'produto' ? known.unit : getAllUnitWords().has(foldCaseAndAccents(word)) ? word : undefined
  const thousandths = known?.thousandths ?? parseThousandthsWithUnitHint(number, unit)
  if (unit === undefined || unit === 'cl' || thousandths === undefined) return undefined
  const max = UNIT_WORDS.contents.has(toUnitComparisonKey(unit)) ? MIN_PACK_SIZE - 1 : MAX_TRAILING_COUNT
  const isSingular = unit === word && inflectUnit(thousandths, unit) !== unit
  const isSize = thousandths > max * QUANTITY_SCALE || isSingular || mayBeTableware({ thousandths, unit })
  return isSize && unit !== '' && !isWeightOrVolume(unit) ? undefined : { thousandths, unit }
}

const MAX_AMOUNT_WORDS = 6

/** Parses after a name what could also stand before it: `leche 6 bricks`, `ovos 2 dz`, `ham two hundred grams`. */
function parseTrailingPhrase(text: string): NamedAmount | undefined {
  const words = text.split(' ')
  for (let index = Math.max(1, words.length - MAX_AMOUNT_WORDS); index < words.length; index += 1) {
    const [previous = '', first = ''] = words.slice(index - 1, index + 1).map(foldCaseAndAccents)
    if (!getNumbersByWord().has(first) && !/^\d/.test(first)) continue
    const [name, phrase] = [words.slice(0, index).join(' '), toDigits(words.slice(index).join(' '))]
    // `Capital Ten` and `all in one` are names.
    if (/^(?!1$)\d+$/.test(phrase))
      return /^\p{Ll}/u.test(words[index] ?? '') ? parseTrailingCount(`${name} ${phrase}`) : undefined
    const amount = parseAnyUnit(phrase)
    // So are `pasta dos dentes` and `wine in a box`.
    if (!amount || (first === 'dos' && isKitchenMeasure(amount.unit)) || (first === 'a' && amount.unit !== '')) continue
    const isJoined = previous.endsWith(',') || ITEM_WORDS.and.has(previous) || ITEM_WORDS.qualifiers.has(previous)
    return isJoined || endsIncomplete(name) ? undefined : { ...amount, name }
  }
  return undefined
}

/** Parses an amount after the name. Releases up to 1.1 exported a phrase as part of the name. */
export function parseTrailingAmount(text: string, { isOwnFormat }: AmountContext): NamedAmount | undefined {
  // `leche 6 bricks de 1L`
  const [, counted = '', size] =
    (!isOwnFormat && /^(.+ \d+ \p{L}{3,}) ((?:de |of )?[\d.,]+ ?(?:k?g|[mc]?l|oz))$/iu.exec(text)) || []
  const packs = size && (parseTrailingUnit(counted) ?? parseTrailingPhrase(counted))
  if (packs) return { ...packs, name: `${packs.name} ${size}` }
  const parseOther = isOwnFormat || / \d+$/.test(text) ? parseTrailingCount : parseTrailingPhrase
  const parsed = parseTrailingMultiplier(text) ?? parseTrailingUnit(text) ?? parseOther(text)
  return parsed && !hasEarlierCount(parsed.name) ? parsed : undefined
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
