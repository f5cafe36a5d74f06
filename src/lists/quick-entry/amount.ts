import { foldCaseAndAccents, hasVisibleCharacters } from '../../shared/text.ts'
import {
  findStandardUnit,
  MAX_QUANTITY,
  parseQuantityToThousandths,
  parseThousandthsWithUnitHint,
  parseUnitField,
  QUANTITY_REGEX_SOURCE,
  QUANTITY_SCALE
} from '../items/quantity.ts'
import { normalizeRecipeAmount } from './recipe-notation.ts'
import { mayBeTableware, parseRecipeMeasure } from './recipes.ts'
import {
  AND_WORDS,
  COUNT_BY_MULTIPLIER_WORD,
  ITEMS_SOLD_IN_PAIRS,
  NAME_WORDS_AFTER_NUMBER,
  NAME_WORDS_AFTER_SPELLED_NUMBER,
  OF_WORDS,
  PACKAGING_UNIT_WORDS,
  PACKAGING_UNITS_NEEDING_OF,
  PREPOSITIONS,
  PRODUCT_WORDS_BEFORE_NUMBER,
  THOUSANDTHS_BY_NUMBER_WORD,
  UNITS_ONLY_BEFORE_NAME
} from './words.ts'

/**
 * Splits a text into an amount and a name. Each parser looks for the quantity and unit in a different position; the
 * rest is the name.
 */

export interface QuantityWithUnit {
  thousandths: number
  unit: string
}
type NamedAmount = QuantityWithUnit & { name: string }

const MULTIPLIER_PATTERNS = {
  before: new RegExp(`^(${QUANTITY_REGEX_SOURCE}) ?(?:[xX] |× ?)(.+)$`, 'u'),
  after: new RegExp(`^(.+?) (?:([x×]) ?(${QUANTITY_REGEX_SOURCE})|(${QUANTITY_REGEX_SOURCE}) ?[x×])$`, 'u')
}
const UNIT_PATTERNS = {
  before: new RegExp(String.raw`^(${QUANTITY_REGEX_SOURCE}) ?(\p{L}+\.?):? (.+)$`, 'u'),
  after: new RegExp(String.raw`^(.+?) (${QUANTITY_REGEX_SOURCE}) ?(\p{L}+\.?)$`, 'u'),
  inBrackets: new RegExp(String.raw`^(.+?) ?[([](?:x ?)?(${QUANTITY_REGEX_SOURCE})(?: ?(\p{L}[^()[\]]*))?[)\]]$`, 'u')
}
const LEADING_COUNT = new RegExp(`^(${QUANTITY_REGEX_SOURCE})( ?)(.+)$`, 'u')

const isYear = (text: string): boolean => /^(19|20)\d\d$/.test(text)
const endsIncomplete = (name: string): boolean =>
  /[\d+×*/-]$|\dx$|\d (?:a|o|ou|or)$/i.test(name) ||
  PREPOSITIONS.has(foldCaseAndAccents(name.slice(name.lastIndexOf(' ') + 1)))

/**
 * Returns whether a name contains another item's count, as in `leite (2), pão (3)`, where the last count does not apply
 * to the whole line.
 */
const hasEarlierCount = (name: string): boolean => /(?:\((?:x ?)?\d{1,4}\)| [x×] ?\d{1,4}| \d{1,4} ?[x×]), /.test(name)

/** Returns the standard unit for a word after a number. `5G` and `64G` are not weights. */
function findUnitAfterNumber(word: string, numberText: string): string | undefined {
  const number = (parseQuantityToThousandths(numberText) ?? 0) / QUANTITY_SCALE
  if (word === 'G' && (number < 50 || Number.isInteger(Math.log2(number)))) return undefined
  return word === 'x' || word === 'X' ? undefined : findStandardUnit(word)
}

function parseLeadingMultiplier(text: string): NamedAmount | undefined {
  const [, number = '', name = ''] = MULTIPLIER_PATTERNS.before.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(number, '')
  if (thousandths === undefined) return undefined
  // `10 x 15 fotos` is a size; `2 x 500 g massa` is not.
  const [, size, unit = ''] = UNIT_PATTERNS.before.exec(name) ?? []
  if (/^\d/.test(name) && (size === undefined || findStandardUnit(unit) === undefined)) return undefined
  return { name, thousandths, unit: '' }
}

