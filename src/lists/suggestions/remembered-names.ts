import type { Db } from '../../store/db.ts'
import type { ListRow } from '../changes/list-writer.ts'
import { foldItemName } from '../names/fold.ts'
import type { ListStore } from '../store.ts'

export interface RememberedName {
  name: string
  /** The usual shop; empty if there is none. */
  shop: string
}

/** Returns those of these names that the actor has used before, each with the shop to fill in on this list. */
export const findRememberedNames = (
  { suggestions }: ListStore,
  db: Db,
  { actorId }: { actorId: number; list: ListRow },
  names: readonly string[]
): Promise<RememberedName[]> => suggestions.findByNames(db, actorId, [...new Set(names.map(foldItemName))])
