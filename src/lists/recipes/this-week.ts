// This week's dishes: those that are on a list or were bought in the last seven days, and are not cooked or taken off.

import type { Dish } from '../../model/row/row.ts'
import { groupBy } from '../../shared/group-by.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import type { Item } from '../changes/rows.ts'
import type { ButtonConflict, ButtonPress } from '../items/buttons/guard.ts'
import { catchUpPurchases, openPurchaseRecord, type PurchaseRecord } from '../purchases/catch-up.ts'
import type { ListStore } from '../store.ts'
import { dishMarkQueries, findAddedVersion, listTitledDishes, markDishes, toDishKey } from './dish-marks.ts'
import { type RecipeSummary, recipeQueries } from './queries.ts'

const WEEK_MS = 7 * DAY_MS
const MAX_PURCHASES = 2000

export interface WeekDish {
  title: string
  /** Undefined if the list does not keep it. */
  recipe: RecipeSummary | undefined
  state: 'toBuy' | 'bought'
  /** The dish as its rows and purchases name it. */
  named: Dish[]
  /** The version of its latest addition; 0 if that is unknown. */
  addedIn: number
}

interface ListContents {
  list: { id: number }
  items: readonly Item[]
}

export function createThisWeekOperations(store: ListStore) {
  /** Returns the dishes in the order in which they were added. */
  async function derive(db: Db, access: ListAccess, { list, items }: ListContents, record: PurchaseRecord) {
    const joinedAt = access.historyStart > 0 ? await store.history.findTime(db, list.id, access.historyStart) : 0
    const since = Math.max(Date.now() - WEEK_MS, joinedAt ?? 0)
    const purchases = await record.read({ since, limit: MAX_PURCHASES })
    const rows = [...items, ...purchases.map(purchase => ({ ...purchase, version: purchase.removedIn }))]
    const needs = rows.flatMap(({ doneAt, ...row }) =>
      doneAt === null || doneAt >= since
        ? listTitledDishes(row).map(dish => ({ dish, isOpen: doneAt === null, version: row.version }))
        : []
    )
    if (needs.length === 0) return []
    const needsByKey = groupBy(needs, ({ dish }) => toDishKey(dish))
    const marks = await dishMarkQueries.findByStems(db, list.id, [...needsByKey.keys()])
    const recipes = await recipeQueries.findSummaries(db, access)
    const dishes = new Map<RecipeSummary | string, WeekDish>()
    for (const [key, group] of needsByKey) {
      const [dish, addedIn] = [group[0]?.dish, findAddedVersion(marks.get(key))]
      // What was bought for an earlier meal does not count.
      if (!dish || addedIn === undefined || !group.some(({ isOpen, version }) => isOpen || version >= addedIn)) continue
      const recipe = recipes.find(({ id }) => id === dish.id) ?? recipes.find(({ title }) => title === dish.title)
      const same = dishes.get(recipe ?? dish.title)
      dishes.set(recipe ?? dish.title, {
        title: recipe?.title ?? dish.title,
        recipe,
        state: group.some(({ isOpen }) => isOpen) ? 'toBuy' : (same?.state ?? 'bought'),
        named: [...(same?.named ?? []), dish],
        addedIn: Math.max(addedIn, same?.addedIn ?? 0)
      })
    }
    return [...dishes.values()].sort((a, b) => a.addedIn - b.addedIn)
  }

  return {
    findThisWeek: async (
      db: DbSession,
      access: ListAccess,
      view: ListContents & { list: { version: number } }
    ): Promise<WeekDish[]> => derive(db, access, view, await catchUpPurchases(store, db, access, view.list)),

    /**
     * Removes a dish from this week, and changes no row.
     * @param named a kept recipe's id, or the title of a dish that the list does not keep
     */
    async markCooked(db: DbSession, access: ListAccess, { id, title }: Partial<Dish>, press: ButtonPress) {
      type Rejection = NothingToDoResult | ButtonConflict
      const request = createChangeRequest(access.actorId, press.key, 'cooked', access.id, id ?? `title ${title}`)
      const outcome = await store.changes.applyToList<Rejection, string>(db, request, access, async (tx, list) => {
        const items = await listWriter.findAll(tx, list)
        const week = await derive(tx, access, { list, items }, await openPurchaseRecord(store, tx, access, list))
        const dish = week.find(other =>
          id ? [other.recipe, ...other.named].some(named => named?.id === id) : other.title === title
        )
        if (!dish) throw new Rollback<Rejection>({ status: 'nothingToDo' })
        if (dish.addedIn > (press.shownVersion ?? list.version))
          throw new Rollback<Rejection>({ status: 'outdated', reason: 'dish', name: dish.title })
        // Members who joined after its purchase also read the change.
        const cooked = { title: dish.recipe || dish.state === 'toBuy' ? dish.title : '' }
        const sideEffects = { dishMarks: await markDishes(tx, list, dish.named, 'cooked') }
        return { kind: 'edit', detail: { items: [], cooked }, sideEffects, report: dish.title }
      })
      return toChangeResult(outcome, ({ detail, report }) => ({ title: report ?? detail.cooked?.title ?? '' }))
    }
  }
}
