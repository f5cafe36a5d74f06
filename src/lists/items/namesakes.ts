// Finds the items of a locked list that are one of the named products. All other items are read by name alone.

import { count } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import type { Db } from '../../store/db.ts'
import { definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { items } from '../../store/tables.ts'
import { isOnLockedListSql, listWriter } from '../changes/list-writer.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import { buildNameLinesSql, type NameIndex, parseNameIndex } from '../name-index.ts'
import { getProductKey } from '../product-key.ts'

const selectNameIndex = definePrebuiltSqlQuery(db =>
  db
    .select({ itemCount: count(), nameLines: buildNameLinesSql(db, items) })
    .from(items)
    .where(isOnLockedListSql)
)

const selectNames = definePrebuiltSqlQuery(db =>
  db.select({ id: items.id, name: items.name }).from(items).where(isOnLockedListSql)
)

/**
 * Returns the ids of the items that are one of the named products.
 * @param index the list's names, if the caller has read them under its lock
 */
export async function findNamesakeIds(
  tx: Db,
  list: LockedList,
  names: readonly string[],
  language: Language | undefined,
  index?: NameIndex
): Promise<number[]> {
  const toKey = getProductKey(language)
  const wanted = new Set(names.map(name => toKey({ name })))
  const [nameIndex] = index ? [index] : await selectNameIndex(tx, { list })
  const listed: { id: string | number; name: string }[] =
    parseNameIndex(nameIndex as NameIndex) ?? (await selectNames(tx, { list }))
  return listed.filter(({ name }) => wanted.has(toKey({ name }))).map(({ id }) => Number(id))
}

/** Reads and locks these items, and returns them newest first. */
export const readNewestFirst = async (tx: Db, list: LockedList, ids: readonly number[]): Promise<Item[]> =>
  [...(await listWriter.findByIds(tx, list, ids)).values()].sort((a, b) => b.id - a.id)

/** Reads and locks the items that are one of the named products, and returns them newest first. */
export const readNamesakes = async (
  tx: Db,
  list: LockedList,
  names: readonly string[],
  language?: Language
): Promise<Item[]> => readNewestFirst(tx, list, await findNamesakeIds(tx, list, names, language))
