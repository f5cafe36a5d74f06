import { isValidQuantity } from '../../model/amounts/quantity.ts'
import type { NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents, hasVisibleCharacters } from '../../shared/text.ts'
import { getFirstWord, ITEM_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import { type AmountContext, parseLeadingCount, parseLeadingMultiplier, parseLeadingUnit } from './notations.ts'
import { getNumbersByWord, isArticle, parseNumberWords, toDigits } from './number-words.ts'
import { parseRecipeMeasure } from './recipe-measures.ts'
import { normalizeRecipeAmount, normalizeTypedAmount } from './recipe-notation.ts'
import { findUnitByAlias, getAllUnitWords, isContainer } from './units.ts'

/** Reads an amount before a name. One that stands anywhere else is read by putting it there. */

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
  const typed = context.isOwnFormat ? text : normalizeTypedAmount(text)
  const plain = context.readsPrices === false ? text : normalizeRecipeAmount(typed)
  if (plain === text) return undefined
  const parsed = parseWithFirstMatch([parseRecipeMeasure, parseLeadingUnit, parseLeadingCount], plain, context)
  const isQuoted = !context.isOwnFormat && /^\p{Co}/u.test(parsed?.name ?? '')
  return parsed && (isQuoted || /^\p{L}|^[\d-]+%/u.test(parsed.name)) ? parsed : undefined
}

/** Parses a leading amount that is more than a bare number, and so cannot be part of the name. */
export function parseCertainAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const plain = withDigits(text, context)
  return (
    parseRecipeNotation(text, context) ??
    (plain === text ? parseLeadingMultiplier(text) : parseRecipeNotation(plain, context)) ??
    parseRecipeMeasure(plain) ??
    parseLeadingUnit(plain, context)
  )
}

/** Parses a count: `3 leite`, `dois pães`, `half a melon`. `Dos Equis`, `quatro queijos` and `meia calça` are names. */
export function parseCount(text: string, context: AmountContext): NamedAmount | undefined {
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

/**
 * The separators that users put between a name and its amount. A dash or comma needs an adjacent space, unlike in
 * `coca-cola 1,5 L`.
 */
export const SEPARATOR = String.raw` ?(?:[-=]>|[:：=|;→⇒➜➔➡…]|\.{2,40}|,(?= )) ?| [-–—•·/~>»] ?|[-–—] `
const OUTER_SEPARATORS = new RegExp(`^(?:${SEPARATOR})|(?:${SEPARATOR}|,)$`, 'g')

export const trimSeparators = (name: string): string => name.replace(OUTER_SEPARATORS, '')

/**
 * Returns whether a number looks like a price, such as `1,29`, which is an unlikely quantity for an item without a
 * unit.
 */
export const looksLikePrice = (text: string): boolean => /^\d+[.,](?!00)\d\d$/.test(text)

/** The maximum number of characters in an amount. */
const MAX_AMOUNT_LENGTH = 40
/** A text is only an amount if this name, added to it, is all that remains, apart from the size of a pack. */
const PRODUCT = 'produto'
const SIZED_PRODUCT = /^(?:([\d.,]+ ?\p{L}+) (?:de )?)?produto( \([^()]*\d[^()]*\))?$/u

/**
 * Parses a text that is only an amount: `2 L`, `x3`, `meia dúzia`, `about 2-3 tbsp`. Returns undefined for any other.
 * @param name that of the item. Only with one, the amount may have a size, as in `2 x 500 g`, which joins the name.
 */
export function parseAmountText(text: string, context: AmountContext = {}, name?: string): NamedAmount | undefined {
  // In `vitamina: A`, the letter is not the English article.
  if (text.length > MAX_AMOUNT_LENGTH || isArticle(text) || !mayHaveAmount(text)) return undefined
  const number = parseNumber(text, context)
  const bare = /^[x×] ?[^ –-]+$/.test(text) ? normalizeTypedAmount(`${text} x`) : text.replace(/^[([](.+)[)\]]$/, '$1')
  // `quarto` is a room.
  const phrase = number?.rest === '' && number.value >= 0.5 ? `${number.value} x` : bare
  // Releases up to 1.4 exported a name that ends in a recipe's notation without quotes, unless that was a measure.
  const isPlain = context.isOwnFormat && !isMeasureText(phrase, context)
  for (const line of [`${phrase} de ${PRODUCT}`, `${phrase} ${PRODUCT}`]) {
    const parsed = isPlain
      ? parseWithFirstMatch(
          [parseLeadingMultiplier, parseLeadingUnit, parseLeadingCount],
          withDigits(line, context, false),
          context
        )
      : parseWithFirstMatch([parseCertainAmount, parseLeadingCount], line, { ...context, readsPrices: true })
    const [match, size, bracket = ''] = SIZED_PRODUCT.exec(parsed?.name ?? '') ?? []
    if (parsed && (match === PRODUCT || (match && name && !context.isOwnFormat)))
      return { ...parsed, name: (size ? `${size} ` : '') + (name ?? '') + bracket }
  }
  return undefined
}

/** Returns whether a text is only a recipe's measure, which may also be an item: `6 cups`. */
export const isMeasureText = (text: string, context: AmountContext = {}): boolean =>
  parseRecipeMeasure(normalizeRecipeAmount(withDigits(`${text} de ${PRODUCT}`, context)))?.name === PRODUCT

/** Like `parseAmountText`, for a text that may also be an item, as `6 cups` may. */
export function parseAmountOnlyText(text: string, context: AmountContext = {}): NamedAmount | undefined {
  const amount = parseAmountText(text, context)
  return amount &&
    isMeasureText(text, context) &&
    !parseLeadingUnit(withDigits(`${text} de ${PRODUCT}`, context, false), context)
    ? undefined
    : amount
}

const getAmountWordRegex = cacheRegex(
  () => `\\d|\\b${toPattern([...getNumbersByWord().keys(), ...getAllUnitWords(), 'couple'])}\\b`
)
/** A quick test that spares most names all the notations. */
export const mayHaveAmount = (text: string): boolean =>
  /\d/.test(text) || getAmountWordRegex().test(foldCaseAndAccents(text))

export function parseWithFirstMatch(
  parsers: AmountParser[],
  text: string,
  context: AmountContext
): NamedAmount | undefined {
  for (const parser of parsers) {
    const parsed = parser(text, context)
    const named = parsed && { ...parsed, name: trimSeparators(parsed.name) }
    if (
      named &&
      isValidQuantity(named.thousandths) &&
      (named.name === context.placeholder || hasVisibleCharacters(named.name))
    )
      return named
  }
  return undefined
}

/** Returns whether a text unambiguously starts with an amount, or with the size of a pack. */
export const startsWithAmount = (text: string): boolean => mayHaveAmount(text) && !!parseCertainAmount(text, {})
