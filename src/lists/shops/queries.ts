import { and, desc, eq, inArray, max, ne } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { items, rememberedItems, shopOrders } from '../../store/tables.ts'

export type ShopSortOrderRow = typeof shopOrders.$inferSelect

/** The maximum number of an account's items that are scanned for item and shop names. */
const MAX_SCANNED_ITEMS = 10_000

const matchesShop = (accountId: number, shop: string) =>
  and(eq(shopOrders.accountId, accountId), eq(shopOrders.shop, shop))

/** Queries for `shop_orders`, which stores each account's order of shops and of the items within each shop. */
export const shopOrderQueries = {
  /** Returns all of an account's orders, with only the columns that pages need. */
  async findAll(db: Db, accountId: number) {
    const { shop, name, ordered, learns, version } = shopOrders
    return db
      .select({ shop, name, ordered, learns, version })
      .from(shopOrders)
      .where(eq(shopOrders.accountId, accountId))
  },

  async find(db: Db, accountId: number, shop: string): Promise<ShopSortOrderRow | undefined> {
    const [row] = await db.select().from(shopOrders).where(matchesShop(accountId, shop))
    return row
  },

  /**
   * Inserts a shop order.
   * @throws a duplicate-key error if a concurrent request inserted it first
   */
  async add(db: Db, row: ShopSortOrderRow): Promise<void> {
    await db.insert(shopOrders).values(row)
  },

  /** Overwrites the row if it is still at `expectedVersion`. Returns false otherwise. */
  async replace(db: Db, { accountId, shop, ...row }: ShopSortOrderRow, expectedVersion: number): Promise<boolean> {
    const { affectedRows } = await db
      .update(shopOrders)
      .set(row)
      .where(and(matchesShop(accountId, shop), eq(shopOrders.version, expectedVersion)))
    return affectedRows > 0
  },

  remove: async (db: Db, accountId: number, shop: string): Promise<boolean> =>
    (await db.delete(shopOrders).where(matchesShop(accountId, shop))).affectedRows > 0,

  /** Returns the shop fields of the names that these accounts last used on one list, the latest first. */
  async findPastShopFields(db: Db, accountIds: number[], listId: number, limit: number): Promise<string[]> {
    const { accountId, listShop, boughtAt } = rememberedItems
    const rows = await db
      .select({ listShop })
      .from(rememberedItems)
      .where(and(inArray(accountId, accountIds), eq(rememberedItems.listId, listId), ne(listShop, '')))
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
