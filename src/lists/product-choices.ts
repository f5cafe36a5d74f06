// What a list's users chose for a product, such as its aisle. Choices change only under the list's lock.

import { and, desc, eq, inArray, lte, type SQLWrapper, sql } from 'drizzle-orm'
import { MAX_PRODUCT_CHOICES_PER_LIST } from '../model/limits.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../store/db.ts'
import type { ListMemoryTable } from '../store/tables.ts'

/** The effect of a change on the choice for one product; null means none. Stored with the change. */
export interface ChoiceChange<V> {
  stem: string
  before: V | null
  after: V | null
}

interface VersionedList {
  id: number
  version: number
}

/** How a table stores a choice. */
interface ChoiceColumns<V> {
  value: SQLWrapper
  toColumns(choice: V): Record<string, string>
}

/** Creates the queries for a table of choices. */
export function createChoiceQueries<V extends string>(
  table: ListMemoryTable & { stem: SQLWrapper },
  { value, toColumns }: ChoiceColumns<V>
) {
  const { listId, stem } = table
  const fields = { stem: sql<string>`${stem}`, value: sql<V>`${value}` }

  async function findByStems(db: Db, id: number, stems: readonly string[]): Promise<Map<string, V>> {
    const found = new Map<string, V>()
    for (const chunk of chunkSqlParams([...new Set(stems)]).map(padSqlParamsToPowerOfTwo)) {
      const isWanted = and(eq(listId, id), inArray(stem, chunk))
      for (const row of await db.select(fields).from(table).where(isWanted)) found.set(row.stem, row.value)
    }
    return found
  }

  async function write(tx: Db, list: VersionedList, change: ChoiceChange<V>): Promise<void> {
    await tx.delete(table).where(and(eq(listId, list.id), eq(stem, change.stem)))
    if (change.after === null) return
    await tx
      .insert(table)
      .values({ listId: list.id, stem: change.stem, ...toColumns(change.after), version: list.version })
  }

  return {
    findByStems,

    /** Stores a choice, and returns the change for the list's history. */
    async set(tx: Db, list: VersionedList, key: string, after: V): Promise<ChoiceChange<V>> {
      const change = { stem: key, before: (await findByStems(tx, list.id, [key])).get(key) ?? null, after }
      await write(tx, list, change)
      await deleteOldestBeyondLimit(tx, table, list.id, MAX_PRODUCT_CHOICES_PER_LIST)
      return change
    },

    /** Reverts changes, given latest first, and returns the resulting changes. A choice that was made since stays. */
    async revert(tx: Db, list: VersionedList, changes: readonly ChoiceChange<V>[]): Promise<ChoiceChange<V>[]> {
      const stems = changes.map(change => change.stem)
      const current = await findByStems(tx, list.id, stems)
      const reverted = new Map<string, ChoiceChange<V>>()
      for (const { stem: key, before, after } of changes) {
        const original = current.get(key) ?? null
        const state = reverted.get(key) ?? { after: original }
        if (state.after === after) reverted.set(key, { stem: key, before: original, after: before })
      }
      for (const change of reverted.values()) await write(tx, list, change)
      if (reverted.size > 0) await deleteOldestBeyondLimit(tx, table, list.id, MAX_PRODUCT_CHOICES_PER_LIST)
      return [...reverted.values()]
    }
  }
}

/** Deletes a list's oldest rows in a table, so that at most `limit` remain. */
export async function deleteOldestBeyondLimit(
  tx: Db,
  table: ListMemoryTable,
  id: number,
  limit: number
): Promise<void> {
  const { listId, version } = table
  const [newestExcess] = await tx
    .select({ version })
    .from(table)
    .where(eq(listId, id))
    .orderBy(desc(version))
    .limit(1)
    .offset(limit)
  if (newestExcess) await tx.delete(table).where(and(eq(listId, id), lte(version, newestExcess.version)))
}
