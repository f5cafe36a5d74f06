import { and, desc, eq, getTableColumns, gt, gte, inArray, lt, ne, type SQL, sql } from 'drizzle-orm'
import { withExistingAisle } from '../../model/aisles/item-aisle.ts'
import { type AisleLayout, parseLayout } from '../../model/layout/layout.ts'
import type { StoredShopOrder } from '../../model/shops/sort-order-format.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { definePrebuiltSqlQuery, definePrebuiltSqlUnion } from '../../store/prebuilt-statements.ts'
import { accounts, aisleLayouts, changes, items, lists, shopOrders } from '../../store/tables.ts'
import {
  GUEST_ACTOR_ID,
  hasMemberOrGuestLinkSql,
  isFirstListId,
  itemListIdSql,
  type ListAccess,
  type ListRef,
  matchesListSql
} from '../access.ts'
import {
  ITEM_SELECT_COLUMNS,
  type Item,
  type ListRow,
  placeholderFirstList,
  rowToItem
} from '../changes/list-writer.ts'
import { selectLastListId } from '../last-used/queries.ts'
import { resolveItemAisles } from '../layout/queries.ts'
import { selectLatestInvitationExpiry } from '../sharing/direct-queries.ts'

/** What the list page needs to know about the account that views it. */
export interface ViewerState {
  lastListId: number | null
  /** Set if the account has an open invitation, even one to a list that was deleted since. */
  mayHaveInvitations: boolean
}

interface ListWithItems {
  list: ListRow
  items: Item[]
}

export interface ItemWithSharedFlag extends Item {
  /** Set if the item's list has a member or a guest link. */
  isShared: boolean
}

/** Creates the read queries for items (table `compras`). Items are written only through changes. */
export function createItemQueries() {
  return {
    /**
     * Returns up to `limit` items of an account's first list, newest first. With `before`, returns only items with a
     * lower id.
     */
    async findNewestOnFirstList(db: Db, accountId: number, limit: number, before?: number): Promise<Item[]> {
      const isOlder = before === undefined ? undefined : lt(items.id, before)
      const rows = await db
        .select(ITEM_SELECT_COLUMNS)
        .from(items)
        .where(and(eq(items.accountId, accountId), eq(items.listId, 0), isOlder))
        .orderBy(desc(items.id))
        .limit(limit)
      return rows.map(rowToItem)
    },

    /**
     * Returns a list with its items, newest first, or undefined if the list does not exist. With `since`, returns only
     * the items modified after that version.
     */
    async findListWithItems(db: Db, list: ListRef, since?: number): Promise<ListWithItems | undefined> {
      const condition = since === undefined ? undefined : gt(items.version, since)
      return toListWithItems(db, await selectListWithItems(db, list, condition), list)
    },

    /** Returns the distinct shop fields of a list's items. */
    async findShopFields(db: Db, list: ListRef): Promise<string[]> {
      const rows = await db
        .select({ shop: items.shop })
        .from(lists)
        .innerJoin(items, and(eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql)))
        .where(matchesListSql(list))
        .groupBy(items.shop)
      return rows.map(({ shop }) => shop)
    },

    /** Returns a list without its items. */
    async findList(db: Db, list: ListRef): Promise<ListRow | undefined> {
      const [row] = await db.select().from(lists).where(matchesListSql(list))
      return row ?? findPlaceholderList(list)
    },

    /** Returns a list with up to `limit` items whose id is below `before`, newest first. */
    findPage: async (
      db: Db,
      list: ListRef,
      { before, limit }: { before: number; limit: number }
    ): Promise<ListWithItems | undefined> =>
      toListWithItems(db, await selectListWithItems(db, list, lt(items.id, before)).limit(limit), list),

    /** Returns the items of a list that have one of these ids. */
    async findByIds(db: Db, list: ListRef, ids: readonly number[]): Promise<Item[]> {
      return ids.length === 0
        ? []
        : extractItems(db, list, await selectListWithItems(db, list, inArray(items.id, padSqlParamsToPowerOfTwo(ids))))
    },

    /** Maps these item ids to their uids, across all of the account's lists. */
    async findUids(db: Db, accountId: number, ids: readonly number[]): Promise<Map<number, string>> {
      if (ids.length === 0) return new Map()
      const rows = await db
        .select({ id: items.id, uid: items.uid })
        .from(items)
        .where(and(inArray(items.id, padSqlParamsToPowerOfTwo(ids)), eq(items.accountId, accountId)))
      return new Map(rows.flatMap(({ id, uid }) => (uid === null ? [] : [[id, uid]])))
    },

    /** Returns a list, its items and layout, and the actor's shop orders and `ViewerState` in one query. */
    async findListWithOrders(
      db: Db,
      list: ListAccess
    ): Promise<
      | (ListWithItems & { isShared: boolean; orders: StoredShopOrder[]; layout: AisleLayout; viewer: ViewerState })
      | undefined
    > {
      const page = await selectPage(db, { ...list }, isFirstListId(list.id))
      const [header] = page.header
      if (!header) return undefined
      const { accountId: _, isShared, lastListId, invitationExpiry, storedLayout, ...joinedList } = header
      const layout = parseLayout(storedLayout)
      const listRow = joinedList.id === null ? findPlaceholderList(list) : joinedList
      return (
        listRow && {
          list: listRow,
          isShared: Boolean(isShared),
          items: page.items.map(row => withExistingAisle(rowToItem(row), layout.names)).sort((a, b) => b.id - a.id),
          orders: page.orders.map(({ ordered, byHand }) => ({ ordered, byHand: Number(byHand) })),
          layout,
          viewer: { lastListId, mayHaveInvitations: Number(invitationExpiry) > Date.now() }
        }
      )
    },

    /**
     * Maps the ids of items that other users ticked to those users' names, or to null for a guest. The change
     * is found by the tick's time, which later edits of the item keep.
     */
    async findTickAuthors(db: Db, listId: number, accountId: number): Promise<Map<number, string | null>> {
      const rows = await selectTickAuthors(db, { listId, accountId })
      return new Map(rows.map(({ id, who }) => [id, who]))
    },

    /** Finds an item of a list by its id or uid. */
    async find(db: Db, list: ListRef, ref: number | string): Promise<ItemWithSharedFlag | undefined> {
      const matchesRef = typeof ref === 'number' ? eq(items.id, ref) : eq(items.uid, ref)
      const [found] = await db
        .select({ item: ITEM_SELECT_COLUMNS, isShared: hasMemberOrGuestLinkSql(db).mapWith(Boolean) })
        .from(items)
        .leftJoin(lists, matchesListSql(list))
        .where(and(matchesRef, isOnList(list)))
      return found && (await resolveItemAisles(db, list, [{ ...rowToItem(found.item), isShared: found.isShared }]))[0]
    },

    /** Returns the item ids that belong to another account. Only the security log may use this. */
    async findForeignIds(db: Db, accountId: number, ids: readonly number[]): Promise<number[]> {
      if (ids.length === 0) return []
      const rows = await db
        .select({ id: items.id, accountId: items.accountId })
        .from(items)
        .where(inArray(items.id, padSqlParamsToPowerOfTwo(ids)))
      return rows.filter(row => row.accountId !== accountId).map(({ id }) => id)
    }
  }
}

