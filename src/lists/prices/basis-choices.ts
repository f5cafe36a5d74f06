// Whether a list's users chose that a product's typed price is for each or for all.

import { toProductKey } from '../../model/aisles/product-key.ts'
import { type NamedAmount, toUnitGroupKey } from '../../model/amounts/units.ts'
import { toStoredKey } from '../../model/names/stems.ts'
import type { PriceBasis } from '../../model/prices/basis.ts'
import type { Db } from '../../store/db.ts'
import { priceBases } from '../../store/tables.ts'
import type { LockedList } from '../changes/list-writer.ts'
import { createChoiceQueries } from '../product-choices.ts'

export const priceBasisQueries = createChoiceQueries<PriceBasis>(priceBases, {
  value: priceBases.basis,
  toColumns: basis => ({ basis })
})

/** Returns the stored key of a choice. It has the unit, as a choice for `12 eggs` says nothing about `2 boxes`. */
export const toPriceBasisKey = ({ name, unit }: { name: string; unit: string }): string =>
  toStoredKey(`${toUnitGroupKey(unit)}: ${toProductKey(name)}`)

export async function findChosenBasis(tx: Db, list: LockedList, item: NamedAmount): Promise<PriceBasis | undefined> {
  const key = toPriceBasisKey(item)
  return (await priceBasisQueries.findByStems(tx, list.id, [key])).get(key)
}
