// Stores and combines the properties that an account's apps gave to an item.

import { and, eq, inArray } from 'drizzle-orm'
import { MAX_TODO_EXTRAS_BYTES } from '../../model/limits.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { todoExtras } from '../../store/tables.ts'

/** iCalendar as JSON (RFC 7265). */
export type JcalProperty = [name: string, parameters: Record<string, unknown>, type: string, ...values: unknown[]]
export type JcalComponent = [name: string, properties: JcalProperty[], components: JcalComponent[]]

/** The parts of a to-do for which an item has no field, such as a due date. Stored as JSON: never rename a member. */
export interface TodoExtras {
  properties: JcalProperty[]
  /** The to-do's own components, which are usually alarms. */
  components: JcalComponent[]
  timeZones: JcalComponent[]
  /** The changed or completed occurrences of a repeating to-do, without its UID. */
  occurrences?: JcalComponent[] | undefined
  /** A description that is too long for a note. It applies while the note is its beginning. */
  longNote?: string
}

export const NO_EXTRAS: TodoExtras = { properties: [], components: [], timeZones: [] }

type ExtrasKey = Record<'accountId' | 'itemId', number>

/** `todo_extras` is written only under the list's lock. */
export const todoExtrasQueries = {
  /** Finds which accounts have extras for these items, of which there must be at least one. */
  findExtrasKeys: async (db: Db, itemIds: readonly number[]): Promise<ExtrasKey[]> =>
    db
      .select({ accountId: todoExtras.accountId, itemId: todoExtras.itemId })
      .from(todoExtras)
      .where(inArray(todoExtras.itemId, padSqlParamsToPowerOfTwo(itemIds))),

  async getExtras(db: Db, { accountId, itemId }: ExtrasKey): Promise<TodoExtras> {
    const matchesKey = and(eq(todoExtras.accountId, accountId), eq(todoExtras.itemId, itemId))
    const [row] = await db.select({ extras: todoExtras.extras }).from(todoExtras).where(matchesKey)
    return row ? JSON.parse(row.extras) : NO_EXTRAS
  },

  async saveExtras(tx: Db, row: typeof todoExtras.$inferSelect): Promise<void> {
    const { listId, extras, checkedAt } = row
    await tx.buildUpsert(todoExtras, [row], [todoExtras.accountId, todoExtras.itemId], { listId, extras, checkedAt })
  }
}

/** These properties are valid only in certain combinations, so they all come from one to-do. */
const SCHEDULE_PROPERTIES = ['dtstart', 'due', 'duration', 'rrule']

/** Sorts the properties, because apps reorder them. */
export const serializeExtras = ({ properties, components, timeZones, occurrences, longNote }: TodoExtras): string =>
  JSON.stringify({
    properties: properties.toSorted(([a], [b]) => Number(a > b) - Number(a < b)),
    components,
    timeZones,
    occurrences,
    longNote
  })

function addMissing<Entry extends [string, ...unknown[]]>(own: Entry[], others: Entry[]): Entry[] {
  const toKey = ([name]: Entry) => (SCHEDULE_PROPERTIES.includes(name) ? 'due' : name)
  const keys = new Set(own.map(toKey))
  return [...own, ...others.filter(entry => !keys.has(toKey(entry)))]
}

/** Adds the properties and components of which `own` has none by that name. */
export const completeExtras = (own: TodoExtras, others: TodoExtras): TodoExtras => ({
  ...own,
  properties: addMissing(own.properties, others.properties),
  components: addMissing(own.components, others.components),
  timeZones: addMissing(own.timeZones, others.timeZones),
  occurrences: (own.properties.some(([name]) => SCHEDULE_PROPERTIES.includes(name)) ? own : others).occurrences
})

/**
 * Gives each account's extras for merged items to the rows that remain, unless they do not fit there. The merged items
 * keep theirs, for an undo. Returns the bytes written.
 */
export async function copyExtrasOnMerge(
  tx: Db,
  listId: number,
  targetIds: ReadonlyMap<number, number>
): Promise<number> {
  let written = 0
  for (const source of await todoExtrasQueries.findExtrasKeys(tx, [...targetIds.keys()])) {
    const target = { accountId: source.accountId, itemId: targetIds.get(source.itemId) as number }
    const own = await todoExtrasQueries.getExtras(tx, target)
    const merged = await todoExtrasQueries.getExtras(tx, source)
    const extras = serializeExtras({ ...completeExtras(own, merged), longNote: own.longNote ?? merged.longNote })
    const bytes = Buffer.byteLength(extras)
    if (bytes > MAX_TODO_EXTRAS_BYTES) continue
    await todoExtrasQueries.saveExtras(tx, { ...target, listId, extras, checkedAt: Date.now() })
    written += bytes
  }
  return written
}
