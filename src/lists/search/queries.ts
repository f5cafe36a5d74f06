import { and, desc, eq, isNull, lte } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { items, lists, members } from '../../store/tables.ts'
import { itemListIdSql } from '../access.ts'
import { MAX_DATABASE_ID } from '../ids.ts'

const itemColumns = {
  id: items.id,
  listId: items.listId,
  name: items.name,
  quantity: items.quantity,
  thousandths: items.thousandths,
  needs: items.needs,
  unit: items.unit,
  shop: items.shop,
  note: items.note,
  doneAt: items.doneAt
}

export type SearchItemRow = Pick<typeof items.$inferSelect, keyof typeof itemColumns>
type SearchListRow = Pick<typeof lists.$inferSelect, 'id' | 'firstOf' | 'name'>
type SharedItemRow = SearchItemRow & { list: string }

const isBefore = (id: number | undefined) => lte(items.id, id === undefined ? MAX_DATABASE_ID : id - 1)

/** Queries that read the items on all of an account's lists, for the search. */
export const searchQueries = {
  /** Returns at most `limit` of the account's own items with an id below `before`, newest first. */
  findOwnItems: async (
    db: Db,
    accountId: number,
    before: number | undefined,
    limit: number
  ): Promise<SearchItemRow[]> =>
    db
      .select(itemColumns)
      .from(items)
      .where(and(eq(items.accountId, accountId), isBefore(before)))
      .orderBy(desc(items.id))
      .limit(limit),

  /**
   * Returns the items on lists shared with the account, paged like `findOwnItems`. `listId` is the list's real id, also
   * for a first list.
   */
  findSharedItems: async (
    db: Db,
    accountId: number,
    before: number | undefined,
    limit: number
  ): Promise<SharedItemRow[]> =>
    db
      .select({ ...itemColumns, listId: lists.id, list: lists.name })
      .from(members)
      .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
      .innerJoin(items, and(eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql)))
      .where(and(eq(members.accountId, accountId), isBefore(before)))
      .orderBy(desc(items.id))
      .limit(limit),

  /** Returns the account's own lists, including archived ones. */
  findOwnLists: async (db: Db, accountId: number): Promise<SearchListRow[]> =>
    db
      .select({ id: lists.id, firstOf: lists.firstOf, name: lists.name })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
}
