// The buttons for a kept recipe that lead back to the list.

import { formIdempotencyKey } from '../../../http/response/form-actions.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { isRecipeId } from '../../../lists/recipes/schema.ts'
import { parseReplaceRecipeButtonValue, REPLACE_RECIPE_BUTTON_TARGET } from '../forms/replace-recipe-button.ts'
import { joinFirstFew, truncateName } from '../presenters/add-message.ts'
import { defineListAction } from './handler.ts'
import { describeButton } from './message-buttons.ts'

export const takeOffRecipeAction = defineListAction({
  ...describeButton({ path: 'retirar-receita', field: 'receita' }, id => (isRecipeId(id) ? id : undefined)),
  async run({ itemService, db, list, fields }, { value: id, press }) {
    // The page of recipes has one key for all its buttons.
    const key = formIdempotencyKey(fields, 'take off', id)
    const result = await itemService.takeOffRecipe(db, list, id, { ...press, key })
    if (!isSuccess(result) && result.status !== 'nothingToDo') return result
    const { untouched } = result
    const params = { title: truncateName(result.title) }
    const leftAlone: MessageDescriptor[] =
      untouched.length > 0 ? [{ key: 'recipes.leftAlone', params: { names: joinFirstFew(untouched) } }] : []
    if (isSuccess(result)) return { ...result, message: { key: 'recipes.takenOff', params, also: leftAlone } }
    return { ...result, message: leftAlone[0] ?? { key: 'recipes.notListed', params } }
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
