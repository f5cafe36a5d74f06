import { getAisleId } from './item-aisle.ts'

/** A list with fewer items, ticked ones included, fits on the screen and needs no headings. */
const MIN_ITEMS_FOR_AISLES = 5

/** Whether a list is shown by aisle. Ticks do not affect this, so the layout holds for the whole trip. */
export const showsAisles = ({ hasAisles }: { hasAisles: boolean }, items: readonly { aisle: string }[]): boolean =>
  hasAisles && items.length >= MIN_ITEMS_FOR_AISLES && items.some(({ aisle }) => aisle !== 'other')

/**
 * Sorts items by aisle, keeping their order within each. An aisle's place is the median place of its items in the stored
 * order of products. Aisles without a placed item follow in the order of `aisleIds`.
 * @param placedCount how many of the first items have a place in the stored order
 */
export function sortItemsByAisle<I extends { aisle: string }>(
  items: readonly I[],
  aisleIds: readonly string[],
  placedCount = 0
): I[] {
  const placesByAisle = new Map<string, number[]>()
  for (const [place, { aisle }] of items.slice(0, placedCount).entries()) {
    const places = placesByAisle.get(getAisleId(aisle))
    if (places) places.push(place)
    else placesByAisle.set(getAisleId(aisle), [place])
  }
  const aislePlaces = new Map(aisleIds.map((id, index) => [id, placedCount + index]))
  for (const [id, places] of placesByAisle) aislePlaces.set(id, places[(places.length - 1) >> 1] as number)
  const getPlace = ({ aisle }: I): number => aislePlaces.get(getAisleId(aisle)) ?? placedCount + aisleIds.length
  return items.toSorted((a, b) => getPlace(a) - getPlace(b))
}

/** Divides items that are sorted by aisle into one group for each. */
export function splitByAisle<I extends { aisle: string }>(sorted: readonly I[]): { aisle: string; items: I[] }[] {
  const groups: { aisle: string; items: I[] }[] = []
  for (const item of sorted) {
    const last = groups.at(-1)
    const aisle = getAisleId(item.aisle)
    if (last?.aisle === aisle) last.items.push(item)
    else groups.push({ aisle, items: [item] })
  }
  return groups
}
