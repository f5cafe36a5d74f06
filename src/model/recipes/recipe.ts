// A recipe as a value.

export interface Recipe {
  /** May be empty until the recipe is kept. */
  title: string
  /** An HTTP or HTTPS URL, or empty. */
  url: string
  /** What the ingredients are written for. */
  servings: number | null
  /** One line of text for each, with its original amount. */
  ingredients: string[]
  /** Plain text. Without one, the member is absent, as in the changes of earlier releases. */
  method?: string | undefined
}

/** What the user chose when a recipe was last added. */
export interface RecipeChoices {
  /** Null for the recipe's own servings. */
  chosenServings: number | null
  /** The ingredients that were left out. They are texts, so that an edit of other lines does not shift them. */
  unchecked: string[]
}

export type KeptRecipe = Recipe & RecipeChoices & { id: string }

/** What a preview shows: a kept recipe, or one that was just read. */
export type OpenedRecipe = Recipe & Partial<KeptRecipe>

/** `have`: the household has unchecked a cupboard good in a recipe. `buy`: it has checked it again. */
export type CupboardChoice = 'have' | 'buy'

/** What an addition does to the list's recipes: it keeps `recipe`, or stores new choices for the one with `id`. */
export interface RecipeUse extends RecipeChoices {
  id?: string | undefined
  recipe?: Recipe | undefined
  /** The indexes of its ingredients among the added items. */
  items: number[]
  /** The cupboard goods whose checkbox the user has changed. */
  cupboard?: [name: string, choice: CupboardChoice][] | undefined
}

/**
 * A recipe that was confirmed in a preview. The add form's field `recipes` holds a JSON array of these. Outbox entries
 * outlive releases, so members may only be added.
 */
export interface ConfirmedRecipe extends RecipeUse {
  title: string
}

/** Returns the bytes that ingredients take in a form. */
export const measureIngredients = (ingredients: readonly string[]): number =>
  String(new URLSearchParams({ '': JSON.stringify(ingredients) })).length

/** Returns the indexes of the ingredients that were left out last time. */
export function findUncheckedIndexes({ ingredients, unchecked = [] }: OpenedRecipe): Set<number> {
  const remaining = [...unchecked]
  const take = (line: string) => remaining.includes(line) && remaining.splice(remaining.indexOf(line), 1).length > 0
  return new Set(ingredients.flatMap((line, index) => (take(line) ? index : [])))
}

/** Returns undefined for anything but an HTTP or HTTPS URL. */
export function parseWebUrl(text: string): URL | undefined {
  try {
    return /^https?:\/\/[^\s\p{Cc}]+$/iu.test(text) ? new URL(text) : undefined
  } catch {
    return undefined
  }
}

/** Returns a key that is equal for links to one page, whatever a sharing app has appended. Empty for no link. */
export function toLinkKey(link: string): string {
  const url = parseWebUrl(link)
  if (!url) return ''
  const query = url.search.split(/[?&]/).filter(pair => pair && !/^(?:utm_\w+|fbclid|gclid)=/.test(pair))
  return `${url.host}${url.pathname.replace(/\/$/, '')}?${query.join('&')}`
}
