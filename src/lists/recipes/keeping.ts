// Changes the recipes of a locked list.

import { randomBytes } from 'node:crypto'
import { MAX_RECIPES_PER_LIST } from '../../model/limits.ts'
import {
  findUncheckedIndexes,
  type KeptRecipe,
  type Recipe,
  type RecipeUse,
  toLinkKey
} from '../../model/recipes/recipe.ts'
import { decodeRow, withRow } from '../../model/row/columns.ts'
import { isForDish, type ListedDish, renameDish } from '../../model/row/dishes.ts'
import type { Dish } from '../../model/row/row.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import type { Db } from '../../store/db.ts'
import { Rollback } from '../../store/errors.ts'
import {
  type ChangeDetail,
  diffItemContent,
  type ItemChange,
  type ItemContent,
  type RecipeChange
} from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type LockedList, toItemContent } from '../changes/rows.ts'
import { type RecipeSummary, recipeQueries } from './queries.ts'

export type RecipeRejection = { status: 'recipesFull' }

type WantedRecipe = Pick<RecipeUse, 'id' | 'recipe'>

type RecipeDetail = { items: ItemChange[]; recipe: RecipeChange }

export const createKeptRecipe = (recipe: Recipe): KeptRecipe => ({
  id: randomBytes(8).toString('hex'),
  ...recipe,
  chosenServings: null,
  unchecked: []
})

/** Returns a digest of what users edit, by which an edit notices another. */
export const computeRecipeDigest = ({ title, url, servings, ingredients, method }: Recipe): string =>
  computeSha256Digest(JSON.stringify([title, url, servings, ingredients, ...(method ? [method] : [])]))

/** Drops the unchecked lines that the recipe no longer has. */
export function withValidChoices(recipe: KeptRecipe): KeptRecipe {
  const indexes = findUncheckedIndexes(recipe)
  return { ...recipe, unchecked: recipe.ingredients.filter((_, index) => indexes.has(index)) }
}

export function findByLink(summaries: readonly RecipeSummary[], url: string): RecipeSummary | undefined {
  const key = toLinkKey(url)
  return key ? summaries.find(summary => toLinkKey(summary.url) === key) : undefined
}

/** Returns a key that is equal for recipes with the same ingredients, servings and method, and the same link, or else title. */
function toRecipeKey(recipe: Recipe): string {
  const url = toLinkKey(recipe.url)
  return computeRecipeDigest({ ...recipe, url, title: url ? '' : recipe.title })
}

/** Returns the ids of the kept recipes that have the id, the title or the link of a wanted one. */
function selectRelatedIds(kept: readonly RecipeSummary[], wanted: readonly WantedRecipe[]): string[] {
  const ids = new Set(wanted.map(({ id }) => id))
  const titles = new Set(wanted.flatMap(({ recipe }) => (recipe ? foldCaseAndAccents(recipe.title) : [])))
  const links = new Set(wanted.flatMap(({ recipe }) => (recipe && toLinkKey(recipe.url)) || []))
  const isRelated = ({ id, title, url }: RecipeSummary) =>
    ids.has(id) ||
    (titles.size > 0 && titles.has(foldCaseAndAccents(title))) ||
    (links.size > 0 && links.has(toLinkKey(url)))
  return kept.filter(isRelated).map(({ id }) => id)
}

/** Reads the recipes that lookups of the wanted ones may find. Of several matches, the one that was used last is found. */
async function readRecipeIndex(tx: Db, list: LockedList, wanted: readonly WantedRecipe[]) {
  const summaries = await recipeQueries.findSummaries(tx, list)
  const keptIds = new Set(summaries.map(({ id }) => id))
  const byId = new Map<string, KeptRecipe>()
  const byKey = new Map<string, KeptRecipe>()
  const byTitle = new Map<string, KeptRecipe>()
  function add(recipe: KeptRecipe): void {
    keptIds.add(recipe.id)
    byId.set(recipe.id, recipe)
    // A recipe without a link or a method also matches one that has them.
    for (const url of new Set([recipe.url, '']))
      for (const method of new Set([recipe.method, undefined]))
        byKey.set(toRecipeKey({ ...recipe, url, method }), recipe)
    byTitle.set(foldCaseAndAccents(recipe.title), recipe)
  }
  /** A kept recipe without a method matches one with any. */
  function findSame(recipe: Recipe): KeptRecipe | undefined {
    const plain = byKey.get(toRecipeKey({ ...recipe, method: undefined }))
    return byKey.get(toRecipeKey(recipe)) ?? (plain?.method ? undefined : plain)
  }
  for (const recipe of (await recipeQueries.findByIds(tx, list, selectRelatedIds(summaries, wanted))).reverse())
    add(recipe)
  return { keptIds, byId, byTitle, findSame, add }
}

export const findSameRecipe = async (tx: Db, list: LockedList, recipe: Recipe): Promise<KeptRecipe | undefined> =>
  (await readRecipeIndex(tx, list, [{ recipe }])).findSame(recipe)

async function assertRecipesFit(tx: Db, list: LockedList): Promise<void> {
  if ((await recipeQueries.findSummaries(tx, list)).length > MAX_RECIPES_PER_LIST)
    throw new Rollback<RecipeRejection>({ status: 'recipesFull' })
}

/**
 * Keeps the recipes of an addition, and stores the choices of those that are kept. A recipe that was edited or deleted
 * meanwhile stays so. Returns the dish of each ingredient by its index, and the members of the change's detail.
 */
