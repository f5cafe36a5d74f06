import { foldText, hasVisibleCharacters } from '../../shared/text.ts'
import {
  findStandardUnit,
  MAX_QUANTITY,
  NUMBER_PATTERN,
  parseThousandths,
  parseThousandthsForUnit,
  parseUnitField,
  QUANTITY_SCALE
} from '../items/quantity.ts'
import {
  AND_WORDS,
  CONTAINER_UNITS,
  CONTAINER_UNITS_BEFORE_OF,
  ITEMS_SOLD_IN_PAIRS,
  MEASURE_UNITS,
  MULTIPLIER_WORDS,
  NON_QUANTITY_WORDS,
  NON_QUANTITY_WORDS_AFTER_NUMBER_WORD,
  NUMBER_WORDS,
  NUMBERED_PRODUCT_WORDS,
  OF_WORDS,
  PREPOSITIONS
} from './words.ts'

/** How much of what: each reader finds a quantity and its unit in another place of a text, the rest is the name. */

export interface Amount {
  thousandths: number
  unit: string
}
type NamedAmount = Amount & { name: string }

const MULTIPLIER_PATTERNS = {
  before: new RegExp(`^(${NUMBER_PATTERN}) ?(?:[xX] |× ?)(.+)$`, 'u'),
  after: new RegExp(`^(.+?) (?:([x×]) ?(${NUMBER_PATTERN})|(${NUMBER_PATTERN}) ?[x×])$`, 'u')
}
const UNIT_PATTERNS = {
  before: new RegExp(String.raw`^(${NUMBER_PATTERN}) ?(\p{L}+\.?):? (.+)$`, 'u'),
  after: new RegExp(String.raw`^(.+?) (${NUMBER_PATTERN}) ?(\p{L}+\.?)$`, 'u'),
  inBrackets: new RegExp(String.raw`^(.+?) ?[([](?:x ?)?(${NUMBER_PATTERN})(?: ?(\p{L}[^()[\]]*))?[)\]]$`, 'u')
}
const LEADING_COUNT = new RegExp(`^(${NUMBER_PATTERN})( ?)(.+)$`, 'u')

const isYear = (text: string): boolean => /^(19|20)\d\d$/.test(text)
const endsIncomplete = (name: string): boolean =>
  /[\d+×*/-]$|\dx$|\d (?:a|o|ou|or)$/i.test(name) || PREPOSITIONS.has(foldText(name.slice(name.lastIndexOf(' ') + 1)))

/** `leite (2), pão (3)`: the last count is not that of all. */
const hasEarlierCount = (name: string): boolean => /(?:\((?:x ?)?\d{1,4}\)| [x×] ?\d{1,4}| \d{1,4} ?[x×]), /.test(name)

/** A unit after a number. `5G` and `64G` are no weights. */
function findUnitAfterNumber(word: string, numberText: string): string | undefined {
  const number = (parseThousandths(numberText) ?? 0) / QUANTITY_SCALE
  if (word === 'G' && (number < 50 || Number.isInteger(Math.log2(number)))) return undefined
  return word === 'x' || word === 'X' ? undefined : findStandardUnit(word)
}

function parseLeadingMultiplier(text: string): NamedAmount | undefined {
  const [, number = '', name = ''] = MULTIPLIER_PATTERNS.before.exec(text) ?? []
  const thousandths = parseThousandthsForUnit(number, '')
  if (thousandths === undefined) return undefined
  // `10 x 15 fotos` is a size; `2 x 500 g massa` is not.
  const [, size, unit = ''] = UNIT_PATTERNS.before.exec(name) ?? []
  if (/^\d/.test(name) && (size === undefined || findStandardUnit(unit) === undefined)) return undefined
  return { name, thousandths, unit: '' }
}

function parseTrailingMultiplier(text: string): NamedAmount | undefined {
  const [match = '', name = '', sign, after, before] = MULTIPLIER_PATTERNS.after.exec(text) ?? []
  const thousandths = parseThousandthsForUnit(after ?? before ?? '', '')
  if (thousandths === undefined || /[x×*/+-]$/.test(name) || hasEarlierCount(name)) return undefined
  const isSpaced = / [x×] /.test(match.slice(name.length))
  // `foto 10 x 15` and `Windows x64`.
  if (isSpaced ? /\d$/.test(name) : sign === 'x' && thousandths > 50 * QUANTITY_SCALE) return undefined
  return { name, thousandths, unit: '' }
}

