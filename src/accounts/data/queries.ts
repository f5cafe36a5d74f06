import { and, asc, count, eq, getTableColumns, gt, lte, type SQL, sql } from 'drizzle-orm'
import { quantityIn } from '../../lists/items/quantity.ts'
import { type Batch, byteLength, findBatch } from '../../store/batches.ts'
import type { Db } from '../../store/db.ts'
import { type Belonging, items } from '../../store/tables.ts'

export type Key = number | string
export type Row = Record<string, Key | null>

/** What accounts and lists have, whatever it is, table by table. */
export const belongingStore = {
  /** How many items an account has. */
  async countItems(db: Db, accountId: number): Promise<number> {
    const [row] = await db.select({ n: count() }).from(items).where(eq(items.accountId, accountId))
    return row?.n ?? 0
  },

  /** Reads the next batch of what an account or a list has, in the order of its keys: up to `limit` rows after the key `after`. */
  async read(
    db: Db,
    belonging: Belonging,
    owner: number,
    after: Key | undefined,
    limit: number
  ): Promise<Batch<Row> & { last: Key | undefined }> {
    const { table, of, key, hidden } = belonging
    const isLeft = and(eq(of, owner), after === undefined ? undefined : gt(key, after))
    const { last, hasMore } = await findEnd(db, belonging, isLeft, limit)
    if (last === undefined) return { rows: [], last, hasMore }
    const shown = Object.entries(getTableColumns(table)).filter(([name]) => !hidden.includes(name))
    const found = await db
      .select(Object.fromEntries(shown))
      .from(table)
      .where(and(isLeft, lte(key, last)))
      .orderBy(asc(key))
    const rows = found as Row[]
    return { rows: table === items ? rows.map(withItsQuantity) : rows, last, hasMore }
  },

  /** Deletes a batch of up to `limit` rows. Call it again until it returns `none`. */
  async removeSome(db: Db, belonging: Belonging, owner: number, limit: number): Promise<'more' | 'none'> {
    const { table, of, key } = belonging
    const isMine = eq(of, owner)
    const { last, hasMore } = await findEnd(db, belonging, isMine, limit)
    if (last !== undefined) await db.delete(table).where(and(isMine, lte(key, last)))
    return hasMore ? 'more' : 'none'
  },

  async removeAll(db: Db, { table, of }: Belonging, owner: number): Promise<void> {
    await db.delete(table).where(eq(of, owner))
  }
}

/** Finds the key with which the first batch of the matching rows ends; undefined if no row matches. */
async function findEnd(
  db: Db,
  { table, key, large }: Belonging,
  condition: SQL | undefined,
  maxRows: number
): Promise<{ last: Key | undefined; hasMore: boolean }> {
  const columns = { key, bytes: large ? byteLength(large) : sql`0`.mapWith(Number) }
  const probe = (limit: number) => db.select(columns).from(table).where(condition).orderBy(asc(key)).limit(limit)
  const { rows, hasMore } = await findBatch(probe, maxRows)
  return { last: rows.at(-1)?.key as Key | undefined, hasMore }
}

/** Gives the quantity that lists show, also where the whole number was changed directly in the database. */
const withItsQuantity = (row: Row): Row =>
  row.thousandths === null ? row : { ...row, thousandths: quantityIn(row as { quantity: number; thousandths: number }) }
