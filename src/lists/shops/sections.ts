import { sortItemsByAisle } from '../aisles/groups.ts'
import type { Item } from '../changes/list-writer.ts'
import { groupItemsByShop } from './groups.ts'
import type { ShopAndItemOrdering } from './sort-order-format.ts'

/** The items to buy in one shop, in the order of the walk through it. */
export interface ShopSection {
  shop: string
  items: Item[]
}

/**
 * Arranges a list's unticked items by shop and aisle. Ticked items count towards their aisle's place, so that no aisle
 * moves during a trip.
 */
export function arrangeOpenItems(
  items: readonly Item[],
  ordering: ShopAndItemOrdering,
  byAisle: boolean
): ShopSection[] {
  return groupItemsByShop(items, ordering)
    .map(({ shop, items: shopItems, placedCount }) => ({
      shop,
      items: (byAisle ? sortItemsByAisle(shopItems, placedCount) : shopItems).filter(({ doneAt }) => doneAt === null)
    }))
    .filter(section => section.items.length > 0)
}
