// Reads what an addition needs to know about a list. An item can affect an addition only if it is the same product,
// so all other items are read by name alone. SQL cannot compute product keys, and older releases would not store them.

import { and, eq, inArray, sql } from 'drizzle-orm'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { aisleCorrections, items } from '../../store/tables.ts'
import type { Aisle } from '../aisles/aisle.ts'
import { type AisleCorrections, aisleCorrectionQueries } from '../aisles/corrections.ts'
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

/** Each table has its own columns in the union, because their collations differ. */
type NameOrCorrectionRow =
  | [id: number, name: string, stem: null, aisle: null]
  | [id: null, name: null, stem: string, aisle: Aisle]

const selectNamesAndCorrections = definePrebuiltSqlQuery((db, length: number) => {
  const { listId, stem, aisle } = aisleCorrections
  const names = db
    .select({ id: items.id, name: items.name, stem: sql`null`, aisle: sql`null` })
    .from(items)
    .where(isOnLockedListSql)
  const corrections = db
    .select({ id: sql`null`, name: sql`null`, stem, aisle })
    .from(aisleCorrections)
    .where(and(eq(listId, sql.placeholder('list.id')), inArray(stem, createArrayPlaceholders('stems', length))))
  return sql`${names.getSQL()} union all ${corrections.getSQL()}`
})

/** Reads what a locked list holds under these names, in one statement if none of them is on it. */
export async function readNamesakes(tx: Db, list: LockedList, names: readonly string[]): Promise<Namesakes> {
  const wanted = new Set(names.map(toProductKey))
  const [firstChunk = [], ...otherChunks] = chunkSqlParams([...new Set(names.flatMap(listStoredProductKeys))])
  const stems = padSqlParamsToPowerOfTwo(firstChunk)
  const rows = (await selectNamesAndCorrections(tx, { list, stems }, stems.length)) as NameOrCorrectionRow[]
  const corrections = await aisleCorrectionQueries.findByStems(tx, list.id, otherChunks.flat())
  const ids: number[] = []
  let itemCount = 0
  for (const [id, name, stem, aisle] of rows) {
    if (id === null) corrections.set(stem, aisle)
    else {
      itemCount++
      if (wanted.has(toProductKey(name))) ids.push(id)
    }
  }
  const found = await listWriter.findByIds(tx, list, ids)
  return { items: [...found.values()].sort((a, b) => b.id - a.id), corrections, itemCount }
}
