import { foldText, stripInvisible } from '../../shared/text.ts'
import { parseBareAmount, parseNameAndAmount, startsWithAmount } from './amount.ts'
import { type KnownShops, splitItemAndShops } from './shops.ts'
import {
  AND_WORDS,
  DESCRIPTORS_AFTER_NUMBER_WORD,
  isItemDescription,
  NON_QUANTITY_WORDS,
  NUMBER_WORDS,
  PREPOSITIONS
} from './words.ts'

/** A decimal comma has digits on both sides; what stands in brackets is one thing. */
const ITEM_SEPARATOR = /[,;](?:\s+|(?=[^\s\d]))(?![^()]*\))/
const AND_SEPARATOR = new RegExp(` (?:${[...AND_WORDS].join('|')}) (?![^()]*\\))`, 'i')
const LEADING_AND = new RegExp(`^(?:${[...AND_WORDS].join('|')}) `, 'i')
const SHOP_MARKER = / @(?=[^\s@])/

const hasShop = (part: string): boolean => SHOP_MARKER.test(part)
const stripShops = (part: string): string => part.split(SHOP_MARKER, 1)[0] ?? ''
const hasLeadingCount = (part: string): boolean =>
  startsWithAmount(part) || (/^\d/.test(part) && parseNameAndAmount(part, '') !== undefined)

/** `sem sal`, `200 g`, `fatiado` and `meio gordo` say more of what stands before them; `meia dúzia de ovos` does not. */
function isItem(part: string): boolean {
  const itemText = stripShops(part)
  if (!/[\p{L}\p{Co}]/u.test(itemText) || parseBareAmount(itemText) !== undefined) return false
  if (startsWithAmount(itemText)) return true
  const words = foldText(parseNameAndAmount(itemText, '')?.name ?? itemText).split(' ')
  const [first = '', second = ''] = words
  // `half a melon`, but `meio gordo`; `a melon` and `o pão`, but `a gosto` and `o azul`.
  if ((NUMBER_WORDS[first] ?? 1000) < 1000 || first === 'a' || first === 'o')
    return (
      second !== '' &&
      !PREPOSITIONS.has(second) &&
      !AND_WORDS.has(second) &&
      !DESCRIPTORS_AFTER_NUMBER_WORD.has(second) &&
      !isItemDescription([second])
    )
  return !PREPOSITIONS.has(first) && !NON_QUANTITY_WORDS.has(first) && !isItemDescription(words)
}

/** Whether a part that follows a shop is a shop, too: a known one, or the same again. */
const isAnotherShop = (part: string, shops: readonly string[], knownShops: KnownShops): boolean =>
  shops.length > 0 && (knownShops.has(foldText(part)) || shops.some(shop => foldText(shop) === foldText(part)))

/** Appends a description to a part, in front of its shop. */
function appendDescription(part: string, description: string): string {
  const shopIndex = part.search(SHOP_MARKER)
  return shopIndex < 0
    ? `${part}, ${description}`
    : `${part.slice(0, shopIndex)}, ${description}${part.slice(shopIndex)}`
}

/** `pão e ovos` where that ends a line; elsewhere, and behind a shop that is not known, only before an amount. */
function splitAtAnd(part: string, isLast: boolean, knownShops: KnownShops): string[] {
  const halves = part.split(AND_SEPARATOR)
  const [first = '', second = ''] = halves
  if (halves.length !== 2 || !isItem(first)) return [part]
  if (second.startsWith('@')) return halves
  const shop = first.split(SHOP_MARKER)[1]
  const isCertain = hasLeadingCount(second) || hasShop(second) || (shop !== undefined && knownShops.has(foldText(shop)))
  return isItem(second) && (isCertain || (isLast && shop === undefined)) ? halves : [part]
}

/** `leite`, `2 pães`, `pão de forma` and `leite (o azul)`. */
const isShort = (part: string): boolean => {
  const itemText = stripShops(part)
  const { name } = parseNameAndAmount(itemText, '') ?? { name: itemText }
  const words = foldText(name.replace(/ ?\([^()]*\)/g, ''))
    .split(' ')
    .filter(word => !PREPOSITIONS.has(word) && NUMBER_WORDS[word] === undefined)
  return !/^\d/.test(name) && words.length <= 2
}

export interface LineParts {
  parts: string[]
  /** Whether the parts are certainly separate items. Otherwise the line is read as one. */
  isCertain: boolean
  /** All of it may be one thing, too. A shop among them is not that of all, but what follows it may be another: `pão @Lidl, Aldi`. */
  mayBeOne: boolean
}

/**
 * What a text names, divided by commas and by the word before the last, each with its own shops. What is no thing says more of
 * the one before it. None where a text does not begin with a thing.
 */
export function splitIntoItems(text: string, knownShops: KnownShops): LineParts {
  const segments = text
    .replace(/(\p{L}{3})\.$/u, '$1')
    .split(ITEM_SEPARATOR)
    .map(segment => segment.trim().replace(LEADING_AND, ''))
    .filter(segment => stripInvisible(segment) !== '')
  const pieces = segments.flatMap((segment, index) => splitAtAnd(segment, index === segments.length - 1, knownShops))
  const parts: string[] = []
  for (const part of pieces) {
    const previous = parts[parts.length - 1]
    const isShop = part.startsWith('@') && splitItemAndShops(part, '', knownShops).item === ''
    if (previous !== undefined && isShop) parts[parts.length - 1] = `${previous} ${part}`
    else if (previous !== undefined && isAnotherShop(part, previous.split(SHOP_MARKER).slice(1), knownShops))
      parts[parts.length - 1] = `${previous} @${part}`
    else if (!isShop && isItem(part)) parts.push(part)
    else if (previous !== undefined) parts[parts.length - 1] = appendDescription(previous, part)
    else return { parts: [], isCertain: false, mayBeOne: true }
  }
  const [first = '', second = ''] = parts
  const isPair = parts.length === 2
  // With a capital it may be a brand or a sort: `leite, Mimosa`.
  const areShort = segments.length > 1 && isShort(first) && isShort(second) && !/^\p{Lu}/u.test(second)
  return {
    parts,
    isCertain:
      parts.length > 2 || (isPair && (areShort || hasLeadingCount(second))) || (pieces.length > 1 && hasShop(first)),
    mayBeOne:
      !parts.slice(0, -1).some(hasShop) ||
      (isPair && segments.length === 2 && pieces.length === 2 && !hasLeadingCount(second))
  }
}