/** Builds the SQL condition that an item is on this list. The query must join the list's row of `lists`. */
const isOnList = ({ ownerId, id }: ListRef) =>
  and(eq(items.accountId, ownerId), eq(items.listId, isFirstListId(id) ? 0 : itemListIdSql))

/**
 * Selects a list and its items in one statement, so that they are consistent. Either may be missing: a first list can
 * have items before it has a row.
 */
const selectListWithItems = (db: Db, list: ListRef, condition?: SQL) =>
  db
    .select({ list: lists, item: ITEM_SELECT_COLUMNS })
    .from(sql`(select 1 as one) as one`)
    .leftJoin(lists, matchesListSql(list))
    .leftJoin(items, and(isOnList(list), condition))
    .orderBy(desc(items.id))

type JoinedRows = Awaited<ReturnType<typeof selectListWithItems>>

const extractItems = (db: Db, list: ListRef, rows: JoinedRows): Promise<Item[]> =>
  resolveItemAisles(
    db,
    list,
    rows.flatMap(({ item }) => (item ? [rowToItem(item)] : []))
  )

async function toListWithItems(db: Db, rows: JoinedRows, list: ListRef): Promise<ListWithItems | undefined> {
  const row = rows[0]?.list ?? findPlaceholderList(list)
  return row && { list: row, items: await extractItems(db, list, rows) }
}

const findPlaceholderList = ({ ownerId, id }: ListRef) =>
  isFirstListId(id) ? placeholderFirstList(ownerId) : undefined

/**
 * Selects all that the list page shows. It is a union, because a join would repeat the list for each item, which took
 * 50% longer on MariaDB.
 */
const selectPage = definePrebuiltSqlUnion((db, isFirst: boolean) => {
  const list = { ownerId: sql.placeholder('ownerId'), id: isFirst ? ('first' as const) : sql.placeholder('id') }
  const actorId = sql.placeholder('actorId')
  const itemListId = isFirst ? 0 : db.select({ place: itemListIdSql }).from(lists).where(matchesListSql(list))
  return {
    // Selected from the owner's account, because a first list has no row until its first change.
    header: {
      fields: {
        accountId: accounts.id,
        ...getTableColumns(lists),
        storedLayout: aisleLayouts.layout,
        isShared: hasMemberOrGuestLinkSql(db),
        lastListId: sql<number | null>`${selectLastListId(db, actorId)}`,
        invitationExpiry: sql`${selectLatestInvitationExpiry(db, actorId)}`
      },
      query: select =>
        select
          .from(accounts)
          .leftJoin(lists, matchesListSql(list))
          .leftJoin(aisleLayouts, eq(aisleLayouts.listId, lists.id))
          .where(eq(accounts.id, list.ownerId))
    },
    items: {
      fields: ITEM_SELECT_COLUMNS,
      query: select => select.from(items).where(and(eq(items.accountId, list.ownerId), eq(items.listId, itemListId)))
    },
    orders: {
      fields: { ordered: shopOrders.ordered, byHand: sql`case when ${shopOrders.byHand} = 1 then '1' else '0' end` },
      query: select => select.from(shopOrders).where(eq(shopOrders.accountId, actorId))
    }
  }
})

const selectTickAuthors = definePrebuiltSqlQuery(db =>
  db
    .select({ id: items.id, who: accounts.name })
    .from(lists)
    .innerJoin(items, and(eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql)))
    .innerJoin(
      changes,
      and(
        eq(changes.at, items.doneAt),
        // The sum makes the database use the index of times, instead of reading the list's whole history.
        eq(sql`${changes.listId} + 0`, lists.id),
        eq(sql`coalesce(${changes.itemId}, ${items.id})`, items.id)
      )
    )
    .leftJoin(accounts, eq(accounts.id, changes.accountId))
    .where(
      and(
        eq(lists.id, sql.placeholder('listId')),
        // Negative ids are deleted accounts.
        gte(changes.accountId, GUEST_ACTOR_ID),
        ne(changes.accountId, sql.placeholder('accountId'))
      )
    )
)