function parseLeadingUnit(text: string): NamedAmount | undefined {
  const [, number = '', word = '', rest = ''] = UNIT_PATTERNS.before.exec(text) ?? []
  if (number === '') return undefined
  const words = rest.split(' ')
  const unit = MEASURE_UNITS.includes(foldText(word))
    ? foldText(word)
    : (findUnitAfterNumber(word, number) ?? findContainerUnit(word, words))
  const thousandths = parseThousandthsForUnit(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : parseAfterUnit(words, { thousandths, unit })
}

/** As it was written, if it is a container before these words. */
const findContainerUnit = (word: string, rest: readonly string[]): string | undefined =>
  CONTAINER_UNITS.has(foldText(word)) ||
  (CONTAINER_UNITS_BEFORE_OF.has(foldText(word)) && OF_WORDS.has(foldText(rest[0] ?? '')))
    ? word
    : undefined

/** What follows a unit: `e meio`, `de`, and the name. */
function parseAfterUnit(
  words: string[],
  { thousandths, unit }: Amount,
  requiresOfWord = false
): NamedAmount | undefined {
  const [first = '', second = ''] = words.slice(0, 2).map(foldText)
  const isHalf = (first === 'e' && /^mei[oa]$/.test(second)) || (first === 'y' && /^medi[oa]$/.test(second))
  const rest = isHalf ? words.slice(2) : words
  const hasOfWord = OF_WORDS.has(foldText(rest[0] ?? ''))
  const name = rest.slice(hasOfWord ? 1 : 0).join(' ')
  if (name === '' || (requiresOfWord && !hasOfWord)) return undefined
  return { name, thousandths: thousandths + (isHalf ? QUANTITY_SCALE / 2 : 0), unit }
}

function parseTrailingUnit(text: string): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = UNIT_PATTERNS.after.exec(text) ?? []
  if (name === '' || endsIncomplete(name) || hasEarlierCount(name)) return undefined
  const unit = findUnitAfterNumber(word, number) ?? (CONTAINER_UNITS.has(foldText(word)) ? word : undefined)
  const thousandths = parseThousandthsForUnit(number, unit)
  return unit === undefined || thousandths === undefined ? undefined : { name, thousandths, unit }
}

/** `arroz (2 pacotes)`. */
function parseBracketedAmount(text: string, placeholder: string): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = UNIT_PATTERNS.inBrackets.exec(text) ?? []
  if (name === '') return undefined
  const unit = parseUnitField(word).value
  const thousandths = parseThousandthsForUnit(number, unit)
  // `2 latas de atum (120 g)` are two.
  if (thousandths === undefined || unit === undefined || startsWithAmount(name) || hasEarlierCount(name))
    return undefined
  if (
    name !== placeholder &&
    (word === '' ? isYear(number) : NON_QUANTITY_WORDS.has(foldText(word.split(' ')[0] ?? '')))
  )
    return undefined
  return { name, thousandths, unit }
}

/** `meio quilo de fiambre`, `uma dúzia de ovos`, `2 dúzias de ovos`, `litro e meio de leite`. */
function parseAmountInWords(text: string): NamedAmount | undefined {
  const words = text.split(' ')
  const folded = words.slice(0, 3).map(foldText)
  const digits = /^\d/.test(text) ? (words[0] ?? '') : ''
  const spelledNumber = NUMBER_WORDS[folded[0] ?? '']
  const isNumbered = spelledNumber !== undefined || parseThousandths(digits) !== undefined
  const isHalfA = folded[0] === 'half' && folded[1] === 'a'
  const unitIndex = !isNumbered ? 0 : isHalfA ? 2 : 1
  const word = folded[unitIndex] ?? ''
  const rest = words.slice(unitIndex + 1)
  // Written out, so that no name begins with one by chance.
  const unit = word.length >= 4 && (isNumbered || findStandardUnit(word)) ? findStandardUnit(word) : undefined
  const thousandths = isNumbered ? (spelledNumber ?? parseThousandthsForUnit(digits, unit)) : QUANTITY_SCALE
  if (thousandths === undefined) return undefined
  const multiple = MULTIPLIER_WORDS.get(word)
  if (multiple !== undefined && !ITEMS_SOLD_IN_PAIRS.has(foldText(rest[1] ?? ''))) {
    const named = parseAfterUnit(rest, { thousandths, unit: '' }, word !== 'dozen' && !/^\d/.test(text))
    return named && { ...named, thousandths: named.thousandths * multiple }
  }
  if (isNumbered && (CONTAINER_UNITS.has(word) || CONTAINER_UNITS_BEFORE_OF.has(word))) {
    return parseAfterUnit(rest, { thousandths, unit: words[unitIndex] ?? '' }, true)
  }
  return unit === undefined ? undefined : parseAfterUnit(rest, { thousandths, unit }, true)
}

const QUARTERS = /^(um|una?|a|tr[eê]s|three) (?:quartos?|cuartos?|quarters?) (?:de |of an? |of )?(\p{L}+ .+)$/iu

