import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH, stripInvisible } from '../../shared/text.ts'

/** Splits an item's shop field, such as `Lidl, Pingo Doce`, into distinct shop names. */
export function splitShopNames(field: string): string[] {
  const shops = new Map<string, string>()
  for (const part of field.split(',')) {
    const shop = stripInvisible(part).trim()
    const folded = foldCaseAndAccents(shop)
    if (folded && !shops.has(folded)) shops.set(folded, shop)
  }
  return Array.from(shops.values())
}

/** Whether a text names exactly one shop. In an item's shop field a comma separates shops, so no name has one. */
export const isShopName = (text: string): boolean =>
  !hasMoreCodePointsThan(text, MAX_TEXT_FIELD_LENGTH) && !/[,\p{Cc}]/u.test(text) && splitShopNames(text).length === 1

/** Builds a key that is equal for all spellings and orders of the same shops. */
export const toShopsComparisonKey = (field: string): string =>
  splitShopNames(field).map(foldCaseAndAccents).sort().join()

/** Picks one of two spellings of a shop: the first, unless only the second has a capital letter. */
export const pickShopSpelling = (first: string, second: string): string =>
  first === first.toLowerCase() && second !== second.toLowerCase() ? second : first

export const joinShopNames = (shops: readonly string[]): string => splitShopNames(shops.join(',')).join(', ')
