// An urgent item is notified at once. Its messages are queued with the change, so that a request causes them exactly once.

import type { ListChangeEvent } from '../../lists/changes/change-log.ts'
import type { PushStore } from '../store.ts'
import { enqueue, findRecipients } from './enqueue.ts'

/** Returns the items that a change has made urgent. An undo, a move or a remainder only carries an earlier request along. */
export const listUrgentIds = ({ at, detail }: Pick<ListChangeEvent, 'at' | 'detail'>): number[] =>
  detail.items.flatMap(({ id, after }) => (after?.urgentAt === at ? id : []))

/** Makes every change queue its urgent notifications. `onQueued` is called after its commit. */
export function notifyOfUrgentItems(store: PushStore, onQueued: () => void, onError: (error: unknown) => void): void {
  store.changes.addHook(async (tx, change) => {
    if (listUrgentIds(change).length === 0) return
    const { listId, version, at, actorId } = change
    const event = {
      listId,
      kind: 'additions',
      isUrgent: 1,
      senderId: 0,
      afterVersion: version - 1,
      lastVersion: version,
      at
    } as const
    await enqueue(store, tx, event, await findRecipients(store, tx, listId, actorId))
  })
  store.changes.listen(change => {
    if (listUrgentIds(change).length > 0) onQueued()
  }, onError)
}