/** `um quarto de quilo de fiambre`, `a quarter of a pound of ham`; `um quarto de frango` is a name. */
function parseQuarters(text: string): NamedAmount | undefined {
  const [, number = '', rest = ''] = QUARTERS.exec(text) ?? []
  return rest === '' ? undefined : parseLeadingUnit(`${/^t/i.test(number) ? '0,75' : '0,25'} ${rest}`)
}

/** `dois pães`, `two lemons`; `Dos Equis` and `quatro queijos` are names. */
function parseCountInWords(text: string): NamedAmount | undefined {
  const [, first = '', name = '', second = ''] = /^(\p{L}+) ((\p{Ll}[\p{L}\p{M}'’]+).*)$/u.exec(text) ?? []
  const thousandths = NUMBER_WORDS[foldText(first)] ?? 0
  const word = foldText(second)
  const isExcluded = [
    NON_QUANTITY_WORDS,
    NON_QUANTITY_WORDS_AFTER_NUMBER_WORD,
    AND_WORDS,
    CONTAINER_UNITS,
    CONTAINER_UNITS_BEFORE_OF,
    PREPOSITIONS
  ].some(wordSet => wordSet.has(word))
  if (
    thousandths <= QUANTITY_SCALE ||
    isExcluded ||
    MEASURE_UNITS.includes(word) ||
    findStandardUnit(word) !== undefined
  )
    return undefined
  return { name, thousandths, unit: '' }
}

/** A higher number behind a name is more likely a part of it: `farinha 55`, `protetor 50`. */
const MAX_TRAILING_COUNT = 24

/** `leite 2`; not `omega 3`, nor `iPhone 15`. */
function parseTrailingCount(text: string): NamedAmount | undefined {
  const [, name = '', number = ''] = /^(.+) ([1-9]\d?)$/.exec(text) ?? []
  if (
    name === '' ||
    Number(number) > MAX_TRAILING_COUNT ||
    /[\d:;=,/+*×()@]|\p{Ll}\p{Lu}/u.test(name) ||
    endsIncomplete(name)
  )
    return undefined
  const words = foldText(name).split(' ')
  if (words.some(word => NUMBERED_PRODUCT_WORDS.has(word)) || NON_QUANTITY_WORDS.has(words[words.length - 1] ?? ''))
    return undefined
  return { name, thousandths: Number(number) * QUANTITY_SCALE, unit: '' }
}

/** `3 leite`, `½ melancia`. */
function parseLeadingCount(text: string, placeholder: string): NamedAmount | undefined {
  const [, number = '', space, name = ''] = LEADING_COUNT.exec(text) ?? []
  const thousandths = parseThousandthsForUnit(number, '')
  if (thousandths === undefined) return undefined
  if (name === placeholder || /\D$/.test(number))
    return /^[\p{L}\p{Co}]/u.test(name) ? { name, thousandths, unit: '' } : undefined
  const isNumbered = /^0\d/.test(number) || isYear(number) || thousandths >= 1000 * QUANTITY_SCALE
  const [first = ''] = /^\p{L}[\p{L}\p{M}'’]+/u.exec(name) ?? []
  const word = foldText(first)
  const isMeasure = NON_QUANTITY_WORDS.has(word) || MEASURE_UNITS.includes(word) || findStandardUnit(word) !== undefined
  return space && !isNumbered && !isMeasure ? { name, thousandths, unit: '' } : undefined
}

/** What people put between a name and its amount. A dash and a comma have a space beside them: `coca-cola 1,5 L`. */
const SEPARATOR = String.raw` ?(?:[-=]>|[:：=|;→⇒➜➔➡…]|\.{2,40}|,(?= )) ?| [-–—•·/~>»] ?|[-–—] `
const SEPARATORS = new RegExp(SEPARATOR, 'g')
const OUTER_SEPARATORS = new RegExp(`^(?:${SEPARATOR})|(?:${SEPARATOR}|,)$`, 'g')

/** `1,29` behind a name and nothing else: hardly anybody buys so much of a thing without a unit. */
export const isPrice = (text: string): boolean => /^\d+[.,](?!00)\d\d$/.test(text)

/** No amount is written with more characters. */
const MAX_AMOUNT_LENGTH = 40

/** An amount and nothing else: `2 L`, `x3`, `meia dúzia`. */
export function parseBareAmount(text: string): Amount | undefined {
  const name = 'produto'
  if (text.length > MAX_AMOUNT_LENGTH) return undefined
  // `vitamina: A`.
  const spelledNumber = foldText(text) === 'a' ? undefined : NUMBER_WORDS[foldText(text)]
  if (typeof spelledNumber === 'number') return { thousandths: spelledNumber, unit: '' }
  const { thousandths, unit = '' } =
    [`${text} ${name}`, `${text} de ${name}`, `${name} ${text}`]
      .map(candidate => parseWithFirstMatch(PARSERS_WITHOUT_SEPARATOR, candidate, ''))
      .find(parsed => parsed?.name === name) ?? {}
  return thousandths === undefined ? undefined : { thousandths, unit }
}

/** `leite: 2 L`, `leite – 2`, `2 L | leite`. */
function parseSeparatedAmount(text: string): NamedAmount | undefined {
  const matches = Array.from(text.matchAll(SEPARATORS))
  if (matches.length === 0) return undefined
  const [first, last] = [matches[0], matches[matches.length - 1]].map(match => {
    const { 0: separator = '', index = 0 } = match ?? {}
    return { separator, before: text.slice(0, index).trim(), after: text.slice(index + separator.length).trim() }
  })
  // An address, and several things in one line.
  if (!first || !last || /:\/\/|[:=] ?\d.*[:=]/.test(text)) return undefined
  // `missa 10:30` and `lixa 40 - 60`.
  const isNumber = /\d$/.test(last.before) && /^\d/.test(last.after) && /^(?::| ?[-–—,] ?)$/.test(last.separator)
  // `maçãs +/- 1 kg`.
  const isIncomplete = last.before === '' || /[+/]$/.test(last.before)
  const trailing = isIncomplete || isNumber || isPrice(last.after) ? undefined : parseBareAmount(last.after)
  if (trailing) return { ...trailing, name: last.before }
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.separator)
  const leading = first.after === '' || isTime ? undefined : parseBareAmount(first.before)
  return leading && { ...leading, name: first.after }
}

/** Reads one way of writing an amount; the first reader that matches wins. `quoted` is the placeholder for a quoted name. */
type AmountParser = (text: string, placeholder: string) => NamedAmount | undefined
const LEADING_PARSERS: readonly AmountParser[] = [
  ...[parseBracketedAmount, parseLeadingMultiplier, parseQuarters, parseAmountInWords],
  ...[parseLeadingUnit, parseLeadingCount, parseCountInWords]
]
const TRAILING_PARSERS: readonly AmountParser[] = [parseTrailingMultiplier, parseTrailingUnit]
const ALL_PARSERS = [...LEADING_PARSERS, parseSeparatedAmount, ...TRAILING_PARSERS, parseTrailingCount]
/** The readers for one side of a mark. `withMark` is left out, as its recursion would take exponential time. */
const PARSERS_WITHOUT_SEPARATOR = [...LEADING_PARSERS, ...TRAILING_PARSERS]

/** A name and how much of it; undefined where the whole text is a name. `quoted` is its stand-in for a quoted name. */
export const parseNameAndAmount: AmountParser = (text, placeholder) =>
  parseWithFirstMatch(ALL_PARSERS, text, placeholder)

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

/** A text that begins with an amount for certain. */
export const startsWithAmount = (text: string): boolean =>
  [parseLeadingMultiplier, parseQuarters, parseAmountInWords, parseLeadingUnit].some(
    parser => parser(text) !== undefined
  )

/** What else a text may say, if that is what something is called: `19 Crimes`, `2 19 Crimes`, `19 Crimes x2`. */
export function findNumberedNameReadings(text: string): NamedAmount[] {
  const words = text.split(' ')
  const parts = [1, 2].flatMap(count => [
    { amount: words.slice(0, count), name: words.slice(count) },
    { amount: words.slice(-count), name: words.slice(0, -count) }
  ])
  const candidates = parts.map(({ amount, name }) => ({
    parsed: parseBareAmount(amount.join(' ')),
    name: name.join(' ')
  }))
  return [{ parsed: { thousandths: QUANTITY_SCALE, unit: '' }, name: text }, ...candidates].flatMap(
    ({ parsed, name }) =>
      parsed && (/^\d.*\p{L}/u.test(name) || (name === text && ENDS_WITH_NUMBER.test(name)))
        ? { ...parsed, name: name.replace(OUTER_SEPARATORS, '') }
        : []
  )
}

const ENDS_WITH_NUMBER = /^\D+ \d+$/

/**
 * What a text says where something is called so: `19 Crimes`, `Ronda 2`. It is two of the latter where `Ronda` is known, too.
 * @param type the name that was read of it
 * @param names those that are known, folded
 */
export const findKnownNameReading = (text: string, type: string, names: ReadonlySet<string>): NamedAmount | undefined =>
  findNumberedNameReadings(text).find(
    ({ name }) => names.has(foldText(name)) && !(ENDS_WITH_NUMBER.test(name) && names.has(foldText(type)))
  )
