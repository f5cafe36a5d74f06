// Renames a shop on one list. The account's other lists keep the old name.

import type { AisleLayout } from '../../model/layout/layout.ts'
import { renameSnoozedShop } from '../../model/row/timing.ts'
import { renameShopInField, type ShopRename } from '../../model/shops/renames.ts'
import { ORDER_OF_SHOPS_ROW_KEY, serializeShopSortOrder } from '../../model/shops/sort-order-format.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { type ItemChange, isEffectiveChange } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, isSuccess, toChangeResult } from '../changes/results.ts'
import { type LockedList, toItemContent } from '../changes/rows.ts'
import { renameLastPriceShops } from '../prices/last-price-queries.ts'
import {
  canStoreShopSortOrder,
  createShopSortOrderUpdater,
  parseShopSortOrderNames
} from '../shops/sort-order-storage.ts'
import { renameUsualShops } from '../shops/usual-shops.ts'
import type { ListStore } from '../store.ts'
import { type LayoutRejection, updateLayout } from './queries.ts'

/** Purchases from before the oldest of these show their shop's former name. */
const MAX_STORED_RENAMES = 50

type Rejection = LayoutRejection | { status: 'shopsTooLong' }

async function renameInItems(tx: Db, list: LockedList, rename: ShopRename, renameField: (field: string) => string) {
  const entries: ItemChange[] = []
  for (const item of await listWriter.findAll(tx, list)) {
    const shops = {
      shop: renameField(item.shop),
      usualShop: item.usualShop && renameField(item.usualShop),
      shopSnoozes: renameSnoozedShop(item.shopSnoozes, rename)
    }
    entries.push(await listWriter.replace(tx, list, item, { ...toItemContent(item), ...shops }))
  }
  return entries.filter(isEffectiveChange)
}

/** Of two joined shops, the one that keeps its name keeps its order of aisles, unless only the other's was set by hand. */
function renameInLayout(layout: AisleLayout, rename: ShopRename, version: number): void {
  const [fromKey, toKey] = [foldCaseAndAccents(rename.from), foldCaseAndAccents(rename.to)]
  const [own, other] = [layout.orders.get(fromKey), layout.orders.get(toKey)]
  const order = other && (other.isSet || !own?.isSet) ? other : own
  layout.orders.delete(fromKey)
  if (order) layout.orders.set(toKey, { ...order, shop: rename.to })
  const earlier = [...(layout.renames ?? [])].sort(([a], [b]) => Number(a) - Number(b))
  layout.renames = new Map([...earlier.slice(1 - MAX_STORED_RENAMES), [String(version), rename]])
}

export function createShopRenamer(store: ListStore) {
  const { changes, members, shopOrders } = store
  const updateOrder = createShopSortOrderUpdater(store)

  const listUserIds = async (db: Db, ownerId: number, listId: number): Promise<number[]> => [
    ...new Set([ownerId, ...(await members.findByList(db, listId)).map(({ id }) => id)])
  ]

  /**
   * Gives the new name the old one's place and order of products, unless it has its own. These orders serve all of an
   * account's lists, so those of the old name stay, and an undo finds them.
   */
  async function copyOrders(db: DbSession, accountId: number, { from, to }: ShopRename): Promise<void> {
    const [fromKey, toKey] = [foldCaseAndAccents(from), foldCaseAndAccents(to)]
    await updateOrder(db, accountId, ORDER_OF_SHOPS_ROW_KEY, row => {
      const shops = parseShopSortOrderNames(row.ordered)
      const keys = shops.map(foldCaseAndAccents)
      if (!keys.includes(fromKey) || keys.includes(toKey)) return undefined
      return { ...row, ordered: serializeShopSortOrder(row.shop, shops.toSpliced(keys.indexOf(fromKey), 0, to)) }
    })
    const source = await shopOrders.find(db, accountId, fromKey)
    const storedKeys = (await shopOrders.findAll(db, accountId)).map(({ shop }) => shop)
    if (!source || !canStoreShopSortOrder(toKey, storedKeys)) return
    const ordered = serializeShopSortOrder(toKey, parseShopSortOrderNames(source.ordered))
    await updateOrder(db, accountId, toKey, row =>
      parseShopSortOrderNames(row.ordered).length > 0 ? undefined : { ...row, name: to, ordered, byHand: source.byHand }
    )
  }

  return {
    /** Renames a shop as one change. If the list has a shop of the new name, the two become one. */
    async renameShop(
      db: DbSession,
      access: ListAccess,
      rename: ShopRename,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | Rejection> {
      const renameField = (field: string): string => {
        const renamed = renameShopInField(field, rename)
        if (renamed !== field && hasMoreCodePointsThan(renamed, MAX_TEXT_FIELD_LENGTH))
          throw new Rollback<Rejection>({ status: 'shopsTooLong' })
        return renamed
      }
      const request = createChangeRequest(access.actorId, key, 'rename shop', access.id, rename.from, rename.to)
      const outcome = await changes.applyToList<Rejection>(db, request, access, async (tx, list) => ({
        kind: 'layout',
        detail: {
          items: await renameInItems(tx, list, rename, renameField),
          ...(await updateLayout(tx, list, layout => renameInLayout(layout, rename, list.version)))
        },
        sideEffects: {
          lastPrices: await renameLastPriceShops(tx, list, renameField),
          usualShops: await renameUsualShops(tx, list, await listUserIds(tx, list.ownerId, list.id), renameField)
        }
      }))
      const result = toChangeResult(outcome)
      if (isSuccess(result))
        for (const id of await listUserIds(db, access.ownerId, result.listId)) await copyOrders(db, id, rename)
      return result
    }
  }
}
