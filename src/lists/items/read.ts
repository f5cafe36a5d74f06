import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import type { Item, ListRow } from '../changes/list-writer.ts'
import { type Ordering, orderingFrom } from '../shops/groups.ts'
import type { FoundItem } from './queries.ts'
import { MAX_ITEMS } from './schema.ts'

/** Items that are read at a time. A long list is sent to programs part after part. */
const PART_SIZE = 500
/** The deadline for each part but the first, which has that of the request. */
const PART_MS = 8000

export interface Part {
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
export const listInfo = (
  { id, name, version, firstOf, isTemplate, putAwayAt, removedAt, createdAt }: ListRow,
  { actorId, owner }: Pick<ListAccess, 'actorId' | 'owner'>
): ListInfo => ({
  ...{ id, name, version, putAwayAt, removedAt, createdAt, owner },
  isFirst: firstOf === actorId,
  isTemplate: isTemplate === 1
})

/** What is read of lists and their items. */
export function readingRules({ items }: Store) {
  const readOlder = async (
    db: DbSession,
    accountId: number,
    before: number | undefined,
    size: number
  ): Promise<Part> => {
    const rows = await items.newest(db, accountId, size + 1, before)
    if (rows.length <= size) return { items: rows, olderThan: undefined }
    const shown = rows.slice(0, size)
    return { items: shown, olderThan: shown.at(-1)?.id }
  }

  return {
    /** The newest items for a program, or those before item `before`: as many as are read at a time. */
    part: (db: DbSession, accountId: number, before?: number): Promise<Part> =>
      readOlder(db, accountId, before, PART_SIZE),

    /** The parts after the first, up to MAX_ITEMS in all. Each is read when the one before was sent. */
    async *partsAfter(db: DbSession, accountId: number, { olderThan }: Part): AsyncGenerator<Part, void> {
      let place = olderThan
      for (let count = PART_SIZE; place !== undefined && count < MAX_ITEMS; count += PART_SIZE) {
        const part = await readOlder(db.next(PART_MS), accountId, place, PART_SIZE)
        yield part
        place = part.olderThan
      }
    },

    /** Finds one of these items on somebody else's list. Only the security log may know of it. */
    async findForeign(db: DbSession, accountId: number, ids: readonly number[]): Promise<number | undefined> {
      return (await items.foreignAmong(db, accountId, ids))[0]
    },

    /**
     * Reads a list with all of its items, and the order in which its account goes to shops, in one query. Items that are to buy
     * come first, the newest first, then the ticked ones, the latest first.
     */
    async view(
      db: DbSession,
      list: ListAccess
    ): Promise<{ list: ListInfo; isShared: boolean; items: Item[]; ordering: Ordering } | undefined> {
      const found = await items.onListWithOrders(db, list)
      if (!found) return undefined
      const open = found.items.filter(({ doneAt }) => doneAt === null)
      const done = found.items.filter(({ doneAt }) => doneAt !== null)
      done.sort((a, b) => (b.doneAt as number) - (a.doneAt as number) || b.id - a.id)
      return {
        list: listInfo(found.list, list),
        isShared: found.isShared,
        items: [...open, ...done],
        ordering: orderingFrom(found.orders)
      }
    },

    /** Items of a list, the newest first, that were added before item `before`; with the list that they are of, in one query. */
    async page(
      db: DbSession,
      list: ListAccess,
      range: { before: number; limit: number }
    ): Promise<{ list: ListInfo; items: Item[] } | undefined> {
      const found = await items.page(db, list, range)
      return found && { list: listInfo(found.list, list), items: found.items }
    },

    isThere: async (db: DbSession, list: ListAccess): Promise<boolean> => (await items.list(db, list)) !== undefined,

    /** The ids that API clients chose for these items. */
    uidsOf: (db: DbSession, accountId: number, ids: readonly number[]): Promise<Map<number, string>> =>
      items.uidsOf(db, accountId, ids),

    /** An item of a list by its number, or by the name that a program gave it. */
    find: (db: DbSession, list: ListAccess, ref: number | string): Promise<FoundItem | undefined> =>
      items.find(db, list, ref),

    /** The names of the others who ticked what is on a list, by the items' numbers; null for a guest. */
    tickedBy: (db: DbSession, { actorId }: ListAccess, listId: number): Promise<Map<number, string | null>> =>
      items.tickedBy(db, listId, actorId)
  }
}
