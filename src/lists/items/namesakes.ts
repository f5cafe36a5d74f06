// Reads what an addition needs to know about a list. An item can affect an addition only if it is the same product,
// so all other items are read by name alone. SQL cannot compute product keys, and older releases would not store them.

import { and, eq, inArray, sql } from 'drizzle-orm'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlUnion } from '../../store/prebuilt-statements.ts'
import { aisleCorrections, items } from '../../store/tables.ts'
import { type AisleCorrections, aisleCorrectionQueries, correctedAisleSql } from '../aisles/corrections.ts'
import { listStoredProductKeys, toProductKey } from '../aisles/product-key.ts'
import { type Item, isOnLockedListSql, type LockedList, listWriter } from '../changes/list-writer.ts'

export interface Namesakes {
  /** The list's items that are one of the named products, newest first. They are locked. */
  items: Item[]
  /** The list's aisle corrections for the names. */
  corrections: AisleCorrections
  /** The number of all items on the list. */
  itemCount: number
}

const selectNamesAndCorrections = definePrebuiltSqlUnion((_db, length: number) => {
  const { listId, stem } = aisleCorrections
  const isWanted = and(eq(listId, sql.placeholder('list.id')), inArray(stem, createArrayPlaceholders('stems', length)))
  return {
    listed: {
      fields: { id: items.id, name: items.name },
      query: select => select.from(items).where(isOnLockedListSql)
    },
    corrected: {
      fields: { stem, aisle: correctedAisleSql },
      query: select => select.from(aisleCorrections).where(isWanted)
    }
  }
})

/** Reads what a locked list holds under these names, in one statement if none of them is on it. */
export async function readNamesakes(tx: Db, list: LockedList, names: readonly string[]): Promise<Namesakes> {
  const wanted = new Set(names.map(toProductKey))
  const [firstChunk = [], ...otherChunks] = chunkSqlParams([...new Set(names.flatMap(listStoredProductKeys))])
  const stems = padSqlParamsToPowerOfTwo(firstChunk)
  const { listed, corrected } = await selectNamesAndCorrections(tx, { list, stems }, stems.length)
  const corrections = await aisleCorrectionQueries.findByStems(tx, list.id, otherChunks.flat())
  for (const { stem, aisle } of corrected) corrections.set(stem, aisle)
  const ids = listed.filter(({ name }) => wanted.has(toProductKey(name))).map(({ id }) => id)
  const found = await listWriter.findByIds(tx, list, ids)
  return { items: [...found.values()].sort((a, b) => b.id - a.id), corrections, itemCount: listed.length }
}
