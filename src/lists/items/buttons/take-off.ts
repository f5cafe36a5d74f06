import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { hasOtherShare, isForDish, takeOffDish } from '../../../model/recipes/dishes.ts'
import type { DbSession } from '../../../store/db-session.ts'
import { Rollback } from '../../../store/errors.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import { type ChangeDetail, diffItemContent, type ItemChange } from '../../changes/diff.ts'
import { type Item, listWriter, toItemContent } from '../../changes/list-writer.ts'
import { type NothingToDoResult, toChangeResult } from '../../changes/results.ts'
import { storeLastPrices } from '../../prices/last-price-queries.ts'
import { toKeptDish } from '../../recipes/keeping.ts'
import { recipeQueries } from '../../recipes/queries.ts'
import type { ListStore } from '../../store.ts'
import { type ButtonConflict, type ButtonPress, guardButton, outdatedError } from './guard.ts'

type TakenOff = Required<ChangeDetail>['takenOff']
type Rejection = (NothingToDoResult & TakenOff) | { status: 'recipeNotFound' } | ButtonConflict

/** A message names only a few. */
const MAX_RECORDED_NAMES = 10

export function createTakeOffOperations({ changes }: ListStore) {
  return {
    /** Subtracts what a kept recipe added from the rows that are still to buy, and removes those that nobody else needs. */
    async takeOffRecipe(db: DbSession, access: ListAccess, id: string, press: ButtonPress) {
      const { actorId, language = 'en' } = access
      const request = createChangeRequest(actorId, press.key, 'take off recipe', access.id, id)
      const outcome = await changes.applyToList<Rejection>(db, request, access, async (tx, list) => {
        const recipes = await recipeQueries.findSummaries(tx, list)
        const recipe = recipes.find(other => other.id === id)
        if (!recipe) throw new Rollback<Rejection>({ status: 'recipeNotFound' })
        const dish = toKeptDish(recipe, recipes)
        const rows = (await listWriter.findAll(tx, list)).filter(item => item.doneAt === null && isForDish(item, dish))
        // A partner who has added the dish since the offer wants to cook it.
        const guard = await guardButton(tx, list, press, { isIgnored: ({ accountId }) => accountId === actorId })
        const added = rows.find(item => guard.addedIds.has(item.id) || hasOtherShare(item, guard.toOffered(item), dish))
        if (added) throw outdatedError('amount', added.name)

        const [items, removed, repriced, untouched]: [ItemChange[], Item[], Item[], string[]] = [[], [], [], []]
        for (const item of rows) {
          const rest = takeOffDish(toItemContent(item), dish, language)
          if (rest === null) removed.push(item)
          else if (rest === undefined) untouched.push(item.name)
          else {
            await listWriter.update(tx, list, item.id, rest)
            items.push({ id: item.id, before: {}, after: {}, ...diffItemContent(item, rest) })
            if (!areUnitsRelated(item.unit, rest.unit)) repriced.push(item)
          }
        }
        const takenOff = { title: recipe.title, untouched: untouched.slice(0, MAX_RECORDED_NAMES) }
        if (untouched.length === rows.length) throw new Rollback<Rejection>({ status: 'nothingToDo', ...takenOff })
        // A row without a price would delete the last one, as if a user had.
        const priced = [...removed, ...repriced].filter(hasAnyPrice)
        const sideEffects = { lastPrices: await storeLastPrices(tx, list, priced) }
        items.push(...(await listWriter.removeAll(tx, list, removed)))
        return { kind: 'edit', detail: { items, takenOff }, sideEffects }
      })
      return toChangeResult(outcome, ({ detail }) => detail.takenOff as TakenOff)
    }
  }
}
