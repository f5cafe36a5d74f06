// Changes the shops that accounts remember for the names which they last used on a list (table `remembered`).

import { and, eq, inArray, ne, sql } from 'drizzle-orm'
import { groupBy } from '../../shared/group-by.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { rememberedItems } from '../../store/tables.ts'

export interface UsualShopChange {
  accountId: number
  /** Folded. */
  names: string[]
  before: string
  after: string
}

const { accountId, folded, listId, listShop, shop } = rememberedItems

/** Skips a name that has been used on another list, or with another shop, since. */
async function write(tx: Db, list: { id: number }, changes: UsualShopChange[]): Promise<UsualShopChange[]> {
  for (const { before, after, ...change } of changes) {
    const isUnchanged = and(eq(accountId, change.accountId), eq(listId, list.id), eq(listShop, before))
    for (const names of chunkSqlParams(change.names).map(padSqlParamsToPowerOfTwo))
      await tx
        .update(rememberedItems)
        .set({ shop: sql`case when ${shop} = ${before} then ${after} else ${shop} end`, listShop: after })
        .where(and(isUnchanged, inArray(folded, names)))
  }
  return changes
}

export async function renameUsualShops(
  tx: Db,
  list: { id: number },
  accountIds: readonly number[],
  renameField: (field: string) => string
): Promise<UsualShopChange[]> {
  const changes: UsualShopChange[] = []
  for (const id of accountIds) {
    const isOnList = and(eq(accountId, id), eq(listId, list.id), ne(listShop, ''))
    const rows = await tx.select({ folded, listShop }).from(rememberedItems).where(isOnList)
    for (const [before, ofShop] of groupBy(rows, row => row.listShop)) {
      const after = renameField(before)
      if (after !== before) changes.push({ accountId: id, names: ofShop.map(row => row.folded), before, after })
    }
  }
  return write(tx, list, changes)
}

/** Reverts changes, given latest first, and returns those of the undo in that order. */
export async function revertUsualShops(
  tx: Db,
  list: { id: number },
  changes: readonly UsualShopChange[]
): Promise<UsualShopChange[]> {
  const inverses = changes.map(change => ({ ...change, before: change.after, after: change.before }))
  return (await write(tx, list, inverses)).reverse()
}
