import { fold, withoutUnseen } from '../../shared/text.ts'
import { beginsWithAmount, readAlone, readAmount } from './amount.ts'
import { divide, type KnownShops } from './shops.ts'
import { andWords, isQuality, notCounted, numberWords, prepositions, qualitiesAfter } from './words.ts'

/** A decimal comma has digits on both sides; what stands in brackets is one thing. */
const comma = /[,;](?:\s+|(?=[^\s\d]))(?![^()]*\))/
const and = new RegExp(` (?:${[...andWords].join('|')}) (?![^()]*\\))`, 'i')
const andBefore = new RegExp(`^(?:${[...andWords].join('|')}) `, 'i')
const shopSign = / @(?=[^\s@])/

const hasShop = (part: string): boolean => shopSign.test(part)
const withoutShops = (part: string): string => part.split(shopSign, 1)[0] ?? ''
const countsFirst = (part: string): boolean =>
  beginsWithAmount(part) || (/^\d/.test(part) && readAmount(part, '') !== undefined)

/** `sem sal`, `200 g`, `fatiado` and `meio gordo` say more of what stands before them; `meia dúzia de ovos` does not. */
function isThing(part: string): boolean {
  const thing = withoutShops(part)
  if (!/[\p{L}\p{Co}]/u.test(thing) || readAlone(thing) !== undefined) return false
  if (beginsWithAmount(thing)) return true
  const words = fold(readAmount(thing, '')?.name ?? thing).split(' ')
  const [first = '', second = ''] = words
  // `half a melon`, but `meio gordo`; `a melon` and `o pão`, but `a gosto` and `o azul`.
  if ((numberWords[first] ?? 1000) < 1000 || first === 'a' || first === 'o')
    return (
      second !== '' &&
      !prepositions.has(second) &&
      !andWords.has(second) &&
      !qualitiesAfter.has(second) &&
      !isQuality([second])
    )
  return !prepositions.has(first) && !notCounted.has(first) && !isQuality(words)
}

/** Whether a part that follows a shop is a shop, too: a known one, or the same again. */
const isOther = (part: string, shops: readonly string[], known: KnownShops): boolean =>
  shops.length > 0 && (known.has(fold(part)) || shops.some(shop => fold(shop) === fold(part)))

/** Appends a description to a part, in front of its shop. */
function withMore(part: string, more: string): string {
  const at = part.search(shopSign)
  return at < 0 ? `${part}, ${more}` : `${part.slice(0, at)}, ${more}${part.slice(at)}`
}

/** `pão e ovos` where that ends a line; elsewhere, and behind a shop that is not known, only before an amount. */
function dividedByAnd(part: string, isLast: boolean, known: KnownShops): string[] {
  const ends = part.split(and)
  const [first = '', second = ''] = ends
  if (ends.length !== 2 || !isThing(first)) return [part]
  if (second.startsWith('@')) return ends
  const shop = first.split(shopSign)[1]
  const isCertain = countsFirst(second) || hasShop(second) || (shop !== undefined && known.has(fold(shop)))
  return isThing(second) && (isCertain || (isLast && shop === undefined)) ? ends : [part]
}

/** `leite`, `2 pães`, `pão de forma` and `leite (o azul)`. */
const isShort = (part: string): boolean => {
  const thing = withoutShops(part)
  const { name } = readAmount(thing, '') ?? { name: thing }
  const words = fold(name.replace(/ ?\([^()]*\)/g, ''))
    .split(' ')
    .filter(word => !prepositions.has(word) && numberWords[word] === undefined)
  return !/^\d/.test(name) && words.length <= 2
}

export interface Parts {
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
export function partsOf(text: string, known: KnownShops): Parts {
  const places = text
    .replace(/(\p{L}{3})\.$/u, '$1')
    .split(comma)
    .map(place => place.trim().replace(andBefore, ''))
    .filter(place => withoutUnseen(place) !== '')
  const divided = places.flatMap((place, index) => dividedByAnd(place, index === places.length - 1, known))
  const parts: string[] = []
  for (const part of divided) {
    const before = parts[parts.length - 1]
    const isShop = part.startsWith('@') && divide(part, '', known).item === ''
    if (before !== undefined && isShop) parts[parts.length - 1] = `${before} ${part}`
    else if (before !== undefined && isOther(part, before.split(shopSign).slice(1), known))
      parts[parts.length - 1] = `${before} @${part}`
    else if (!isShop && isThing(part)) parts.push(part)
    else if (before !== undefined) parts[parts.length - 1] = withMore(before, part)
    else return { parts: [], isCertain: false, mayBeOne: true }
  }
  const [first = '', second = ''] = parts
  const isPair = parts.length === 2
  // With a capital it may be a brand or a sort: `leite, Mimosa`.
  const areShort = places.length > 1 && isShort(first) && isShort(second) && !/^\p{Lu}/u.test(second)
  return {
    parts,
    isCertain:
      parts.length > 2 || (isPair && (areShort || countsFirst(second))) || (divided.length > 1 && hasShop(first)),
    mayBeOne:
      !parts.slice(0, -1).some(hasShop) ||
      (isPair && places.length === 2 && divided.length === 2 && !countsFirst(second))
  }
}
