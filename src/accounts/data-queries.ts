import { and, asc, count, eq, getTableColumns, gt, lte } from 'drizzle-orm'
import { quantityIn } from '../lists/quantity.ts'
import type { Db } from '../store/db.ts'
import { type Belonging, items } from '../store/tables.ts'

export type Key = number | string
export type Row = Record<string, Key | null>

/** What accounts and lists have, whatever it is, table by table. */
export const belongingStore = {
  /** How many items an account has. */
  async countItems(db: Db, accountId: number): Promise<number> {
    const [row] = await db.select({ n: count() }).from(items).where(eq(items.accountId, accountId))
    return row?.n ?? 0
  },

  /** What an account or a list has, in the order of its keys, at most `limit` rows after the one with key `after`. */
  async read(db: Db, { table, of, key, hidden }: Belonging, owner: number, after: Key | undefined, limit: number) {
    const shown = Object.entries(getTableColumns(table)).filter(([name]) => !hidden.includes(name))
    const found = await db
      .select({ key, row: Object.fromEntries(shown) })
      .from(table)
      .where(and(eq(of, owner), after === undefined ? undefined : gt(key, after)))
      .orderBy(asc(key))
      .limit(limit)
    const rows = found.map(({ row }) => row as Row)
    return { rows: table === items ? rows.map(withItsQuantity) : rows, last: found.at(-1)?.key as Key | undefined }
  },

  /** Takes away about `limit` rows, to be asked again until it says that nothing is left. */
  async removeSome(db: Db, { table, of, key }: Belonging, owner: number, limit: number): Promise<'more' | 'none'> {
    const isMine = eq(of, owner)
    const inOrder = db.select({ key }).from(table).where(isMine).orderBy(asc(key))
    const [last] = await inOrder.limit(1).offset(limit - 1)
    await db.delete(table).where(and(isMine, last && lte(key, last.key)))
    return last ? 'more' : 'none'
  },

  async removeAll(db: Db, { table, of }: Belonging, owner: number): Promise<void> {
    await db.delete(table).where(eq(of, owner))
  }
}

/** Gives the quantity that lists show, also where the whole number was changed directly in the database. */
const withItsQuantity = (row: Row): Row =>
  row.thousandths === null ? row : { ...row, thousandths: quantityIn(row as { quantity: number; thousandths: number }) }
