import { MAX_QUANTITY, parseThousandthsWithUnitHint, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { Amount, NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents, hasVisibleCharacters } from '../../shared/text.ts'
import { getFirstWord, ITEM_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import {
  type AmountContext,
  hasEarlierCount,
  isYear,
  parseLeadingCount,
  parseLeadingMultiplier,
  parseLeadingUnit,
  parseTrailingAmount
} from './notations.ts'
import { getNumbersByWord, isArticle, parseNumberWords, toDigits } from './number-words.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { mayBeTableware, parseRecipeMeasure } from './recipe-measures.ts'
import { normalizeRecipeAmount } from './recipe-notation.ts'
import { isSizeUnit, maskSizes, unmaskSizes } from './sizes.ts'
import { findUnitByAlias, getAllUnitWords, isContainer, parseUnit } from './units.ts'

/** Splits a text into an amount and a name, by trying each notation in turn. */

type AmountParser = (text: string, context: AmountContext) => NamedAmount | undefined

/** Matches the folded numbers that releases up to 1.1 read, if their value is at most ten. */
const SIMPLE_NUMBER = /^(?:(?!an$|[qc]uart)\w+|half a|\w+ [qc]uart\w+(?: de| of an?| of)?)$/

function parseNumber(text: string, { isOwnFormat }: AmountContext): ReturnType<typeof parseNumberWords> {
  const number = parseNumberWords(text)
  if (!number || !isOwnFormat) return number
  const words = foldCaseAndAccents(text.slice(0, text.length - number.rest.length))
  return number.value <= 10 && SIMPLE_NUMBER.test(words) ? number : undefined
}

/** Matches a unit that cannot start a name by chance, as it is spelled out and followed by `of`. */
const CERTAIN_UNIT = /^(?:dozen|(?:\p{L}{4,}|par|box|can|tin|jar|tub)(?: [ey] me\w+)? (?:de|of)) /iu

/** Writes a spelled-out or implied number in digits: `meio quilo de fiambre`, `two or three figs`, `dúzia de ovos`. */
function withDigits(text: string, context: AmountContext, mayBeMeasure = true): string {
  const number = parseNumber(text, context)
  if (!number) {
    // `caixa de ovos` and `unidade de disco` are names.
    const parsed = CERTAIN_UNIT.test(text) && !/^uni/i.test(text) && parseLeadingUnit(`1 ${text}`, context)
    return parsed && findUnitByAlias(parsed.unit) !== undefined ? `1 ${text}` : text
  }
  const plain = `${number.value} ${number.rest.replace(/^((?:or|ou|o|to) )(.+)/, (_, or, end) => or + toDigits(end))}`
  if (!context.isOwnFormat || (mayBeMeasure && parseRecipeMeasure(plain))) return plain
  // Releases up to 1.1 exported `two kg flour` and `a quarter dozen eggs` as names.
  return CERTAIN_UNIT.test(number.rest) && (number.value % 0.5 === 0 || parseLeadingUnit(plain)?.unit) ? plain : text
}

/** Parses an amount that is in a recipe's notation: `2-3 cebolas`, `⅓ cup milk`, `1 (14 oz) can tomatoes`. */
function parseRecipeNotation(text: string, context: AmountContext): NamedAmount | undefined {
  const plain = context.readsPrices === false ? text : normalizeRecipeAmount(text)
  if (plain === text) return undefined
  const parsed = parseWithFirstMatch([parseRecipeMeasure, parseLeadingUnit, parseLeadingCount], plain, context)
  const isQuoted = !context.isOwnFormat && /^\p{Co}/u.test(parsed?.name ?? '')
  return parsed && (isQuoted || /^\p{L}|^[\d-]+%/u.test(parsed.name)) ? parsed : undefined
}

/** Parses a leading amount that is more than a bare number, and so cannot be part of the name. */
function parseCertainAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const plain = withDigits(text, context)
  return (
    parseRecipeNotation(text, context) ??
    (plain === text ? parseLeadingMultiplier(text) : parseRecipeNotation(plain, context)) ??
    parseRecipeMeasure(plain) ??
    parseLeadingUnit(plain, context)
  )
}

/** Parses a count: `3 leite`, `dois pães`, `half a melon`. `Dos Equis`, `quatro queijos` and `meia calça` are names. */
function parseCount(text: string, context: AmountContext): NamedAmount | undefined {
  const { value, rest = '' } = parseNumber(text, context) ?? {}
  if (value === undefined) return parseLeadingCount(text, context)
  const word = getFirstWord(rest)
  const isLowerCase = /^\p{Ll}/u.test(rest) || ITEM_WORDS.numbersBeforeCapital.has(getFirstWord(text))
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
    isContainer(word, true) ||
    [ITEM_WORDS.and, ITEM_WORDS.prepositions, UNIT_WORDS.dozens].some(words => words.has(word))
  return isCount && !isName && !isExcluded ? parseLeadingCount(`${value} ${rest}`, context) : undefined
}

const BRACKETED_AMOUNT = new RegExp(
  String.raw`^(.+?) ?[([](?:x ?)?(${QUANTITY_REGEX_SOURCE})(?: ?(\p{L}[^()[\]]*))?[)\]]$`,
  'u'
)

/** Parses an amount in trailing brackets: `arroz (2 pacotes)`. */
function parseBracketedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = BRACKETED_AMOUNT.exec(text) ?? []
  if (name === '') return undefined
  const unit = parseUnit(word) ?? parseMeasureOnlyText(`1 ${word}`)?.unit
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  // In `2 latas de atum (120 g)`, the quantity is 2.
  const hasAmount = parseCertainAmount(name, { ...context, readsPrices: true }) ?? parseRecipeMeasure(text)
  if (thousandths === undefined || unit === undefined || hasAmount || hasEarlierCount(name)) return undefined
  const isName = word === '' ? isYear(number) : ITEM_WORDS.afterNumber.has(foldCaseAndAccents(word.split(' ')[0] ?? ''))
  const isSize = isSizeUnit(unit) && !context.mayBeOwnLine
  if ((isName || isSize) && name !== context.placeholder) return undefined
  // In `6 iogurtes (125 g)`, the bracket is a size. In `19 Crimes (2)`, it is the count.
  const counted = unit !== '' && context.readsPrices !== false ? parseCount(text, context) : undefined
  return counted ?? { name, thousandths, unit }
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
/** A text is only an amount if this name, added to it, is all that remains. */
const PRODUCT = 'produto'

function parseBesideProduct(parsers: AmountParser[], text: string, context: AmountContext) {
  const parsed = parseWithFirstMatch(parsers, text, context)
  return parsed?.name === PRODUCT ? { thousandths: parsed.thousandths, unit: parsed.unit } : undefined
}

/** Parses a text that is only an amount, such as `2 L`, `x3` or `meia dúzia`. Returns undefined for any other text. */
export function parseAmountOnlyText(text: string, context: AmountContext = {}): Amount | undefined {
  // In `vitamina: A`, the letter is not the English article.
  if (text.length > MAX_AMOUNT_LENGTH || isArticle(text) || !mayHaveAmount(text)) return undefined
  const number = parseNumber(text, context)
  // `quarto` is a room.
  const count = number?.rest === '' && number.value >= 0.5 ? `${number.value} x` : text
  // Measures are left out, because `6 cups` alone is an item.
  return (
    parseBesideProduct([parseLeadingUnit], withDigits(`${text} de ${PRODUCT}`, context, false), context) ??
    parseBesideProduct([parseLeadingMultiplier, parseLeadingUnit, parseLeadingCount], `${count} ${PRODUCT}`, context) ??
    parseBesideProduct([/^[x×]/.test(text) ? parseTrailingAmount : parseBracketedAmount], `${PRODUCT} ${text}`, context)
  )
}

/** Parses a text that is only a recipe's measure, such as `2 colheres de sopa`. */
export const parseMeasureOnlyText = (text: string, context: AmountContext = {}): Amount | undefined =>
  parseBesideProduct([parseRecipeMeasure], normalizeRecipeAmount(withDigits(`${text} de ${PRODUCT}`, context)), context)

/** Parses a name and an amount with a separator between them: `leite: 2 L`, `leite – 2`, `2 L | leite`. */
function parseSeparatedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  if (text.search(SEPARATORS) < 0) return undefined
  const matches = Array.from(text.matchAll(SEPARATORS))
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
  const mayTrail = !isIncomplete && !isNumber && !looksLikePrice(last.after)
  const trailing = mayTrail && (parseAmountOnlyText(last.after, context) ?? measure)
  if (trailing) return { ...trailing, name: last.before }
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.separator)
  const leading = first.after === '' || isTime ? undefined : parseAmountOnlyText(first.before, context)
  return leading && { ...leading, name: first.after }
}

const PARSERS = [parseBracketedAmount, parseCertainAmount, parseCount, parseSeparatedAmount, parseTrailingAmount]

const getAmountWordRegex = cacheByVocabulary(
  () => new RegExp(`\\d|\\b${toPattern([...getNumbersByWord().keys(), ...getAllUnitWords(), 'couple'])}\\b`)
)
/** A quick test that spares most names all the notations. */
export const mayHaveAmount = (text: string): boolean =>
  /\d/.test(text) || getAmountWordRegex().test(foldCaseAndAccents(text))

/** Splits a text into an item name and an amount. Returns undefined if the whole text is a name. */
export function parseNameAndAmount(text: string, context: AmountContext = {}): NamedAmount | undefined {
  if (!mayHaveAmount(text)) return undefined
  const masked =
    context.isOwnFormat || (context.placeholder && text.includes(context.placeholder)) ? text : maskSizes(text)
  const parsed = parseWithFirstMatch(PARSERS, masked, context)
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

/** Returns whether a text unambiguously starts with an amount, or with the size of a pack. */
export const startsWithAmount = (text: string): boolean => mayHaveAmount(text) && !!parseCertainAmount(text, {})
