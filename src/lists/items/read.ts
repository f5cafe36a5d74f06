import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import type { Item, ListRow } from '../changes/list-writer.ts'
import { buildShopOrdering, type ShopOrdering } from '../shops/groups.ts'
import type { FoundItem } from './queries.ts'
import { MAX_ITEMS } from './schema.ts'

/** Items that are read at a time. A long list is sent to programs part after part. */
const BATCH_SIZE = 500
/** The deadline for each part but the first, which has that of the request. */
const BATCH_TIMEOUT_MS = 8000

export interface ItemBatch {
  items: Item[]
  /** The last id of this part; the next part has the items before it. Undefined: there are none. */
  olderThan: number | undefined
}

/** A list as pages and programs see it. */
export interface ListInfo {
  /** 0 for the first list before anything was written to it. The number 0 keeps finding it. */
  id: number
  /** Empty for the first list until somebody names it. */
  name: string
  /** The number of its latest change. */
  version: number
  isFirst: boolean
  isTemplate: boolean
  putAwayAt: number | null
  removedAt: number | null
  createdAt: number
  /** The owner's name, where that is somebody else. */
  owner?: string | undefined
}

/** A list as this account sees it: to others who use it somebody's first list is one like any other. */
export const toListInfo = (
  { id, name, version, firstOf, isTemplate, putAwayAt, removedAt, createdAt }: ListRow,
  { actorId, owner }: Pick<ListAccess, 'actorId' | 'owner'>
): ListInfo => ({
  ...{ id, name, version, putAwayAt, removedAt, createdAt, owner },
  isFirst: firstOf === actorId,
  isTemplate: isTemplate === 1
})

/** What is read of lists and their items. */
export function itemReadOperations({ items }: Store) {
  const readBatch = async (
    db: DbSession,
    accountId: number,
    before: number | undefined,
    size: number
  ): Promise<ItemBatch> => {
    const rows = await items.findNewestOnFirstList(db, accountId, size + 1, before)
    if (rows.length <= size) return { items: rows, olderThan: undefined }
    const batchItems = rows.slice(0, size)
    return { items: batchItems, olderThan: batchItems.at(-1)?.id }
  }

  return {
    /** The newest items for a program, or those before item `before`: as many as are read at a time. */
    getBatch: (db: DbSession, accountId: number, before?: number): Promise<ItemBatch> =>
      readBatch(db, accountId, before, BATCH_SIZE),

    /** The parts after the first, up to MAX_ITEMS in all. Each is read when the one before was sent. */
    async *iterateBatchesAfter(
      db: DbSession,
      accountId: number,
      { olderThan }: ItemBatch
    ): AsyncGenerator<ItemBatch, void> {
      let cursor = olderThan
      for (let count = BATCH_SIZE; cursor !== undefined && count < MAX_ITEMS; count += BATCH_SIZE) {
        const batch = await readBatch(db.withNewDeadline(BATCH_TIMEOUT_MS), accountId, cursor, BATCH_SIZE)
        yield batch
        cursor = batch.olderThan
      }
    },

    /** Finds one of these items on somebody else's list. Only the security log may know of it. */
    async findForeignId(db: DbSession, accountId: number, ids: readonly number[]): Promise<number | undefined> {
      return (await items.findForeignIds(db, accountId, ids))[0]
    },

    /**
     * Reads a list with all of its items, and the order in which its account goes to shops, in one query. Items that are to buy
     * come first, the newest first, then the ticked ones, the latest first.
     */
    async findListView(
      db: DbSession,
      list: ListAccess
    ): Promise<{ list: ListInfo; isShared: boolean; items: Item[]; ordering: ShopOrdering } | undefined> {
      const found = await items.findListWithOrders(db, list)
      if (!found) return undefined
      const open = found.items.filter(({ doneAt }) => doneAt === null)
      const done = found.items.filter(({ doneAt }) => doneAt !== null)
      done.sort((a, b) => (b.doneAt as number) - (a.doneAt as number) || b.id - a.id)
      return {
        list: toListInfo(found.list, list),
        isShared: found.isShared,
        items: [...open, ...done],
        ordering: buildShopOrdering(found.orders)
      }
    },

    /** Items of a list, the newest first, that were added before item `before`; with the list that they are of, in one query. */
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

    /** The ids that API clients chose for these items. */
    findUids: (db: DbSession, accountId: number, ids: readonly number[]): Promise<Map<number, string>> =>
      items.findUids(db, accountId, ids),

    /** An item of a list by its number, or by the name that a program gave it. */
    find: (db: DbSession, list: ListAccess, ref: number | string): Promise<FoundItem | undefined> =>
      items.find(db, list, ref),

    /** The names of the others who ticked what is on a list, by the items' numbers; null for a guest. */
    findTickAuthors: (db: DbSession, { actorId }: ListAccess, listId: number): Promise<Map<number, string | null>> =>
      items.findTickAuthors(db, listId, actorId)
  }
}
