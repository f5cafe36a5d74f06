import { MAX_INGREDIENT_LENGTH, MAX_INGREDIENTS } from '../../model/limits.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { type FetchedPage, MAX_INGREDIENTS_KB, type ParseRecipeResult } from '../recipe.ts'
import { isMarkupIncomplete } from './completeness.ts'
import { decodePage } from './decode.ts'
import { PageTooComplexError } from './html.ts'
import { readIngredients } from './ingredients.ts'
import { findJsonLdRecipes } from './json-ld.ts'
import { findMicrodata } from './microdata.ts'
import type { SchemaNode } from './schema-node.ts'
import { readServings } from './servings.ts'
import { readTitle } from './title.ts'
import { findUnmarkedIngredients } from './unmarked.ts'

/** Yields a page's recipes, the most reliable first. Each further source takes another pass over the page. */
function* findRecipes(html: string): Generator<SchemaNode> {
  const jsonLdRecipes = findJsonLdRecipes(html)
  yield* jsonLdRecipes
  const { recipes, strayIngredients } = findMicrodata(html)
  yield* recipes
  // A recipe that lacks its ingredients may still give the title and the servings.
  const incomplete = jsonLdRecipes[0] ?? recipes[0]
  yield { ...incomplete, recipeIngredient: strayIngredients }
  yield { ...incomplete, recipeIngredient: findUnmarkedIngredients(html) }
}

function isTooLong(ingredients: string[]): boolean {
  const hasLongLine = ingredients.some(line => hasMoreCodePointsThan(line, MAX_INGREDIENT_LENGTH))
  const isTooLarge = Buffer.byteLength(JSON.stringify(ingredients)) > MAX_INGREDIENTS_KB * 1024
  return hasLongLine || isTooLarge || ingredients.length > MAX_INGREDIENTS
}

/** Returns the list that the page shows if the markup has clearly less, and else the markup's. */
function chooseIngredients(marked: string[], html: string): string[] {
  try {
    const shown = readIngredients({ recipeIngredient: findUnmarkedIngredients(html) })
    return !isTooLong(shown) && isMarkupIncomplete(marked, shown) ? shown : marked
  } catch (error) {
    if (error instanceof PageTooComplexError) return marked
    throw error
  }
}

function readFirstRecipe(html: string): ParseRecipeResult {
  for (const node of findRecipes(html)) {
    const marked = readIngredients(node)
    if (marked.length === 0) continue
    const ingredients = chooseIngredients(marked, html)
    if (isTooLong(ingredients)) return { status: 'recipeTooLong' }
    const recipe = { title: readTitle(node, html), ingredients, servings: readServings(node.recipeYield) }
    return { status: 'done', recipe }
  }
  return { status: 'noRecipe' }
}

/** Reads a page's first recipe that has ingredients. */
export function parseRecipePage(page: FetchedPage): ParseRecipeResult {
  try {
    return readFirstRecipe(decodePage(page))
  } catch (error) {
    if (error instanceof PageTooComplexError) return { status: 'pageTooLarge' }
    throw error
  }
}
