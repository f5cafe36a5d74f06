import { and, eq } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { hiddenSuggestions } from '../../store/tables.ts'

const { listId, stem, boughtAt } = hiddenSuggestions

/** Queries on `hidden_suggestions`, the names that a shared list does not suggest until they are bought again. */
export const hiddenSuggestionQueries = {
  /** Maps the product key of each hidden name to the time up to which its purchases are hidden. */
  async findAll(db: Db, id: number): Promise<Map<string, number>> {
    const rows = await db.select({ stem, boughtAt }).from(hiddenSuggestions).where(eq(listId, id))
    return new Map(rows.map(row => [row.stem, row.boughtAt]))
  },

  /** Hides a name. The list must be locked. */
  async set(tx: Db, row: typeof hiddenSuggestions.$inferSelect): Promise<void> {
    await tx.delete(hiddenSuggestions).where(and(eq(listId, row.listId), eq(stem, row.stem)))
    await tx.insert(hiddenSuggestions).values(row)
  }
}
