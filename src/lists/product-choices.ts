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

const INSERT_BATCH_SIZE = 500

export interface VersionedList {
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

  async function write(tx: Db, list: VersionedList, changes: readonly ChoiceChange<V>[]): Promise<void> {
    if (changes.length === 0) return
    for (const chunk of chunkSqlParams(changes.map(change => change.stem)).map(padSqlParamsToPowerOfTwo))
      await tx.delete(table).where(and(eq(listId, list.id), inArray(stem, chunk)))
    const rows = changes.flatMap(({ stem: key, after }) =>
      after === null ? [] : { listId: list.id, stem: key, ...toColumns(after), version: list.version }
    )
    for (const chunk of chunkSqlParams(rows, INSERT_BATCH_SIZE)) await tx.insert(table).values(chunk)
    await deleteOldestBeyondLimit(tx, table, list.id, MAX_PRODUCT_CHOICES_PER_LIST)
  }

  /** Stores as many choices as a list remembers, and returns the changes for the list's history. */
  async function setAll(tx: Db, list: VersionedList, choices: Iterable<[string, V]>): Promise<ChoiceChange<V>[]> {
    const kept = new Map([...choices].slice(0, MAX_PRODUCT_CHOICES_PER_LIST))
    const current = await findByStems(tx, list.id, [...kept.keys()])
    const changes = Array.from(kept, ([key, after]) => ({ stem: key, before: current.get(key) ?? null, after }))
    await write(tx, list, changes)
    return changes
  }

  return {
    findByStems,
    setAll,

    /** Stores a choice under the first key, and in place of any under the product's other keys. */
    async set(tx: Db, list: VersionedList, [key, ...others]: readonly string[], after: V): Promise<ChoiceChange<V>[]> {
      const stored = await findByStems(
        tx,
        list.id,
        others.filter(other => other !== key)
      )
      return setAll(
        tx,
        list,
        [key as string, ...stored.keys()].map(stem => [stem, after])
      )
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
      await write(tx, list, [...reverted.values()])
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
