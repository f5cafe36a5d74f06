// Decides which of a list's orders of aisles applies in a shop.

import { foldCaseAndAccents } from '../../shared/text.ts'
import { AISLES } from '../aisles/aisle.ts'
import { ANY_SHOP_ROW_KEY } from '../shops/sort-order-format.ts'
import { type AisleLayout, type AisleOrder, ALL_SHOPS } from './layout.ts'

export const USUAL_ORDER: AisleOrder = { shop: ALL_SHOPS, aisles: [...AISLES], isSet: false }

/**
 * Finds the order for a shop. One that was set comes before one that was learned, and then the shop's own before that
 * for all shops. Returns undefined if the viewer's order of products decides: a learned one until the list has any
 * order, and one that the viewer set until the list has an order in its place.
 * @param setShops the folded names of the shops in which the viewer has set an order of products
 */
export function findAisleOrder(
  { orders }: AisleLayout,
  shop: string,
  setShops?: ReadonlySet<string>
): AisleOrder | undefined {
  const key = foldCaseAndAccents(shop)
  const [own, general] = [orders.get(key), orders.get(ALL_SHOPS)]
  if (general?.isSet && !own?.isSet) return general
  if (own || setShops?.has(key)) return own
  return general ?? (orders.size === 0 || setShops?.has(ANY_SHOP_ROW_KEY) ? undefined : USUAL_ORDER)
}
