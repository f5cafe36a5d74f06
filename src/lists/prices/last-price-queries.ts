// The prices that items had when they left a list (table `last_prices`). They change only under the list's lock.

import { and, count, eq, getTableColumns, inArray, sql } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { isCountUnit, toCanonicalUnit } from '../../model/amounts/units.ts'
import { MAX_LAST_PRICES_PER_LIST } from '../../model/limits.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { decodePrice, decodeRow, encodePrice } from '../../model/row/columns.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { groupBy } from '../../shared/group-by.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import {
  createArrayPlaceholders,
  definePrebuiltSqlQuery,
  definePrebuiltSqlUnion,
  type UnionPart
} from '../../store/prebuilt-statements.ts'
import { lastPrices } from '../../store/tables.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import type { LastPriceChange, LastPriceRow } from '../changes/side-effects.ts'
import { buildNameLinesSql, type NameIndex, parseNameIndex } from '../name-index.ts'
import { deleteOldestBeyondLimit } from '../product-choices.ts'
import { getProductKey } from '../product-key.ts'
import {
  createLastPriceFinder,
  type LastPrice,
  listItemPrices,
  type ProductAtShop,
  toLastPriceKey
} from './last-prices.ts'

const INSERT_BATCH_SIZE = 500
/** Each number of names is another statement to cache. */
const MAX_SELECTED_NAMES = 64

const { listId, ...columns } = getTableColumns(lastPrices)

/** The keys are stored, so a change here makes lists lose their last prices. */
const toItemKey = ({ name, unit, shop }: ProductAtShop): string =>
  computeSha256Digest(toNameKey(name), toCanonicalUnit(unit), toShopsComparisonKey(shop))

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

const selectAll = definePrebuiltSqlQuery(db =>
  db
    .select(columns)
    .from(lastPrices)
    .where(eq(listId, sql.placeholder('list.id')))
)

const selectNamedWithIndex = definePrebuiltSqlUnion((db, length: number) => {
  const isOfList = eq(listId, sql.placeholder('list.id'))
  const hasName = inArray(columns.name, createArrayPlaceholders('names', length))
  return {
    named: { fields: columns, query: select => select.from(lastPrices).where(and(isOfList, hasName)) },
    index: {
      fields: { itemCount: count(), nameLines: buildNameLinesSql(db, { id: columns.itemKey, name: columns.name }) },
      query: select => select.from(lastPrices).where(isOfList)
    }
  } satisfies Record<string, UnionPart>
})

/** Reads at least the rows whose names match. That takes one statement if they are all spelled like one of `spellings`. */
async function findCandidates(
  tx: Db,
  list: LockedList,
  spellings: readonly string[],
  isMatch: (row: { name: string }) => boolean
): Promise<LastPriceRow[]> {
  const names = padSqlParamsToPowerOfTwo(spellings.slice(0, MAX_SELECTED_NAMES))
  const { named, index } = await selectNamedWithIndex(tx, { list, names }, names.length)
  const all = parseNameIndex(index[0] as NameIndex)
  if (!all) return selectAll(tx, { list })
  const readKeys = new Set(named.map(({ itemKey }) => itemKey))
  const otherKeys = all.filter(row => isMatch(row) && !readKeys.has(row.id)).map(({ id }) => id)
  return [...named, ...(await findByKeys(tx, list, otherKeys))]
}

type StoredLastPrice = LastPrice & { row: LastPriceRow }

function toStoredLastPrice(row: LastPriceRow): StoredLastPrice {
  // Earlier releases gave a price without an amount the `pricePer` of one piece.
  const isOldPack = row.kind === '' && row.unit === '' && row.pricePer === QUANTITY_SCALE
  return { ...row, row, price: decodePrice({ ...row, kind: isOldPack ? 'pack' : row.kind }) }
}

/** Reads the stored prices of these items' products, newest first. */
export async function readLastPrices(
  tx: Db,
  list: LockedList,
  items: readonly ProductAtShop[],
  language?: Language
): Promise<StoredLastPrice[]> {
  if (items.length === 0) return []
  const toKey = getProductKey(language)
  const products = new Set(items.map(({ name }) => toKey({ name })))
  const isWanted = ({ name }: { name: string }) => products.has(toKey({ name }))
  return (await findCandidates(tx, list, [...new Set(items.map(({ name }) => name))], isWanted))
    .filter(isWanted)
    .sort((a, b) => b.version - a.version || (a.itemKey < b.itemKey ? -1 : 1))
    .map(toStoredLastPrice)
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
  const toKey = (item: ProductAtShop) => toLastPriceKey(item, list.language)
  const prices = listItemPrices(removed)
  // Otherwise an earlier price by weight would be preferred to that of the pack.
  const weighedPacks = removed.filter(
    item => item.price !== null && !isCountUnit(item.unit) && decodeRow(item).price?.kind === 'pack'
  )
  const stored = await readLastPrices(tx, list, removed, list.language)
  const replacedKeys = new Set([...prices, ...weighedPacks].map(toKey))
  const findStored = createLastPriceFinder(stored, list.language)
  const outdated = [
    ...stored.filter(last => replacedKeys.has(toKey(last))),
    ...removed.flatMap(item => (hasAnyPrice(item) ? [] : findStored(item, decodeRow(item))))
  ]
  const rows = Array.from(groupBy(prices, toKey).values(), ([newest]) => newest as LastPrice)
    .slice(0, MAX_LAST_PRICES_PER_LIST)
    .map(last => ({ ...last, ...encodePrice(last.price), itemKey: toItemKey(last), version: list.version }))
  return replaceRows(
    tx,
    list,
    outdated.map(({ row }) => row),
    rows
  )
}

/** Moves prices to their shop's new name. Of two for one product, the later one stays. */
export async function renameLastPriceShops(
  tx: Db,
  list: LockedList,
  renameField: (field: string) => string
): Promise<LastPriceChange[]> {
  const rows = (await selectAll(tx, { list })).sort((a, b) => b.version - a.version)
  const byNewKey = groupBy(rows, row => toItemKey({ ...row, shop: renameField(row.shop) }))
  const affected = [...byNewKey].filter(([, group]) => group.some(({ shop }) => renameField(shop) !== shop))
  const renamed = affected.flatMap(([itemKey, [row]]) => (row ? { ...row, itemKey, shop: renameField(row.shop) } : []))
  return replaceRows(
    tx,
    list,
    affected.flatMap(([, group]) => group),
    renamed
  )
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
