// Reads what an addition needs to know about a list. An item can affect an addition only if their names have the same
// stem, so all other items are read by name alone. SQL cannot compute stems, and older releases would not store them.

import { and, eq, inArray, sql } from 'drizzle-orm'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { aisleCorrections, items } from '../../store/tables.ts'
import type { Aisle } from '../aisles/aisle.ts'
import { aisleCorrectionQueries } from '../aisles/corrections.ts'
import { type Item, isOnLockedListSql, type LockedList, listWriter } from '../changes/list-writer.ts'
import { MAX_ITEMS_PER_LIST } from '../limits.ts'
import { toStoredNameStem } from '../names/stems.ts'

export interface Namesakes {
  /** The list's items whose name has the stem of one of the names, newest first. They are locked. */
  items: Item[]
  /** The list's aisle corrections for the names, by stem. */
  corrections: Map<string, Aisle>
  /** The number of all items on the list. */
  itemCount: number
}

/** Every addition needs the stem of every name on its list, so they are cached by name. */
const cachedStems = new Map<string, string>()

function getCachedStem(name: string): string {
  const cached = cachedStems.get(name)
  if (cached !== undefined) return cached
  if (cachedStems.size >= 2 * MAX_ITEMS_PER_LIST) cachedStems.clear()
  const stem = toStoredNameStem(name)
  cachedStems.set(name, stem)
  return stem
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
  const wanted = new Set(names.map(toStoredNameStem))
  const [firstChunk = [], ...otherChunks] = chunkSqlParams([...wanted])
  const stems = padSqlParamsToPowerOfTwo(firstChunk)
  const rows = (await selectNamesAndCorrections(tx, { list, stems }, stems.length)) as NameOrCorrectionRow[]
  const corrections = await aisleCorrectionQueries.findByStems(tx, list.id, otherChunks.flat())
  const ids: number[] = []
  let itemCount = 0
  for (const [id, name, stem, aisle] of rows) {
    if (id === null) corrections.set(stem, aisle)
    else {
      itemCount++
      if (wanted.has(getCachedStem(name))) ids.push(id)
    }
  }
  const found = await listWriter.findByIds(tx, list, ids)
  return { items: [...found.values()].sort((a, b) => b.id - a.id), corrections, itemCount }
}