function parseTrailingMultiplier(text: string): NamedAmount | undefined {
  const [match = '', name = '', sign, after, before] = MULTIPLIER_PATTERNS.after.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(after ?? before ?? '', '')
  if (thousandths === undefined || /[x×*/+-]$/.test(name) || hasEarlierCount(name)) return undefined
  const isSpaced = / [x×] /.test(match.slice(name.length))
  // `foto 10 x 15` and `Windows x64` are names.
  if (isSpaced ? /\d$/.test(name) : sign === 'x' && thousandths > 50 * QUANTITY_SCALE) return undefined
  return { name, thousandths, unit: '' }
}

function parseLeadingUnit(text: string): NamedAmount | undefined {
  const [, number = '', word = '', rest = ''] = UNIT_PATTERNS.before.exec(text) ?? []
  if (number === '') return undefined
  const words = rest.split(' ')
  const unit = UNITS_ONLY_BEFORE_NAME.includes(foldCaseAndAccents(word))
    ? foldCaseAndAccents(word)
    : (findUnitAfterNumber(word, number) ?? findContainerUnit(word, words))
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : parseAfterUnit(words, { thousandths, unit })
}

/** Returns the word unchanged if it is a container unit when followed by these words. */
const findContainerUnit = (word: string, rest: readonly string[]): string | undefined =>
  PACKAGING_UNIT_WORDS.has(foldCaseAndAccents(word)) ||
  (PACKAGING_UNITS_NEEDING_OF.has(foldCaseAndAccents(word)) && OF_WORDS.has(foldCaseAndAccents(rest[0] ?? '')))
    ? word
    : undefined

/** Parses the words after a unit: an optional `e meio` (and a half), an optional `de`, and the name. */
function parseAfterUnit(
  words: string[],
  { thousandths, unit }: QuantityWithUnit,
  requiresOfWord = false
): NamedAmount | undefined {
  const [first = '', second = ''] = words.slice(0, 2).map(foldCaseAndAccents)
  const isHalf = (first === 'e' && /^mei[oa]$/.test(second)) || (first === 'y' && /^medi[oa]$/.test(second))
  const rest = isHalf ? words.slice(2) : words
  const hasOfWord = OF_WORDS.has(foldCaseAndAccents(rest[0] ?? ''))
  const name = rest.slice(hasOfWord ? 1 : 0).join(' ')
  if (name === '' || (requiresOfWord && !hasOfWord)) return undefined
  return { name, thousandths: thousandths + (isHalf ? QUANTITY_SCALE / 2 : 0), unit }
}

function parseTrailingUnit(text: string): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = UNIT_PATTERNS.after.exec(text) ?? []
  if (name === '' || endsIncomplete(name) || hasEarlierCount(name)) return undefined
  const unit =
    findUnitAfterNumber(word, number) ?? (PACKAGING_UNIT_WORDS.has(foldCaseAndAccents(word)) ? word : undefined)
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : { name, thousandths, unit }
}

/** Parses a text that is only a recipe's measure, such as `2 colheres de sopa`. */
export function parseMeasureOnlyText(text: string): QuantityWithUnit | undefined {
  const parsed = parseRecipeMeasure(normalizeRecipeAmount(`${text} de produto`))
  return parsed?.name === 'produto' ? parsed : undefined
}

/** Parses an amount in trailing brackets: `arroz (2 pacotes)`. */
function parseBracketedAmount(text: string, placeholder: string): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = UNIT_PATTERNS.inBrackets.exec(text) ?? []
  if (name === '') return undefined
  const unit = parseUnitField(word).value ?? parseMeasureOnlyText(`1 ${word}`)?.unit
  const thousandths = parseThousandthsWithUnitHint(number, unit)
  // In `2 latas de atum (120 g)`, the quantity is 2.
  if (thousandths === undefined || unit === undefined || startsWithAmount(name) || hasEarlierCount(name))
    return undefined
  if (
    name !== placeholder &&
    (word === '' ? isYear(number) : NAME_WORDS_AFTER_NUMBER.has(foldCaseAndAccents(word.split(' ')[0] ?? '')))
  )
    return undefined
  return { name, thousandths, unit }
}

/**
 * Parses an amount with spelled-out words: `meio quilo de fiambre`, `uma dúzia de ovos`, `2 dúzias de ovos`, `litro e
 * meio de leite`.
 */
