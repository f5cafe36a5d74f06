import { type KeptRecipe, type Recipe, toLinkKey } from '../../model/recipes/recipe.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { RecipeChange, RecipeTwin } from '../changes/diff.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import type { LockedList } from '../changes/rows.ts'
import type { ListStore } from '../store.ts'
import { filterByNamePrefix } from '../suggestions/service.ts'
import { readCupboard } from './cupboard.ts'
import {
  applyRecipeChange,
  computeRecipeDigest,
  createKeptRecipe,
  findByLink,
  findSameRecipe,
  type RecipeRejection,
  withValidChoices
} from './keeping.ts'
import { recipeQueries } from './queries.ts'
import { isRecipeId } from './schema.ts'
import { createThisWeekOperations } from './this-week.ts'

const MAX_SUGGESTED_RECIPES = 2

type Rejection = RecipeRejection | { status: 'recipeNotFound' | 'recipeChanged' | 'recipeLinkTaken' }

/** `recipe` is as the change left it, or as it was deleted. */
export type KeptRecipeResult = ChangeApplied<{ recipe: KeptRecipe }> | ChangeRejected | Rejection

export type KeptRecipeService = ReturnType<typeof createKeptRecipeService>

const find = async (db: Db, list: ListAccess | LockedList, id: string | undefined): Promise<KeptRecipe | undefined> =>
  isRecipeId(id) ? recipeQueries.find(db, list, id) : undefined

async function getLocked(tx: Db, list: LockedList, id: string): Promise<KeptRecipe> {
  const recipe = await find(tx, list, id)
  if (!recipe) throw new Rollback<Rejection>({ status: 'recipeNotFound' })
  return recipe
}

/** Replaces what users edit. Chosen servings no longer apply once the recipe's own have changed. */
function toEdited(before: KeptRecipe, recipe: Recipe): KeptRecipe {
  const chosenServings = recipe.servings === before.servings ? before.chosenServings : null
  return withValidChoices({ ...before, ...recipe, method: recipe.method, chosenServings })
}

async function assertLinkIsFree(tx: Db, list: LockedList, url: string): Promise<void> {
  if (findByLink(await recipeQueries.findSummaries(tx, list), url))
    throw new Rollback<Rejection>({ status: 'recipeLinkTaken' })
}

/** Creates the service for the recipes that a list keeps. Each write is a change of the list, and can be undone. */
export function createKeptRecipeService(store: ListStore) {
  const { changes } = store

  async function change(
    db: DbSession,
    list: ListAccess,
    [key, ...digestParts]: [string | undefined, ...string[]],
    plan: (tx: Db, list: LockedList) => Promise<RecipeChange>
  ): Promise<KeptRecipeResult> {
    const request = createChangeRequest(list.actorId, key, 'recipe', list.id, ...digestParts)
    const outcome = await changes.applyToList<Rejection>(db, request, list, async (tx, locked) => ({
      kind: 'recipe',
      detail: await applyRecipeChange(tx, locked, await plan(tx, locked))
    }))
    return toChangeResult(outcome, ({ detail: { recipe } }) => ({
      recipe: (recipe?.after ?? recipe?.before) as KeptRecipe
    }))
  }

  return {
    ...createThisWeekOperations(store),
    readCupboard,
    find,
    findAll: recipeQueries.findAll,
    findSummaries: recipeQueries.findSummaries,

    findByLink: async (db: DbSession, list: ListAccess, url: string): Promise<KeptRecipe | undefined> =>
      find(db, list, findByLink(await recipeQueries.findSummaries(db, list), url)?.id),

    /** Finds the recipes with this link, or whose title or a word in it begins with the text. */
    async suggest(db: DbSession, list: ListAccess, text: string): Promise<KeptRecipe[]> {
      const summaries = text === '' ? [] : await recipeQueries.findSummaries(db, list)
      const named = summaries.map(({ id, title }) => ({ id, name: title }))
      const matches = [findByLink(summaries, text) ?? filterByNamePrefix(named, text)].flat()
      const found: (KeptRecipe | undefined)[] = []
      for (const { id } of matches.slice(0, MAX_SUGGESTED_RECIPES)) found.push(await find(db, list, id))
      return found.filter(recipe => recipe !== undefined)
    },

    /** Keeps a recipe. If the list has exactly this one already, the result is that one. */
    add: (db: DbSession, list: ListAccess, recipe: Recipe, key?: string): Promise<KeptRecipeResult> =>
      change(db, list, [key, 'add', computeRecipeDigest(recipe)], async (tx, locked) => {
        const before = (await findSameRecipe(tx, locked, recipe)) ?? null
        if (before?.title !== recipe.title) await assertLinkIsFree(tx, locked, recipe.url)
        return {
          before,
          after: before ? { ...before, method: before.method ?? recipe.method } : createKeptRecipe(recipe)
        }
      }),

    /** @param seen the digest of the recipe that the user edited */
    edit: (
      db: DbSession,
      list: ListAccess,
      { id, seen }: Record<'id' | 'seen', string>,
      recipe: Recipe,
      key?: string
    ) =>
      change(db, list, [key, 'edit', id, seen, computeRecipeDigest(recipe)], async (tx, locked) => {
        const before = await getLocked(tx, locked, id)
        if (computeRecipeDigest(before) !== seen) throw new Rollback<Rejection>({ status: 'recipeChanged' })
        if (toLinkKey(recipe.url) !== toLinkKey(before.url)) await assertLinkIsFree(tx, locked, recipe.url)
        return { before, after: toEdited(before, recipe) }
      }),

    /** Deletes a recipe in favour of a newer one with its title. Its rows are then known by that title. */
    replace: (db: DbSession, list: ListAccess, { id, digest, newId }: Omit<RecipeTwin, 'title'>, key?: string) =>
      change(db, list, [key, 'replace', id, newId], async (tx, locked) => {
        await getLocked(tx, locked, newId)
        const before = await getLocked(tx, locked, id)
        if (computeRecipeDigest(before) !== digest) throw new Rollback<Rejection>({ status: 'recipeChanged' })
        return { before, after: null }
      }),

    remove: (db: DbSession, list: ListAccess, id: string, key?: string): Promise<KeptRecipeResult> =>
      change(db, list, [key, 'remove', id], async (tx, locked) => ({
        before: await getLocked(tx, locked, id),
        after: null
      }))
  }
}
