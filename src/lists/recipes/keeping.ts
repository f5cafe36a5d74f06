// Changes the recipes of a locked list.

import { randomBytes } from 'node:crypto'
import { MAX_RECIPES_PER_LIST } from '../../model/limits.ts'
import { renameRecipeInMark } from '../../model/recipes/marks.ts'
import {
  findUncheckedIndexes,
  type KeptRecipe,
  type Recipe,
  type RecipeUse,
  toLinkKey
} from '../../model/recipes/recipe.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import type { ChangeDetail, ItemChange, RecipeChange } from '../changes/diff.ts'
import { type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import { type RecipeSummary, recipeQueries } from './queries.ts'

export type RecipeRejection = { status: 'recipesFull' }

type RecipeDetail = { items: ItemChange[]; recipe: RecipeChange }

export const createKeptRecipe = (recipe: Recipe): KeptRecipe => ({
  id: randomBytes(8).toString('hex'),
  ...recipe,
  chosenServings: null,
  unchecked: []
})

/** Returns a digest of what users edit, by which an edit notices another. */
export const computeRecipeDigest = ({ title, url, servings, ingredients }: Recipe): string =>
  computeSha256Digest(JSON.stringify([title, url, servings, ingredients]))

/** Drops the unchecked lines that the recipe no longer has. */
export function withValidChoices(recipe: KeptRecipe): KeptRecipe {
  const indexes = findUncheckedIndexes(recipe)
  return { ...recipe, unchecked: recipe.ingredients.filter((_, index) => indexes.has(index)) }
}

export function findByLink(summaries: readonly RecipeSummary[], url: string): RecipeSummary | undefined {
  const key = toLinkKey(url)
  return key ? summaries.find(summary => toLinkKey(summary.url) === key) : undefined
}

/** Finds the kept recipe with these ingredients and servings, and with this link, or else this title. */
export async function findSameRecipe(tx: Db, list: LockedList, recipe: Recipe): Promise<KeptRecipe | undefined> {
  const { title, url } = recipe
  const key = toLinkKey(url)
  const isCandidate = (other: RecipeSummary) => (key ? toLinkKey(other.url) === key : other.title === title)
  if (!(await recipeQueries.findSummaries(tx, list)).some(isCandidate)) return undefined
  const digest = computeRecipeDigest(recipe)
  const all = await recipeQueries.findAll(tx, list)
  return all.find(kept => isCandidate(kept) && computeRecipeDigest({ ...kept, title, url }) === digest)
}

const isFull = async (tx: Db, list: LockedList): Promise<boolean> =>
  (await recipeQueries.findSummaries(tx, list)).length >= MAX_RECIPES_PER_LIST

/**
 * Keeps the recipes of an addition, and stores the choices of those that are kept. A recipe that was edited or deleted
 * meanwhile stays so. Returns the members of the change's detail.
 */
export async function storeRecipeUses(
  tx: Db,
  list: LockedList,
  uses: readonly RecipeUse[]
): Promise<Pick<ChangeDetail, 'unkept'>> {
  const unkept: string[] = []
  for (const { id = '', recipe, chosenServings, unchecked } of uses) {
    const choices = { chosenServings, unchecked }
    const kept = await (recipe ? findSameRecipe(tx, list, recipe) : recipeQueries.find(tx, list, id))
    if (kept) await recipeQueries.recordUse(tx, list, kept.id, withValidChoices({ ...kept, ...choices }))
    else if (recipe && (await isFull(tx, list))) unkept.push(recipe.title)
    else if (recipe) await recipeQueries.insert(tx, list, withValidChoices({ ...createKeptRecipe(recipe), ...choices }))
  }
  return unkept.length > 0 ? { unkept } : {}
}

async function renameInItems(tx: Db, list: LockedList, from: string, to: string): Promise<ItemChange[]> {
  const changes: ItemChange[] = []
  for (const item of await listWriter.findAll(tx, list)) {
    const recipes = renameRecipeInMark(item.recipes, from, to)
    if (recipes === item.recipes) continue
    await listWriter.update(tx, list, item.id, { ...toItemContent(item), recipes })
    changes.push({ id: item.id, before: { recipes: item.recipes }, after: { recipes } })
  }
  return changes
}

/**
 * Creates, edits or deletes a recipe. Its rows follow a new title. Returns the change's detail.
 * @throws `Rollback` with a `RecipeRejection`
 */
export async function applyRecipeChange(tx: Db, list: LockedList, recipe: RecipeChange): Promise<RecipeDetail> {
  const { before, after } = recipe
  if (!before && (await isFull(tx, list))) throw new Rollback<RecipeRejection>({ status: 'recipesFull' })
  if (after) await recipeQueries[before ? 'update' : 'insert'](tx, list, after)
  else if (before) await recipeQueries.remove(tx, list, before.id)
  const isRenamed = before && after && before.title !== after.title
  return { items: isRenamed ? await renameInItems(tx, list, before.title, after.title) : [], recipe }
}

/** @throws `Rollback` if the recipe was edited since, or the list has no room for it */
export async function revertRecipeChange(
  tx: Db,
  list: LockedList,
  { before, after }: RecipeChange
): Promise<RecipeDetail> {
  const current = (await recipeQueries.find(tx, list, (before ?? after)?.id ?? '')) ?? null
  const [present, expected] = [current, after].map(recipe => recipe && computeRecipeDigest(recipe))
  if (present !== expected) throw new Rollback({ status: 'overtaken' })
  return applyRecipeChange(tx, list, { before: current, after: before })
}
