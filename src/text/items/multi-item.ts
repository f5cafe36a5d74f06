import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH, stripInvisible } from '../../shared/text.ts'
import { isMeasureText, parseAmountOnlyText, parseAmountText, startsWithAmount } from '../amounts/amount.ts'
import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { getNumbersByWord, toDigits } from '../amounts/number-words.ts'
import { mayBeTableware } from '../amounts/recipe-measures.ts'
import { getAllUnitWords, isKitchenMeasure, isMeasureUnit, isSpoonOrCup } from '../amounts/units.ts'
import { containsPrice, stripPrice } from '../prices/prices.ts'
import { areOnlyDescriptorWords, isDescription, isEveryWordDescriptor, isPreparation } from '../words/descriptions.ts'
import { getLastWord, hasCapitalisedNouns, ITEM_WORDS, UNIT_WORDS } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import type { LineParseOptions } from './line-options.ts'
import { SHOP_MARKER, splitOffShops } from './shops.ts'

/** Matches a comma or semicolon between items, but not a decimal comma or one inside brackets. */
const ITEM_SEPARATOR = /[,;](?:\s+|(?=[^\s\d]))(?![^()]*\))/
const getAndSeparatorRegex = cacheRegex(() => ` (${[...ITEM_WORDS.and].join('|')}) (?![^()]*\\))`, 'i')
const getLeadingAndRegex = cacheRegex(() => `^(?:${[...ITEM_WORDS.and].join('|')}) `, 'i')
/** Matches the start of a list of examples or seasonings. */
const ENUMERATION = /\b(?:such as|e\.g\.|like|por exemplo|por ejemplo|como) |^\d.*(?:[ai]d[oa]s? co[mn]|ed with) /i
/** Matches a line that lists alternatives for one item: `2 oz spinach, kale, or chard`. */
const ALTERNATIVES = /^[\d¼-¾][^@]*, (?:or|ou) /i
/** Matches what follows an amount that belongs to the previous item: `1 tsp crushed finely`, `2 to 3 pounds each`. */
const NO_PRODUCT = /^(?:\w+ed \w+ly|(?:(?:pounds?|lbs?|ounces?|oz) ?)?(?:$|\(|each|total$))/
const JUICE_OF_CITRUS = /^(?:lim[aoe]|lemon)\w*, (?:o |el )?(?:sumo|suco|zumo|jugo|juice)$/i

const hasShop = (part: string): boolean => SHOP_MARKER.test(part)
const toItemText = (part: string, currency: string): string => stripPrice(part, currency).split(SHOP_MARKER)[0] ?? ''
const hasLeadingCount = (part: string): boolean =>
  startsWithAmount(part) || (/^\d/.test(toDigits(part)) && parseNameAndAmount(part) !== undefined)

/**
 * Returns whether a part names an item. `sem sal`, `200 g`, `fatiado` and `meio gordo` describe the preceding item;
 * `meia dúzia de ovos` is an item.
 */
function isItem(part: string, currency: string): boolean {
  const itemText = toItemText(part, currency)
  if (!/[\p{L}\p{Co}]/u.test(itemText) || isDescription(foldCaseAndAccents(itemText))) return false
  if (parseAmountOnlyText(itemText)) return false
  const words = foldCaseAndAccents(parseNameAndAmount(itemText)?.name ?? itemText).split(' ')
  if (startsWithAmount(itemText)) return !NO_PRODUCT.test(words.join(' '))
  const [first = '', second = ''] = /^a /i.test(itemText) ? foldCaseAndAccents(itemText).split(' ') : words
  // `half a melon`, `a melon` and `o pão` are items; `meio gordo`, `a gosto` and `o azul` are descriptions.
  const hasArticle = getNumbersByWord().get(first) === 0.5 || first === 'a' || first === 'o'
  if (!hasArticle) return !ITEM_WORDS.afterNumber.has(first) && !isDescription(words.join(' '))
  if (second === '' || [ITEM_WORDS.prepositions, ITEM_WORDS.and, ITEM_WORDS.afterHalf].some(list => list.has(second)))
    return false
  return !areOnlyDescriptorWords(first === 'a' && words[0] !== 'a' ? words : [second])
}

/** Returns a part with the next one as its shop, if that is marked as one, or follows a shop and is known or repeated. */
function appendShop(previous: string, part: string, { knownShops }: LineParseOptions): string | undefined {
  if (part.startsWith('@') && splitOffShops(part, '', knownShops).item === '') return `${previous} ${part}`
  const shops = previous.split(SHOP_MARKER).slice(1).map(foldCaseAndAccents)
  const key = foldCaseAndAccents(part)
  return shops.length > 0 && (knownShops?.has(key) || shops.includes(key)) ? `${previous} @${part}` : undefined
}

/** Appends a description to a part, in front of its shop. */
const appendDescription = (part: string, description: string): string =>
  part.replace(/ @(?=[^\s@])|$/, marker => `, ${description}${marker}`)

/** Splits a text at each "and" that is not inside an amount: `vinte e um`, `quilo e meio`, `1 cup and 2 tbsp water`. */
function splitAtEachAnd(text: string): string[] {
  const [first = '', ...rest] = text.split(getAndSeparatorRegex())
  const pieces = [first]
  for (let index = 0; index < rest.length; index += 2) {
    const [before = '', and, after = ''] = [pieces.pop(), rest[index], rest[index + 1]]
    const last = getLastWord(before)
    const joined = `${before} ${and} ${after}`
    const [number = '', next = ''] = getNumbersByWord().has(last) ? toDigits(`${last} ${and} ${after}`).split(' ') : []
    const isInAmount =
      (/^\d[\d.]*$/.test(number) && !ITEM_WORDS.and.has(next.toLowerCase())) ||
      (getAllUnitWords().has(last) && /^0\.5\b/.test(toDigits(after)) && !startsWithAmount(after)) ||
      (isMeasureText(before) && startsWithAmount(joined))
    pieces.push(...(isInAmount ? [joined] : [before, after]))
  }
  return pieces
}

/**
 * Splits a part such as `pão e ovos` at the end of a line. Elsewhere, or after an unknown shop, it splits only if the
 * second half starts with an amount or has a shop, or the first half has a known shop.
 */
function splitAtAnd(part: string, isLast: boolean, options: LineParseOptions): string[] {
  const { knownShops, expectedCurrency: currency = '' } = options
  const halves = splitAtEachAnd(part)
  const [first = '', second = ''] = halves
  if (halves.length < 2 || !isItem(first, currency) || isDescription(foldCaseAndAccents(part))) return [part]
  if (halves.length > 2)
    return halves.slice(1).every(half => hasLeadingCount(half) && isItem(half, currency)) ? halves : [part]
  if (second.startsWith('@')) return halves
  const shop = first.split(SHOP_MARKER)[1]
  const isCertain =
    hasLeadingCount(second) ||
    hasShop(second) ||
    halves.every(part => containsPrice(part, currency)) ||
    (shop !== undefined && knownShops?.has(foldCaseAndAccents(shop)))
  return isItem(second, currency) && (isCertain || (isLast && shop === undefined)) ? halves : [part]
}

/**
 * Returns whether a part has a name of at most two significant words: `leite`, `2 pães`, `pão de forma`, `leite (o
 * azul)`.
 */
const isShort = (part: string, currency: string): boolean => {
  const itemText = toItemText(part, currency)
  const { name } = parseNameAndAmount(itemText) ?? { name: itemText }
  const words = foldCaseAndAccents(name.replace(/ ?\([^()]*\)/g, ''))
    .split(' ')
    .filter(word => !ITEM_WORDS.prepositions.has(word) && !getNumbersByWord().has(word))
  return !/^\d/.test(name) && words.length <= 2
}

/**
 * Returns whether a part that could be an item completes the one before it: `1 pound boneless, skinless thighs`, `sal,
 * uma pitada`, `1 limão, sumo`, `2 EL, gehäuft Mehl`.
 */
function completes(previous: string, part: string): boolean {
  if (UNIT_WORDS.sizes.has(part.split(' ')[0] ?? '') && isMeasureText(previous)) return true
  const amount = parseNameAndAmount(previous)
  if (amount && isPreparation(foldCaseAndAccents(part), true, isKitchenMeasure(amount.unit))) return true
  const name = foldCaseAndAccents(amount?.name ?? '')
  const measure = name === '' && isMeasureText(part) && parseAmountText(part)
  if (measure) return !mayBeTableware(measure)
  const words = name.split(/,? /)
  const described = words.length > 1 && isMeasureUnit(words[0] ?? '') ? words.slice(1).join(' ') : name
  return isEveryWordDescriptor(described) || JUICE_OF_CITRUS.test(`${name}, ${part}`)
}

/**
 * Returns whether a part may still belong to a recipe's ingredient before it, whose remarks can contain any word: `1 cup
 * herbs, such as dill, parsley`.
 */
function mayContinue(previous: string, part: string, line: string, currency: string): boolean {
  if (hasLeadingCount(part) || hasShop(previous) || containsPrice(previous, currency)) return false
  if (ENUMERATION.test(previous) || ALTERNATIVES.test(line)) return true
  const amount = hasLeadingCount(previous) && parseNameAndAmount(previous)
  return !!amount && (isSpoonOrCup(amount.unit) || (ITEM_SEPARATOR.test(previous) && !isShort(part, currency)))
}

/** Returns whether a part has more words than a name usually has. */
const isClause = (part: string): boolean => part.split(' ').length > (hasLeadingCount(part) ? 10 : 6)

export interface MultiItemLineSplit {
  parts: string[]
  /** Set if the parts are certainly separate items. Otherwise the line is parsed as one item. */
  isCertain: boolean
  /**
   * Set if the whole line could also be one item. A shop in the middle rules that out, unless the rest could be another
   * shop: `pão @Lidl, Aldi`.
   */
  mayBeOne: boolean
}

/**
 * Splits a text into items at commas and a final "and", each with its own shops. A part that is not an item describes
 * the previous one. Returns undefined if the text has no separator, or does not start with an item.
 */
export function splitLineIntoItems(text: string, options: LineParseOptions): MultiItemLineSplit | undefined {
  const currency = options.expectedCurrency ?? ''
  const segments = text
    .replace(/(\p{L}{3})\.$/u, '$1')
    .split(ITEM_SEPARATOR)
    .map(segment => segment.trim().replace(getLeadingAndRegex(), ''))
    .filter(segment => stripInvisible(segment) !== '')
  const pieces = segments.flatMap((segment, index) => splitAtAnd(segment, index === segments.length - 1, options))
  const [start = '', ...others] = pieces
  if (others.length === 0 || appendShop('', start, options) || !isItem(start, currency)) return undefined
  const parts = [start]
  let isAnyUncertain = false
  for (const part of others) {
    const previous = parts.pop() ?? ''
    const withShop = appendShop(previous, part, options)
    if (!withShop && isItem(part, currency) && !completes(previous, part)) {
      isAnyUncertain ||= mayContinue(previous, part, text, currency)
      parts.push(previous, part)
    } else parts.push(withShop ?? appendDescription(previous, part))
  }
  const [first = '', second = ''] = parts
  const isPair = parts.length === 2
  // A capitalised second part may be a brand or variety: `leite, Mimosa`.
  const mayBeBrand = /^\p{Lu}/u.test(second) && !(hasCapitalisedNouns() && /^\P{L}*\p{Lu}/u.test(first))
  const areShort = segments.length > 1 && isShort(first, currency) && isShort(second, currency) && !mayBeBrand
  const areSeveral =
    parts.length > 2 ||
    (isPair && (areShort || hasLeadingCount(second) || parts.every(part => containsPrice(part, currency))))
  const isProse = text.length > MAX_TEXT_FIELD_LENGTH && parts.filter(isClause).length * 3 >= parts.length
  const mayBeShop = isPair && segments.length === 2 && pieces.length === 2 && !hasLeadingCount(second)
  const isCertain = (areSeveral && !isAnyUncertain && !isProse) || hasShop(first)
  return { parts, isCertain, mayBeOne: mayBeShop || !parts.slice(0, -1).some(hasShop) }
}
