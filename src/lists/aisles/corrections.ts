// The aisles that a list's users chose for item names (table `aisle_corrections`). They change only under the list's lock.

import { and, desc, eq, inArray, lte, sql } from 'drizzle-orm'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { aisleCorrections } from '../../store/tables.ts'
import { MAX_AISLE_CORRECTIONS_PER_LIST } from '../limits.ts'
import { toStoredNameStem } from '../names/stems.ts'
import type { Aisle } from './aisle.ts'

/** The effect of a change on the correction for one name; null means none. Stored in `changes.detail`. */
export interface AisleCorrectionChange {
  stem: string
  before: Aisle | null
  after: Aisle | null
}

interface VersionedList {
  id: number
  version: number
}

const { listId, stem, aisle, version } = aisleCorrections

const selectByStems = definePrebuiltSqlQuery((db, length: number) =>
  db
    .select({ stem, aisle })
    .from(aisleCorrections)
    .where(and(eq(listId, sql.placeholder('id')), inArray(stem, createArrayPlaceholders('stems', length))))
)

async function findByStems(db: Db, id: number, stems: readonly string[]): Promise<Map<string, Aisle>> {
  const found = new Map<string, Aisle>()
  for (const chunk of chunkSqlParams([...new Set(stems)]).map(padSqlParamsToPowerOfTwo)) {
    const rows = (await selectByStems(db, { id, stems: chunk }, chunk.length)) as [string, Aisle][]
    for (const row of rows) found.set(...row)
  }
  return found
}

async function write(tx: Db, list: VersionedList, change: AisleCorrectionChange): Promise<void> {
  await tx.delete(aisleCorrections).where(and(eq(listId, list.id), eq(stem, change.stem)))
  if (change.after === null) return
  await tx
    .insert(aisleCorrections)
    .values({ listId: list.id, stem: change.stem, aisle: change.after, version: list.version })
}

async function deleteOldestBeyondLimit(tx: Db, id: number): Promise<void> {
  const [newestExcess] = await tx
    .select({ version })
    .from(aisleCorrections)
    .where(eq(listId, id))
    .orderBy(desc(version))
    .limit(1)
    .offset(MAX_AISLE_CORRECTIONS_PER_LIST)
  if (newestExcess) await tx.delete(aisleCorrections).where(and(eq(listId, id), lte(version, newestExcess.version)))
}

export const aisleCorrectionQueries = {
  findByStems,

  /** Returns a list's corrected aisle for each of the names, or undefined where there is none. */
  async findForNames(db: Db, id: number, names: readonly string[]): Promise<(Aisle | undefined)[]> {
    const stems = names.map(toStoredNameStem)
    const found = await findByStems(db, id, stems)
    return stems.map(key => found.get(key))
  },

  /** Stores a correction, and returns the change for the list's history. */
  async set(tx: Db, list: VersionedList, name: string, after: Aisle): Promise<AisleCorrectionChange> {
    const key = toStoredNameStem(name)
    const change = { stem: key, before: (await findByStems(tx, list.id, [key])).get(key) ?? null, after }
    await write(tx, list, change)
    await deleteOldestBeyondLimit(tx, list.id)
    return change
  },

  /**
   * Reverts changes, given latest first, and returns the resulting changes. A name that was corrected again since keeps
   * its aisle.
   */
  async revert(
    tx: Db,
    list: VersionedList,
    changes: readonly AisleCorrectionChange[]
  ): Promise<AisleCorrectionChange[]> {
    const current = await findByStems(
      tx,
      list.id,
      changes.map(change => change.stem)
    )
    const reverted = new Map<string, AisleCorrectionChange>()
    for (const { stem: key, before, after } of changes) {
      const original = current.get(key) ?? null
      const state = reverted.get(key) ?? { after: original }
      if (state.after === after) reverted.set(key, { stem: key, before: original, after: before })
    }
    for (const change of reverted.values()) await write(tx, list, change)
    if (reverted.size > 0) await deleteOldestBeyondLimit(tx, list.id)
    return [...reverted.values()]
  }
}
