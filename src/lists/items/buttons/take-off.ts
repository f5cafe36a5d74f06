import { type Amounts, areSameAmounts } from '../../../model/amounts/sums.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { decodeRow, withRow } from '../../../model/row/columns.ts'
import { isForDish, isNeedOfDish, type ListedDish, takeOffDish } from '../../../model/row/dishes.ts'
import { type Dish, sumNeeds } from '../../../model/row/row.ts'
import type { DbSession } from '../../../store/db-session.ts'
import { Rollback } from '../../../store/errors.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import { diffItemContent, type ItemChange, type ItemContent } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type NothingToDoResult, toChangeResult } from '../../changes/results.ts'
import { type Item, toItemContent } from '../../changes/rows.ts'
import { storeLastPrices } from '../../prices/last-price-queries.ts'
import { markDishes } from '../../recipes/dish-marks.ts'
import { toListedDish } from '../../recipes/keeping.ts'
import { recipeQueries } from '../../recipes/queries.ts'
import type { ListStore } from '../../store.ts'
import { type ButtonConflict, type ButtonPress, guardButton, outdatedError } from './guard.ts'

type Rejection = (NothingToDoResult & { title: string }) | { status: 'recipeNotFound' } | ButtonConflict

const sumDishNeeds = (item: ItemContent, dish: ListedDish): Amounts =>
  sumNeeds(decodeRow(item).needs.filter(need => isNeedOfDish(need, dish)))

export function createTakeOffOperations({ changes }: ListStore) {
  return {
    /**
     * Takes a dish off the rows that are still to buy, and removes those that nobody else needs.
     * @param named a kept recipe's id, or the title of a dish that the list does not keep
     */
    async takeOffRecipe(db: DbSession, access: ListAccess, named: Partial<Dish>, press: ButtonPress) {
      const { actorId, language = 'en' } = access
      const { id, title = '' } = named
      const request = createChangeRequest(actorId, press.key, 'take off recipe', access.id, id ?? `title ${title}`)
      const outcome = await changes.applyToList<Rejection>(db, request, access, async (tx, list) => {
        const recipes = await recipeQueries.findSummaries(tx, list)
        const recipe = id === undefined ? { title } : recipes.find(other => other.id === id)
        if (!recipe) throw new Rollback<Rejection>({ status: 'recipeNotFound' })
        const dish = toListedDish(recipe, recipes)
        const open = (await listWriter.findAll(tx, list)).filter(item => item.doneAt === null)
        const rows = open.filter(item => isForDish(decodeRow(item), dish))
        if (rows.length === 0) throw new Rollback<Rejection>({ status: 'nothingToDo', title: dish.title })
        // A partner who has added the dish since the offer wants to cook it.
        const guard = await guardButton(tx, list, press, { isIgnored: ({ accountId }) => accountId === actorId })
        const hasMore = (item: Item) =>
          !areSameAmounts(sumDishNeeds(item, dish), sumDishNeeds(guard.toOffered(item), dish))
        const added = rows.find(item => guard.addedIds.has(item.id) || hasMore(item))
        if (added) throw outdatedError('amount', added.name)

        const [items, removed, repriced]: [ItemChange[], Item[], Item[]] = [[], [], []]
        for (const item of rows) {
          const row = takeOffDish(decodeRow(item), dish)
          if (!row) {
            removed.push(item)
            continue
          }
          const rest = withRow(toItemContent(item), row, language)
          await listWriter.update(tx, list, item.id, rest)
          items.push({ id: item.id, before: {}, after: {}, ...diffItemContent(item, rest) })
          if (!areUnitsRelated(item.unit, rest.unit)) repriced.push(item)
        }
        // A row without a price would delete the last one, as if a user had.
        const priced = [...removed, ...repriced].filter(hasAnyPrice)
        const lastPrices = await storeLastPrices(tx, list, priced)
        const needs = rows.flatMap(item => decodeRow(item).needs.filter(need => isNeedOfDish(need, dish)))
        const dishes = [dish, ...needs.flatMap(need => need.dish ?? [])]
        const sideEffects = { lastPrices, dishMarks: await markDishes(tx, list, dishes, 'takenOff') }
        items.push(...(await listWriter.removeAll(tx, list, removed)))
        return { kind: 'edit', detail: { items, takenOff: { title: dish.title, untouched: [] } }, sideEffects }
      })
      return toChangeResult(outcome, ({ detail }) => ({ title: detail.takenOff?.title ?? '' }))
    }
  }
}
