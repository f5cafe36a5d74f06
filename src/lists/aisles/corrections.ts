// The aisles that a list's users chose for products.

import type { Db } from '../../store/db.ts'
import { aisleCorrections } from '../../store/tables.ts'
import { type ChoiceChange, createChoiceQueries } from '../product-choices.ts'
import type { Aisle } from './aisle.ts'
import { listStoredProductKeys } from './product-key.ts'

export type AisleCorrectionChange = ChoiceChange<Aisle>
export type AisleCorrections = ReadonlyMap<string, Aisle>

export const aisleCorrectionQueries = createChoiceQueries<Aisle>(aisleCorrections, 'aisle')

export const readAisleCorrections = (db: Db, listId: number, names: readonly string[]): Promise<AisleCorrections> =>
  aisleCorrectionQueries.findByStems(db, listId, names.flatMap(listStoredProductKeys))

export const findCorrectedAisle = (corrections: AisleCorrections, name: string): Aisle | undefined =>
  listStoredProductKeys(name).flatMap(key => corrections.get(key) ?? [])[0]
