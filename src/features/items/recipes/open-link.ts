import type { FastifyReply } from 'fastify'
import type { Config } from '../../../config/config.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { createDisconnectSignal } from '../../../http/request/disconnect-signal.ts'
import type { KeptRecipeService } from '../../../lists/recipes/service.ts'
import { MAX_PREVIEWED_RECIPE_BYTES, MAX_RECIPE_LINK_LENGTH, MAX_SERVINGS } from '../../../model/limits.ts'
import { measureIngredients, type OpenedRecipe } from '../../../model/recipes/recipe.ts'
import type { RecipeService } from '../../../recipe-links/service.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { dropSharedTitle, findRecipeLink } from '../../../shared/share-target.ts'
import { hasVisibleCharacters } from '../../../shared/text.ts'
import { stripBulletsAndCheckboxes } from '../../../text/markup/bullets-and-checkboxes.ts'
import { findMoney } from '../../../text/prices/money.ts'

export interface RecipeLinkDeps {
  recipeService: RecipeService
  keptRecipeService: KeptRecipeService
  config: Pick<Config, 'recipeLinks'>
}

type ReadResult = Awaited<ReturnType<RecipeService['read']>>
type OpenLinkResult =
  | { status: 'done'; recipe: OpenedRecipe; otherText: string }
  | Exclude<ReadResult, { status: 'done' }>

/** Removes what a page does not mean as we would read it: check marks, the at sign of a shop, and prices. */
export function removeOwnNotations(ingredient: string): string {
  const { text } = stripBulletsAndCheckboxes(ingredient)
  return (
    findMoney(text)
      .reduceRight((rest, { start, end }) => rest.slice(0, start) + rest.slice(end), text)
      .replace(/\([\s*,]*\)|(?:^| )@+/g, ' ')
      .replace(/\s+/g, ' ')
      // Sites join the fields of `1 14-ounce can` with a space.
      .replace(/(\d-) (?=\p{L})/u, '$1')
      .trim()
  )
}

/** Opens the link in the add field: the kept recipe if there is one, or else its page. `otherText` was beside it. */
export async function openRecipeLink(reply: FastifyReply, deps: RecipeLinkDeps): Promise<OpenLinkResult> {
  const { db, list, headers } = reply.request
  const fields = getFormBody(reply.request)
  // The button of a confirmation brings its own link, and the field may hold other text by then.
  const [entry, offered] = [rawValue(fields, 'entry'), rawValue(fields, 'link')]
  const { url = '', otherText = '' } = (offered ? { url: offered, otherText: entry } : findRecipeLink(entry)) ?? {}
  const open = (recipe: OpenedRecipe) =>
    ({ status: 'done', recipe, otherText: dropSharedTitle(otherText, recipe.title) }) as const

  const kept = await deps.keptRecipeService.findByLink(db, list, url)
  if (kept) return open(kept)
  if (!deps.config.recipeLinks) return { status: 'linkNotAllowed' }
  const signal = createDisconnectSignal(reply)
  const result = await deps.recipeService.read(db, list.actorId, url, signal, headers['accept-language'])
  if (result.status !== 'done') return result
  const { title, servings } = result.recipe
  const ingredients = result.recipe.ingredients.map(removeOwnNotations).filter(hasVisibleCharacters)
  if (ingredients.length === 0) return { status: 'noRecipe' }
  if (measureIngredients(ingredients) > MAX_PREVIEWED_RECIPE_BYTES) return { status: 'recipeTooLong' }
  return open({
    title,
    url: url.length <= MAX_RECIPE_LINK_LENGTH ? url : '',
    servings: servings && servings <= MAX_SERVINGS ? servings : null,
    ingredients
  })
}
