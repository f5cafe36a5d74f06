// Whether a list's users chose that a product's typed price is for each or for all.

import type { Language } from '../../i18n/languages.ts'
import { toNameKey } from '../../model/aisles/name-key.ts'
import { type NamedAmount, toUnitGroupKey } from '../../model/amounts/units.ts'
import { toStoredKey } from '../../model/names/stems.ts'
import type { PriceBasis } from '../../model/prices/basis.ts'
import type { Db } from '../../store/db.ts'
import { priceBases } from '../../store/tables.ts'
import { listProductSpellings } from '../../text/items/product-names.ts'
import type { LockedList } from '../changes/rows.ts'
import { createChoiceQueries } from '../product-choices.ts'

export const priceBasisQueries = createChoiceQueries<PriceBasis>(priceBases, {
  value: priceBases.basis,
  toColumns: basis => ({ basis })
})

/** Returns the stored key of a choice. It has the unit, as a choice for `12 eggs` says nothing about `2 boxes`. */
export const toPriceBasisKey = ({ name, unit }: { name: string; unit: string }): string =>
  toStoredKey(`${toUnitGroupKey(unit)}: ${toNameKey(name)}`)

/** Returns the keys of an item's product, its own first. */
export const listPriceBasisKeys = (
  { name, unit }: { name: string; unit: string },
  language: Language | undefined
): string[] => listProductSpellings(name, language).map(other => toPriceBasisKey({ name: other, unit }))

export type PriceBases = ReadonlyMap<string, PriceBasis>

export const readPriceBases = (
  db: Db,
  listId: number,
  items: readonly { name: string; unit: string }[],
  language: Language | undefined
): Promise<PriceBases> =>
  priceBasisQueries.findByStems(
    db,
    listId,
    items.flatMap(item => listPriceBasisKeys(item, language))
  )

export const findPriceBasisChoice = (
  bases: PriceBases,
  item: { name: string; unit: string },
  language: Language | undefined
): PriceBasis | undefined =>
  bases.size === 0 ? undefined : listPriceBasisKeys(item, language).flatMap(key => bases.get(key) ?? [])[0]

export const findChosenBasis = async (tx: Db, list: LockedList, item: NamedAmount): Promise<PriceBasis | undefined> =>
  findPriceBasisChoice(await readPriceBases(tx, list.id, [item], list.language), item, list.language)
