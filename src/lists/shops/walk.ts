// This module also runs in browsers.

import { AISLES, type Aisle } from '../aisles/aisle.ts'

const listAisles = (items: readonly { aisle: string }[]): string[] => [...new Set(items.map(({ aisle }) => aisle))]

const isUsuallyBefore = (aisle: string, other: string): boolean =>
  AISLES.indexOf(aisle as Aisle) < AISLES.indexOf(other as Aisle)

/**
 * Merges a shop's items and those for any shop into one walk. Both must be sorted by aisle. The shop's aisles keep their
 * order, and each other aisle follows the one that it follows among the items for any shop.
 */
export function mergeIntoOneWalk<I extends { aisle: string }>(ofShop: readonly I[], ofAnyShop: readonly I[]): I[] {
  const walk = listAisles(ofShop)
  const anyShopAisles = listAisles(ofAnyShop)
  let place = 0
  for (const aisle of anyShopAisles) {
    if (!walk.includes(aisle)) {
      const comesFirst = (other = aisle) => !anyShopAisles.includes(other) && isUsuallyBefore(other, aisle)
      while (comesFirst(walk[place])) place += 1
      walk.splice(place, 0, aisle)
    }
    place = walk.indexOf(aisle) + 1
  }
  return [...ofShop, ...ofAnyShop].sort((a, b) => walk.indexOf(a.aisle) - walk.indexOf(b.aisle))
}
