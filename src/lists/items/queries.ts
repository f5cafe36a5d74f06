import { and, desc, eq, getTableColumns, gt, gte, inArray, lt, ne, type Placeholder, type SQL, sql } from 'drizzle-orm'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { definePrebuiltSqlQuery, mapRawRow } from '../../store/prebuilt-statements.ts'
import { accounts, changes, items, lists, shopOrders } from '../../store/tables.ts'
import {
  GUEST_ACTOR_ID,
  isFirstListId,
  isListSharedSql,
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
  const pageQueries = { first: buildPageQuery('first'), other: buildPageQuery(sql.placeholder('id')) }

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
      return toListWithItems(await selectListWithItems(db, list, condition), list)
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
      toListWithItems(await selectListWithItems(db, list, lt(items.id, before)).limit(limit), list),

    /** Returns the items of a list that have one of these ids. */
    async findByIds(db: Db, list: ListRef, ids: readonly number[]): Promise<Item[]> {
      return ids.length === 0
        ? []
        : extractItems(await selectListWithItems(db, list, inArray(items.id, padSqlParamsToPowerOfTwo(ids))))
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

    /** Returns a list, all its items, and the actor's shop orders (as stored JSON) and `ViewerState` in one query. */
    async findListWithOrders(
      db: Db,
      list: ListAccess
    ): Promise<(ListWithItems & { isShared: boolean; orders: string[]; viewer: ViewerState }) | undefined> {
      const rows = await pageQueries[isFirstListId(list.id) ? 'first' : 'other'](db, { ...list })
      let listRow = findPlaceholderList(list)
      const found: Item[] = []
      const orders: string[] = []
      let isShared = false
      let viewer: ViewerState = { lastListId: null, mayHaveInvitations: false }
      for (const row of rows) {
        if (row[0] !== null) {
          listRow = mapRawRow<ListRow>(listKeys, row, 0)
          isShared = Boolean(row.at(-1))
        } else if (row[listKeys.length] !== null) found.push(rowToItem(mapRawRow(itemKeys, row, listKeys.length)))
        else if (row.at(-2) !== null) orders.push(row.at(-2) as string)
        else viewer = toViewerState(row)
      }
      return listRow && { list: listRow, isShared, items: found.sort((a, b) => b.id - a.id), orders, viewer }
    },

    /**
     * Maps the ids of items that other users ticked to those users' names, or to null for a guest. Only an item's
     * latest change is checked, so an item that was changed after its tick is omitted.
     */
    async findTickAuthors(db: Db, listId: number, accountId: number): Promise<Map<number, string | null>> {
      return new Map((await tickAuthorsQuery(db, { listId, accountId })) as [number, string | null][])
    },

    /** Finds an item of a list by its id or uid. */
    async find(db: Db, list: ListRef, ref: number | string): Promise<ItemWithSharedFlag | undefined> {
      const matchesRef = typeof ref === 'number' ? eq(items.id, ref) : eq(items.uid, ref)
      const [found] = await db
        .select({ item: ITEM_SELECT_COLUMNS, isShared: isListSharedSql(db).mapWith(Boolean) })
        .from(items)
        .leftJoin(lists, matchesListSql(list))
        .where(and(matchesRef, isOnList(list)))
      return found && { ...rowToItem(found.item), isShared: found.isShared }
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

const extractItems = (rows: JoinedRows): Item[] => rows.flatMap(({ item }) => (item ? [rowToItem(item)] : []))

function toListWithItems(rows: JoinedRows, list: ListRef): ListWithItems | undefined {
  const row = rows[0]?.list ?? findPlaceholderList(list)
  return row && { list: row, items: extractItems(rows) }
}

const findPlaceholderList = ({ ownerId, id }: ListRef) =>
  isFirstListId(id) ? placeholderFirstList(ownerId) : undefined

const listKeys = Object.keys(getTableColumns(lists))
const itemKeys = Object.keys(ITEM_SELECT_COLUMNS)

/** The columns of the union below. Each table fills its own and leaves the others null. */
const allColumns = [...Object.values(getTableColumns(lists)), ...Object.values(ITEM_SELECT_COLUMNS), shopOrders.ordered]
const selectOnly = (wanted: object, isShared: SQL = sql`null`) => {
  const columns = Object.values(wanted)
  const all = allColumns.map((column, index) => [`c${index}`, columns.includes(column) ? column : sql`null`])
  return { ...Object.fromEntries(all), isShared }
}

/** The viewer's row borrows two integer columns of the list, because every row would pay for further columns. */
const LAST_LIST_COLUMN = listKeys.indexOf('version')
const INVITATION_EXPIRY_COLUMN = listKeys.indexOf('createdAt')

function selectViewerState(db: Db, accountId: Placeholder): SQL {
  const columns = Object.keys(selectOnly([])).map(() => sql`null`)
  columns[LAST_LIST_COLUMN] = sql`${selectLastListId(db, accountId)}`
  columns[INVITATION_EXPIRY_COLUMN] = sql`${selectLatestInvitationExpiry(db, accountId)}`
  return sql`select ${sql.join(columns, sql`, `)}`
}

const toViewerState = (row: readonly unknown[]): ViewerState => ({
  lastListId: row[LAST_LIST_COLUMN] as number | null,
  mayHaveInvitations: Number(row[INVITATION_EXPIRY_COLUMN]) > Date.now()
})

/**
 * Builds the query for the list page: a union of the list, its items, the shop orders and the viewer's state. A join
 * would repeat the list for each item, which took 50% longer on MariaDB.
 */
const buildPageQuery = (id: 'first' | Placeholder) =>
  definePrebuiltSqlQuery(db => {
    const list = { ownerId: sql.placeholder('ownerId'), id }
    const itemListId = db.select({ place: itemListIdSql }).from(lists).where(matchesListSql(list))
    const belongsToList = and(eq(items.accountId, list.ownerId), eq(items.listId, isFirstListId(id) ? 0 : itemListId))
    const listQuery = db
      .select(selectOnly(getTableColumns(lists), isListSharedSql(db)))
      .from(lists)
      .where(matchesListSql(list))
    const itemsQuery = db.select(selectOnly(ITEM_SELECT_COLUMNS)).from(items).where(belongsToList)
    const ordersQuery = db
      .select(selectOnly([shopOrders.ordered]))
      .from(shopOrders)
      .where(eq(shopOrders.accountId, sql.placeholder('actorId')))
    const viewerQuery = selectViewerState(db, sql.placeholder('actorId'))
    // drizzle's own union would wrap the first two queries in a derived table.
    return sql`${listQuery.getSQL()} union all ${itemsQuery.getSQL()} union all ${ordersQuery.getSQL()} union all ${viewerQuery}`
  })

const tickAuthorsQuery = definePrebuiltSqlQuery(db =>
  db
    .select({ id: items.id, who: accounts.name })
    .from(lists)
    .innerJoin(items, and(eq(items.accountId, lists.ownerId), eq(items.listId, itemListIdSql)))
    .innerJoin(
      changes,
      and(eq(changes.listId, lists.id), eq(changes.version, items.version), eq(changes.at, items.doneAt))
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
