import type { AisleNames } from '../../model/aisles/item-aisle.ts'
import { type AisleLayout, listShopsWithOrder } from '../../model/layout/layout.ts'
import { MAX_ITEMS_PER_LIST } from '../../model/limits.ts'
import { MAX_SHOP_BUTTONS } from '../../model/shops/shop-choices.ts'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import { buildShopAndItemOrdering, type ShopAndItemOrdering } from '../../model/shops/sort-order-format.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import type { ListSettings } from '../changes/diff.ts'
import type { Item, ListRow } from '../changes/rows.ts'
import { readLayout } from '../layout/queries.ts'
import { findPriceBasisChoice, readPriceBases } from '../prices/basis-choices.ts'
import type { ListStore } from '../store.ts'
import { findRememberedNames, type RememberedName } from '../suggestions/remembered-names.ts'
import type { ItemWithSharedFlag, ViewerState } from './queries.ts'

/** How many items are read per query. A long list is streamed to API clients in batches. */
const BATCH_SIZE = 500
/** The timeout for each batch after the first, which uses the request's timeout. */
export const BATCH_TIMEOUT_MS = 8000

export interface ItemBatchWithCursor {
  items: Item[]
  /** The last id of this batch; the next batch has the items with lower ids. Undefined if there are no more. */
  olderThan: number | undefined
}

/** A list's metadata, as pages and the API present it. */
export interface ListInfo extends ListSettings {
  /** The list's id, or 0 for a first list that has no row yet. The id 0 still finds that list afterwards. */
  id: number
  /** The version of the list's latest change. */
  version: number
  isFirst: boolean
  createdAt: number
  /** The owner's name, if the caller is not the owner. */
  owner?: string | undefined
}

/** Converts a list row into the metadata that the actor sees. Another user's first list appears as an ordinary list. */
export const toListInfo = (
  { id, name, version, firstOf, isTemplate, hasAisles, currency, putAwayAt, removedAt, createdAt }: ListRow,
  { actorId, owner }: Pick<ListAccess, 'actorId' | 'owner'>
): ListInfo => ({
  id,
  name,
  version,
  putAwayAt,
  removedAt,
  createdAt,
  owner,
  currency,
  isFirst: firstOf === actorId,
  isTemplate: isTemplate === 1,
  hasAisles: hasAisles === 1
})

