import { and, asc, count, eq, getTableColumns, gt, isNull, lte, type SQL, sql } from 'drizzle-orm'
import { renameItemNameToType } from '../../lists/frozen-formats.ts'
import { selectOwnerHistoryStart } from '../../lists/history-start.ts'
import { getRowQuantityInThousandths } from '../../model/amounts/quantity.ts'
import { byteLengthSql, type DbRowBatch, selectSizeLimitedBatch } from '../../store/batches.ts'
import type { Db } from '../../store/db.ts'
import type { OwnedTable } from '../../store/owned-tables.ts'
import { items, lists, members } from '../../store/tables.ts'

export type OwnedRowKey = number | string
export type AccountOrListRow = Record<string, OwnedRowKey | null>

/** Generic queries that export and delete the rows of an account or a list, one table at a time. */
export const accountDataQueries = {
  async countItems(db: Db, accountId: number): Promise<number> {
    const [row] = await db.select({ n: count() }).from(items).where(eq(items.accountId, accountId))
    return row?.n ?? 0
  },

  /** Maps the id of each list that an account owns, even a deleted one, to the account's `historyStart`. */
  async findHistoryStarts(db: Db, accountId: number): Promise<Map<number, number>> {
    const rows = await db
      .select({ id: lists.id, historyStart: selectOwnerHistoryStart(db) })
      .from(lists)
      .where(eq(lists.ownerId, accountId))
      .orderBy(asc(lists.id))
    return new Map(rows.map(({ id, historyStart }) => [id, historyStart]))
  },

  /** Returns the other owners' lists that an account can open. */
  findJoinedLists: async (db: Db, accountId: number): Promise<{ id: number; name: string; currency: string }[]> =>
    db
      .select({ id: lists.id, name: lists.name, currency: lists.currency })
      .from(members)
      .innerJoin(lists, eq(lists.id, members.listId))
      .where(and(eq(members.accountId, accountId), isNull(lists.removedAt)))
      .orderBy(asc(lists.id)),

  /**
   * Reads the next batch of an account's or a list's rows in key order: up to `limit` rows after the key `after`.
   * @param filter selects some of the owner's rows
   */
  async readBatch(
    db: Db,
    ownedTable: OwnedTable,
    ownerId: number,
    after: OwnedRowKey | undefined,
    limit: number,
    filter?: SQL
  ): Promise<DbRowBatch<AccountOrListRow> & { last: OwnedRowKey | undefined }> {
    const { table, ownerColumn, keyColumn, excludedFromExport } = ownedTable
    const isRemaining = and(eq(ownerColumn, ownerId), filter, after === undefined ? undefined : gt(keyColumn, after))
    const { last, hasMore } = await findBatchEnd(db, ownedTable, isRemaining, limit)
    if (last === undefined) return { rows: [], last, hasMore }
    const exportedColumns = Object.entries(getTableColumns(table)).filter(
      ([name]) => !excludedFromExport.includes(name)
    )
    const found = await db
      .select(Object.fromEntries(exportedColumns))
      .from(table)
      .where(and(isRemaining, lte(keyColumn, last)))
      .orderBy(asc(keyColumn))
    const rows = found as AccountOrListRow[]
    return {
      rows:
        table === items ? rows.map(row => renameItemNameToType(withEffectiveQuantity(row)) as AccountOrListRow) : rows,
      last,
      hasMore
    }
  },

  /** Deletes a batch of up to `limit` rows. Call it again until it returns `none`. */
  async removeBatch(db: Db, ownedTable: OwnedTable, ownerId: number, limit: number): Promise<'more' | 'none'> {
    const { table, ownerColumn, keyColumn } = ownedTable
    const isOwned = eq(ownerColumn, ownerId)
    const { last, hasMore } = await findBatchEnd(db, ownedTable, isOwned, limit)
    if (last !== undefined) await db.delete(table).where(and(isOwned, lte(keyColumn, last)))
    return hasMore ? 'more' : 'none'
  },

  async removeAll(db: Db, { table, ownerColumn }: OwnedTable, ownerId: number): Promise<void> {
    await db.delete(table).where(eq(ownerColumn, ownerId))
  }
}

/** Finds the last key of the first batch of matching rows. `last` is undefined if no row matches. */
async function findBatchEnd(
  db: Db,
  { table, keyColumn, largeColumn }: OwnedTable,
  condition: SQL | undefined,
  maxRows: number
): Promise<{ last: OwnedRowKey | undefined; hasMore: boolean }> {
  const columns = { key: keyColumn, bytes: largeColumn ? byteLengthSql(largeColumn) : sql`0`.mapWith(Number) }
  const probe = (limit: number) => db.select(columns).from(table).where(condition).orderBy(asc(keyColumn)).limit(limit)
  const { rows, hasMore } = await selectSizeLimitedBatch(probe, maxRows)
  return { last: rows.at(-1)?.key as OwnedRowKey | undefined, hasMore }
}

/**
 * Sets `thousandths` to the quantity that lists show, which differs if the integer column was edited directly in the
 * database.
 */
const withEffectiveQuantity = (row: AccountOrListRow): AccountOrListRow =>
  row.thousandths === null
    ? row
    : { ...row, thousandths: getRowQuantityInThousandths(row as { quantity: number; thousandths: number }) }
