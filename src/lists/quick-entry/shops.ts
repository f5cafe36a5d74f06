import { fold, isVisible, MAX_TEXT } from '../../shared/text.ts'
import { NUMBER } from '../items/quantity.ts'
import { joinShops, splitShops } from '../shops/shop-names.ts'
import { beginsWithAmount, readAlone, readAmount } from './amount.ts'
import { box, unmarked, withoutEmphasis } from './marks.ts'
import { andWords } from './words.ts'

/** Where a text names shops: in a line, and above lines. */

const amountAfterShop = new RegExp(String.raw`^(.+?) ((?:${NUMBER}) ?(?:[xX×]|\p{L}+\.?)|[x×] ?(?:${NUMBER}))$`, 'u')
const shopWithColon = /^([^:]*[^:\s])\s*:\s*(\S.*)$/

/** Folded names of shops that are known, each with its name as it is written. */
export type KnownShops = ReadonlyMap<string, string>

const placeWords = new Set('no na nos nas do da dos das em en del from at in'.split(' '))
/** A line that may name a shop without an at sign, or more behind one. */
export const mayNameShop = new RegExp(
  String.raw`\s(?:${[...placeWords].join('|')})\s|:|\(|@[^@\n]*(?:[,;]|\s(?:${[...andWords].join('|')})\s)`,
  'i'
)

/** `pão no Lidl`, `Lidl: pão`, `pão (Lidl)` as `pão @Lidl`, if the shop is known. */
export function withSign(text: string, known: KnownShops): string {
  const spaced = text.replace(/(\S) @ (?=\p{L})/gu, '$1 @')
  if (known.size === 0 || /(?:^| )@\S/.test(spaced)) return spaced
  const shopIn = (name: string) => (name.length > MAX_TEXT ? undefined : known.get(fold(name)))
  const [, first = '', rest = ''] = /^([^:]+): ?([^:\s].*)$/.exec(text) ?? []
  const [, item = '', last = ''] = /^(.*\S) ?\(([^()]+)\)$/.exec(text) ?? []
  const [shopBefore, shopAfter] = [shopIn(first), shopIn(last)]
  if (shopBefore) return `@${shopBefore}: ${rest}`
  if (shopAfter) return `${item} @${shopAfter}`
  const words = text.split(' ')
  for (const [index, word] of words.entries()) {
    if (index === 0 || !placeWords.has(word.toLowerCase())) continue
    const named = words.slice(/^(?:el|la)$/i.test(words[index + 1] ?? '') ? index + 2 : index + 1).join(' ')
    if (named.length > MAX_TEXT) continue
    const [, name = named, amount = ''] = shopIn(named) ? [] : (amountAfterShop.exec(named) ?? [])
    const shop = shopIn(name)
    if (shop) return [...words.slice(0, index), `@${shop}`, amount].join(' ').trim()
  }
  return spaced
}

/** Where a line that begins with a shop has its item, if that is certain: after a colon, a shop that is known, or at an amount or a box to tick. */
function afterShop(text: string, known: KnownShops): { shop: string; item: string } | undefined {
  const [, named, rest = ''] = shopWithColon.exec(text) ?? []
  // `@Lidl leite: 2 L` has its colon before the amount.
  if (named !== undefined && !readAlone(rest)) return { shop: named, item: rest }
  if (known.has(fold(text))) return undefined
  const words = text.split(' ')
  const parts = words.slice(1).map((_, index) => ({
    shop: words.slice(0, index + 1).join(' '),
    item: words.slice(index + 1).join(' ')
  }))
  return (
    parts.reverse().find(({ shop }) => known.has(fold(shop))) ??
    // `@Mercado alface, 2 kg peras`: nobody knows where the shop ends.
    parts.reverse().find(({ shop, item }) => !shop.includes(',') && (box.test(item) || beginsWithAmount(item)))
  )
}

/** The shops that a line begins with, for all that it names: `@Lidl: leite, pão e ovos`. */
export function shopsOfAll(text: string, known: KnownShops): { shops: string[]; rest: string } {
  const first = text.startsWith('@') ? afterShop(text.slice(1), known) : undefined
  return first
    ? { shops: first.shop.split(/ @(?=[^\s@])/).flatMap(splitShops), rest: first.item }
    : { shops: [], rest: text }
}