export async function storeRecipeUses(tx: Db, list: LockedList, uses: readonly RecipeUse[]) {
  const dishes = new Map<number, Dish>()
  const detail: Pick<ChangeDetail, 'unkept' | 'twin'> = {}
  if (uses.length === 0) return { dishes, detail }
  const { keptIds, byId, byTitle, findSame, add } = await readRecipeIndex(tx, list, uses)
  for (const { id = '', recipe, items, chosenServings, unchecked } of uses) {
    const choices = { chosenServings, unchecked }
    let kept = recipe ? findSame(recipe) : byId.get(id)
    if (kept && recipe?.method && !kept.method) await recipeQueries.update(tx, list, { ...kept, method: recipe.method })
    if (kept) await recipeQueries.recordUse(tx, list, kept.id, withValidChoices({ ...kept, ...choices }))
    else if (recipe && keptIds.size >= MAX_RECIPES_PER_LIST) detail.unkept = [...(detail.unkept ?? []), recipe.title]
    else if (recipe) {
      kept = withValidChoices({ ...createKeptRecipe(recipe), ...choices })
      await recipeQueries.insert(tx, list, kept)
      const twin = byTitle.get(foldCaseAndAccents(kept.title))
      if (twin) detail.twin ??= { title: twin.title, id: twin.id, digest: computeRecipeDigest(twin), newId: kept.id }
      add(kept)
    }
    if (kept) for (const index of items) dishes.set(index, { id: kept.id, title: kept.title })
  }
  return { dishes, detail }
}

export const toListedDish = ({ id, title }: Dish, kept: readonly RecipeSummary[]): ListedDish => ({
  id,
  title,
  keptIds: new Set(kept.map(recipe => recipe.id))
})

/** Returns the dishes that have rows still to buy. One that the list does not keep has no id. */
export function findListedDishes(recipes: readonly RecipeSummary[], items: readonly ItemContent[]): Dish[] {
  const open = items.filter(item => item.doneAt === null && (item.needs || item.recipes))
  const dishes = open.flatMap(item => decodeRow(item).needs.flatMap(({ dish }) => dish ?? []))
  const listed = Array.from(new Map(dishes.map(dish => [`${dish.id} ${dish.title}`, dish])).values()).flatMap(
    (dish): Dish[] => {
      const byId = recipes.filter(({ id }) => id === dish.id)
      const kept = byId.length > 0 ? byId : recipes.filter(({ title }) => title === dish.title)
      return kept.length > 0 ? kept : [{ id: undefined, title: dish.title }]
    }
  )
  return [...new Map(listed.map(({ id, title }) => [id ?? `\n${title}`, { id, title }])).values()]
}

async function renameInItems(tx: Db, list: LockedList, recipe: KeptRecipe, title: string): Promise<ItemChange[]> {
  const dish = toListedDish(recipe, await recipeQueries.findSummaries(tx, list))
  const changes: ItemChange[] = []
  for (const item of await listWriter.findAll(tx, list)) {
    const row = decodeRow(item)
    if (!isForDish(row, dish)) continue
    const renamed = withRow(toItemContent(item), renameDish(row, dish, title), list.language ?? 'en')
    await listWriter.update(tx, list, item.id, renamed)
    changes.push({ id: item.id, before: {}, after: {}, ...diffItemContent(item, renamed) })
  }
  return changes
}

async function writeRecipe(tx: Db, list: LockedList, { before, after }: RecipeChange): Promise<void> {
  if (after) await recipeQueries[before ? 'update' : 'insert'](tx, list, after)
  else if (before) await recipeQueries.remove(tx, list, before.id)
}

/**
 * Creates, edits or deletes a recipe. Its rows follow a new title. Returns the change's detail.
 * @throws `Rollback` with a `RecipeRejection`
 */
export async function applyRecipeChange(tx: Db, list: LockedList, recipe: RecipeChange): Promise<RecipeDetail> {
  const { before, after } = recipe
  await writeRecipe(tx, list, recipe)
  if (!before) await assertRecipesFit(tx, list)
  const isRenamed = before && after && before.title !== after.title
  return { items: isRenamed ? await renameInItems(tx, list, before, after.title) : [], recipe }
}

export const getChangedRecipeId = ({ before, after }: RecipeChange): string => (before ?? after)?.id ?? ''

export const isSameRecipe = (a: Recipe | null, b: Recipe | null): boolean =>
  (a && computeRecipeDigest(a)) === (b && computeRecipeDigest(b))

/** @throws `Rollback` if the recipe was edited since */
async function invertRecipeChange(tx: Db, list: LockedList, change: RecipeChange): Promise<RecipeChange> {
  const current = (await recipeQueries.find(tx, list, getChangedRecipeId(change))) ?? null
  if (!isSameRecipe(current, change.after)) throw new Rollback({ status: 'overtaken' })
  return { before: current, after: change.before }
}

/** @throws `Rollback` if the recipe was edited since, or the list has no room for it */
export const revertRecipeChange = async (tx: Db, list: LockedList, change: RecipeChange): Promise<RecipeDetail> =>
  applyRecipeChange(tx, list, await invertRecipeChange(tx, list, change))

/**
 * Reverts changes, at most one for each recipe, and leaves the rows to the caller. Returns the members of the detail.
 * @throws `Rollback` as `revertRecipeChange` does
 */
export async function revertRecipeChanges(
  tx: Db,
  list: LockedList,
  changes: readonly RecipeChange[]
): Promise<Pick<ChangeDetail, 'recipes'>> {
  const recipes: RecipeChange[] = []
  for (const change of changes.filter(({ before, after }) => !isSameRecipe(before, after))) {
    const inverse = await invertRecipeChange(tx, list, change)
    await writeRecipe(tx, list, inverse)
    recipes.push(inverse)
  }
  if (recipes.length === 0) return {}
  await assertRecipesFit(tx, list)
  return { recipes }
}
