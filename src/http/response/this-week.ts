// The context of views/recipes/this-week.njk, which heads the page of recipes and the sheet of tiles.

import type { Language } from '../../i18n/languages.ts'
import type { WeekDish } from '../../lists/recipes/this-week.ts'
import { formatItemQuantityLabel } from '../../model/amounts/quantity.ts'
import type { KeptRecipe } from '../../model/recipes/recipe.ts'
import { readIngredients } from '../../text/recipes/ingredients.ts'
import { scaleIngredient } from '../../text/recipes/scaling.ts'

/** The sheet of tiles is cached with the ingredients and methods of this many dishes. The others have a link to them. */
const MAX_WHOLE_DISHES = 14

/** Returns what a tile needs to open a recipe's preview. */
export const toRecipeJson = ({ method: _, ...recipe }: KeptRecipe): string => JSON.stringify(recipe)

/** Returns a recipe's lines as they were written, each with its amounts for the servings that were last shopped for. */
function presentIngredients({ ingredients, servings, chosenServings }: KeptRecipe, language: Language) {
  const factor = servings && chosenServings ? chosenServings / servings : 1
  const entries = factor === 1 ? [] : readIngredients(ingredients, language).entries
  return ingredients.map((written, index) => {
    const measured = entries.filter(({ line, explicit }) => line === index && explicit.quantity)
    const scaled = measured.map(entry => scaleIngredient(entry, factor, language))
    const texts = scaled.map(
      ({ thousandths, unit, name }) => `${formatItemQuantityLabel(thousandths, unit, language) || 1} ${name}`
    )
    return { written, scaled: texts.join(', ') }
  })
}

/** Returns the dishes to show, and the recipes that are not among them. */
export function presentThisWeek(dishes: readonly WeekDish[], recipes: readonly KeptRecipe[], language: Language) {
  const week = dishes.map(({ title, state, recipe: summary }, index) => {
    const recipe = recipes.find(({ id }) => id === summary?.id)
    const isWhole = recipe !== undefined && dishes.length - index <= MAX_WHOLE_DISHES
    return {
      title,
      state,
      recipe: recipe ?? null,
      value: recipe?.id ?? `=${title}`,
      json: recipe ? toRecipeJson(recipe) : '',
      isWhole,
      ingredients: isWhole ? presentIngredients(recipe, language) : []
    }
  })
  return { week, others: recipes.filter(recipe => !week.some(dish => dish.recipe === recipe)) }
}
