import { fold, withoutUnseen } from '../text.ts'

/** The shops where an item may be bought, each once, as its field `Lidl, Pingo Doce` names them. */
export function splitShops(field: string): string[] {
  const shops = new Map<string, string>()
  for (const part of field.split(',')) {
    const shop = withoutUnseen(part).trim()
    const folded = fold(shop)
    if (folded && !shops.has(folded)) shops.set(folded, shop)
  }
  return Array.from(shops.values())
}

/** The same for all ways to write these shops, in whatever order. */
export const shopsKey = (field: string): string => splitShops(field).map(fold).sort().join()

/** Of two ways to write one shop the first, unless only the other has a capital. */
export const betterSpelled = (one: string, other: string): string =>
  one === one.toLowerCase() && other !== other.toLowerCase() ? other : one

export const joinShops = (shops: readonly string[]): string => splitShops(shops.join(',')).join(', ')
