import { foldCaseAndAccents, hasVisibleCharacters } from '../../shared/text.ts'
import {
  findStandardUnit,
  MAX_QUANTITY,
  parseThousandthsWithUnitHint,
  parseUnitField,
  QUANTITY_REGEX_SOURCE,
  QUANTITY_SCALE
} from '../items/quantity.ts'
import {
  hasEarlierCount,
  isYear,
  type NamedAmount,
  parseLeadingCount,
  parseLeadingMultiplier,
  parseLeadingUnit,
  parseShorthand,
  parseTrailingCount,
  parseTrailingMultiplier,
  parseTrailingPhrase,
  parseTrailingUnit
} from './amount-notations.ts'
import { isArticle, NUMBERS_BY_WORD, parseNumberWords, toDigits } from './number-words.ts'
import { normalizeRecipeAmount } from './recipe-notation.ts'
import { mayBeTableware, parseRecipeMeasure } from './recipes.ts'
import { maskSizes, unmaskSizes } from './sizes.ts'
import { ALL_UNIT_WORDS, isContainer, type QuantityWithUnit } from './units.ts'
import { AND_WORDS, ITEM_WORDS, PREPOSITIONS, toPattern, UNIT_WORDS } from './words/index.ts'

/** Splits a text into an amount and a name, by trying each notation in turn. */

/** @see LineParseOptions */
export interface AmountContext {
  /** The character that stands for a quoted name in the text. */
  placeholder: string
  isOwnFormat?: boolean
  readsPrices?: boolean
}
const TYPED: AmountContext = { placeholder: '' }

type AmountParser = (text: string, context: AmountContext) => NamedAmount | undefined

/** Leaves a notation out of exports, in which releases up to 1.1 wrote it as part of a name. */
function skipInExports(parser: AmountParser): AmountParser {
  return (text, context) => (context.isOwnFormat ? undefined : parser(text, context))
}

/** Matches the folded numbers that releases up to 1.1 read, if their value is at most ten. */
const SIMPLE_NUMBER = /^(?:(?!an$|[qc]uart)\w+|half a|\w+ [qc]uart\w+(?: de| of an?| of)?)$/

function parseNumber(text: string, { isOwnFormat }: AmountContext): ReturnType<typeof parseNumberWords> {
  const number = parseNumberWords(text)
  if (!number || !isOwnFormat) return number
  const words = foldCaseAndAccents(text.slice(0, text.length - number.rest.length))
  return number.value <= 10 && SIMPLE_NUMBER.test(words) ? number : undefined
}

/** Parses a text that is only a recipe's measure, such as `2 colheres de sopa`. */
export function parseMeasureOnlyText(text: string, context = TYPED): QuantityWithUnit | undefined {
  const parsed = parseRecipeMeasure(
    normalizeRecipeAmount(`${parseNumber(text, context) ? toDigits(text) : text} de produto`)
  )
  return parsed?.name === 'produto' ? parsed : undefined
}

const BRACKETED_AMOUNT = new RegExp(
  String.raw`^(.+?) ?[([](?:x ?)?(${QUANTITY_REGEX_SOURCE})(?: ?(\p{L}[^()[\]]*))?[)\]]$`,
  'u'
)

/** Parses an amount in trailing brackets: `arroz (2 pacotes)`. */
function parseBracketedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = BRACKETED_AMOUNT.exec(text) ?? []
  if (name === '') return undefined
  const unit = parseUnitField(word).value ?? parseMeasureOnlyText(`1 ${word}`)?.unit
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  // In `2 latas de atum (120 g)`, the quantity is 2.
  const hasAmount = hasLeadingAmount(name, { ...context, readsPrices: true }) || hasEarlierCount(name)
  if (thousandths === undefined || unit === undefined || hasAmount) return undefined
  if (
    name !== context.placeholder &&
    (word === '' ? isYear(number) : ITEM_WORDS.afterNumber.has(foldCaseAndAccents(word.split(' ')[0] ?? '')))
  )
    return undefined
  return { name, thousandths, unit }
}

/**
 * The separators that users put between a name and its amount. A dash or comma needs an adjacent space, unlike in
 * `coca-cola 1,5 L`.
 */
const SEPARATOR = String.raw` ?(?:[-=]>|[:：=|;→⇒➜➔➡…]|\.{2,40}|,(?= )) ?| [-–—•·/~>»] ?|[-–—] `
const SEPARATORS = new RegExp(SEPARATOR, 'g')
const OUTER_SEPARATORS = new RegExp(`^(?:${SEPARATOR})|(?:${SEPARATOR}|,)$`, 'g')

export const trimSeparators = (name: string): string => name.replace(OUTER_SEPARATORS, '')

/**
 * Returns whether a number looks like a price, such as `1,29`, which is an unlikely quantity for an item without a
 * unit.
 */
export const looksLikePrice = (text: string): boolean => /^\d+[.,](?!00)\d\d$/.test(text)

/** The maximum number of characters in an amount. */
const MAX_AMOUNT_LENGTH = 40

