// Stores and combines the properties that an account's apps gave to an item.

import { MAX_TODO_EXTRAS_BYTES } from '../../model/limits.ts'
import type { Db } from '../../store/db.ts'
import { todoQueries } from '../todos/queries.ts'
import type { TodoExtras } from '../todos/todo.ts'

/** These properties are valid only in certain combinations, so they all come from one to-do. */
const SCHEDULE_PROPERTIES = ['dtstart', 'due', 'duration', 'rrule']

/** Sorts the properties, because apps reorder them. */
export const serializeExtras = ({ properties, components, timeZones, longNote }: TodoExtras): string =>
  JSON.stringify({
    properties: properties.toSorted(([a], [b]) => Number(a > b) - Number(a < b)),
    components,
    timeZones,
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
  timeZones: addMissing(own.timeZones, others.timeZones)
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
  for (const source of await todoQueries.findExtrasKeys(tx, [...targetIds.keys()])) {
    const target = { accountId: source.accountId, itemId: targetIds.get(source.itemId) as number }
    const own = await todoQueries.getExtras(tx, target)
    const merged = await todoQueries.getExtras(tx, source)
    const extras = serializeExtras({ ...completeExtras(own, merged), longNote: own.longNote ?? merged.longNote })
    const bytes = Buffer.byteLength(extras)
    if (bytes > MAX_TODO_EXTRAS_BYTES) continue
    await todoQueries.saveExtras(tx, { ...target, listId, extras, checkedAt: Date.now() })
    written += bytes
  }
  return written
}
