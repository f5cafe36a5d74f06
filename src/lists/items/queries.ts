import { and, desc, eq, getTableColumns, gt, gte, inArray, lt, ne, type Placeholder, type SQL, sql } from 'drizzle-orm'
import { builtOnce, type Db, padded } from '../../store/db.ts'
import { accounts, changes, items, lists, shopOrders } from '../../store/tables.ts'
import { GUEST, isFirst, isList, isShared, type ListAccess, type ListRef, placeOfItems } from '../access.ts'
import { firstBefore, type Item, itemColumns, type ListRow, toItem } from '../changes/list-writer.ts'

interface ListWithItems {
  list: ListRow
  items: Item[]
}

export interface FoundItem extends Item {
  /** Anybody but the owner uses its list. */
  isShared: boolean
}

/** `compras`: what is on an account's lists. It is written by changes alone. */
export function itemStore() {
  const pages = { first: pageOf('first'), other: pageOf(sql.placeholder('id')) }

  return {
    /** At most `limit` of an account's first list, the newest first; of those that were added before item `before`, if it is given. */
    async newest(db: Db, accountId: number, limit: number, before?: number): Promise<Item[]> {
      const isOlder = before === undefined ? undefined : lt(items.id, before)
      const rows = await db
        .select(itemColumns)
        .from(items)
        .where(and(eq(items.accountId, accountId), eq(items.listId, 0), isOlder))
        .orderBy(desc(items.id))
        .limit(limit)
      return rows.map(toItem)
    },

    /**
     * A list and all that is on it, or only what was touched since its change number `since`, the newest first; undefined
     * where there is no such list.
     */
    async onList(db: Db, list: ListRef, since?: number): Promise<ListWithItems | undefined> {
      const condition = since === undefined ? undefined : gt(items.version, since)
      return together(await joined(db, list, condition), list)
    },

    /** A list alone. */
    async list(db: Db, list: ListRef): Promise<ListRow | undefined> {
      const [row] = await db.select().from(lists).where(isList(list))
      return row ?? listWithoutRow(list)
    },

    /** A list, and at most `limit` of its items that were added before item `before`, the newest first. */
    page: async (
      db: Db,
      list: ListRef,
      { before, limit }: { before: number; limit: number }
    ): Promise<ListWithItems | undefined> => together(await joined(db, list, lt(items.id, before)).limit(limit), list),

    /** Those of a list that have one of these numbers. */
    async some(db: Db, list: ListRef, ids: readonly number[]): Promise<Item[]> {
      return ids.length === 0 ? [] : itemsIn(await joined(db, list, inArray(items.id, padded(ids))))
    },

    /** The uids of these items, on whichever of the account's lists they are. */
    async uidsOf(db: Db, accountId: number, ids: readonly number[]): Promise<Map<number, string>> {
      if (ids.length === 0) return new Map()
      const rows = await db
        .select({ id: items.id, uid: items.uid })
        .from(items)
        .where(and(inArray(items.id, padded(ids)), eq(items.accountId, accountId)))
      return new Map(rows.flatMap(({ id, uid }) => (uid === null ? [] : [[id, uid]])))
    },

    /** A list, all that is on it, and the orders of shops of whoever asks, as they are kept; one query. */
    async onListWithOrders(
      db: Db,
      list: ListAccess
    ): Promise<(ListWithItems & { isShared: boolean; orders: string[] }) | undefined> {
      const rows = await pages[isFirst(list.id) ? 'first' : 'other'](db, { ...list })
      let listRow = listWithoutRow(list)
      const found: Item[] = []
      const orders: string[] = []
      let isShared = false
      for (const row of rows) {
        if (row[0] !== null) {
          listRow = read<ListRow>(listNames, row, 0)
          isShared = Boolean(row.at(-1))
        } else if (row[listNames.length] !== null) found.push(toItem(read(itemNames, row, listNames.length)))
        else orders.push(row.at(-2) as string)
      }
      return listRow && { list: listRow, isShared, items: found.sort((a, b) => b.id - a.id), orders }
    },

    /**
     * Who ticked what is on a list, by the items' numbers: the names of others than this account, null for a guest. Only an item's
     * latest change is asked: where that is no longer the tick, nobody is named.
     */
    async tickedBy(db: Db, listId: number, accountId: number): Promise<Map<number, string | null>> {
      return new Map((await tickers(db, { listId, accountId })) as [number, string | null][])
    },

    /** One item of a list, by its number or its name. */
    async find(db: Db, list: ListRef, ref: number | string): Promise<FoundItem | undefined> {
      const isIt = typeof ref === 'number' ? eq(items.id, ref) : eq(items.uid, ref)
      const [found] = await db
        .select({ item: itemColumns, isShared: isShared(db).mapWith(Boolean) })
        .from(items)
        .leftJoin(lists, isList(list))
        .where(and(isIt, isOn(list)))
      return found && { ...toItem(found.item), isShared: found.isShared }
    },

    /** The ids that belong to another account. Only the security log may use this. */
    async foreignAmong(db: Db, accountId: number, ids: readonly number[]): Promise<number[]> {
      if (ids.length === 0) return []
      const rows = await db
        .select({ id: items.id, accountId: items.accountId })
        .from(items)
        .where(inArray(items.id, padded(ids)))
      return rows.filter(row => row.accountId !== accountId).map(({ id }) => id)
    }
  }
}

