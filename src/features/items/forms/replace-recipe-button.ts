// The button that replaces a kept recipe with a new one of the same title.

import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { RecipeTwin } from '../../../lists/changes/diff.ts'
import { isRecipeId } from '../../../lists/recipes/schema.ts'

export const REPLACE_RECIPE_BUTTON_TARGET = { path: 'substituir-receita', field: 'substituir' }

export const buildReplaceRecipeButton = (base: string, { id, digest, newId }: RecipeTwin): FlashActionButton => ({
  key: 'recipes.replace',
  path: `${base}/${REPLACE_RECIPE_BUTTON_TARGET.path}`,
  name: REPLACE_RECIPE_BUTTON_TARGET.field,
  value: [id, newId, digest].join()
})

export function parseReplaceRecipeButtonValue(value: string): Omit<RecipeTwin, 'title'> | undefined {
  const [id, newId, digest] = value.split(',', 3)
  return isRecipeId(id) && isRecipeId(newId) && id !== newId && digest ? { id, newId, digest } : undefined
}
