import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import type { ListStore } from '../store.ts'
import { catchUpPurchases } from './catch-up.ts'

export type PurchaseService = ReturnType<typeof createPurchaseService>

/** Creates the service that deletes what was bought on a list. */
export function createPurchaseService(store: ListStore) {
  return {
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
