// The aisles that a list's users chose for products.

import { type SQL, sql } from 'drizzle-orm'
import { listStoredProductKeys } from '../../model/aisles/product-key.ts'
import type { Db } from '../../store/db.ts'
import { aisleCorrections } from '../../store/tables.ts'
import { type ChoiceChange, createChoiceQueries } from '../product-choices.ts'
import { toAisleColumns } from './columns.ts'

export type AisleCorrectionChange = ChoiceChange<string>
export type AisleCorrections = ReadonlyMap<string, string>

/** An older server replaces a correction's whole row, so its own aisle is never outdated. */
export const correctedAisleSql: SQL<string> = sql`coalesce(nullif(${aisleCorrections.ownAisle}, ''), ${aisleCorrections.aisle})`

export const aisleCorrectionQueries = createChoiceQueries(aisleCorrections, {
  value: correctedAisleSql,
  toColumns: toAisleColumns
})

export const readAisleCorrections = (db: Db, listId: number, names: readonly string[]): Promise<AisleCorrections> =>
  aisleCorrectionQueries.findByStems(db, listId, names.flatMap(listStoredProductKeys))

export const findCorrectedAisle = (corrections: AisleCorrections, name: string): string | undefined =>
  listStoredProductKeys(name).flatMap(key => corrections.get(key) ?? [])[0]
