import Type from 'typebox'
import {
  MAX_INGREDIENT_LENGTH,
  MAX_INGREDIENTS,
  MAX_KEPT_RECIPE_BYTES,
  MAX_METHOD_LENGTH,
  MAX_RECIPE_LINK_LENGTH,
  MAX_SERVINGS
} from '../../model/limits.ts'
import { measureIngredients, parseWebUrl, type Recipe } from '../../model/recipes/recipe.ts'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import {
  customIntegerField,
  customTextField,
  defineForm,
  type FormValidationResult,
  type RawFormValues,
  textField
} from '../../shared/form-schema.ts'
import { hasControlCharacters, hasMoreCodePointsThan, hasVisibleCharacters, stripInvisible } from '../../shared/text.ts'
import { LINE_BREAK } from '../../text/markup/text-lines.ts'
import { cleanMethod } from '../../text/recipes/method.ts'

export const isRecipeId = (value: unknown): value is string => typeof value === 'string' && /^[\da-f]{16}$/.test(value)

export function parseServings(raw: unknown): FieldValidationResult<number | null> {
  const text = typeof raw === 'string' || typeof raw === 'number' ? String(raw).trim() : raw
  if ((text ?? '') === '') return { value: null }
  const isValid = typeof text === 'string' && /^[1-9]\d*$/.test(text) && Number(text) <= MAX_SERVINGS
  return isValid ? { value: Number(text) } : createFieldErrorResult('recipes.invalidServings', { max: MAX_SERVINGS })
}

function parseLink(raw: unknown): FieldValidationResult<string> {
  const link = typeof raw === 'string' ? raw.trim() : (raw ?? '')
  if (typeof link === 'string' && link.length > MAX_RECIPE_LINK_LENGTH)
    return createFieldErrorResult('field.tooLong', { max: MAX_RECIPE_LINK_LENGTH })
  const isValid = typeof link === 'string' && (link === '' || parseWebUrl(link))
  return isValid ? { value: link } : createFieldErrorResult('recipes.invalidLink')
}

/** Parses a text with an ingredient on each line, or an array of lines. Empty lines are dropped. */
export function parseIngredients(raw: unknown, maxBytes = MAX_KEPT_RECIPE_BYTES): FieldValidationResult<string[]> {
  const texts = [raw ?? ''].flat()
  if (!texts.every(text => typeof text === 'string')) return createFieldErrorResult('field.invalid')
  const written = texts.flatMap(text => text.split(LINE_BREAK)).filter(text => text.trim() !== '')
  if (written.length > MAX_INGREDIENTS || written.some(line => hasMoreCodePointsThan(line, MAX_INGREDIENT_LENGTH)))
    return createFieldErrorResult('recipes.tooManyIngredients', { max: MAX_INGREDIENTS, length: MAX_INGREDIENT_LENGTH })
  const lines = written.map(line => stripInvisible(line).replace(/\s+/g, ' ').trim())
  if (lines.some(hasControlCharacters)) return createFieldErrorResult('field.controlCharacters')
  if (measureIngredients(lines) > maxBytes) return createFieldErrorResult('recipe.tooLong')
  const value = lines.filter(hasVisibleCharacters)
  return value.length > 0 ? { value } : createFieldErrorResult('field.required')
}

/** An empty method is undefined. The field has no `maxlength`, with which a browser would cut a pasted text silently. */
export function parseMethod(raw: unknown): FieldValidationResult<string | undefined> {
  const text = raw ?? ''
  if (typeof text !== 'string') return createFieldErrorResult('field.invalid')
  const method = cleanMethod(text)
  if (hasMoreCodePointsThan(method, MAX_METHOD_LENGTH))
    return createFieldErrorResult('field.tooLong', { max: MAX_METHOD_LENGTH })
  return { value: method || undefined }
}

/** `seen` is the digest of the recipe that the form was filled from. */
export const recipeForm = defineForm(
  Type.Object({
    title: textField({ label: 'recipe.name' }),
    ingredients: customTextField({ label: 'recipe.ingredients', multiline: true }),
    method: Object.assign(customTextField({ label: 'recipes.method.label', multiline: true }), { default: '' }),
    servings: Object.assign(customIntegerField({ label: 'recipes.servings' }), { default: '' }),
    url: Object.assign(customTextField({ label: 'recipes.link' }), { default: '' })
  }),
  {
    hidden: ['operation', 'seen'],
    validators: {
      ingredients: (raw => parseIngredients(raw)) as (raw: unknown) => never,
      method: parseMethod as () => never,
      servings: parseServings as () => never,
      url: parseLink
    }
  }
)

/** Validates a recipe to keep, from a form or from JSON. */
export const validateRecipe = (raw: RawFormValues): FormValidationResult<Recipe> =>
  recipeForm.check(raw) as unknown as FormValidationResult<Recipe>
