import { type AisleItemGroup, groupItemsByAisle } from '../aisles/groups.ts'
import type { Item } from '../changes/list-writer.ts'
import { groupItemsByShop } from './groups.ts'
import type { ShopAndItemOrdering } from './sort-order-format.ts'

/** The items to buy in one shop, in the order of the walk through it. */
export interface ShopSection {
  shop: string
  aisles: AisleItemGroup<Item>[]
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
  return groupItemsByShop(items, ordering).flatMap(({ shop, items: shopItems, placedCount }) => {
    const aisles = (byAisle ? groupItemsByAisle(shopItems, placedCount) : [{ aisle: undefined, items: shopItems }])
      .map(({ aisle, items: aisleItems }) => ({ aisle, items: aisleItems.filter(({ doneAt }) => doneAt === null) }))
      .filter(group => group.items.length > 0)
    return aisles.length > 0 ? { shop, aisles } : []
  })
}
