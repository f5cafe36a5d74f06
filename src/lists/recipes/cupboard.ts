// Which cupboard goods a list's users leave out of recipes.

import { eq } from 'drizzle-orm'
import type { CupboardChoice, RecipeUse } from '../../model/recipes/recipe.ts'
import type { Db } from '../../store/db.ts'
import { cupboardChoices, lists } from '../../store/tables.ts'
import { toCupboardKey } from '../../text/recipes/staples.ts'
import { type ListRef, matchesListSql } from '../access.ts'
import type { LockedList } from '../changes/rows.ts'
import { type ChoiceChange, createChoiceQueries } from '../product-choices.ts'

export const cupboardQueries = createChoiceQueries<CupboardChoice>(cupboardChoices, {
  value: cupboardChoices.choice,
  toColumns: choice => ({ choice })
})

/** Returns all choices of a list, each after its `toCupboardKey`. */
export async function readCupboard(db: Db, list: ListRef): Promise<[string, CupboardChoice][]> {
  const rows = await db
    .select({ stem: cupboardChoices.stem, choice: cupboardChoices.choice })
    .from(lists)
    .innerJoin(cupboardChoices, eq(cupboardChoices.listId, lists.id))
    .where(matchesListSql(list))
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