/** Parses a text that is only an amount, such as `2 L`, `x3` or `meia dúzia`. Returns undefined for any other text. */
export const parseAmountOnlyText = (text: string): QuantityWithUnit | undefined => parseAmountOnly(text, TYPED)

function parseAmountOnly(text: string, context: AmountContext): QuantityWithUnit | undefined {
  const name = 'produto'
  // In `vitamina: A`, the letter is not the English article.
  if (text.length > MAX_AMOUNT_LENGTH || isArticle(text) || !mayHaveAmount(text)) return undefined
  if (parseNumberWords(text)?.rest === '') {
    const { value = 0 } = parseNumber(text, context) ?? {}
    // `quarto` is a room.
    return value >= 0.5 && value <= MAX_QUANTITY
      ? { thousandths: Math.round(value * QUANTITY_SCALE), unit: '' }
      : undefined
  }
  const { thousandths, unit = '' } =
    [`${text} ${name}`, `${text} de ${name}`, `${name} ${text}`]
      .map(candidate => parseWithFirstMatch(PARSERS_WITHOUT_SEPARATOR, candidate, context))
      .find(parsed => parsed?.name === name) ?? {}
  return thousandths === undefined ? undefined : { thousandths, unit }
}

/** Parses a name and an amount with a separator between them: `leite: 2 L`, `leite – 2`, `2 L | leite`. */
function parseSeparatedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const matches = Array.from(text.matchAll(SEPARATORS))
  if (matches.length === 0) return undefined
  const [first, last] = [matches[0], matches[matches.length - 1]].map(match => {
    const { 0: separator = '', index = 0 } = match ?? {}
    return { separator, before: text.slice(0, index).trim(), after: text.slice(index + separator.length).trim() }
  })
  // Skip URLs, and lines with several items.
  if (!first || !last || /:\/\/|[:=] ?\d.*[:=]/.test(text)) return undefined
  // `missa 10:30` is a time and `lixa 40 - 60` a range.
  const isNumber = /\d$/.test(last.before) && /^\d/.test(last.after) && /^(?::| ?[-–—,] ?)$/.test(last.separator)
  // In `maçãs +/- 1 kg`, the dash is not a separator.
  const isIncomplete = last.before === '' || /[+/]$/.test(last.before)
  // After a comma, a measure may be the next item: `plates, 6 cups`.
  const found = parseMeasureOnlyText(last.after, context)
  const measure = found && last.separator.includes(',') && mayBeTableware(found) ? undefined : found
  const trailing =
    isIncomplete || isNumber || looksLikePrice(last.after)
      ? undefined
      : (parseAmountOnly(last.after, context) ?? measure)
  if (trailing) return { ...trailing, name: last.before }
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.separator)
  const leading = first.after === '' || isTime ? undefined : parseAmountOnly(first.before, context)
  return leading && { ...leading, name: first.after }
}

/** Parses an amount that is in a recipe's notation: `2-3 cebolas`, `⅓ cup milk`, `1 (14 oz) can tomatoes`. */
function parseRecipeNotation(text: string, context: AmountContext): NamedAmount | undefined {
  const plain = context.readsPrices === false ? text : normalizeRecipeAmount(text)
  if (plain === text) return undefined
  const parsed = parseWithFirstMatch([parseRecipeMeasure, ...UNIT_PARSERS, parseLeadingCount], plain, context)
  return parsed && /^[\p{L}\p{Co}]|^[\d-]+%/u.test(parsed.name) ? parsed : undefined
}

/** Parses a recipe's measure after number words: `uma pitada de sal`, `two 15-ounce cans beans`, `two or three figs`. */
function parseSpelledMeasure(text: string, context: AmountContext): NamedAmount | undefined {
  const number = parseNumber(text, context)
  if (!number) return undefined
  const rest = number.rest.replace(/^((?:or|ou|o|to) )(.+)/, (_, word, end) => word + toDigits(end))
  const plain = `${number.value} ${rest}`
  return (context.isOwnFormat ? undefined : parseRecipeNotation(plain, context)) ?? parseRecipeMeasure(plain)
}

/** Matches a unit that cannot start a name by chance, as it is spelled out and followed by `of`. */
const CERTAIN_UNIT = /^(?:dozen|(?:\p{L}{4,}|par|box|can|tin|jar|tub)(?: [ey] me\w+)? (?:de|of)) /iu

/** Parses a unit after number words, or without a number: `meio quilo de fiambre`, `dúzia de ovos`. */
function parseSpelledUnit(text: string, context: AmountContext): NamedAmount | undefined {
  const number = parseNumber(text, context)
  const { value, rest } = number ?? { value: 1, rest: text }
  if ((!number || context.isOwnFormat) && !CERTAIN_UNIT.test(rest)) return undefined
  const parsed = parseWithFirstMatch(UNIT_PARSERS, `${value} ${rest}`, context)
  if (number) return context.isOwnFormat && value % 0.5 !== 0 && parsed?.unit === '' ? undefined : parsed
  // `caixa de ovos` is a name.
  return parsed && (findStandardUnit(parsed.unit) || (parsed.unit === '' && !/^uni/i.test(text))) ? parsed : undefined
}

