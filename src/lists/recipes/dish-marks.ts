// What last happened to each dish of a list. Marks change only under the list's lock, and an undo reverts them.

import { listStoredDishes, type RowFacts } from '../../model/row/columns.ts'
import type { Dish } from '../../model/row/row.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { Db } from '../../store/db.ts'
import { cookedDishes } from '../../store/tables.ts'
import { type ChoiceChange, createChoiceQueries, type VersionedList } from '../product-choices.ts'

type DishEvent = 'added' | 'cooked' | 'takenOff'

/** An event and the version of its change. */
export type DishMark = `${DishEvent} ${number}`

export const dishMarkQueries = createChoiceQueries<DishMark>(cookedDishes, {
  value: cookedDishes.mark,
  toColumns: mark => ({ mark })
})

/** Returns the stored key of a dish as a row names it, so a mark outlives a new title and the recipe's deletion. */
export const toDishKey = ({ id, title }: Dish): string => id ?? computeSha256Digest(title)

export const listTitledDishes = (item: Partial<RowFacts>): Dish[] =>
  listStoredDishes(item).flatMap(({ dish }) => (dish?.title ? dish : []))

/** Returns the version at which a dish was added, 0 if that is unknown, or undefined if it was cooked or taken off since. */
export function findAddedVersion(mark: DishMark = 'added 0'): number | undefined {
  const [event, version] = mark.split(' ')
  return event === 'added' ? Number(version) : undefined
}

export const markDishes = (
  tx: Db,
  list: VersionedList,
  dishes: readonly Dish[],
  event: DishEvent
): Promise<ChoiceChange<DishMark>[]> =>
  dishMarkQueries.setAll(tx, list, new Map(dishes.map(dish => [toDishKey(dish), `${event} ${list.version}`])))
