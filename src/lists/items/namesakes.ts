// Finds the items of a locked list that are one of the named products. All other items are read by name alone. SQL
// cannot compute product keys, and older releases would not store them.

import { count, type SQL, sql } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import type { Db } from '../../store/db.ts'
import { definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { items } from '../../store/tables.ts'
import { isOnLockedListSql, listWriter } from '../changes/list-writer.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import { getProductKey } from '../product-key.ts'

/** The names of a list's items in one value, which a driver reads much faster than a row for each. */
export interface NameIndex {
  itemCount: number
  /** A line for each item, with its id, a space and its name. Null for an empty list. */
  nameLines: string | null
}

/** Builds the aggregate that selects `NameIndex.nameLines`. */
export const buildNameLinesSql = (db: Db): SQL<string | null> =>
  db.concatRows(sql`concat(${items.id}, ' ', ${items.name}, '\n')`)

const selectNameIndex = definePrebuiltSqlQuery(db =>
  db
    .select({ itemCount: count(), nameLines: buildNameLinesSql(db) })
    .from(items)
    .where(isOnLockedListSql)
)

const selectNames = definePrebuiltSqlQuery(db =>
  db.select({ id: items.id, name: items.name }).from(items).where(isOnLockedListSql)
)

/** Returns undefined if MariaDB has truncated the lines, or another program has stored a name with a line break. */
function parseNameIndex({ itemCount, nameLines }: NameIndex): Pick<Item, 'id' | 'name'>[] | undefined {
  const lines = (nameLines ?? '').split('\n')
  if (lines.pop() !== '' || lines.length !== itemCount) return undefined
  return lines.map(line => {
    const space = line.indexOf(' ')
    return { id: Number(line.slice(0, space)), name: line.slice(space + 1) }
  })
}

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
  const listed = parseNameIndex(nameIndex as NameIndex) ?? (await selectNames(tx, { list }))
  return listed.filter(({ name }) => wanted.has(toKey({ name }))).map(({ id }) => id)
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