/** Parses a spelled-out count: `dois pães`, `half a melon`. `Dos Equis`, `quatro queijos` and `meia calça` are names. */
function parseSpelledCount(text: string, context: AmountContext): NamedAmount | undefined {
  const { value, rest } = parseNumber(text, context) ?? { value: 0, rest: '' }
  const word = foldCaseAndAccents(/^\p{L}[\p{L}\p{M}'’]+/u.exec(rest)?.[0] ?? '')
  const isLowerCase = /^\p{Ll}/u.test(rest)
  const isHalf =
    value === 0.5 && (/^half (?:of )?an? /i.test(text) || ITEM_WORDS.cutAtHome.has(word) || ITEM_WORDS.halved.has(word))
  const isCount = context.isOwnFormat
    ? value > 1 && isLowerCase
    : (value >= 1 || isHalf) && (isLowerCase || /^\p{Ll}{2}/u.test(text) || /^\p{Lu}{2}/u.test(rest))
  // Only three or four cheeses make a pizza.
  const isName =
    ITEM_WORDS.afterNumberWord.has(word) &&
    (context.isOwnFormat || value === 3 || value === 4 || !/^(?:que|chee)/.test(word))
  const isExcluded =
    isContainer(word, true) || [AND_WORDS, PREPOSITIONS, UNIT_WORDS.dozens].some(words => words.has(word))
  return isCount && !isName && !isExcluded ? parseLeadingCount(`${value} ${rest}`, context) : undefined
}

/** Parses a count whose name ends with a size: `6 iogurtes (125 g)`. In `19 Crimes (2)`, the bracket is the count. */
function parseCountBeforeSize(text: string, context: AmountContext): NamedAmount | undefined {
  const hasSize = context.readsPrices !== false && parseBracketedAmount(text, context)?.unit
  return hasSize ? (parseLeadingCount(text, context) ?? parseSpelledCount(text, context)) : undefined
}

const UNIT_PARSERS = [skipInExports(parseShorthand), parseLeadingUnit]
const MEASURE_PARSERS = [parseRecipeNotation, parseRecipeMeasure, parseSpelledMeasure]
const CERTAIN_PARSERS = [parseLeadingMultiplier, ...UNIT_PARSERS, parseSpelledUnit]
const LEADING_PARSERS = [parseBracketedAmount, ...CERTAIN_PARSERS, parseLeadingCount, parseSpelledCount]
const TRAILING_PARSERS = [parseTrailingMultiplier, parseTrailingUnit]
const ALL_PARSERS = [
  ...MEASURE_PARSERS,
  parseCountBeforeSize,
  ...LEADING_PARSERS,
  parseSeparatedAmount,
  ...TRAILING_PARSERS,
  parseTrailingCount,
  skipInExports(parseTrailingPhrase)
]
/**
 * The parsers for one side of a separator. `parseSeparatedAmount` is left out, because its recursion would take
 * exponential time. So are the measures, because `6 cups` alone is an item.
 */
const PARSERS_WITHOUT_SEPARATOR = [...LEADING_PARSERS, ...TRAILING_PARSERS]

const AMOUNT_WORD = new RegExp(`\\d|\\b${toPattern([...NUMBERS_BY_WORD.keys(), ...ALL_UNIT_WORDS, 'couple'])}\\b`)
/** A quick test that spares most names all the notations. */
export const mayHaveAmount = (text: string): boolean => AMOUNT_WORD.test(foldCaseAndAccents(text))

/** Splits a text into an item name and an amount. Returns undefined if the whole text is a name. */
export function parseNameAndAmount(text: string, placeholder: string, options = TYPED): NamedAmount | undefined {
  if (!mayHaveAmount(text)) return undefined
  const masked = options.isOwnFormat || (placeholder !== '' && text.includes(placeholder)) ? text : maskSizes(text)
  const parsed = parseWithFirstMatch(ALL_PARSERS, masked, { ...options, placeholder })
  return parsed && masked !== text ? { ...parsed, name: unmaskSizes(parsed.name) } : parsed
}

function parseWithFirstMatch(parsers: AmountParser[], text: string, context: AmountContext): NamedAmount | undefined {
  for (const parser of parsers) {
    const parsed = parser(text, context)
    const named = parsed && { ...parsed, name: trimSeparators(parsed.name) }
    const isInRange = named && named.thousandths <= MAX_QUANTITY * QUANTITY_SCALE
    if (isInRange && (named.name === context.placeholder || hasVisibleCharacters(named.name))) return named
  }
  return undefined
}

const hasLeadingAmount = (text: string, context: AmountContext): boolean =>
  mayHaveAmount(text) && [...MEASURE_PARSERS, ...CERTAIN_PARSERS].some(parser => parser(text, context) !== undefined)

/** Returns whether a text unambiguously starts with an amount, or with the size of a pack. */
export const startsWithAmount = (text: string): boolean => hasLeadingAmount(text, TYPED)
