// Gives a list the aisles and orders of an imported file.

import type { ListData } from '../../formats/types.ts'
import { isAisle } from '../../model/aisles/aisle.ts'
import { getAisleId, withAisleId } from '../../model/aisles/item-aisle.ts'
import { type AisleLayout, listShopsWithOrder } from '../../model/layout/layout.ts'
import { findAisleIdByName, listAisleIds, listOwnAisleIds } from '../../model/layout/names.ts'
import { MAX_OWN_AISLES, MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { LockedList } from '../changes/rows.ts'
import { updateLayout } from '../layout/queries.ts'
import { generateOwnAisleId } from '../layout/service.ts'

/** Adds the names and orders that a layout lacks, and returns the file's list with the ids that its aisles have there. */
function mergeLayout({ names, orders }: AisleLayout, list: ListData): ListData {
  if (!list.layout) return list
  const ids = new Map<string, string>()
  for (const { id, name } of list.layout.aisles) {
    const targetId = findAisleIdByName(names, name) ?? (isAisle(id) ? id : generateOwnAisleId())
    if (!names.has(targetId)) names.set(targetId, name)
    ids.set(id, targetId)
  }
  // The limits are checked early, because a file's lists can have thousands of aisles and orders in all.
  if (listOwnAisleIds(names).length > MAX_OWN_AISLES) throw new Rollback({ status: 'tooManyAisles' })
  const toTargetId = (id: string) => ids.get(id) ?? id
  for (const order of list.layout.aisleOrders) {
    const key = foldCaseAndAccents(order.shop)
    if (!orders.has(key)) orders.set(key, { ...order, aisles: listAisleIds(names, order.aisles.map(toTargetId)) })
  }
  if (listShopsWithOrder({ names, orders }).length > MAX_SHOPS_WITH_AISLE_ORDER)
    throw new Rollback({ status: 'tooManyAisleOrders' })
  const toTargetAisle = (aisle = '') => withAisleId(aisle, toTargetId(getAisleId(aisle)))
  return { ...list, items: list.items.map(item => ({ ...item, aisle: toTargetAisle(item.aisle) })) }
}

/**
 * Merges the layouts of a file's lists into that of `target`. Returns the lists with the target's ids of aisles, and the
 * members of the change's detail.
 * @throws `Rollback` with a `LayoutRejection`
 */
export async function importLayouts(tx: Db, target: LockedList, lists: readonly ListData[]) {
  if (!lists.some(({ layout }) => layout)) return { lists, detail: {} }
  const merged: ListData[] = []
  const detail = await updateLayout(tx, target, layout => merged.push(...lists.map(list => mergeLayout(layout, list))))
  return { lists: merged, detail }
}
