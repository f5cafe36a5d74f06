// The last price of each item on a list. While an item is on the list, that is its own price, so that edits and undos
// need no bookkeeping. When it leaves, its price goes into the table `last_prices`, under the list's lock.

import { and, desc, eq, inArray, lte, sql } from 'drizzle-orm'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { lastPrices } from '../../store/tables.ts'
import { toUnitComparisonKey } from '../amounts/quantity.ts'
import type { ItemContent } from '../changes/diff.ts'
import type { Item, LockedList } from '../changes/list-writer.ts'
import { MAX_LAST_PRICES_PER_LIST } from '../limits.ts'
import { stemItemName } from '../names/stems.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import type { ItemPrice } from './price.ts'

const INSERT_BATCH_SIZE = 500

const { listId, itemKey, price, pricePer, version } = lastPrices

/** The keys are stored, so a change here makes lists lose their last prices. */
const toItemKey = ({ name, unit, shop }: ItemContent): string =>
  computeSha256Digest(stemItemName(name), toUnitComparisonKey(unit), toShopsComparisonKey(shop))

/** Maps keys to the most recently changed of the items that have a price. */
const indexPricedItems = (items: readonly Item[]): Map<string, Item> =>
  new Map(
    items
      .filter(item => item.price !== null)
      .sort((a, b) => a.version - b.version)
      .map(item => [toItemKey(item), item])
  )

const hasKeys = (list: LockedList, keys: readonly string[]) =>
  and(eq(listId, list.id), inArray(itemKey, padSqlParamsToPowerOfTwo(keys)))

const selectByKeys = definePrebuiltSqlQuery((db, length: number) =>
  db
    .select({ itemKey, price, pricePer })
    .from(lastPrices)
    .where(and(eq(listId, sql.placeholder('list.id')), inArray(itemKey, createArrayPlaceholders('keys', length))))
)

/**
 * Returns the last price on the list for each item's name, unit and shop; undefined where there is none.
 * @param listed the items on the list, at least those with one of these names
 */
export async function findLastPrices(
  tx: Db,
  list: LockedList,
  wanted: readonly ItemContent[],
  listed: readonly Item[]
): Promise<(ItemPrice | undefined)[]> {
  const keys = wanted.map(toItemKey)
  const stems = new Set(wanted.map(({ name }) => stemItemName(name)))
  const namesakes = listed.filter(item => item.price !== null && stems.has(stemItemName(item.name)))
  const found: Map<string, ItemPrice> = indexPricedItems(namesakes)
  for (const chunk of chunkSqlParams([...new Set(keys)].filter(key => !found.has(key))).map(padSqlParamsToPowerOfTwo)) {
    const rows = (await selectByKeys(tx, { list, keys: chunk }, chunk.length)) as [string, number, number | null][]
    for (const [key, price, pricePer] of rows) found.set(key, { price, pricePer })
  }
  return keys.map(key => found.get(key)).map(last => last && { price: last.price, pricePer: last.pricePer })
}

/** Stores the prices of items that leave a list. An item whose price was deleted leaves none behind. */
export async function storeLastPrices(tx: Db, list: LockedList, removed: readonly Item[]): Promise<void> {
  if (list.currency === '') return
  for (const chunk of chunkSqlParams([...new Set(removed.map(toItemKey))]))
    await tx.delete(lastPrices).where(hasKeys(list, chunk))
  const rows = [...indexPricedItems(removed)].slice(-MAX_LAST_PRICES_PER_LIST).map(([key, item]) => ({
    listId: list.id,
    itemKey: key,
    name: item.name,
    unit: item.unit,
    shop: item.shop,
    price: item.price as number,
    pricePer: item.pricePer,
    version: list.version
  }))
  if (rows.length === 0) return
  for (const chunk of chunkSqlParams(rows, INSERT_BATCH_SIZE)) await tx.insert(lastPrices).values(chunk)
  await deleteOldestBeyondLimit(tx, list.id)
}

async function deleteOldestBeyondLimit(tx: Db, id: number): Promise<void> {
  const [newestExcess] = await tx
    .select({ version })
    .from(lastPrices)
    .where(eq(listId, id))
    .orderBy(desc(version))
    .limit(1)
    .offset(MAX_LAST_PRICES_PER_LIST)
  if (newestExcess) await tx.delete(lastPrices).where(and(eq(listId, id), lte(version, newestExcess.version)))
}