/** Creates the operations that read a list and its items. */
export function createItemReadOperations(store: ListStore) {
  const { items } = store
  const readBatch = async (
    db: DbSession,
    accountId: number,
    before: number | undefined,
    size: number
  ): Promise<ItemBatchWithCursor> => {
    const rows = await items.findNewestOnFirstList(db, accountId, size + 1, before)
    if (rows.length <= size) return { items: rows, olderThan: undefined }
    const batchItems = rows.slice(0, size)
    return { items: batchItems, olderThan: batchItems.at(-1)?.id }
  }

  return {
    /**
     * Returns one batch of the first list's items for a JSON response, newest first. With `before`, starts below that
     * id.
     */
    getBatch: (db: DbSession, accountId: number, before?: number): Promise<ItemBatchWithCursor> =>
      readBatch(db, accountId, before, BATCH_SIZE),

    /**
     * Yields the batches after the first, up to MAX_ITEMS_PER_LIST in total. Each is read only after the previous one was
     * consumed.
     */
    async *iterateBatchesAfter(
      db: DbSession,
      accountId: number,
      { olderThan }: ItemBatchWithCursor
    ): AsyncGenerator<ItemBatchWithCursor, void> {
      let cursor = olderThan
      for (let count = BATCH_SIZE; cursor !== undefined && count < MAX_ITEMS_PER_LIST; count += BATCH_SIZE) {
        const batch = await readBatch(db.withNewDeadline(BATCH_TIMEOUT_MS), accountId, cursor, BATCH_SIZE)
        yield batch
        cursor = batch.olderThan
      }
    },

    /** Returns one of these item ids that belongs to another account, if any. Only the security log may use this. */
    async findForeignId(db: DbSession, accountId: number, ids: readonly number[]): Promise<number | undefined> {
      return (await items.findForeignIds(db, accountId, ids))[0]
    },

    /**
     * Reads a list with all its items and the actor's shop orders in one query. Unticked items come first, newest
     * first, then ticked ones, latest tick first.
     */
    async findListView(
      db: DbSession,
      list: ListAccess
    ): Promise<
      | {
          list: ListInfo
          isShared: boolean
          /** Set for an owner who got the list with its latest change. */
          isNewlyOwned: boolean
          items: Item[]
          ordering: ShopAndItemOrdering
          layout: AisleLayout
          viewer: ViewerState
        }
      | undefined
    > {
      const found = await items.findListWithOrders(db, list)
      if (!found) return undefined
      const open = found.items.filter(({ doneAt }) => doneAt === null)
      const done = found.items.filter(({ doneAt }) => doneAt !== null)
      done.sort((a, b) => (b.doneAt as number) - (a.doneAt as number) || b.id - a.id)
      return {
        list: toListInfo(found.list, list),
        isShared: found.isShared,
        isNewlyOwned: list.role === 'owner' && found.list.handedOverIn === found.list.version,
        viewer: found.viewer,
        layout: found.layout,
        items: [...open, ...done],
        ordering: buildShopAndItemOrdering(found.orders)
      }
    },

    /** Reads a list and a page of its items with ids below `before`, newest first, in one query. */
    async findPage(
      db: DbSession,
      list: ListAccess,
      range: { before: number; limit: number }
    ): Promise<{ list: ListInfo; items: Item[] } | undefined> {
      const found = await items.findPage(db, list, range)
      return found && { list: toListInfo(found.list, list), items: found.items }
    },

    listExists: async (db: DbSession, list: ListAccess): Promise<boolean> =>
      (await items.findList(db, list)) !== undefined,

    /** Returns a list's currency, or an empty string if it has none. */
    getCurrency: async (db: DbSession, list: ListAccess): Promise<string> =>
      (await items.findList(db, list))?.currency ?? '',

    getVersion: async (db: DbSession, list: ListAccess): Promise<number> =>
      (await items.findList(db, list))?.version ?? 0,

    getAisleNames: async (db: DbSession, list: ListAccess): Promise<AisleNames> => (await readLayout(db, list)).names,

    findShopNames: async (db: DbSession, list: ListAccess): Promise<string[]> =>
      (await items.findShopFields(db, list)).flatMap(splitShopNames),

    /**
     * Returns the shops that editors offer: those of the list's items and orders, and then those that the actor has
     * used on it before. Other lists' shops may be private.
     */
    async findOfferedShops(db: DbSession, access: ListAccess): Promise<string[]> {
      const list = await items.findList(db, access)
      const current = await items.findShopFields(db, access)
      // In remembered names, the id 0 stands for an unknown list.
      const past = list?.id
        ? await store.shopOrders.findPastShopFields(
            db,
            [access.actorId],
            { id: list.id, historyStart: 0 },
            MAX_SHOP_BUTTONS
          )
        : []
      const arranged = listShopsWithOrder(await readLayout(db, access))
      return splitShopNames([...current.sort(), ...arranged, ...past].join())
    },

    async findRememberedNames(db: DbSession, access: ListAccess, names: readonly string[]): Promise<RememberedName[]> {
      const list = await items.findList(db, access)
      const { actorId, historyStart, language } = access
      return list ? findRememberedNames(store, db, { actorId, list: { ...list, historyStart, language } }, names) : []
    },

    /** Returns those of these products for which the list remembers a price basis, each with that basis. */
    async findPriceBases(db: DbSession, access: ListAccess, products: readonly { name: string; unit: string }[]) {
      const list = products.length > 0 && (await items.findList(db, access))
      if (!list) return []
      const bases = await readPriceBases(db, list.id, products, access.language)
      return products.flatMap(({ name, unit }) => {
        const basis = findPriceBasisChoice(bases, { name, unit }, access.language)
        return basis ? { name, unit, basis } : []
      })
    },

    /** Maps these item ids to the uids that API clients chose for them. */
    findUids: (db: DbSession, accountId: number, ids: readonly number[]): Promise<Map<number, string>> =>
      items.findUids(db, accountId, ids),

    /** Finds an item of a list by its id or uid. */
    find: (db: DbSession, list: ListAccess, ref: number | string): Promise<ItemWithSharedFlag | undefined> =>
      items.find(db, list, ref),

    /** Maps the ids of items that other users ticked to those users' names, or to null for a guest. */
    findTickAuthors: (db: DbSession, access: ListAccess, listId: number): Promise<Map<number, string | null>> =>
      items.findTickAuthors(db, listId, access)
  }
}
