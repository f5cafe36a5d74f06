import { and, asc, eq, inArray, isNull, type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { accounts, items, type ListRole, lists, members, todoExtras, todoIdentities } from '../../store/tables.ts'
import { ITEM_SELECT_COLUMNS, type ListRow, rowToItem, toLockedList } from '../changes/list-writer.ts'
import { findDefaultItemId, getDefaultIdentity, type TodoIdentity } from './identity.ts'
import type { StoredTodo } from './todo.ts'

interface ListWithRole {
  list: ListRow
  role: ListRole
  owner?: string
}

/**
 * Compares a column without using its index. Until PostgreSQL's statistics show that a list has grown, it would read the
 * whole list for each batch, instead of looking up the batch's keys.
 */
const eqWithoutIndex = (column: SQLWrapper, value: number): SQL => eq(sql`${column} + 0`, value)

const isOnList = (list: ListRow, equals: typeof eqWithoutIndex = eq): SQL | undefined =>
  and(equals(items.accountId, list.ownerId), equals(items.listId, toLockedList(list).itemListId))

/** Returns the identities of items, whether or not they are still on the list. */
async function getIdentities(db: Db, list: ListRow, ids: readonly number[]): Promise<Map<number, TodoIdentity>> {
  const identities = new Map(ids.map(id => [id, getDefaultIdentity(list, id)]))
  if (ids.length === 0) return identities
  const rows = await db
    .select()
    .from(todoIdentities)
    .where(
      and(eqWithoutIndex(todoIdentities.listId, list.id), inArray(todoIdentities.itemId, padSqlParamsToPowerOfTwo(ids)))
    )
  for (const { itemId, name, uid } of rows) identities.set(itemId, { name, uid })
  return identities
}

/** Queries for items as to-dos. `todo_identities` is written only under the list's lock. */
export const todoQueries = {
  getIdentities,

  /** Returns an account's own and joined lists. Apps poll this, so it does not count their items. */
  async findLists(db: Db, accountId: number): Promise<ListWithRole[]> {
    const owned = await db
      .select()
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
      .orderBy(isNull(lists.firstOf), asc(lists.id))
    const joined = await db
      .select({ list: lists, role: members.role, owner: accounts.name })
      .from(members)
      .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(eq(members.accountId, accountId))
      .orderBy(asc(members.listId))
    return [...owned.map(list => ({ list, role: 'owner' as const })), ...joined]
  },

  async findItemIds(db: Db, list: ListRow): Promise<number[]> {
    const rows = await db.select({ id: items.id }).from(items).where(isOnList(list)).orderBy(asc(items.id))
    return rows.map(({ id }) => id)
  },

  /** Returns those of these items that are on the list, with the account's extras. */
  async findByIds(db: Db, list: ListRow, accountId: number, ids: readonly number[]): Promise<StoredTodo[]> {
    if (ids.length === 0) return []
    const padded = padSqlParamsToPowerOfTwo(ids)
    const rows = await db
      .select(ITEM_SELECT_COLUMNS)
      .from(items)
      .where(and(inArray(items.id, padded), isOnList(list, eqWithoutIndex)))
    const identities = await getIdentities(db, list, ids)
    const ownExtras = await db
      .select()
      .from(todoExtras)
      .where(and(inArray(todoExtras.itemId, padded), eqWithoutIndex(todoExtras.accountId, accountId)))
    const extrasById = new Map(ownExtras.map(({ itemId, extras }) => [itemId, extras]))
    return rows.map(row => ({
      ...(identities.get(row.id) as TodoIdentity),
      item: rowToItem(row),
      extras: extrasById.get(row.id) ?? null
    }))
  },

  /** Finds the items that have these names or UIDs, including removed ones. */
  async findHolders(
    db: Db,
    list: ListRow,
    field: keyof TodoIdentity,
    values: readonly string[]
  ): Promise<(TodoIdentity & { itemId: number })[]> {
    if (values.length === 0) return []
    const stored = await db
      .select({ itemId: todoIdentities.itemId, name: todoIdentities.name, uid: todoIdentities.uid })
      .from(todoIdentities)
      .where(
        and(
          eqWithoutIndex(todoIdentities.listId, list.id),
          inArray(todoIdentities[field], padSqlParamsToPowerOfTwo(values))
        )
      )
    const others = new Set(values)
    for (const row of stored) others.delete(row[field])
    const candidates = await getIdentities(
      db,
      list,
      [...others].flatMap(value => findDefaultItemId(value) ?? [])
    )
    const byDefault = [...candidates].map(([itemId, identity]) => ({ itemId, ...identity }))
    return [...stored, ...byDefault.filter(holder => others.has(holder[field]))]
  },

  async saveIdentity(tx: Db, row: typeof todoIdentities.$inferSelect): Promise<void> {
    const { name, uid, checkedAt } = row
    await tx.buildUpsert(todoIdentities, [row], [todoIdentities.listId, todoIdentities.itemId], {
      name,
      uid,
      checkedAt
    })
  }
}
