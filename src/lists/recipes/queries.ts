// Reads and writes `recipes`. A recipe changes only under its list's lock.

import { and, asc, desc, eq, getTableColumns, inArray, type SQL } from 'drizzle-orm'
import type { KeptRecipe, RecipeChoices } from '../../model/recipes/recipe.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { lists, recipes } from '../../store/tables.ts'
import { type ListRef, matchesListSql } from '../access.ts'
import type { LockedList } from '../changes/rows.ts'

export type RecipeSummary = Pick<KeptRecipe, 'id' | 'title' | 'url'>

const { listId: _listId, version: _version, ...RECIPE_COLUMNS } = getTableColumns(recipes)
const LATEST_FIRST = [desc(recipes.version), asc(recipes.id)]

const matchesRecipe = (list: LockedList, id: string) => and(eq(recipes.listId, list.id), eq(recipes.id, id))

async function selectRecipes(db: Db, condition: SQL | undefined): Promise<KeptRecipe[]> {
  const rows = await db
    .select(RECIPE_COLUMNS)
    .from(lists)
    .innerJoin(recipes, eq(recipes.listId, lists.id))
    .where(condition)
    .orderBy(...LATEST_FIRST)
  return rows.map(({ method, ...row }) => ({
    ...row,
    ingredients: JSON.parse(row.ingredients),
    unchecked: JSON.parse(row.unchecked),
    ...(method && { method })
  }))
}

const toColumns = ({ title, url, servings, ingredients, method = '', chosenServings, unchecked }: KeptRecipe) => ({
  title,
  url,
  servings,
  ingredients: JSON.stringify(ingredients),
  method,
  chosenServings,
  unchecked: JSON.stringify(unchecked)
})

/** Lists of recipes start with the one that was used last. */
export const recipeQueries = {
  findAll: (db: Db, list: ListRef): Promise<KeptRecipe[]> => selectRecipes(db, matchesListSql(list)),

  find: async (db: Db, list: ListRef, id: string): Promise<KeptRecipe | undefined> =>
    (await selectRecipes(db, and(matchesListSql(list), eq(recipes.id, id))))[0],

  findByIds: async (db: Db, list: ListRef, ids: readonly string[]): Promise<KeptRecipe[]> =>
    ids.length === 0
      ? []
      : selectRecipes(db, and(matchesListSql(list), inArray(recipes.id, padSqlParamsToPowerOfTwo(ids)))),

  findSummaries: async (db: Db, list: ListRef): Promise<RecipeSummary[]> =>
    db
      .select({ id: recipes.id, title: recipes.title, url: recipes.url })
      .from(lists)
      .innerJoin(recipes, eq(recipes.listId, lists.id))
      .where(matchesListSql(list))
      .orderBy(...LATEST_FIRST),

  async insert(tx: Db, list: LockedList, recipe: KeptRecipe): Promise<void> {
    await tx.insert(recipes).values({ ...toColumns(recipe), id: recipe.id, listId: list.id, version: list.version })
  },

  async update(tx: Db, list: LockedList, recipe: KeptRecipe): Promise<void> {
    await tx.update(recipes).set(toColumns(recipe)).where(matchesRecipe(list, recipe.id))
  },

  async recordUse(tx: Db, list: LockedList, id: string, { chosenServings, unchecked }: RecipeChoices): Promise<void> {
    const columns = { chosenServings, unchecked: JSON.stringify(unchecked), version: list.version }
    await tx.update(recipes).set(columns).where(matchesRecipe(list, id))
  },

  async remove(tx: Db, list: LockedList, id: string): Promise<void> {
    await tx.delete(recipes).where(matchesRecipe(list, id))
  }
}
