import { getAisleId, getBuiltInAisle, isOwnAisle, withAisleId } from '../../model/aisles/item-aisle.ts'
import { findAisleIdByName } from '../../model/layout/names.ts'
import type { Db } from '../../store/db.ts'
import type { ListRef } from '../access.ts'
import { readLayout } from './queries.ts'

/** Gives items in one list's own aisles the aisle of that name on another list, or else their built-in one. */
export async function matchAislesByName<I extends { aisle: string }>(
  db: Db,
  from: ListRef,
  to: ListRef,
  items: readonly I[]
): Promise<readonly I[]> {
  if (!items.some(({ aisle }) => isOwnAisle(aisle))) return items
  const [source, target] = [await readLayout(db, from), await readLayout(db, to)]
  const targetIds = new Map(Array.from(source.names, ([id, name]) => [id, findAisleIdByName(target.names, name)]))
  return items.map(item => {
    const id = isOwnAisle(item.aisle) && targetIds.get(getAisleId(item.aisle))
    return { ...item, aisle: id ? withAisleId(item.aisle, id) : getBuiltInAisle(item.aisle) }
  })
}
