import { sortItemsByAisle } from '../../model/aisles/groups.ts'
import type { AisleLayout } from '../../model/layout/layout.ts'
import { listAisleIds } from '../../model/layout/names.ts'
import { findAisleOrder } from '../../model/layout/order.ts'
import { findShopGroup, groupItemsByShop } from '../../model/shops/groups.ts'
import type { ShopAndItemOrdering } from '../../model/shops/sort-order-format.ts'
import { listAisles, mergeIntoOneWalk } from '../../model/shops/walk.ts'
import type { Item } from '../changes/rows.ts'

/** The items to buy in one shop, in the order of the walk through it. */
interface ShopSection {
  shop: string
  items: Item[]
}

/** A list's items, with the viewer's order of shops and products, and the list's order of aisles. */
export interface OrderedItems {
  items: readonly Item[]
  ordering: ShopAndItemOrdering
  layout: AisleLayout
}

/** Returns the ids of all aisles in the list's order for a shop; undefined if none applies. */
export function findOrderedAisleIds({ ordering, layout }: OrderedItems, shop: string): string[] | undefined {
  const order = findAisleOrder(layout, shop, ordering.setShops)
  return order && listAisleIds(layout.names, order.aisles)
}

/** Ticked items count towards their aisle's place, so that no aisle moves during a trip. */
function arrangeItems(view: OrderedItems, byAisle: boolean): ShopSection[] {
  const usualOrder = listAisleIds(view.layout.names)
  return groupItemsByShop(view.items, view.ordering).map(({ shop, items, placedCount }) => {
    if (!byAisle || items.length < 2) return { shop, items }
    const order = findOrderedAisleIds(view, shop)
    return { shop, items: order ? sortItemsByAisle(items, order) : sortItemsByAisle(items, usualOrder, placedCount) }
  })
}

const keepOpenItems = (sections: readonly ShopSection[]): ShopSection[] =>
  sections
    .map(({ shop, items }) => ({ shop, items: items.filter(({ doneAt }) => doneAt === null) }))
    .filter(({ items }) => items.length > 0)

/** Arranges a list's unticked items by shop and aisle. */
export const arrangeOpenItems = (view: OrderedItems, byAisle: boolean): ShopSection[] =>
  keepOpenItems(arrangeItems(view, byAisle))

function arrangeShop(view: OrderedItems, byAisle: boolean, shop: string): ShopSection {
  const sections = arrangeItems(view, byAisle)
  const own = (shop !== '' && findShopGroup(sections, shop)) || { shop, items: [] }
  const ofAnyShop = findShopGroup(sections, '')?.items ?? []
  const order = findOrderedAisleIds(view, shop)
  return {
    shop: own.shop,
    items: byAisle ? mergeIntoOneWalk(own.items, ofAnyShop, order) : [...own.items, ...ofAnyShop]
  }
}

/** Arranges the unticked items of one shop, and those for any shop, in one section. Returns none if there is no such item. */
export const arrangeWalkThroughShop = (view: OrderedItems, byAisle: boolean, shop: string): ShopSection[] =>
  keepOpenItems([arrangeShop(view, byAisle, shop)])

/**
 * Returns the ids of all aisles as the viewer passes them in a shop. While the list has no order, those with items stand
 * as on its page, and each other one follows all that usually precede it.
 */
export function listAislesInWalkingOrder(view: OrderedItems, shop: string): string[] {
  const order = findOrderedAisleIds(view, shop)
  if (order) return order
  const usualOrder = listAisleIds(view.layout.names)
  const walk = listAisles(arrangeShop(view, true, shop).items).filter(id => usualOrder.includes(id))
  for (const [place, id] of usualOrder.entries()) {
    if (!walk.includes(id)) walk.splice(walk.findLastIndex(other => usualOrder.indexOf(other) < place) + 1, 0, id)
  }
  return walk
}
