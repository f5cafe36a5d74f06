import { findOrderedAisleIds, type OrderedItems } from '../../../lists/shops/sections.ts'
import { ALL_SHOPS } from '../../../model/layout/layout.ts'
import { findAisleOrder } from '../../../model/layout/order.ts'
import { listAisles } from '../../../model/shops/walk.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import type { ListPageView } from './list-view.ts'

/** Returns the order for all shops, and that of each shop where another applies. Aisles without items are left out. */
function listOrders(view: OrderedItems, shops: readonly string[]): [shop: string, ids: string[] | undefined][] {
  const used = listAisles(view.items)
  const findOrder = (shop: string) => findAisleOrder(view.layout, shop, view.ordering.setShops)
  return [ALL_SHOPS, ...shops.filter(shop => findOrder(shop) !== findOrder(ALL_SHOPS))].map(shop => [
    foldCaseAndAccents(shop),
    findOrderedAisleIds(view, shop)?.filter(id => used.includes(id))
  ])
}

/** Serialises what web/elements/list/list-aisles.ts reads. Each text is empty if the page does not need it. */
export function presentListAisles(view: OrderedItems, { shops, isOneShop }: ListPageView) {
  const { names, orders } = view.layout
  // Offline, a shop's view is made from that of all shops.
  const needsOrders = orders.size > 0 && shops.length > 0 && !isOneShop
  return {
    names: names.size > 0 ? JSON.stringify([...names]) : '',
    orders: needsOrders ? JSON.stringify(listOrders(view, shops)) : ''
  }
}