/** Condition: the item is on this list, whose row of `lists` the query must join. */
const isOn = ({ ownerId, id }: ListRef) =>
  and(eq(items.accountId, ownerId), eq(items.listId, isFirst(id) ? 0 : placeOfItems))

/** A list and its items in one statement, so that they belong together. Either may not be there: a first list has items before it has a row. */
const joined = (db: Db, list: ListRef, condition?: SQL) =>
  db
    .select({ list: lists, item: itemColumns })
    .from(sql`(select 1 as one) as one`)
    .leftJoin(lists, isList(list))
    .leftJoin(items, and(isOn(list), condition))
    .orderBy(desc(items.id))

type Joined = Awaited<ReturnType<typeof joined>>

const itemsIn = (rows: Joined): Item[] => rows.flatMap(({ item }) => (item ? [toItem(item)] : []))

function together(rows: Joined, list: ListRef): ListWithItems | undefined {
  const row = rows[0]?.list ?? listWithoutRow(list)
  return row && { list: row, items: itemsIn(rows) }
}

const listWithoutRow = ({ ownerId, id }: ListRef) => (isFirst(id) ? firstBefore(ownerId) : undefined)

const listNames = Object.keys(getTableColumns(lists))
const itemNames = Object.keys(itemColumns)

/** The columns of the union below. Each table fills its own and leaves the others null. */
const allColumns = [...Object.values(getTableColumns(lists)), ...Object.values(itemColumns), shopOrders.ordered]
const only = (wanted: object, isShared: SQL = sql`null`) => {
  const columns = Object.values(wanted)
  const all = allColumns.map((column, n) => [`c${n}`, columns.includes(column) ? column : sql`null`])
  return { ...Object.fromEntries(all), isShared }
}

/**
 * For the list's page: the list, its items and the orders of shops one after the other. Joined, each item would carry the
 * list, which took MariaDB half as long again.
 */
const pageOf = (id: 'first' | Placeholder) =>
  builtOnce(db => {
    const list = { ownerId: sql.placeholder('ownerId'), id }
    const place = db.select({ place: placeOfItems }).from(lists).where(isList(list))
    const isHere = and(eq(items.accountId, list.ownerId), eq(items.listId, isFirst(id) ? 0 : place))
    const one = db
      .select(only(getTableColumns(lists), isShared(db)))
      .from(lists)
      .where(isList(list))
    const onIt = db.select(only(itemColumns)).from(items).where(isHere)
    const orders = db
      .select(only([shopOrders.ordered]))
      .from(shopOrders)
      .where(eq(shopOrders.accountId, sql.placeholder('actorId')))
    // drizzle's own union puts the first two into a table of their own.
    return sql`${one.getSQL()} union all ${onIt.getSQL()} union all ${orders.getSQL()}`
  })

/** Makes an object of a row's values. drizzle's own mapping takes 100 µs for a page of 20 rows. */
function read<R>(names: readonly string[], row: readonly unknown[], from: number): R {
  const made: Record<string, unknown> = {}
  for (let n = 0; n < names.length; n++) made[names[n] as string] = row[from + n]
  return made as R
}

const tickers = builtOnce(db =>
  db
    .select({ id: items.id, who: accounts.name })
    .from(lists)
    .innerJoin(items, and(eq(items.accountId, lists.ownerId), eq(items.listId, placeOfItems)))
    .innerJoin(
      changes,
      and(eq(changes.listId, lists.id), eq(changes.version, items.version), eq(changes.at, items.doneAt))
    )
    .leftJoin(accounts, eq(accounts.id, changes.accountId))
    .where(
      and(
        eq(lists.id, sql.placeholder('listId')),
        // Negative ids are deleted accounts.
        gte(changes.accountId, GUEST),
        ne(changes.accountId, sql.placeholder('accountId'))
      )
    )
)
