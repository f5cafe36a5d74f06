// Which cupboard goods a list's users leave out of recipes.

import { eq } from 'drizzle-orm'
import type { CupboardChoice, RecipeUse } from '../../model/recipes/recipe.ts'
import type { Db } from '../../store/db.ts'
import { cupboardChoices } from '../../store/tables.ts'
import { toCupboardKey } from '../../text/recipes/staples.ts'
import type { LockedList } from '../changes/list-writer.ts'
import { type ChoiceChange, createChoiceQueries } from '../product-choices.ts'

export const cupboardQueries = createChoiceQueries<CupboardChoice>(cupboardChoices, {
  value: cupboardChoices.choice,
  toColumns: choice => ({ choice })
})

/** Returns all choices of a list, each after its `toCupboardKey`. */
export async function readCupboard(db: Db, listId: number): Promise<[string, CupboardChoice][]> {
  const rows = await db.select().from(cupboardChoices).where(eq(cupboardChoices.listId, listId))
  return rows.map(({ stem, choice }) => [stem, choice as CupboardChoice])
}

export const storeCupboardChoices = (
  tx: Db,
  list: LockedList,
  uses: readonly RecipeUse[]
): Promise<ChoiceChange<CupboardChoice>[]> =>
  cupboardQueries.setAll(
    tx,
    list,
    uses.flatMap(({ cupboard = [] }) => cupboard).map(([name, choice]) => [toCupboardKey(name, list.language), choice])
  )
