// The prices that items had when they left a list (table `last_prices`). They change only under the list's lock.

import { and, eq, getTableColumns, inArray, sql } from 'drizzle-orm'
import { listStoredProductKeys, toProductKey } from '../../model/aisles/product-key.ts'
import { FURTHER_UNIT_FORMS, QUANTITY_SCALE, toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { isCountUnit, listRelatedUnits, toCanonicalUnit } from '../../model/amounts/units.ts'
import { MAX_LAST_PRICES_PER_LIST } from '../../model/limits.ts'
import {
  createLastPriceFinder,
  type LastPrice,
  listItemPrices,
  type ProductAtShop,
  toLastPriceKey
} from '../../model/prices/last-prices.ts'
import { hasAnyPrice, SHELF_UNITS } from '../../model/prices/price.ts'
import { type PriceKind, readStatedPrice } from '../../model/prices/stated-price.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { groupBy } from '../../shared/group-by.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { lastPrices } from '../../store/tables.ts'
import type { Item, LockedList } from '../changes/list-writer.ts'
import type { LastPriceChange, LastPriceRow } from '../changes/side-effects.ts'
import { deleteOldestBeyondLimit } from '../product-choices.ts'

const INSERT_BATCH_SIZE = 500
/** Each item has several keys. For more items than this, reading all of a list's rows is quicker. */
const MAX_ITEMS_READ_BY_KEY = 50

const { listId, ...columns } = getTableColumns(lastPrices)

/** The keys are stored, so a change here makes lists lose their last prices. */
const toItemKey = ({ name, unit, shop }: ProductAtShop): string =>
  computeSha256Digest(toProductKey(name), toCanonicalUnit(unit), toShopsComparisonKey(shop))

/**
 * Returns the keys of the rows that may serve an item. Release 1.1 stored `pound` apart from `lb`, and
 * 1.3 `Flaschen` apart from `Flasche`.
 */
function listItemKeys({ name, unit, shop }: ProductAtShop): string[] {
  const fallbackUnits = unit === '' ? [...SHELF_UNITS, 'g', 'ml'] : ['']
  const plural = FURTHER_UNIT_FORMS.find(forms => forms.includes(unit))?.[1] ?? toUnitComparisonKey(unit)
  const units = [
    ...new Set([toUnitComparisonKey(unit), foldCaseAndAccents(plural), ...listRelatedUnits(unit), ...fallbackUnits])
  ]
  const shopKey = toShopsComparisonKey(shop)
  return listStoredProductKeys(name).flatMap(key => units.map(unitKey => computeSha256Digest(key, unitKey, shopKey)))
}

const selectByKeys = definePrebuiltSqlQuery((db, length: number) =>
  db
    .select(columns)
    .from(lastPrices)
    .where(
      and(eq(listId, sql.placeholder('list.id')), inArray(columns.itemKey, createArrayPlaceholders('keys', length)))
    )
)

async function findByKeys(tx: Db, list: LockedList, allKeys: readonly string[]): Promise<LastPriceRow[]> {
  const rows: LastPriceRow[] = []
  for (const keys of chunkSqlParams(allKeys).map(padSqlParamsToPowerOfTwo))
    rows.push(...(await selectByKeys(tx, { list, keys }, keys.length)))
  return rows
}

/** Earlier releases gave a price without an amount the `pricePer` of one piece. */
function withKind(row: LastPriceRow): LastPriceRow & LastPrice {
  const isOldPack = row.kind === '' && row.unit === '' && row.pricePer === QUANTITY_SCALE
  return { ...row, kind: isOldPack ? 'pack' : (row.kind as PriceKind) }
}

/** Reads at least the stored prices that can serve these items, newest first. */
export async function readLastPrices(
  tx: Db,
  list: LockedList,
  items: readonly ProductAtShop[]
): Promise<(LastPriceRow & LastPrice)[]> {
  const rows =
    items.length > MAX_ITEMS_READ_BY_KEY
      ? await tx.select(columns).from(lastPrices).where(eq(listId, list.id))
      : await findByKeys(tx, list, items.flatMap(listItemKeys))
  return rows.map(withKind).sort((a, b) => b.version - a.version || (a.itemKey < b.itemKey ? -1 : 1))
}

/** Deletes and inserts rows, and returns the changes. */
async function replaceRows(
  tx: Db,
  list: LockedList,
  deleted: readonly LastPriceRow[],
  inserted: readonly LastPriceRow[]
): Promise<LastPriceChange[]> {
  const before = new Map(deleted.map(row => [row.itemKey, row]))
  const after = new Map(inserted.map(row => [row.itemKey, row.version]))
  const itemKeys = [...new Set([...before.keys(), ...after.keys()])]
  for (const keys of chunkSqlParams(itemKeys).map(padSqlParamsToPowerOfTwo))
    await tx.delete(lastPrices).where(and(eq(listId, list.id), inArray(columns.itemKey, keys)))
  for (const rows of chunkSqlParams(inserted, INSERT_BATCH_SIZE))
    await tx.insert(lastPrices).values(rows.map(row => ({ ...row, listId: list.id })))
  if (inserted.length > 0) await deleteOldestBeyondLimit(tx, lastPrices, list.id, MAX_LAST_PRICES_PER_LIST)
  return itemKeys.map(itemKey => ({ itemKey, before: before.get(itemKey) ?? null, after: after.get(itemKey) ?? null }))
}

/** Stores the prices of items that leave a list. An item whose price was deleted leaves none behind. */
export async function storeLastPrices(tx: Db, list: LockedList, removed: readonly Item[]): Promise<LastPriceChange[]> {
  if (list.currency === '') return []
  const prices = listItemPrices(removed)
  const unpriced = removed.filter(item => !hasAnyPrice(item))
  // Otherwise an earlier price by weight would be preferred to that of the pack.
  const weighedPacks = removed.filter(
    item => item.price !== null && !isCountUnit(item.unit) && readStatedPrice(item).kind === 'pack'
  )
  const stored = await readLastPrices(tx, list, [...prices, ...unpriced, ...weighedPacks])
  const replacedKeys = new Set([...prices, ...weighedPacks].map(toLastPriceKey))
  const outdated = stored.filter(last => replacedKeys.has(toLastPriceKey(last)))
  const findStored = createLastPriceFinder(stored)
  const rows = Array.from(groupBy(prices, toLastPriceKey).values(), ([newest]) => newest as LastPrice)
    .slice(0, MAX_LAST_PRICES_PER_LIST)
    .map(last => ({ ...last, itemKey: toItemKey(last), price: last.price as number, version: list.version }))
  return replaceRows(tx, list, [...outdated, ...unpriced.flatMap(findStored)], rows)
}

/** Reverts changes, at most one for each row, and returns the resulting changes. A price that was stored since stays. */
export async function revertLastPrices(
  tx: Db,
  list: LockedList,
  changes: readonly LastPriceChange[]
): Promise<LastPriceChange[]> {
  const keys = changes.map(({ itemKey }) => itemKey)
  const current = new Map((await findByKeys(tx, list, keys)).map(row => [row.itemKey, row]))
  const unchanged = changes.filter(({ itemKey, after }) => (current.get(itemKey)?.version ?? null) === after)
  const deleted = unchanged.flatMap(({ itemKey }) => current.get(itemKey) ?? [])
  const restored = unchanged.flatMap(({ before }) => (before ? { ...before, kind: before.kind ?? '' } : []))
  return replaceRows(tx, list, deleted, restored)
}

export const hasLastPrices = async (tx: Db, list: LockedList): Promise<boolean> =>
  (await tx.select({ listId }).from(lastPrices).where(eq(listId, list.id)).limit(1)).length > 0
