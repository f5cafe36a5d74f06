import { AISLES, type Aisle } from './aisle.ts'

/** A list with fewer items, ticked ones included, fits on the screen and needs no headings. */
const MIN_ITEMS_FOR_AISLES = 5

export interface AisleItemGroup<I> {
  /** Undefined for the single group of a list that shows no aisles. */
  aisle: Aisle | undefined
  items: I[]
}

/** Whether a list is shown by aisle. Ticks do not affect this, so the layout holds for the whole trip. */
export const showsAisles = ({ hasAisles }: { hasAisles: boolean }, items: readonly { aisle: string }[]): boolean =>
  hasAisles && items.length >= MIN_ITEMS_FOR_AISLES && items.some(({ aisle }) => aisle !== 'other')

/**
 * Groups items by aisle, keeping their order within each. An aisle's place is the median place of its items in the
 * stored order. Aisles without a placed item follow in the usual order.
 * @param placedCount how many of the first items have a place in the stored order
 */
export function groupItemsByAisle<I extends { aisle: string }>(
  items: readonly I[],
  placedCount = 0
): AisleItemGroup<I>[] {
  const groups = new Map<string, { items: I[]; places: number[] }>()
  for (const [place, item] of items.entries()) {
    const group = groups.get(item.aisle) ?? { items: [], places: [] }
    groups.set(item.aisle, group)
    group.items.push(item)
    if (place < placedCount) group.places.push(place)
  }
  return AISLES.flatMap(aisle => {
    const { items: groupItems, places = [] } = groups.get(aisle) ?? {}
    return groupItems ? { aisle, items: groupItems, place: places[(places.length - 1) >> 1] ?? placedCount } : []
  })
    .sort((a, b) => a.place - b.place)
    .map(({ aisle, items: groupItems }) => ({ aisle, items: groupItems }))
}
