import type { KeptRecipe } from '../../../src/model/recipes/recipe.ts'
import { findCachedSheet, type TileSheetCopy } from '../tiles/sheet-copy.ts'

export async function findCachedTiles(): Promise<TileSheetCopy | undefined> {
  const [list, link] = [document.querySelector('item-list'), document.querySelector<HTMLAnchorElement>('.open-tiles')]
  return list && link ? findCachedSheet(list, link.pathname) : undefined
}

/** Returns the list's recipes without a connection, from the cached sheet of tiles. They lack their methods. */
export async function findCachedRecipes(): Promise<KeptRecipe[]> {
  const copy = await findCachedTiles()
  const tiles = copy?.sheet.querySelectorAll<HTMLElement>('[data-recipe]') ?? []
  return Array.from(tiles, tile => JSON.parse(tile.dataset.recipe ?? ''))
}
