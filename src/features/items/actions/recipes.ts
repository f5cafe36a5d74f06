// The buttons for a kept recipe that lead back to the list.

import { getRequestTranslator } from '../../../http/request/language.ts'
import { formIdempotencyKey } from '../../../http/response/form-actions.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { isRecipeId } from '../../../lists/recipes/schema.ts'
import type { Dish } from '../../../model/row/row.ts'
import { parseReplaceRecipeButtonValue, REPLACE_RECIPE_BUTTON_TARGET } from '../forms/replace-recipe-button.ts'
import { truncateName } from '../presenters/add-message.ts'
import { defineListAction } from './handler.ts'
import { describeButton } from './message-buttons.ts'

/** The button's value is a kept recipe's id, or for any other dish its title after `=`. */
const parseDish = (value: string): Partial<Dish> | undefined =>
  value.startsWith('=') ? { title: value.slice(1) } : isRecipeId(value) ? { id: value } : undefined

export const takeOffRecipeAction = defineListAction({
  ...describeButton({ path: 'retirar-receita', field: 'receita' }, parseDish),
  async run({ itemService, request, db, list, fields }, { value: dish, press }) {
    // The page of recipes has one key for all its buttons.
    const key = formIdempotencyKey(fields, 'take off', dish.id ?? `=${dish.title}`)
    const result = await itemService.takeOffRecipe(db, list, dish, { ...press, key })
    if (!isSuccess(result) && result.status !== 'nothingToDo') return result
    const params = { title: truncateName(result.title || getRequestTranslator(request)('recipes.untitled')) }
    return { ...result, message: { key: isSuccess(result) ? 'recipes.takenOff' : 'recipes.notListed', params } }
  }
})

export const cookedAction = defineListAction({
  ...describeButton({ path: 'cozinhado', field: 'receita' }, parseDish),
  async run({ keptRecipeService, db, list, fields }, { value: dish, press }) {
    const key = formIdempotencyKey(fields, 'cooked', dish.id ?? `=${dish.title}`)
    const result = await keptRecipeService.markCooked(db, list, dish, { ...press, key })
    const back = fields.from === 'recipes' && { redirectTo: `${list.base}/receitas` }
    if (result.status === 'nothingToDo') return { ...result, ...back, message: { key: 'week.gone' } }
    if (!isSuccess(result)) return result
    const params = { title: truncateName(result.title || (dish.title ?? '')) }
    return { ...result, ...back, message: { key: 'week.marked', params } }
  }
})

export const replaceRecipeAction = defineListAction({
  ...describeButton(REPLACE_RECIPE_BUTTON_TARGET, parseReplaceRecipeButtonValue),
  async run({ keptRecipeService, db, list }, { value, press }) {
    const result = await keptRecipeService.replace(db, list, value, press.key)
    if (result.status === 'recipeChanged') return { status: 'outdated', reason: 'recipe', name: '' }
    if (!isSuccess(result)) return result
    return { ...result, message: { key: 'recipes.replaced', params: { title: truncateName(result.recipe.title) } } }
  }
})
