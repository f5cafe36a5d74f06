import { and, asc, eq, inArray, isNull, like, type Placeholder, type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import { MAX_TODO_ID_LENGTH } from '../../model/limits.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { accounts, items, type ListRole, lists, members, todoExtras, todoIdentities } from '../../store/tables.ts'
import { isOnLockedListSql } from '../changes/list-writer.ts'
import { ITEM_SELECT_COLUMNS, type ListRow, rowToItem, toLockedList } from '../changes/rows.ts'
import { selectMemberHistoryStart, selectOwnerHistoryStart } from '../history-start.ts'
import { findDefaultItemId, getDefaultUidPrefix, type TodoIdentity, toDefaultIdentity } from './identity.ts'
import type { StoredTodo } from './todo.ts'

interface ListWithRole {
  list: ListRow
  role: ListRole
  historyStart: number
  owner?: string
}

/**
 * Compares a column without using its index. Until PostgreSQL's statistics show that a list has grown, it would read the
 * whole list for each batch, instead of looking up the batch's keys.
 */
const eqWithoutIndex = (column: SQLWrapper, value: number | Placeholder): SQL => eq(sql`${column} + 0`, value)

const isIdentityOfItem = and(
  eqWithoutIndex(todoIdentities.listId, sql.placeholder('list.id')),
  eq(todoIdentities.itemId, items.id)
)

const selectItemIds = definePrebuiltSqlQuery(db =>
  db.select({ id: items.id }).from(items).where(isOnLockedListSql).orderBy(asc(items.id))
)

const selectItemIdsByUid = definePrebuiltSqlQuery(db => {
  // The inner `lower` also tells PostgreSQL the parameter's type.
  const uid = sql`coalesce(lower(${todoIdentities.uid}), concat(lower(${sql.placeholder('prefix')}), ${items.id}))`
  return db
    .select({ id: items.id })
    .from(items)
    .leftJoin(todoIdentities, isIdentityOfItem)
    .where(and(isOnLockedListSql, like(uid, sql.placeholder('pattern'))))
    .orderBy(asc(items.id))
})

const selectTodos = definePrebuiltSqlQuery((db, length: number) => {
  // Each table is restricted to the batch, or PostgreSQL may read all of it for the join.
  const isInBatch = (column: SQLWrapper) => inArray(column, createArrayPlaceholders('ids', length))
  const isOwnExtras = and(
    eqWithoutIndex(todoExtras.accountId, sql.placeholder('accountId')),
    eq(todoExtras.itemId, items.id)
  )
  const { name: todoName, uid: todoUid } = todoIdentities
  return db
    .select({ ...ITEM_SELECT_COLUMNS, todoName, todoUid, extras: todoExtras.extras })
    .from(items)
    .leftJoin(todoIdentities, and(isIdentityOfItem, isInBatch(todoIdentities.itemId)))
    .leftJoin(todoExtras, and(isOwnExtras, isInBatch(todoExtras.itemId)))
    .where(
      and(
        isInBatch(items.id),
        eqWithoutIndex(items.accountId, sql.placeholder('list.ownerId')),
        eqWithoutIndex(items.listId, sql.placeholder('list.itemListId'))
      )
    )
})

/** Returns the identities of items, whether or not they are still on the list. */
async function getIdentities(db: Db, list: ListRow, ids: readonly number[]): Promise<Map<number, TodoIdentity>> {
  const prefix = getDefaultUidPrefix(list)
  const identities = new Map(ids.map(id => [id, toDefaultIdentity(prefix, id)]))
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
      .select({ list: lists, historyStart: selectOwnerHistoryStart(db) })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), isNull(lists.removedAt)))
      .orderBy(isNull(lists.firstOf), asc(lists.id))
    const joined = await db
      .select({ list: lists, role: members.role, owner: accounts.name, historyStart: selectMemberHistoryStart(db) })
      .from(members)
      .innerJoin(lists, and(eq(lists.id, members.listId), isNull(lists.removedAt)))
      .innerJoin(accounts, eq(accounts.id, lists.ownerId))
      .where(eq(members.accountId, accountId))
      .orderBy(asc(members.listId))
    return [...owned.map(found => ({ ...found, role: 'owner' as const })), ...joined]
  },

  /** @param uidPart leaves out most items whose UID does not contain this text, in any case of its ASCII letters */
  async findItemIds(db: Db, row: ListRow, uidPart?: string): Promise<number[]> {
    const list = toLockedList(row)
    const pattern = `%${uidPart
      ?.slice(0, MAX_TODO_ID_LENGTH)
      .replace(/[^a-zA-Z\d-]/gu, '_')
      .toLowerCase()}%`
    const rows = await (uidPart
      ? selectItemIdsByUid(db, { list, prefix: getDefaultUidPrefix(list), pattern })
      : selectItemIds(db, { list }))
    return rows.map(({ id }) => id)
  },

  /** Returns those of these items that are on the list, with the account's extras. */
  async findByIds(db: Db, list: ListRow, accountId: number, ids: readonly number[]): Promise<StoredTodo[]> {
    if (ids.length === 0) return []
    const [padded, prefix] = [padSqlParamsToPowerOfTwo(ids), getDefaultUidPrefix(list)]
    const rows = await selectTodos(db, { list: toLockedList(list), accountId, ids: padded }, padded.length)
    return rows.map(({ todoName: name, todoUid: uid, extras, ...row }) => ({
      ...(name === null || uid === null ? toDefaultIdentity(prefix, row.id) : { name, uid }),
      item: rowToItem(row),
      extras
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
