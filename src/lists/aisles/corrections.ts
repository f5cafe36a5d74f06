// The aisles that a list's users chose for products.

import { type SQL, sql } from 'drizzle-orm'
import { isOwnAisle } from '../../model/aisles/item-aisle.ts'
import { listStoredProductKeys, toProductKey } from '../../model/aisles/product-key.ts'
import type { Db } from '../../store/db.ts'
import { aisleCorrections } from '../../store/tables.ts'
import { type ChoiceChange, createChoiceQueries, type VersionedList } from '../product-choices.ts'
import { toAisleColumns } from './columns.ts'

export type AisleCorrectionChange = ChoiceChange<string>
export type AisleCorrections = ReadonlyMap<string, string>

/** A correction's row is always replaced whole, so its own aisle is never outdated. */
export const correctedAisleSql: SQL<string> = sql`coalesce(nullif(${aisleCorrections.ownAisle}, ''), ${aisleCorrections.aisle})`

export const aisleCorrectionQueries = createChoiceQueries(aisleCorrections, {
  value: correctedAisleSql,
  toColumns: toAisleColumns
})

export const readAisleCorrections = (db: Db, listId: number, names: readonly string[]): Promise<AisleCorrections> =>
  aisleCorrectionQueries.findByStems(db, listId, names.flatMap(listStoredProductKeys))

export const findCorrectedAisle = (corrections: AisleCorrections, name: string): string | undefined =>
  listStoredProductKeys(name).flatMap(key => corrections.get(key) ?? [])[0]

/**
 * Stores the own aisles of the bought ones among items that leave a list, because no guess gives such an aisle back.
 * Returns the members of the change's detail.
 */
export async function storeOwnAisles(
  tx: Db,
  list: VersionedList,
  removed: readonly { name: string; aisle: string; doneAt: number | null }[]
): Promise<{ aisles?: AisleCorrectionChange[] }> {
  const bought = removed.filter(({ aisle, doneAt }) => doneAt !== null && isOwnAisle(aisle))
  const choices = new Map(bought.map(({ name, aisle }) => [toProductKey(name), aisle]))
  const changes = await aisleCorrectionQueries.setAll(tx, list, choices)
  const aisles = changes.filter(({ before, after }) => before !== after)
  return aisles.length > 0 ? { aisles } : {}
}