/** A line's item and its shops, which may come first, or have an amount after them (`pão @Lidl 2 kg`). */
export function divide(text: string, stand: string, known: KnownShops): { item: string; shops: string[] } {
  if (!text.includes('@')) return { item: text.trim(), shops: [] }
  const [before = '', ...shops] = ` ${text}`.split(/ @(?=[^\s@])/)
  const item = before.trim()
  const last = shops[shops.length - 1]
  if (last === undefined) return { item, shops }
  const others = shops.slice(0, -1)
  if (item === '') {
    const first = afterShop(last, known)
    return first ? { item: first.item, shops: [...others, first.shop] } : { item, shops }
  }
  const [, shop = '', amount = ''] = amountAfterShop.exec(last) ?? []
  if (shop === '' || readAmount(item, stand)) return { item, shops }
  const whole = [`${amount} ${item}`, `${item} ${amount}`].find(text => readAmount(text, stand)?.name === item)
  return whole === undefined ? { item, shops } : { item: whole, shops: [...others, shop] }
}

export interface Heading {
  /** As it was written. */
  text: string
  /** The shop of the lines below; empty: of none. */
  shop: string
  /** Where another of a higher number follows at once, it is a heading of headings. */
  level: number
}

const hashed = /^(#{1,6})\s+(?:\*\*([^*]+)\*\*|(.+))$/
/** `--- Lidl ---`; two stars are bold. */
const betweenStrokes = /^([-=*_~–—]{3,}|[-=]{2}) ?([^-=*_~–—"]+)\1$/
/** What lists are called in messages, folded: no shop. */
const titles = new Set(
  (
    'lista|a lista|lista de compras|lista das compras|lista da compra|compras|as compras|comprar|a comprar|para comprar|falta|faltam|ingredientes|' +
    'list|the list|shopping list|shopping|grocery list|groceries|to buy|we need|ingredients|' +
    'la lista|lista de la compra|lista del super|la compra|compra|por comprar|faltan'
  ).split('|')
)
/** `Lista do Lidl`, `Compras para sábado`. */
const longTitle = /^(?:lista|compras?) (?:d[aeo]s?|del|para|n[ao]) |^(?:shopping|grocery) list /

/**
 * `# Lidl`, `Lidl:`, `@Lidl @Aldi:`: a line that names what the lines below have in common. Above all others, what a list is
 * called needs no colon.
 */
export function headingOf(content: string, isAboveAll = false): Heading | undefined {
  const [, marks, bold, label = bold] = hashed.exec(content) ?? []
  if (marks !== undefined && label !== undefined) return { text: label, shop: label, level: marks.length }
  const between = betweenStrokes.exec(content)?.[2]?.trim()
  if (between && isVisible(between)) return { text: between, shop: between, level: 7 }
  const { text, done } = unmarked(content)
  const plain = withoutEmphasis(text)
  const hasColon = /[:：]$/.test(plain)
  if (!hasColon && !isAboveAll) return undefined
  const words = fold(plain.replace(/\([^()]*\)|[^\p{L}\p{M}\s]/gu, ''))
  const isTitle = titles.has(words)
  const isCalled = isTitle || (longTitle.test(words) && !/[:：,;]/.test(plain))
  if (isCalled && isAboveAll && text === content && !/^\d|["@]/.test(plain))
    return { text: plain.replace(/\s*[:：]$/, ''), shop: '', level: 0 }
  const named = plain.slice(0, -1).trim()
  if (done || !hasColon || /[:"]/.test(named) || !/\p{L}/u.test(named)) return undefined
  const [before = '', ...shops] = ` ${named}`.split(/ @(?=[^\s@])/)
  if (shops.length > 0) return before === '' ? { text: named, shop: joinShops(shops), level: 7 } : undefined
  return isTitle ? { text: named, shop: '', level: 0 } : { text: named, shop: named.replace(/\s+/g, ' '), level: 7 }
}
