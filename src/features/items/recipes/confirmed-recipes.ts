// Reads the recipes that a preview sends back. Users cannot correct these fields, so invalid ones are a bad request.

import type { NewItem } from '../../../lists/items/service.ts'
import { isRecipeId, parseIngredients, parseMethod, parseServings, recipeForm } from '../../../lists/recipes/schema.ts'
import { MAX_INGREDIENTS, MAX_PREVIEWED_RECIPE_BYTES } from '../../../model/limits.ts'
import { toIngredientFields } from '../../../model/recipes/adding.ts'
import type { OpenedRecipe, Recipe, RecipeUse } from '../../../model/recipes/recipe.ts'
import { badRequestError } from '../../../shared/errors.ts'
import type { FieldValidationResult } from '../../../shared/field-error.ts'
import type { RawFormValues } from '../../../shared/form-schema.ts'
import { parseJsonField } from '../forms/chosen-items.ts'

function requireValid<V>(result: FieldValidationResult<V>): V {
  if (result.error) throw badRequestError()
  return result.value
}

function requireObject(raw: unknown): RawFormValues {
  if (typeof raw !== 'object' || raw === null) throw badRequestError()
  return raw as RawFormValues
}

function requireArray(raw: unknown): unknown[] {
  if (!Array.isArray(raw)) throw badRequestError()
  return raw
}

function parseId(raw: unknown): { id?: string } {
  if (raw !== undefined && !isRecipeId(raw)) throw badRequestError()
  return raw === undefined ? {} : { id: raw }
}

const parseTitle = (raw: unknown): string => (raw ? String(requireValid(recipeForm.checkField('title', raw))) : '')

/** A link that a pasted text merely began like one is left out. */
function parseRecipe(raw: unknown, maxBytes?: number): Recipe {
  const { title, url, servings, ingredients, method } = requireObject(raw)
  return {
    title: parseTitle(title),
    url: String(recipeForm.checkField('url', url).value ?? ''),
    servings: requireValid(parseServings(servings)),
    ingredients: requireValid(parseIngredients(ingredients, maxBytes)),
    method: requireValid(parseMethod(method))
  }
}

function parseCupboard(raw: unknown): NonNullable<RecipeUse['cupboard']> {
  const choices = requireArray(raw ?? []).map(requireArray)
  if (choices.length > MAX_INGREDIENTS) throw badRequestError()
  return choices.map(([name, choice]) => {
    if (!name || (choice !== 'have' && choice !== 'buy')) throw badRequestError()
    return [parseTitle(name), choice]
  })
}

/** Parses the recipe that the preview's page carries from one request to the next. */
export function parseOpenedRecipe(json: string): OpenedRecipe {
  const raw = requireObject(parseJsonField(json))
  return { ...parseRecipe(raw, MAX_PREVIEWED_RECIPE_BYTES), ...parseId(raw.id) }
}

/**
 * Parses the add form's field `recipes`, and returns the chosen items with their ingredients marked.
 * @see ConfirmedRecipe
 */
export function parseConfirmedRecipes(
  json: string,
  chosen: readonly NewItem[]
): { items: NewItem[]; uses: RecipeUse[] } {
  const items = [...chosen]
  const confirmed = requireArray(parseJsonField(json))
  if (confirmed.length > items.length) throw badRequestError()
  const uses = confirmed.map(requireObject).flatMap(raw => {
    const title = parseTitle(raw.title)
    for (const index of requireArray(raw.items)) {
      const item = typeof index === 'number' && chosen[index]
      if (!item) throw badRequestError()
      items[index] = { ...item, ...toIngredientFields(title, true) }
    }
    const recipe = raw.recipe === undefined ? undefined : parseRecipe(raw.recipe)
    if (recipe?.title === '') throw badRequestError()
    const choices = {
      chosenServings: requireValid(parseServings(raw.chosenServings)),
      unchecked: requireArray(raw.unchecked).filter(line => typeof line === 'string'),
      cupboard: parseCupboard(raw.cupboard)
    }
    return recipe || raw.id !== undefined || choices.cupboard.length > 0
      ? { ...parseId(raw.id), recipe, items: raw.items as number[], ...choices }
      : []
  })
  return { items, uses }
}
