// The context of views/recipes/this-week.njk, which heads the page of recipes and the sheet of tiles.

import type { WeekDish } from '../../lists/recipes/this-week.ts'
import type { KeptRecipe } from '../../model/recipes/recipe.ts'

/** The sheet of tiles is cached with these methods. A further one is on its recipe's page. */
const MAX_SHOWN_METHODS = 14

/** Returns what a tile needs to open a recipe's preview. */
export const toRecipeJson = ({ method: _, ...recipe }: KeptRecipe): string => JSON.stringify(recipe)

/** Returns the dishes to show, and the recipes that are not among them. */
export function presentThisWeek(dishes: readonly WeekDish[], recipes: readonly KeptRecipe[]) {
  const week = dishes.map(({ title, state, recipe: summary }, index) => {
    const recipe = recipes.find(({ id }) => id === summary?.id)
    return {
      title,
      state,
      recipe: recipe ?? null,
      value: recipe?.id ?? `=${title}`,
      json: recipe ? toRecipeJson(recipe) : '',
      showsMethod: recipe?.method !== undefined && dishes.length - index <= MAX_SHOWN_METHODS
    }
  })
  return { week, others: recipes.filter(recipe => !week.some(dish => dish.recipe === recipe)) }
}
