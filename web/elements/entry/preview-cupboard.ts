// What the page knows of the cupboard goods that its list leaves out of recipes.

import type { ConfirmedRecipe, CupboardChoice } from '../../../src/model/recipes/recipe.ts'
import type { PreviewResponse } from '../../../src/text/preview-format.ts'
import { toCupboardKey } from '../../../src/text/recipes/staples.ts'
import { getInputLanguage } from '../../shared/texts.ts'
import { listEntriesAfter } from '../list/later-entries.ts'
import { findCachedTiles } from './cached-recipes.ts'

let known: NonNullable<PreviewResponse['cupboard']> = { version: 0, choices: [] }

export function updateCupboard(cupboard: PreviewResponse['cupboard']): void {
  if (cupboard && cupboard.version >= known.version) known = cupboard
}

export async function loadCachedCupboard(): Promise<void> {
  const copy = await findCachedTiles()
  if (copy) updateCupboard({ version: copy.version, choices: JSON.parse(copy.sheet.dataset.cupboard ?? '[]') })
}

/** Returns the choices by `toCupboardKey`, with those that this device has made since. */
export function readCupboard(): Map<string, CupboardChoice> {
  const cupboard = new Map(known.choices)
  for (const { fields } of listEntriesAfter(document.querySelector('item-list')?.ownEntries ?? [], known.version))
    for (const recipe of JSON.parse(fields.recipes ?? '[]') as ConfirmedRecipe[])
      for (const [name, choice] of recipe.cupboard ?? []) cupboard.set(toCupboardKey(name, getInputLanguage()), choice)
  return cupboard
}
