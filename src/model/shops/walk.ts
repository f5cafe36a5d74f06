import { AISLES, isAisle } from '../aisles/aisle.ts'
import { getAisleId } from '../aisles/item-aisle.ts'

export const listAisles = (items: readonly { aisle: string }[]): string[] => [
  ...new Set(items.map(({ aisle }) => getAisleId(aisle)))
]

/** A list's own aisles come just before `other`, which is the last. */
const getUsualPlace = (id: string): number => (isAisle(id) ? AISLES.indexOf(id) : AISLES.length - 1.5)

/**
 * Merges a shop's items and those for any shop into one walk. Both must be sorted by aisle. The shop's aisles keep their
 * order, and each other aisle follows the one that it follows among the items for any shop.
 * @param order the list's order of aisles for the shop, which then decides alone
 */
export function mergeIntoOneWalk<I extends { aisle: string }>(
  ofShop: readonly I[],
  ofAnyShop: readonly I[],
  order?: readonly string[]
): I[] {
  const walk = order?.slice() ?? listAisles(ofShop)
  const anyShopAisles = listAisles(ofAnyShop)
  let place = 0
  for (const aisle of anyShopAisles) {
    if (!walk.includes(aisle)) {
      const comesFirst = (other = aisle) =>
        !anyShopAisles.includes(other) && getUsualPlace(other) < getUsualPlace(aisle)
      while (comesFirst(walk[place])) place += 1
      walk.splice(place, 0, aisle)
    }
    place = walk.indexOf(aisle) + 1
  }
  return [...ofShop, ...ofAnyShop].sort((a, b) => walk.indexOf(getAisleId(a.aisle)) - walk.indexOf(getAisleId(b.aisle)))
}
