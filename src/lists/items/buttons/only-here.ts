import type { DbSession } from '../../../store/db-session.ts'
import { Rollback } from '../../../store/errors.ts'
import type { ListAccess } from '../../access.ts'
import { createChangeRequest } from '../../changes/change-log.ts'
import type { ItemChange } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type NothingToDoResult, toChangeResult } from '../../changes/results.ts'
import { toItemContent } from '../../changes/rows.ts'
import type { ListStore } from '../../store.ts'

export function createOnlyHereOperations({ changes }: ListStore) {
  return {
    /** Gives a shop to those of the items that are still to buy in any shop. `count` is their number. */
    async restrictToShop(db: DbSession, access: ListAccess, ids: readonly number[], shop: string, key?: string) {
      const request = createChangeRequest(access.actorId, key, 'only here', access.id, shop, ids.join())
      const outcome = await changes.applyToList<NothingToDoResult>(db, request, access, async (tx, list) => {
        const items: ItemChange[] = []
        for (const item of (await listWriter.findByIds(tx, list, ids)).values()) {
          if (item.shop !== '' || item.doneAt !== null) continue
          await listWriter.update(tx, list, item.id, { ...toItemContent(item), shop })
          items.push({ id: item.id, before: { shop: '' }, after: { shop } })
        }
        if (items.length === 0) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
        return { kind: 'edit', detail: { items } }
      })
      return toChangeResult(outcome, ({ detail }) => ({ count: detail.items.length }))
    }
  }
}
