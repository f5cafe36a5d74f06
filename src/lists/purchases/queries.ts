import { and, desc, eq, gt, inArray, lt, lte, sql } from 'drizzle-orm'
import { withItemFieldDefaults } from '../../model/items/fields.ts'
import { parseLayout } from '../../model/layout/layout.ts'
import { computeRowTotal } from '../../model/prices/price.ts'
import { withShownQuantity } from '../../model/prices/sum.ts'
import { NO_FACTS } from '../../model/row/columns.ts'
import { NO_TIMING } from '../../model/row/timing.ts'
import type { ShopRenames } from '../../model/shops/renames.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { aisleLayouts, lists, purchaseCursors, purchases } from '../../store/tables.ts'
import type { ItemContent } from '../changes/diff.ts'

const INSERT_BATCH_SIZE = 200
const DETAIL_KEYS = ['note', 'needs', 'amountFact', 'recipes', 'shares'] as const

/** A ticked item that has left the basket. Of its price, only the `cost` is kept. */
export type PastPurchase = ItemContent & {
  id: string
  itemId: number
  doneAt: number
  /** The version in which it left the basket. */
  removedIn: number
  cost: number | null
}

export type PurchaseCursor = Omit<typeof purchaseCursors.$inferSelect, 'listId'>

/** What has happened to a list's purchases after a version. */
export interface PurchaseUpdate {
  after: number
  /** They take the place of those that have left the basket after that version. */
  purchases: PastPurchase[]
  /** The earlier ones that are gone. */
  deletedIds: ReadonlySet<string>
}

export interface PurchaseRange {
  /** The actor's `historyStart`. */
  after: number
  /** The last version in which they may have left the basket. */
  upTo?: number
  beforeId?: string | undefined
  /** The earliest time at which they may have been ticked. */
  since?: number
  limit: number
}

export const toTimePrefix = (time: number): string => String(time).padStart(14, '0')

export const toPurchaseId = (itemId: number, doneAt: number): string => `${toTimePrefix(doneAt)}-${itemId}`

export const isPurchaseId = (value: unknown): value is string =>
  typeof value === 'string' && /^\d{14}-\d{1,10}$/.test(value)

export const toPastPurchase = (
  itemId: number,
  item: ItemContent & { doneAt: number },
  removedIn: number
): PastPurchase => ({
  ...item,
  id: toPurchaseId(itemId, item.doneAt),
  itemId,
  removedIn,
  cost: computeRowTotal(withShownQuantity(item))
})

function toRow(listId: number, purchase: PastPurchase): typeof purchases.$inferInsert {
  const { id, itemId, doneAt: boughtAt, removedIn: version, name, thousandths, unit, shop, cost } = purchase
  const details = JSON.stringify({
    ...Object.fromEntries(DETAIL_KEYS.flatMap(key => (purchase[key] ? [[key, purchase[key]]] : []))),
    usualShop: purchase.usualShop ?? undefined
  })
  return { listId, id, itemId, boughtAt, version, name, thousandths, unit, shop, cost, details }
}

const EMPTY_ITEM = { ...withItemFieldDefaults({ name: '' }), ...NO_FACTS, ...NO_TIMING, uid: null, pictures: null }

function fromRow(row: typeof purchases.$inferSelect): PastPurchase {
  const { id, itemId, boughtAt: doneAt, version: removedIn, name, thousandths, unit, shop, cost, details } = row
  const columns = { id, itemId, doneAt, removedIn, name, thousandths, unit, shop, cost }
  return Object.assign({}, EMPTY_ITEM, JSON.parse(details), columns)
}

/** Queries on `purchases`. Only catch-up.ts writes them. */
export const purchaseQueries = {
  /** Also reads the list's renamed shops, which saves each suggestion a round trip. */
  async findCursor(db: Db, listId: number): Promise<{ cursor: PurchaseCursor; renames: ShopRenames | undefined }> {
    const [row] = await db
      .select({ version: purchaseCursors.version, changedIn: purchaseCursors.changedIn, layout: aisleLayouts.layout })
      .from(lists)
      .leftJoin(purchaseCursors, eq(purchaseCursors.listId, lists.id))
      .leftJoin(aisleLayouts, eq(aisleLayouts.listId, lists.id))
      .where(eq(lists.id, listId))
    const cursor = { version: row?.version ?? 0, changedIn: row?.changedIn ?? 0 }
    return { cursor, renames: parseLayout(row?.layout).renames }
  },

  /** Returns the latest first. */
  async findLatest(
    db: Db,
    listId: number,
    { after, upTo, beforeId, since, limit }: PurchaseRange
  ): Promise<PastPurchase[]> {
    // The sum keeps the database on the primary key, which has the order.
    const version = sql`${purchases.version} + 0`
    const isWanted = and(
      eq(purchases.listId, listId),
      gt(version, after),
      upTo === undefined ? undefined : lte(version, upTo),
      beforeId === undefined ? undefined : lt(purchases.id, beforeId),
      since ? gt(purchases.id, toTimePrefix(since)) : undefined
    )
    return (await db.select().from(purchases).where(isWanted).orderBy(desc(purchases.id)).limit(limit)).map(fromRow)
  },

  async listTickTimes(db: Db, listId: number, version: number): Promise<number[]> {
    const isWanted = and(eq(purchases.listId, listId), eq(purchases.version, version))
    return (await db.select({ at: purchases.boughtAt }).from(purchases).where(isWanted)).map(({ at }) => at)
  },

  async findVersion(db: Db, listId: number, id: string): Promise<number | undefined> {
    const isWanted = and(eq(purchases.listId, listId), eq(purchases.id, id))
    const [found] = await db.select({ version: purchases.version }).from(purchases).where(isWanted)
    return found?.version
  },

  /** Moves a list's cursor and applies the update, unless another request has moved the cursor first. */
  async advance(
    tx: Db,
    listId: number,
    from: PurchaseCursor,
    to: PurchaseCursor,
    update: PurchaseUpdate | undefined
  ): Promise<void> {
    await tx.expectRows(update?.purchases.length ?? 0)
    if (from.version === 0) await tx.insertIfAbsent(purchaseCursors, { listId, ...from })
    const isAtStart = and(eq(purchaseCursors.listId, listId), eq(purchaseCursors.version, from.version))
    const { affectedRows } = await tx.update(purchaseCursors).set(to).where(isAtStart)
    if (affectedRows === 0 || !update) return
    const isOfList = eq(purchases.listId, listId)
    await tx.delete(purchases).where(and(isOfList, gt(purchases.version, update.after)))
    for (const ids of chunkSqlParams([...update.deletedIds, ...update.purchases.map(({ id }) => id)]))
      await tx.delete(purchases).where(and(isOfList, inArray(purchases.id, padSqlParamsToPowerOfTwo(ids))))
    for (const batch of chunkSqlParams(update.purchases, INSERT_BATCH_SIZE))
      await tx.insert(purchases).values(batch.map(purchase => toRow(listId, purchase)))
  }
}