function parseAmountInWords(text: string): NamedAmount | undefined {
  const words = text.split(' ')
  const folded = words.slice(0, 3).map(foldCaseAndAccents)
  const digits = /^\d/.test(text) ? (words[0] ?? '') : ''
  const spelledNumber = THOUSANDTHS_BY_NUMBER_WORD[folded[0] ?? '']
  const isNumbered = spelledNumber !== undefined || parseQuantityToThousandths(digits) !== undefined
  const isHalfA = folded[0] === 'half' && folded[1] === 'a'
  const unitIndex = !isNumbered ? 0 : isHalfA ? 2 : 1
  const word = folded[unitIndex] ?? ''
  const rest = words.slice(unitIndex + 1)
  // Accept only spelled-out units, because a name could start with an abbreviation by chance.
  const unit = word.length >= 4 && (isNumbered || findStandardUnit(word)) ? findStandardUnit(word) : undefined
  const thousandths = isNumbered ? (spelledNumber ?? parseThousandthsWithUnitHint(digits, unit)) : QUANTITY_SCALE
  if (thousandths === undefined) return undefined
  const multiple = COUNT_BY_MULTIPLIER_WORD.get(word)
  const isPairOneItem = multiple === 2 && ITEMS_SOLD_IN_PAIRS.has(foldCaseAndAccents(rest[1] ?? ''))
  if (multiple !== undefined && !isPairOneItem) {
    const named = parseAfterUnit(rest, { thousandths, unit: '' }, word !== 'dozen' && !/^\d/.test(text))
    return named && { ...named, thousandths: named.thousandths * multiple }
  }
  if (isNumbered && (PACKAGING_UNIT_WORDS.has(word) || PACKAGING_UNITS_NEEDING_OF.has(word))) {
    return parseAfterUnit(rest, { thousandths, unit: words[unitIndex] ?? '' }, true)
  }
  return unit === undefined ? undefined : parseAfterUnit(rest, { thousandths, unit }, true)
}

const QUARTERS = /^(um|una?|a|tr[eê]s|three) (?:quartos?|cuartos?|quarters?) (?:de |of an? |of )?(\p{L}+ .+)$/iu

/**
 * Parses quarters of a unit: `um quarto de quilo de fiambre`, `a quarter of a pound of ham`. `um quarto de frango` is a
 * name.
 */
function parseQuarters(text: string): NamedAmount | undefined {
  const [, number = '', rest = ''] = QUARTERS.exec(text) ?? []
  const plain = `${/^t/i.test(number) ? '0,75' : '0,25'} ${rest}`
  return rest === '' ? undefined : (parseLeadingUnit(plain) ?? parseRecipeMeasure(plain))
}

