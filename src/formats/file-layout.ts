import type { AisleLayout } from '../model/layout/layout.ts'
import { listAisleIds } from '../model/layout/names.ts'
import type { ListData } from './types.ts'

/** Returns no member for an empty layout, so that such a list's file and digest are those of release 1.2. */
export function toOptionalLayoutMember({ names, orders }: AisleLayout): Pick<ListData, 'layout'> {
  const aisles = Array.from(names, ([id, name]) => ({ id, name }))
  const aisleOrders = Array.from(orders.values(), order => ({ ...order, aisles: listAisleIds(names, order.aisles) }))
  return aisles.length + aisleOrders.length > 0 ? { layout: { aisles, aisleOrders } } : {}
}
