import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH, stripInvisible } from '../../shared/text.ts'
import { parseAmountOnlyText, parseMeasureOnlyText, parseNameAndAmount, startsWithAmount } from './amount.ts'
import { areOnlyDescriptorWords, isDescription, isPreparation } from './descriptions.ts'
import { NUMBERS_BY_WORD, toDigits } from './number-words.ts'
import { containsPrice, stripPrice } from './prices.ts'
import { mayBeTableware } from './recipes.ts'
import { type KnownShopNameMap, splitLineIntoItemAndShops } from './shops.ts'
import { ALL_UNIT_WORDS, isKitchenMeasure, isMeasureUnit, isSpoonOrCup } from './units.ts'
import { AND_WORDS, ITEM_WORDS, PREPOSITIONS } from './words/index.ts'

/** Matches a comma or semicolon between items, but not a decimal comma or one inside brackets. */
const ITEM_SEPARATOR = /[,;](?:\s+|(?=[^\s\d]))(?![^()]*\))/
const AND_SEPARATOR = new RegExp(` (${[...AND_WORDS].join('|')}) (?![^()]*\\))`, 'i')
const LEADING_AND = new RegExp(`^(?:${[...AND_WORDS].join('|')}) `, 'i')
/** Matches the start of a list of examples or seasonings. */
const ENUMERATION = /\b(?:such as|e\.g\.|like|por exemplo|por ejemplo|como) |^\d.*(?:[ai]d[oa]s? co[mn]|ed with) /i
/** Matches a line that lists alternatives for one item: `2 oz spinach, kale, or chard`. */
const ALTERNATIVES = /^[\d¼-¾][^@]*, (?:or|ou) /i
/** Matches what follows an amount that belongs to the previous item: `1 tsp crushed finely`, `2 to 3 pounds each`. */
const NO_PRODUCT = /^(?:\w+ed \w+ly|(?:(?:pounds?|lbs?|ounces?|oz) ?)?(?:$|\(|each|total$))/
const JUICE_OF_CITRUS = /^(?:lim[aoe]|lemon)\w*, (?:o |el )?(?:sumo|suco|zumo|jugo|juice)$/i
const SHOP_MARKER = / @(?=[^\s@])/

const hasShop = (part: string): boolean => SHOP_MARKER.test(part)
const stripPriceAndShops = (part: string): string => stripPrice(part).split(SHOP_MARKER, 1)[0] ?? ''
const hasLeadingCount = (part: string): boolean =>
  startsWithAmount(part) || (/^\d/.test(toDigits(part)) && parseNameAndAmount(part, '') !== undefined)

/**
 * Returns whether a part names an item. `sem sal`, `200 g`, `fatiado` and `meio gordo` describe the preceding item;
 * `meia dúzia de ovos` is an item.
 */
function isItem(part: string): boolean {
  const itemText = stripPriceAndShops(part)
  if (!/[\p{L}\p{Co}]/u.test(itemText) || parseAmountOnlyText(itemText) !== undefined) return false
  if (isDescription(foldCaseAndAccents(itemText))) return false
  const words = foldCaseAndAccents(parseNameAndAmount(itemText, '')?.name ?? itemText).split(' ')
  if (startsWithAmount(itemText)) return !NO_PRODUCT.test(words.join(' '))
  const [first = '', second = ''] = /^a /i.test(itemText) ? foldCaseAndAccents(itemText).split(' ') : words
  // `half a melon`, `a melon` and `o pão` are items; `meio gordo`, `a gosto` and `o azul` are descriptions.
  if (NUMBERS_BY_WORD.get(first) === 0.5 || first === 'a' || first === 'o')
    return (
      second !== '' &&
      !PREPOSITIONS.has(second) &&
      !AND_WORDS.has(second) &&
      !ITEM_WORDS.afterHalf.has(second) &&
      !areOnlyDescriptorWords(first === 'a' && words[0] !== 'a' ? words : [second])
    )
  return !ITEM_WORDS.afterNumber.has(first) && !isDescription(words.join(' '))
}

/** Returns whether a part that follows a shop is also a shop: a known one, or a repeat of an earlier one. */
const isAnotherShop = (part: string, shops: readonly string[], knownShops: KnownShopNameMap): boolean =>
  shops.length > 0 &&
  (knownShops.has(foldCaseAndAccents(part)) ||
    shops.some(shop => foldCaseAndAccents(shop) === foldCaseAndAccents(part)))

/** Appends a description to a part, in front of its shop. */
function appendDescription(part: string, description: string): string {
  const shopIndex = part.search(SHOP_MARKER)
  return shopIndex < 0
    ? `${part}, ${description}`
    : `${part.slice(0, shopIndex)}, ${description}${part.slice(shopIndex)}`
}

/** Splits a text at each "and" that is not inside an amount: `vinte e um`, `quilo e meio`, `1 cup and 2 tbsp water`. */
function splitAtEachAnd(text: string): string[] {
  const [first = '', ...rest] = text.split(AND_SEPARATOR)
  const pieces = [first]
  for (let index = 0; index < rest.length; index += 2) {
    const [before = '', and, after = ''] = [pieces.pop(), rest[index], rest[index + 1]]
    const last = foldCaseAndAccents(before.slice(before.lastIndexOf(' ') + 1))
    const joined = `${before} ${and} ${after}`
    const isInAmount =
      /^\d[\d.]*(?:$| (?!(?:e|y|and) ))/i.test(NUMBERS_BY_WORD.has(last) ? toDigits(`${last} ${and} ${after}`) : '') ||
      (ALL_UNIT_WORDS.has(last) && /^0\.5\b/.test(toDigits(after)) && !startsWithAmount(after)) ||
      (parseMeasureOnlyText(before) !== undefined && startsWithAmount(joined))
    pieces.push(...(isInAmount ? [joined] : [before, after]))
  }
  return pieces
}

/**
 * Splits a part such as `pão e ovos` at the end of a line. Elsewhere, or after an unknown shop, it splits only if the
 * second half starts with an amount or has a shop, or the first half has a known shop.
 */
function splitAtAnd(part: string, isLast: boolean, knownShops: KnownShopNameMap): string[] {
  const halves = splitAtEachAnd(part)
  const [first = '', second = ''] = halves
  if (halves.length < 2 || !isItem(first) || isDescription(foldCaseAndAccents(part))) return [part]
  if (halves.length > 2) return halves.slice(1).every(half => hasLeadingCount(half) && isItem(half)) ? halves : [part]
  if (second.startsWith('@')) return halves
  const shop = first.split(SHOP_MARKER)[1]
  const isCertain =
    hasLeadingCount(second) ||
    hasShop(second) ||
    halves.every(containsPrice) ||
    (shop !== undefined && knownShops.has(foldCaseAndAccents(shop)))
  return isItem(second) && (isCertain || (isLast && shop === undefined)) ? halves : [part]
}

/**
 * Returns whether a part has a name of at most two significant words: `leite`, `2 pães`, `pão de forma`, `leite (o
 * azul)`.
 */
const isShort = (part: string): boolean => {
  const itemText = stripPriceAndShops(part)
  const { name } = parseNameAndAmount(itemText, '') ?? { name: itemText }
  const words = foldCaseAndAccents(name.replace(/ ?\([^()]*\)/g, ''))
    .split(' ')
    .filter(word => !PREPOSITIONS.has(word) && !NUMBERS_BY_WORD.has(word))
  return !/^\d/.test(name) && words.length <= 2
}

/**
 * Returns whether a part that could be an item completes the one before it: `1 pound boneless, skinless thighs`, `sal,
 * uma pitada`, `1 limão, sumo`.
 */
function completes(previous: string | undefined, part: string): boolean {
  if (previous === undefined) return false
  const amount = parseNameAndAmount(previous, '')
  if (amount && isPreparation(foldCaseAndAccents(part), true, isKitchenMeasure(amount.unit))) return true
  const name = foldCaseAndAccents(amount?.name ?? '')
  const measure = name === '' ? parseMeasureOnlyText(part) : undefined
  return measure
    ? !mayBeTableware(measure)
    : name
        .split(/,? /)
        .every(
          (word, index) => areOnlyDescriptorWords([word]) || (index === 0 && name !== word && isMeasureUnit(word))
        ) || JUICE_OF_CITRUS.test(`${name}, ${part}`)
}

/**
 * Returns whether a part may still belong to a recipe's ingredient before it, whose remarks can contain any word: `1 cup
 * herbs, such as dill, parsley`.
 */
function mayContinue(previous: string, part: string, line: string): boolean {
  if (hasLeadingCount(part) || hasShop(previous) || containsPrice(previous)) return false
  const amount = hasLeadingCount(previous) ? parseNameAndAmount(previous, '') : undefined
  return (
    ENUMERATION.test(previous) ||
    ALTERNATIVES.test(line) ||
    (amount !== undefined && (isSpoonOrCup(amount.unit) || (ITEM_SEPARATOR.test(previous) && !isShort(part))))
  )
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

const NOT_SPLIT: MultiItemLineSplit = { parts: [], isCertain: false, mayBeOne: true }

/**
 * Splits a text into items at commas and a final "and", each with its own shops. A part that is not an item describes
 * the previous one. Returns no parts if the text has no separator, or does not start with an item.
 */
export function splitLineIntoItems(text: string, knownShops: KnownShopNameMap): MultiItemLineSplit {
  const segments = text
    .replace(/(\p{L}{3})\.$/u, '$1')
    .split(ITEM_SEPARATOR)
    .map(segment => segment.trim().replace(LEADING_AND, ''))
    .filter(segment => stripInvisible(segment) !== '')
  const pieces = segments.flatMap((segment, index) => splitAtAnd(segment, index === segments.length - 1, knownShops))
  if (pieces.length < 2) return NOT_SPLIT
  const parts: string[] = []
  let isAnyUncertain = false
  for (const part of pieces) {
    const previous = parts[parts.length - 1]
    const isShop = part.startsWith('@') && splitLineIntoItemAndShops(part, '', knownShops).item === ''
    if (previous !== undefined && isShop) parts[parts.length - 1] = `${previous} ${part}`
    else if (previous !== undefined && isAnotherShop(part, previous.split(SHOP_MARKER).slice(1), knownShops))
      parts[parts.length - 1] = `${previous} @${part}`
    else if (!isShop && isItem(part) && !completes(previous, part)) {
      isAnyUncertain ||= previous !== undefined && mayContinue(previous, part, text)
      parts.push(part)
    } else if (previous !== undefined) parts[parts.length - 1] = appendDescription(previous, part)
    else return NOT_SPLIT
  }
  const [first = '', second = ''] = parts
  const isPair = parts.length === 2
  // A capitalised second part may be a brand or variety: `leite, Mimosa`.
  const areShort = segments.length > 1 && isShort(first) && isShort(second) && !/^\p{Lu}/u.test(second)
  const areSeveral = parts.length > 2 || (isPair && (areShort || hasLeadingCount(second) || parts.every(containsPrice)))
  const isProse = text.length > MAX_TEXT_FIELD_LENGTH && parts.filter(isClause).length * 3 >= parts.length
  return {
    parts,
    isCertain: (areSeveral && !isAnyUncertain && !isProse) || hasShop(first),
    mayBeOne:
      !parts.slice(0, -1).some(hasShop) ||
      (isPair && segments.length === 2 && pieces.length === 2 && !hasLeadingCount(second))
  }
}
