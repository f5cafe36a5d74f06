// Reads the names of many rows as one value, which a driver does much faster than a row for each. SQL cannot compute
// product keys, so a search for a product compares all names of a list.

import { type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'

export interface NameIndex {
  itemCount: number
  /** A line for each row, with its key, a space and its name. Null if there is no row. */
  nameLines: string | null
}

/**
 * Builds the aggregate that selects `NameIndex.nameLines`.
 * @param columns the key must have no spaces
 */
export const buildNameLinesSql = (db: Db, { id, name }: Record<'id' | 'name', SQLWrapper>): SQL<string | null> =>
  db.concatRows(sql`concat(${id}, ' ', ${name}, '\n')`)

/** Returns undefined if MariaDB has truncated the lines, or another program has stored a name with a line break. */
export function parseNameIndex({ itemCount, nameLines }: NameIndex): Record<'id' | 'name', string>[] | undefined {
  const lines = (nameLines ?? '').split('\n')
  if (lines.pop() !== '' || lines.length !== itemCount) return undefined
  return lines.map(line => {
    const space = line.indexOf(' ')
    return { id: line.slice(0, space), name: line.slice(space + 1) }
  })
}
