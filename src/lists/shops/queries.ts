import { and, desc, eq, gte, inArray, max, ne } from 'drizzle-orm'
import { parseShopSortOrder } from '../../model/shops/sort-order-format.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH, truncate } from '../../shared/text.ts'
import type { Db } from '../../store/db.ts'
import { items, rememberedItems, shopOrders } from '../../store/tables.ts'
import { selectHistoryStartTime } from '../history-start.ts'

export type ShopSortOrderRow = typeof shopOrders.$inferSelect

/** The maximum number of an account's items that are scanned for item and shop names. */
const MAX_SCANNED_ITEMS = 10_000

/** No folded name has capitals. */
const DIGEST_PREFIX = 'SHA:'

/** Folding can make a name too long for the column, and cutting it would give two shops one row. */
const toShopColumn = (key: string): string =>
  hasMoreCodePointsThan(key, MAX_TEXT_FIELD_LENGTH) ? DIGEST_PREFIX + computeSha256Digest(key) : key

/** Returns the values that `shop` may have for a folded name. On SQLite, earlier releases stored any name whole. */
export const listShopColumnValues = (key: string): string[] => [...new Set([toShopColumn(key), key])]

/** A shop of an adopted item may have a longer name than others. */
const toColumns = ({ shop, name }: Pick<ShopSortOrderRow, 'shop' | 'name'>) => ({
  shop: toShopColumn(shop),
  name: truncate(name, MAX_TEXT_FIELD_LENGTH)
})

const withShopKey = <Row extends Pick<ShopSortOrderRow, 'shop' | 'ordered'>>(row: Row): Row =>
  row.shop.startsWith(DIGEST_PREFIX) ? { ...row, shop: parseShopSortOrder(row.ordered)?.shop ?? row.shop } : row

const matchesShop = (accountId: number, shop: string) =>
  and(eq(shopOrders.accountId, accountId), inArray(shopOrders.shop, listShopColumnValues(shop)))

/** Queries for `shop_orders`, which stores each account's order of shops and of the items within each shop. */
export const shopOrderQueries = {
  /** Returns all of an account's orders, with only the columns that pages need. */
  async findAll(db: Db, accountId: number) {
    const { shop, name, ordered, learns, version } = shopOrders
    const rows = await db
      .select({ shop, name, ordered, learns, version })
      .from(shopOrders)
      .where(eq(shopOrders.accountId, accountId))
    return rows.map(withShopKey)
  },

  async find(db: Db, accountId: number, shop: string): Promise<ShopSortOrderRow | undefined> {
    const [row] = await db.select().from(shopOrders).where(matchesShop(accountId, shop))
    return row && { ...row, shop }
  },

  /**
   * Inserts a shop order.
   * @throws a duplicate-key error if a concurrent request inserted it first
   */
  async add(db: Db, row: ShopSortOrderRow): Promise<void> {
    await db.insert(shopOrders).values({ ...row, ...toColumns(row) })
  },

  /** Overwrites the row if it is still at `expectedVersion`. Returns false otherwise. */
  async replace(db: Db, { accountId, ...row }: ShopSortOrderRow, expectedVersion: number): Promise<boolean> {
    const { affectedRows } = await db
      .update(shopOrders)
      .set({ ...row, ...toColumns(row) })
      .where(and(matchesShop(accountId, row.shop), eq(shopOrders.version, expectedVersion)))
    return affectedRows > 0
  },

  remove: async (db: Db, accountId: number, shop: string): Promise<boolean> =>
    (await db.delete(shopOrders).where(matchesShop(accountId, shop))).affectedRows > 0,

  /** Returns the shop fields of the names that these accounts last used on one list, the latest first. */
  async findPastShopFields(
    db: Db,
    accountIds: number[],
    { id: listId, historyStart }: { id: number; historyStart: number },
    limit: number
  ): Promise<string[]> {
    const { accountId, listShop, boughtAt } = rememberedItems
    const isVisible = historyStart > 0 ? gte(boughtAt, selectHistoryStartTime(db, listId, historyStart)) : undefined
    const rows = await db
      .select({ listShop })
      .from(rememberedItems)
      .where(and(inArray(accountId, accountIds), eq(rememberedItems.listId, listId), ne(listShop, ''), isVisible))
      .groupBy(listShop)
      .orderBy(desc(max(boughtAt)), listShop)
      .limit(limit)
    return rows.map(row => row.listShop)
  },

  /** Returns the shop fields of an account's current items and earlier purchases. */
  async findShopFields(db: Db, accountId: number): Promise<string[]> {
    const past = await db
      .select({ shop: rememberedItems.shop })
      .from(rememberedItems)
      .where(eq(rememberedItems.accountId, accountId))
      .groupBy(rememberedItems.shop)
    const current = await db
      .select({ shop: items.shop })
      .from(items)
      .where(eq(items.accountId, accountId))
      .groupBy(items.shop)
      .limit(MAX_SCANNED_ITEMS)
    return [...past, ...current].map(({ shop }) => shop)
  },

  /** Returns the name and shop of the items on all of an account's lists, newest first. */
  findItemShops: async (db: Db, accountId: number): Promise<{ name: string; shop: string }[]> =>
    db
      .select({ name: items.name, shop: items.shop })
      .from(items)
      .where(eq(items.accountId, accountId))
      .orderBy(desc(items.id))
      .limit(MAX_SCANNED_ITEMS)
}
