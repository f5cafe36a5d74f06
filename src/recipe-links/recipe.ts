import type { Recipe } from '../model/recipes/recipe.ts'

/** The size limit of a page, after decompression. */
export const MAX_PAGE_MB = 5
/** The size limit of a page's ingredients as JSON, so that one API request can add them. */
export const MAX_INGREDIENTS_KB = 60

export interface FetchedPage {
  body: Uint8Array
  contentType: string | undefined
}

/** The title is empty if neither the recipe nor its page has one. There is at least one ingredient. */
export type ParseRecipeResult =
  | { status: 'done'; recipe: Omit<Recipe, 'url'> }
  | { status: 'noRecipe' | 'recipeTooLong' | 'pageTooLarge' }
