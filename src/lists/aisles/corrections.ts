// The aisles that a list's users chose for products.

import { type SQL, sql } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import { isOwnAisle } from '../../model/aisles/item-aisle.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import type { Db } from '../../store/db.ts'
import { aisleCorrections } from '../../store/tables.ts'
import { type ChoiceChange, createChoiceQueries, type VersionedList } from '../product-choices.ts'
import { listStoredKeys } from '../product-key.ts'
import { toAisleColumns } from './columns.ts'

export type AisleCorrectionChange = ChoiceChange<string>
export type AisleCorrections = ReadonlyMap<string, string>

/** A correction's row is always replaced whole, so its own aisle is never outdated. */
export const correctedAisleSql: SQL<string> = sql`coalesce(nullif(${aisleCorrections.ownAisle}, ''), ${aisleCorrections.aisle})`

export const aisleCorrectionQueries = createChoiceQueries(aisleCorrections, {
  value: correctedAisleSql,
  toColumns: toAisleColumns
})

export const readAisleCorrections = (
  db: Db,
  listId: number,
  names: readonly string[],
  language: Language | undefined
): Promise<AisleCorrections> =>
  aisleCorrectionQueries.findByStems(
    db,
    listId,
    names.flatMap(name => listStoredKeys(name, language))
  )

export const findCorrectedAisle = (
  corrections: AisleCorrections,
  name: string,
  language: Language | undefined
): string | undefined =>
  corrections.size === 0 ? undefined : listStoredKeys(name, language).flatMap(key => corrections.get(key) ?? [])[0]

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
  const choices = new Map(bought.map(({ name, aisle }) => [toNameKey(name), aisle]))
  const changes = await aisleCorrectionQueries.setAll(tx, list, choices)
  const aisles = changes.filter(({ before, after }) => before !== after)
  return aisles.length > 0 ? { aisles } : {}
}
