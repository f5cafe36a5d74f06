import { splitShopNames } from '../../model/shops/shop-names.ts'
import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parseAmountOnlyText, startsWithAmount } from '../amounts/amount.ts'
import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { QUANTITY_REGEX_SOURCE } from '../amounts/quantity-pattern.ts'
import { LEADING_CHECKBOX_REGEX } from '../markup/bullets-and-checkboxes.ts'
import { ITEM_WORDS, OUTLINE_WORDS } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import type { KnownShopNameMap } from './line-options.ts'

/** Finds shop names in quick-entry text, within a line. */

const AMOUNT_AFTER_SHOP = new RegExp(
  String.raw`^(.+?) ((?:${QUANTITY_REGEX_SOURCE}) ?(?:[xX×]|\p{L}+\.?)|[x×] ?(?:${QUANTITY_REGEX_SOURCE}))$`,
  'u'
)
export const SHOP_MARKER = / @(?=[^\s@])/
const SHOP_WITH_COLON = /^([^:]*[^:\s])\s*:\s*(\S.*)$/

type ItemAndShops = { item: string; shops: string[] }

/**
 * Matches text that may name a shop without an at sign, or several things after one, so that parsing needs the known
 * shops.
 */
export const getShopMentionRegex = cacheRegex(
  () =>
    String.raw`\s(?:${[...OUTLINE_WORDS.shopPrepositions].join('|')})\s|[:：(#\t|;\n\r]|[-=*_~–—]{2}|@[^@\n]*(?:[,;€$£]|euro|\s(?:${[...ITEM_WORDS.and].join('|')})\s)`,
  'i'
)

/** Rewrites mentions of a known shop, such as `pão no Lidl`, `Lidl: pão` and `pão (Lidl)`, to the `@Lidl` form. */
export function normalizeShopMentions(text: string, knownShops?: KnownShopNameMap): string {
  const spaced = text.replace(/(\S) @ (?=\p{L})/gu, '$1 @')
  if (!knownShops?.size || /(?:^| )@\S/.test(spaced)) return spaced
  const findShop = (name: string) =>
    name.length > MAX_TEXT_FIELD_LENGTH ? undefined : knownShops.get(foldCaseAndAccents(name))
  const [, first = '', rest = ''] = /^([^:]+): ?([^:\s].*)$/.exec(text) ?? []
  const [, item = '', last = ''] = /^(.*\S) ?\(([^()]+)\)$/.exec(text) ?? []
  const [shopBefore, shopAfter] = [findShop(first), findShop(last)]
  if (shopBefore) return `@${shopBefore}: ${rest}`
  if (shopAfter) return `${item} @${shopAfter}`
  const words = text.split(' ')
  for (const [index, word] of words.entries()) {
    if (index === 0 || !OUTLINE_WORDS.shopPrepositions.has(word.toLowerCase())) continue
    const shopText = words.slice(/^(?:el|la)$/i.test(words[index + 1] ?? '') ? index + 2 : index + 1).join(' ')
    if (shopText.length > MAX_TEXT_FIELD_LENGTH) continue
    const [, name = shopText, amount = ''] = findShop(shopText) ? [] : (AMOUNT_AFTER_SHOP.exec(shopText) ?? [])
    const shop = findShop(name)
    if (shop) return [...words.slice(0, index), `@${shop}`, amount].join(' ').trim()
  }
  return spaced
}

/**
 * Splits a line that starts with a shop, if it is certain where the item starts: after a colon or a known shop, or at
 * an amount or checkbox.
 */
function splitLeadingShop(text: string, knownShops?: KnownShopNameMap): { shop: string; item: string } | undefined {
  const [, shopText, rest = ''] = SHOP_WITH_COLON.exec(text) ?? []
  // In `@Lidl leite: 2 L`, the colon precedes the amount, not the item.
  if (shopText !== undefined && !parseAmountOnlyText(rest)) return { shop: shopText, item: rest }
  if (knownShops?.has(foldCaseAndAccents(text))) return undefined
  const spaces = Array.from(text.matchAll(/ /g), ({ index = 0 }) => index)
  const splits = spaces.map(index => ({ shop: text.slice(0, index), item: text.slice(index + 1) }))
  return (
    splits.filter(({ shop }) => knownShops?.has(foldCaseAndAccents(shop))).pop() ??
    // In `@Mercado alface, 2 kg peras`, it is unclear where the shop name ends.
    splits.find(
      ({ shop, item }) => !shop.includes(',') && (LEADING_CHECKBOX_REGEX.test(item) || startsWithAmount(item))
    )
  )
}

/** Extracts the shops at the start of a line, which apply to all its items: `@Lidl: leite, pão e ovos`. */
export function extractLeadingShops(line: string, knownShops?: KnownShopNameMap): ItemAndShops {
  const text = normalizeShopMentions(line, knownShops)
  const first = text.startsWith('@') ? splitLeadingShop(text.slice(1), knownShops) : undefined
  return { item: first?.item ?? text, shops: first?.shop.split(SHOP_MARKER).flatMap(splitShopNames) ?? [] }
}

/**
 * Splits a line into its item text and its shops. The shops may come first, or be followed by an amount (`pão @Lidl 2
 * kg`).
 */
export function splitOffShops(text: string, placeholder: string, knownShops?: KnownShopNameMap): ItemAndShops {
  if (!text.includes('@')) return { item: text.trim(), shops: [] }
  const [before = '', ...shops] = ` ${text}`.split(SHOP_MARKER)
  const item = before.trim()
  const last = shops[shops.length - 1]
  if (last === undefined) return { item, shops }
  const otherShops = shops.slice(0, -1)
  if (item === '') {
    const first = splitLeadingShop(last, knownShops)
    return first ? { item: first.item, shops: [...otherShops, first.shop] } : { item, shops }
  }
  const [, shop = '', amount = ''] = AMOUNT_AFTER_SHOP.exec(last) ?? []
  if (shop === '' || parseNameAndAmount(item, { placeholder })) return { item, shops }
  const itemWithAmount = [`${amount} ${item}`, `${item} ${amount}`].find(
    text => parseNameAndAmount(text, { placeholder })?.name === item
  )
  return itemWithAmount === undefined ? { item, shops } : { item: itemWithAmount, shops: [...otherShops, shop] }
}
