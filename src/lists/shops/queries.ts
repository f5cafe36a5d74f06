import { and, desc, eq } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { items, rememberedItems, shopOrders } from '../../store/tables.ts'

export type ShopOrderRow = typeof shopOrders.$inferSelect

/** Items of an account that are looked through for names. */
const MAX_SCANNED_ITEMS = 10_000

const matchesShop = (accountId: number, shop: string) =>
  and(eq(shopOrders.accountId, accountId), eq(shopOrders.shop, shop))

/** `shop_orders`: in which order accounts go to shops, and through them. */
export const shopOrderQueries = {
  /** What pages need of each of an account's orders. */
  async findAll(db: Db, accountId: number) {
    const { shop, name, ordered, learns, version } = shopOrders
    return db
      .select({ shop, name, ordered, learns, version })
      .from(shopOrders)
      .where(eq(shopOrders.accountId, accountId))
  },

  async find(db: Db, accountId: number, shop: string): Promise<ShopOrderRow | undefined> {
    const [row] = await db.select().from(shopOrders).where(matchesShop(accountId, shop))
    return row
  },

  /** @throws an error with verdict `duplicate` when somebody else was the first just now */
  async add(db: Db, row: ShopOrderRow): Promise<void> {
    await db.insert(shopOrders).values(row)
  },

  /** Writes over the row of version `seen`; false when there is none any more. */
  async replace(db: Db, { accountId, shop, ...row }: ShopOrderRow, expectedVersion: number): Promise<boolean> {
    const { affectedRows } = await db
      .update(shopOrders)
      .set(row)
      .where(and(matchesShop(accountId, shop), eq(shopOrders.version, expectedVersion)))
    return affectedRows > 0
  },

  remove: async (db: Db, accountId: number, shop: string): Promise<boolean> =>
    (await db.delete(shopOrders).where(matchesShop(accountId, shop))).affectedRows > 0,

  /** The fields of all shops where something on its lists is bought, or was bought before. */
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

  /** What is on any of the account's lists, and where it is bought: the newest first. */
  findItemShops: async (db: Db, accountId: number): Promise<{ type: string; shop: string }[]> =>
    db
      .select({ type: items.type, shop: items.shop })
      .from(items)
      .where(eq(items.accountId, accountId))
      .orderBy(desc(items.id))
      .limit(MAX_SCANNED_ITEMS)
}
