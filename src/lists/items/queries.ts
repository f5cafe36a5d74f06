import { and, desc, eq, getTableColumns, gt, gte, inArray, lt, ne, type SQL, sql } from 'drizzle-orm'
import { withExistingAisle } from '../../model/aisles/item-aisle.ts'
import { type AisleLayout, parseLayout } from '../../model/layout/layout.ts'
import type { StoredShopOrder } from '../../model/shops/sort-order-format.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { definePrebuiltSqlQuery, definePrebuiltSqlUnion, type UnionPart } from '../../store/prebuilt-statements.ts'
import { accounts, aisleLayouts, changes, items, lists, shopOrders } from '../../store/tables.ts'
import {
  GUEST_ACTOR_ID,
  hasMemberOrGuestLinkSql,
  isFirstListId,
  itemListIdSql,
  type ListAccess,
  type ListRef,
  type ListRefParams,
  matchesListSql
} from '../access.ts'
import { createListPlaceholders } from '../changes/list-writer.ts'
import {
  ITEM_SELECT_COLUMNS,
  type Item,
  type ListRow,
  pickListColumns,
  placeholderFirstList,
  rowToItem
} from '../changes/rows.ts'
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
  layout: AisleLayout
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
     * the items modified after that version. No item's version is below 0.
     */
    findListWithItems: async (db: Db, list: ListRef, since = -1): Promise<ListWithItems | undefined> =>
      toListWithItems(list, await selectModifiedItems(db, { ref: list, since }, isFirstListId(list.id))),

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
      range: { before: number; limit: number }
    ): Promise<ListWithItems | undefined> =>
      toListWithItems(list, await selectItemRange(db, { ref: list, range }, isFirstListId(list.id))),

    /** Returns the items of a list that have one of these ids. */
    async findByIds(db: Db, list: ListRef, ids: readonly number[]): Promise<Item[]> {
      if (ids.length === 0) return []
      const rows = await db
        .select(ITEM_SELECT_COLUMNS)
        .from(items)
        .where(and(inArray(items.id, padSqlParamsToPowerOfTwo(ids)), isOnList(db, list)))
        .orderBy(desc(items.id))
      return resolveItemAisles(db, list, rows.map(rowToItem))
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
    ): Promise<(ListWithItems & { isShared: boolean; orders: StoredShopOrder[]; viewer: ViewerState }) | undefined> {
      const page = await selectListPage(db, { ref: list }, isFirstListId(list.id))
      if (!page.header[0]) return undefined
      const { isShared, lastListId, invitationExpiry } = page.header[0]
      const found = toListWithItems(list, page)
      return (
        found && {
          isShared: Boolean(isShared),
          orders: page.orders.map(({ ordered, byHand }) => ({ ordered, byHand: Number(byHand) })),
          viewer: { lastListId, mayHaveInvitations: Number(invitationExpiry) > Date.now() },
          ...found
        }
      )
    },

    /**
     * Maps the ids of items that other users ticked to those users' names, or to null for a guest. The change
     * is found by the tick's time, which later edits of the item keep.
     */
    async findTickAuthors(
      db: Db,
      listId: number,
      { actorId, historyStart }: ListAccess
    ): Promise<Map<number, string | null>> {
      const rows = await selectTickAuthors(db, { listId, accountId: actorId, historyStart })
      return new Map(rows.map(({ id, who }) => [id, who]))
    },

    /** Finds an item of a list by its id or uid. */
    async find(db: Db, list: ListRef, ref: number | string): Promise<ItemWithSharedFlag | undefined> {
      const select = typeof ref === 'number' ? selectItemById : selectItemByUid
      const [found] = await select(db, { ref: list, item: ref }, isFirstListId(list.id))
      if (!found) return undefined
      return (await resolveItemAisles(db, list, [{ ...rowToItem(found), isShared: Boolean(found.isShared) }]))[0]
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

const findPlaceholderList = ({ ownerId, id }: ListRef) =>
  isFirstListId(id) ? placeholderFirstList(ownerId) : undefined

/** Builds the SQL condition that an item is on this list. A first list can have items before it has a row. */
export function isOnList(db: Db, list: ListRefParams): SQL | undefined {
  const itemListId = isFirstListId(list.id)
    ? 0
    : db.select({ place: itemListIdSql }).from(lists).where(matchesListSql(list))
  return and(eq(items.accountId, list.ownerId), eq(items.listId, itemListId))
}

const defineItemLookup = (column: typeof items.id | typeof items.uid) =>
  definePrebuiltSqlQuery((db, isFirst: boolean) => {
    const list = createListPlaceholders(isFirst)
    return db
      .select({ ...ITEM_SELECT_COLUMNS, isShared: hasMemberOrGuestLinkSql(db) })
      .from(items)
      .leftJoin(lists, matchesListSql(list))
      .where(and(eq(column, sql.placeholder('item')), isOnList(db, list)))
  })

const selectItemById = defineItemLookup(items.id)
const selectItemByUid = defineItemLookup(items.uid)

const HEADER_FIELDS = { accountId: accounts.id, ...getTableColumns(lists), storedLayout: aisleLayouts.layout }

/**
 * Builds the parts of a union that selects a list and its items, which one statement reads consistently. A join would
 * repeat the list for each item, which took 50% longer on MariaDB.
 */
function buildListParts(db: Db, isFirst: boolean, itemCondition?: SQL) {
  const list = createListPlaceholders(isFirst)
  return {
    // Selected from the owner's account, because a first list has no row until its first change.
    header: {
      fields: HEADER_FIELDS,
      query: select =>
        select
          .from(accounts)
          .leftJoin(lists, matchesListSql(list))
          .leftJoin(aisleLayouts, eq(aisleLayouts.listId, lists.id))
          .where(eq(accounts.id, list.ownerId))
    },
    items: {
      fields: ITEM_SELECT_COLUMNS,
      query: select => select.from(items).where(and(isOnList(db, list), itemCondition))
    }
  } satisfies Record<string, UnionPart>
}

const selectModifiedItems = definePrebuiltSqlUnion((db, isFirst: boolean) =>
  buildListParts(db, isFirst, gt(items.version, sql.placeholder('since')))
)

const selectItemRange = definePrebuiltSqlUnion((db, isFirst: boolean) => {
  const isOlder = lt(items.id, sql.placeholder('range.before'))
  // SQLite allows no LIMIT on a part of a union, so the first id after the range ends it.
  const nextId = db
    .select({ id: items.id })
    .from(items)
    .where(and(isOnList(db, createListPlaceholders(isFirst)), isOlder))
    .orderBy(desc(items.id))
    .limit(1)
    .offset(sql.placeholder('range.limit'))
  return buildListParts(db, isFirst, and(isOlder, gt(items.id, sql`coalesce(${nextId}, 0)`)))
})

/** Selects all that the list page shows. */
const selectListPage = definePrebuiltSqlUnion((db, isFirst: boolean) => {
  const parts = buildListParts(db, isFirst)
  const actorId = sql.placeholder('ref.actorId')
  const fields = {
    ...HEADER_FIELDS,
    isShared: hasMemberOrGuestLinkSql(db),
    lastListId: sql<number | null>`${selectLastListId(db, actorId)}`,
    invitationExpiry: sql`${selectLatestInvitationExpiry(db, actorId)}`
  }
  return {
    header: { ...parts.header, fields },
    items: parts.items,
    orders: {
      fields: { ordered: shopOrders.ordered, byHand: sql`case when ${shopOrders.byHand} = 1 then '1' else '0' end` },
      query: select => select.from(shopOrders).where(eq(shopOrders.accountId, actorId))
    }
  }
})

function toListWithItems(
  ref: ListRef,
  { header: [header], items: rows }: Awaited<ReturnType<typeof selectItemRange>>
): ListWithItems | undefined {
  if (!header) return undefined
  const list = header.id === null ? findPlaceholderList(ref) : pickListColumns(header)
  const layout = parseLayout(header.storedLayout)
  const listItems = rows.map(row => withExistingAisle(rowToItem(row), layout.names))
  return list && { list, layout, items: listItems.sort((a, b) => b.id - a.id) }
}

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
        gt(changes.version, sql.placeholder('historyStart')),
        // Negative ids are deleted accounts.
        gte(changes.accountId, GUEST_ACTOR_ID),
        ne(changes.accountId, sql.placeholder('accountId'))
      )
    )
)
