import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ListRow } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import { catchUpPurchases } from './catch-up.ts'
import type { PastPurchase } from './queries.ts'

const PAGE_SIZE = 100

export type PurchaseService = ReturnType<typeof createPurchaseService>

/** Creates the service that shows and deletes what was bought on a list. */
export function createPurchaseService(store: ListStore) {
  return {
    /** Returns the latest first, and in `older` the cursor for the next page. Undefined if the list does not exist. */
    async getPage(
      db: DbSession,
      access: ListAccess,
      beforeId?: string
    ): Promise<{ list: ListRow; purchases: PastPurchase[]; older: string | undefined } | undefined> {
      const list = await store.items.findList(db, access)
      if (!list) return undefined
      const found = await (await catchUpPurchases(store, db, access, list)).read({ beforeId, limit: PAGE_SIZE + 1 })
      const purchases = found.slice(0, PAGE_SIZE)
      return {
        list,
        purchases,
        older: found.length > PAGE_SIZE ? purchases.at(-1)?.id : undefined
      }
    },

    /** Deletes a purchase by a change, which can be undone. */
    async remove(
      db: DbSession,
      access: ListAccess,
      id: string,
      key?: string
    ): Promise<ChangeApplied | ChangeRejected | NothingToDoResult> {
      const row = await store.items.findList(db, access)
      if (row) await catchUpPurchases(store, db, access, row)
      const request = createChangeRequest(access.actorId, key, 'delete purchase', access.id, id)
      const outcome = await store.changes.applyToList<NothingToDoResult>(db, request, access, async (tx, list) => {
        const version = (await store.purchases.findVersion(tx, list.id, id)) ?? 0
        if (version <= list.historyStart) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
        return { kind: 'edit', detail: { items: [], deletedPurchase: { id, version } } }
      })
      return toChangeResult(outcome)
    }
  }
}