/** Parses a spelled-out count: `dois pães`, `two lemons`. `Dos Equis` and `quatro queijos` are names. */
function parseCountInWords(text: string): NamedAmount | undefined {
  const [, first = '', name = '', second = ''] = /^(\p{L}+) ((\p{Ll}[\p{L}\p{M}'’]+).*)$/u.exec(text) ?? []
  const thousandths = THOUSANDTHS_BY_NUMBER_WORD[foldCaseAndAccents(first)] ?? 0
  const word = foldCaseAndAccents(second)
  const isExcluded = [
    NAME_WORDS_AFTER_NUMBER,
    NAME_WORDS_AFTER_SPELLED_NUMBER,
    AND_WORDS,
    PACKAGING_UNIT_WORDS,
    PACKAGING_UNITS_NEEDING_OF,
    PREPOSITIONS
  ].some(wordSet => wordSet.has(word))
  if (
    thousandths <= QUANTITY_SCALE ||
    isExcluded ||
    UNITS_ONLY_BEFORE_NAME.includes(word) ||
    findStandardUnit(word) !== undefined
  )
    return undefined
  return { name, thousandths, unit: '' }
}

/**
 * The highest number after a name that is read as a quantity. A higher one is more likely part of the name: `farinha
 * 55`, `protetor 50`.
 */
const MAX_TRAILING_COUNT = 24

/** Parses a count after the name, as in `leite 2`. `omega 3` and `iPhone 15` are names. */
function parseTrailingCount(text: string): NamedAmount | undefined {
  const [, name = '', number = ''] = /^(.+) ([1-9]\d?)$/.exec(text) ?? []
  if (
    name === '' ||
    Number(number) > MAX_TRAILING_COUNT ||
    /[\d:;=,/+*×()@]|\p{Ll}\p{Lu}/u.test(name) ||
    endsIncomplete(name)
  )
    return undefined
  const words = foldCaseAndAccents(name).split(' ')
  if (
    words.some(word => PRODUCT_WORDS_BEFORE_NUMBER.has(word)) ||
    NAME_WORDS_AFTER_NUMBER.has(words[words.length - 1] ?? '')
  )
    return undefined
  return { name, thousandths: Number(number) * QUANTITY_SCALE, unit: '' }
}

/** Parses a count before the name: `3 leite`, `½ melancia`. */
function parseLeadingCount(text: string, placeholder: string): NamedAmount | undefined {
  const [, number = '', space, name = ''] = LEADING_COUNT.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(number, '')
  if (thousandths === undefined) return undefined
  if (name === placeholder || /\D$/.test(number))
    return /^[\p{L}\p{Co}]/u.test(name) ? { name, thousandths, unit: '' } : undefined
  const isNumbered = /^0\d/.test(number) || isYear(number) || thousandths >= 1000 * QUANTITY_SCALE
  const [first = ''] = /^\p{L}[\p{L}\p{M}'’]+/u.exec(name) ?? []
  const word = foldCaseAndAccents(first)
  const isMeasure =
    NAME_WORDS_AFTER_NUMBER.has(word) || UNITS_ONLY_BEFORE_NAME.includes(word) || findStandardUnit(word) !== undefined
  return space && !isNumbered && !isMeasure ? { name, thousandths, unit: '' } : undefined
}

/**
 * The separators that users put between a name and its amount. A dash or comma needs an adjacent space, unlike in
 * `coca-cola 1,5 L`.
 */
const SEPARATOR = String.raw` ?(?:[-=]>|[:：=|;→⇒➜➔➡…]|\.{2,40}|,(?= )) ?| [-–—•·/~>»] ?|[-–—] `
const SEPARATORS = new RegExp(SEPARATOR, 'g')
const OUTER_SEPARATORS = new RegExp(`^(?:${SEPARATOR})|(?:${SEPARATOR}|,)$`, 'g')

/**
 * Returns whether a number looks like a price, such as `1,29`, which is an unlikely quantity for an item without a
 * unit.
 */
export const looksLikePrice = (text: string): boolean => /^\d+[.,](?!00)\d\d$/.test(text)

/** The maximum number of characters in an amount. */
const MAX_AMOUNT_LENGTH = 40

/** Parses a text that is only an amount, such as `2 L`, `x3` or `meia dúzia`. Returns undefined for any other text. */
export function parseAmountOnlyText(text: string): QuantityWithUnit | undefined {
  const name = 'produto'
  if (text.length > MAX_AMOUNT_LENGTH) return undefined
  // In `vitamina: A`, the letter is not the English article.
  const spelledNumber =
    foldCaseAndAccents(text) === 'a' ? undefined : THOUSANDTHS_BY_NUMBER_WORD[foldCaseAndAccents(text)]
  if (typeof spelledNumber === 'number') return { thousandths: spelledNumber, unit: '' }
  const { thousandths, unit = '' } =
    [`${text} ${name}`, `${text} de ${name}`, `${name} ${text}`]
      .map(candidate => parseWithFirstMatch(PARSERS_WITHOUT_SEPARATOR, candidate, ''))
      .find(parsed => parsed?.name === name) ?? {}
  return thousandths === undefined ? undefined : { thousandths, unit }
}

/** Parses a name and an amount with a separator between them: `leite: 2 L`, `leite – 2`, `2 L | leite`. */
function parseSeparatedAmount(text: string): NamedAmount | undefined {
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
  const found = parseMeasureOnlyText(last.after)
  const measure = found && last.separator.includes(',') && mayBeTableware(found) ? undefined : found
  const trailing =
    isIncomplete || isNumber || looksLikePrice(last.after) ? undefined : (parseAmountOnlyText(last.after) ?? measure)
  if (trailing) return { ...trailing, name: last.before }
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.separator)
  const leading = first.after === '' || isTime ? undefined : parseAmountOnlyText(first.before)
  return leading && { ...leading, name: first.after }
}

/** Parses an amount that is in a recipe's notation: `2-3 cebolas`, `⅓ cup milk`, `1 (14 oz) can tomatoes`. */
function parseRecipeNotation(text: string): NamedAmount | undefined {
  const plain = normalizeRecipeAmount(text)
  if (plain === text) return undefined
  const parsed = parseWithFirstMatch(
    [parseRecipeMeasure, parseAmountInWords, parseLeadingUnit, parseLeadingCount],
    plain,
    ''
  )
  return parsed && /^[\p{L}\p{Co}]|^[\d-]+%/u.test(parsed.name) ? parsed : undefined
}

/** Parses a count whose name ends with a size: `6 iogurtes (125 g)`. In `19 Crimes (2)`, the bracket is the count. */
function parseCountBeforeSize(text: string, placeholder: string): NamedAmount | undefined {
  const hasSize = parseBracketedAmount(text, placeholder)?.unit
  return hasSize ? (parseLeadingCount(text, placeholder) ?? parseCountInWords(text)) : undefined
}

/**
 * Parses one notation for an amount; the first parser that matches wins. `placeholder` stands for a quoted name in the
 * text.
 */
type AmountParser = (text: string, placeholder: string) => NamedAmount | undefined
const LEADING_PARSERS: readonly AmountParser[] = [
  parseBracketedAmount,
  parseLeadingMultiplier,
  parseQuarters,
  parseAmountInWords,
  parseLeadingUnit,
  parseLeadingCount,
  parseCountInWords
]
const TRAILING_PARSERS: readonly AmountParser[] = [parseTrailingMultiplier, parseTrailingUnit]
const PLAIN_PARSERS = [
  parseRecipeMeasure,
  ...LEADING_PARSERS,
  parseSeparatedAmount,
  ...TRAILING_PARSERS,
  parseTrailingCount
]
const ALL_PARSERS = [parseRecipeNotation, parseCountBeforeSize, ...PLAIN_PARSERS]
/**
 * The parsers for one side of a separator. `parseSeparatedAmount` is left out, because its recursion would take
 * exponential time. So is `parseRecipeMeasure`, because `6 cups` alone is an item.
 */
const PARSERS_WITHOUT_SEPARATOR = [...LEADING_PARSERS, ...TRAILING_PARSERS]

/**
 * Splits a text into an item name and an amount. Returns undefined if the whole text is a name. `placeholder` stands
 * for a quoted name in the text.
 */
export const parseNameAndAmount: AmountParser = (text, placeholder) =>
  parseWithFirstMatch(ALL_PARSERS, text, placeholder)

/** Splits a text as `parseNameAndAmount` does, but in the notations that all releases have exported. */
export const parseExportedNameAndAmount: AmountParser = (text, placeholder) =>
  parseWithFirstMatch(PLAIN_PARSERS, text, placeholder)

function parseWithFirstMatch(
  parsers: readonly AmountParser[],
  text: string,
  placeholder: string
): NamedAmount | undefined {
  for (const parser of parsers) {
    const parsed = parser(text, placeholder)
    const named = parsed && { ...parsed, name: parsed.name.replace(OUTER_SEPARATORS, '') }
    const isInRange = named && named.thousandths <= MAX_QUANTITY * QUANTITY_SCALE
    if (isInRange && (named.name === placeholder || hasVisibleCharacters(named.name))) return named
  }
  return undefined
}

/** Returns whether a text unambiguously starts with an amount. */
export const startsWithAmount = (text: string): boolean =>
  [
    parseRecipeNotation,
    parseRecipeMeasure,
    parseLeadingMultiplier,
    parseQuarters,
    parseAmountInWords,
    parseLeadingUnit
  ].some(parser => parser(text) !== undefined)

/**
 * Returns the interpretations of a text in which a number is part of the name: `19 Crimes`, `2 19 Crimes`, `19 Crimes
 * x2`.
 */
export function findParsesWithNumberInName(text: string): NamedAmount[] {
  const words = text.split(' ')
  const parts = [1, 2].flatMap(count => [
    { amount: words.slice(0, count), name: words.slice(count) },
    { amount: words.slice(-count), name: words.slice(0, -count) }
  ])
  const hasNumber = (name: string): boolean =>
    /^\d.*\p{L}/u.test(name) || (name === text && ENDS_WITH_NUMBER.test(name))
  const candidates = parts
    .filter(({ name }) => hasNumber(name.join(' ')))
    .map(({ amount, name }) => ({ parsed: parseAmountOnlyText(amount.join(' ')), name: name.join(' ') }))
  if (hasNumber(text)) candidates.unshift({ parsed: { thousandths: QUANTITY_SCALE, unit: '' }, name: text })
  return candidates.flatMap(({ parsed, name }) =>
    parsed ? { ...parsed, name: name.replace(OUTER_SEPARATORS, '') } : []
  )
}

const ENDS_WITH_NUMBER = /^\D+ \d+$/

/**
 * Finds an interpretation of a text whose name contains a number and is known, such as `19 Crimes` or `Ronda 2`. If
 * `Ronda` is known too, `Ronda 2` remains two of that item.
 * @param type the name that the parser found in the text
 * @param names the known names, folded
 */
export const findKnownNameWithNumber = (
  text: string,
  type: string,
  names: ReadonlySet<string>
): NamedAmount | undefined =>
  findParsesWithNumberInName(text).find(
    ({ name }) =>
      names.has(foldCaseAndAccents(name)) && !(ENDS_WITH_NUMBER.test(name) && names.has(foldCaseAndAccents(type)))
  )
