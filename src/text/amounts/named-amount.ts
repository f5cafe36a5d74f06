import {
  inflectUnit,
  parseThousandthsWithUnitHint,
  QUANTITY_SCALE,
  toUnitComparisonKey
} from '../../model/amounts/quantity.ts'
import type { Amount, NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { getFirstWord, getLastWord, ITEM_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import {
  isMeasureText,
  looksLikePrice,
  mayHaveAmount,
  parseAmountOnlyText,
  parseAmountText,
  parseCertainAmount,
  parseCount,
  parseWithFirstMatch,
  SEPARATOR,
  trimSeparators
} from './amount.ts'
import { type AmountContext, findUnitAfterNumber, isYear } from './notations.ts'
import { getNumbersByWord, toDigits } from './number-words.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { mayBeTableware, parseRecipeMeasure } from './recipe-measures.ts'
import { hasRange } from './recipe-notation.ts'
import { isSizeUnit, MIN_PACK_SIZE, maskSizes, unmaskSizes } from './sizes.ts'
import {
  getAllUnitWords,
  getUnitsByShorthand,
  isContainer,
  isKitchenMeasure,
  isWeightOrVolume,
  parseUnit
} from './units.ts'

/** Splits a text into a name and an amount. After a name, a number may be a size, so each position has its conditions. */

const NUMBER = `(${QUANTITY_REGEX_SOURCE})`
const TRAILING_MULTIPLIER = new RegExp(`^(.+?) (?:([x×]) ?${NUMBER}|${NUMBER} ?[x×])$`, 'u')
const TRAILING_UNIT = new RegExp(String.raw`^(.+?) ${NUMBER} ?(\p{L}+\.?)$`, 'u')

const endsIncomplete = (name: string): boolean =>
  /[\d+×*/-]$|\dx$|\d (?:a|o|ou|or)$/i.test(name) || ITEM_WORDS.prepositions.has(getLastWord(name))

/**
 * Returns whether a name contains another item's count, as in `leite (2), pão (3)`, where the last count does not apply
 * to the whole line.
 */
const hasEarlierCount = (name: string): boolean => /(?:\((?:x ?)?\d{1,4}\)| [x×] ?\d{1,4}| \d{1,4} ?[x×]), /.test(name)

function parseTrailingMultiplier(text: string): NamedAmount | undefined {
  const [match = '', name = '', sign, after, before] = TRAILING_MULTIPLIER.exec(text) ?? []
  const thousandths = parseThousandthsWithUnitHint(after ?? before ?? '', '')
  if (thousandths === undefined || /[x×*/+-]$/.test(name)) return undefined
  const isSpaced = / [x×] /.test(match.slice(name.length))
  // `foto 10 x 15` and `Windows x64` are names.
  if (isSpaced ? /\d$/.test(name) : sign === 'x' && thousandths > 50 * QUANTITY_SCALE) return undefined
  return { name, thousandths, unit: '' }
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
const getUnitWordRegex = cacheRegex(
  () => `[\\d ]${toPattern([...getAllUnitWords(), ...getUnitsByShorthand().keys(), 'c', 'couple'])}\\b`
)

/** Parses a number with any unit, unless it is more likely a size: `33cl`, `6 tazas`, `12 rolos`, `80 bags`. */
function parseAnyUnit(text: string): Amount | undefined {
  if (!getUnitWordRegex().test(foldCaseAndAccents(text)) || /^\d+ ?[ct]$/i.test(text) || hasRange(text))
    return undefined
  const known = parseAmountText(text)
  const [, number = '', word = ''] = /^(\d+) (\p{L}{3,})$/u.exec(text) ?? []
  const unit = known?.unit ?? (getAllUnitWords().has(foldCaseAndAccents(word)) ? word : undefined)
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
    if (!getNumbersByWord().has(first) && !/^[\d¼-¾⅐-⅞]/.test(words[index] ?? '')) continue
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
function parseTrailingAmount(text: string, { isOwnFormat }: AmountContext): NamedAmount | undefined {
  // `leche 6 bricks de 1L`
  const [, counted = '', size] =
    (!isOwnFormat && /^(.+ \d+ \p{L}{3,}) ((?:de |of )?[\d.,]+ ?(?:k?g|[mc]?l|oz))$/iu.exec(text)) || []
  const packs = size && (parseTrailingUnit(counted) ?? parseTrailingPhrase(counted))
  if (packs) return { ...packs, name: `${packs.name} ${size}` }
  const parseOther = isOwnFormat || / \d+$/.test(text) ? parseTrailingCount : parseTrailingPhrase
  const parsed = parseTrailingMultiplier(text) ?? parseTrailingUnit(text) ?? parseOther(text)
  return parsed && !hasEarlierCount(parsed.name) ? parsed : undefined
}

const BRACKETED_AMOUNT = new RegExp(
  String.raw`^(.+?) ?[([](?:x ?)?(${QUANTITY_REGEX_SOURCE})(?: ?(\p{L}[^()[\]]*))?[)\]]$`,
  'u'
)

/** Parses an amount in trailing brackets: `arroz (2 pacotes)`. */
function parseBracketedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const [, name = '', number = '', word = ''] = BRACKETED_AMOUNT.exec(text) ?? []
  if (name === '') return undefined
  const unit = parseUnit(word) ?? (isMeasureText(`1 ${word}`) ? parseAmountText(`1 ${word}`)?.unit : undefined)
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

const SEPARATORS = new RegExp(SEPARATOR, 'g')

/** `socks: 39-42` is a size, and so is any range that neither a colon nor an `x` marks. */
const isSizeRange = (text: string, { thousandths, unit }: Amount, isMarked: boolean): boolean =>
  hasRange(text) &&
  !isMeasureText(text) &&
  (!isMarked || (unit === '' && thousandths > MAX_TRAILING_COUNT * QUANTITY_SCALE))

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
  const mayTrail = !isIncomplete && !isNumber && !looksLikePrice(last.after)
  const hasColon = /[:：=]/.test(last.separator)
  // In `yoghurt, 4 x 125 g`, all of it is a size.
  const trailing =
    mayTrail && (hasColon || parseAmountText(last.after)) && parseAmountText(last.after, context, last.before)
  // After a comma, a measure may be the next item: `plates, 6 cups`.
  const isItem = trailing && last.separator.includes(',') && mayBeTableware(trailing)
  if (trailing && !isItem && !isSizeRange(last.after, trailing, hasColon)) return trailing
  // `12: leite` may be a time.
  const isTime = /^\d+$/.test(first.before) && /^[:,]/.test(first.separator)
  const mayLead = first.after !== '' && !isTime && parseAmountOnlyText(first.before, context)
  return mayLead ? parseAmountText(first.before, context, first.after) : undefined
}

/** Matches a name, and an amount that an `x` or a word for “about” marks. */
const getMarkedAmountRegex = cacheRegex(
  () => String.raw`^(.*?\D) \(?((?:[x×~≈] ?|${toPattern(ITEM_WORDS.about)} ?)[\d¼-¾][^()]*|\d[^ ]* ?[x×](?: \D+)?)\)?$`
)

/** Parses `ice x4 bags`, `lemons 2-3x`, `cheese about 200 g` and `leite x6 sem lactose`. */
function parseMarkedAmount(text: string, context: AmountContext): NamedAmount | undefined {
  const [, start = '', phrase = ''] = (!context.isOwnFormat && getMarkedAmountRegex().exec(text)) || []
  const name = trimSeparators(start)
  // In `juice of 1 lemon (about 2 tbsp)`, the bracket restates an amount.
  const isRestated = text.endsWith(')') && mayHaveAmount(name)
  if (name === '' || isRestated || endsIncomplete(name) || hasEarlierCount(name)) return undefined
  const [, count = '', rest = ''] = /^([x×] ?\d+|\d+ ?[x×]) (.+)/.exec(phrase) ?? []
  const parsed = ITEM_WORDS.prepositions.has(getFirstWord(rest))
    ? parseAmountText(count, context, `${name} ${rest}`)
    : parseAmountText(phrase, context, name)
  return parsed && !isSizeRange(phrase, parsed, /[x×]/.test(phrase) || start !== name) ? parsed : undefined
}

const AFTER_NAME = [parseMarkedAmount, parseSeparatedAmount, parseTrailingAmount]

/** Parses an amount between a name and its bracket: `rice 2 kg (basmati)`. */
function parseAmountBeforeBracket(text: string, context: AmountContext): NamedAmount | undefined {
  const [, start = '', bracket] = (!context.isOwnFormat && /^(.+)( \([^()\d]+\))$/.exec(text)) || []
  const parsed = bracket ? parseWithFirstMatch(AFTER_NAME, start, context) : undefined
  return parsed && { ...parsed, name: parsed.name + bracket }
}

const PARSERS = [parseBracketedAmount, parseCertainAmount, parseCount, ...AFTER_NAME, parseAmountBeforeBracket]

/** Splits a text into an item name and an amount. Returns undefined if the whole text is a name. */
export function parseNameAndAmount(text: string, context: AmountContext = {}): NamedAmount | undefined {
  if (!mayHaveAmount(text)) return undefined
  const masked =
    context.isOwnFormat || (context.placeholder && text.includes(context.placeholder)) ? text : maskSizes(text)
  const parsed = parseWithFirstMatch(PARSERS, masked, context)
  return parsed && masked !== text ? { ...parsed, name: unmaskSizes(parsed.name) } : parsed
}
