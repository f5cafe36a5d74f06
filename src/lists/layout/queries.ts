// Reads and writes `aisle_layouts`. A layout changes only under its list's lock.

import { eq } from 'drizzle-orm'
import { type AisleNames, isOwnAisle, withExistingAisle } from '../../model/aisles/item-aisle.ts'
import {
  type AisleLayout,
  diffLayouts,
  type LayoutChange,
  listShopsWithOrder,
  parseLayout,
  serializeLayout
} from '../../model/layout/layout.ts'
import { findAisleIdByName, listOwnAisleIds } from '../../model/layout/names.ts'
import { MAX_OWN_AISLES, MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import { aisleLayouts, lists } from '../../store/tables.ts'
import { type ListRef, matchesListSql } from '../access.ts'

export type LayoutRejection = { status: 'tooManyAisles' | 'tooManyAisleOrders' | 'aisleNameTaken' }

export async function readLayout(db: Db, list: ListRef): Promise<AisleLayout> {
  const [row] = await db
    .select({ layout: aisleLayouts.layout })
    .from(lists)
    .innerJoin(aisleLayouts, eq(aisleLayouts.listId, lists.id))
    .where(matchesListSql(list))
  return parseLayout(row?.layout)
}

/** Reads the names that `toExistingAisle` needs for these aisles. Built-in aisles cost no query. */
export const readNamesToResolve = async (
  db: Db,
  list: ListRef,
  aisles: readonly (string | undefined)[]
): Promise<AisleNames> => (aisles.some(isOwnAisle) ? (await readLayout(db, list)).names : new Map())

/**
 * Lets items fall back from own aisles that their list does not have. A stored item names one if an undo restored it
 * after the aisle's deletion, or an older server moved it from another list.
 */
export async function resolveItemAisles<I extends { aisle: string }>(
  db: Db,
  list: ListRef,
  items: readonly I[]
): Promise<I[]> {
  const aisles = items.map(({ aisle }) => aisle)
  const names = await readNamesToResolve(db, list, aisles)
  return items.map(item => withExistingAisle(item, names))
}

function findLayoutRejection(layout: AisleLayout): LayoutRejection | undefined {
  const { names } = layout
  if (listOwnAisleIds(names).length > MAX_OWN_AISLES) return { status: 'tooManyAisles' }
  if (listShopsWithOrder(layout).length > MAX_SHOPS_WITH_AISLE_ORDER) return { status: 'tooManyAisleOrders' }
  if ([...names].some(([id, name]) => findAisleIdByName(names, name) !== id)) return { status: 'aisleNameTaken' }
  return undefined
}

export async function writeLayoutRow(tx: Db, listId: number, row: { layout: string; trips?: string }): Promise<void> {
  await tx.insertIfAbsent(aisleLayouts, { listId, layout: '{}', trips: '[]' })
  await tx.update(aisleLayouts).set(row).where(eq(aisleLayouts.listId, listId))
}

/**
 * Lets `edit` change a locked list's layout in place, and returns the members that record this in a change's detail.
 * @throws `Rollback` with a `LayoutRejection`
 */
export async function updateLayout(
  tx: Db,
  list: ListRef & { id: number },
  edit: (layout: AisleLayout) => void
): Promise<{ layout?: LayoutChange }> {
  const before = await readLayout(tx, list)
  const after = structuredClone(before)
  edit(after)
  const change = diffLayouts(before, after)
  if (!change) return {}
  const rejection = findLayoutRejection(after)
  if (rejection) throw new Rollback(rejection)
  await writeLayoutRow(tx, list.id, { layout: serializeLayout(after) })
  return { layout: change }
}
