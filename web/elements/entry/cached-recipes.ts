import type { KeptRecipe } from '../../../src/model/recipes/recipe.ts'
import { findCachedSheet } from '../tiles/sheet-copy.ts'

/** Returns the list's recipes without a connection, from the cached sheet of tiles. */
export async function findCachedRecipes(): Promise<KeptRecipe[]> {
  const [list, link] = [document.querySelector('item-list'), document.querySelector<HTMLAnchorElement>('.open-tiles')]
  const copy = list && link && (await findCachedSheet(list, link.pathname))
  const tiles = copy?.sheet.querySelectorAll<HTMLElement>('[data-recipe]') ?? []
  return Array.from(tiles, tile => JSON.parse(tile.dataset.recipe ?? ''))
}
