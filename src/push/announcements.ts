import { countUse, type RateLimited } from '../accounts/usage-limit.ts'
import type { ListAccess } from '../lists/access.ts'
import { listWriter } from '../lists/changes/list-writer.ts'
import { isSuccess } from '../lists/changes/results.ts'
import { computeSha256Digest, generateRandomId } from '../shared/crypto.ts'
import type { Db, DbSession } from '../store/db-session.ts'
import { Rollback } from '../store/errors.ts'
import { enqueue, findRecipients } from './queue/enqueue.ts'
import type { PushStore } from './store.ts'

/** The least time between two announcements of one user on one list. */
const ANNOUNCEMENT_INTERVAL_MS = 10 * 60_000

/** `recipients` is the number of users whose devices are told. */
type AnnouncementResult =
  | { status: 'applied' | 'replayed'; recipients: number }
  | RateLimited
  | { status: 'listNotFound' }

export type AnnouncementService = ReturnType<typeof createAnnouncementService>

/**
 * Creates the service behind "I'm going shopping".
 * @param onQueued called when messages are waiting to be sent
 */
export function createAnnouncementService(store: PushStore, onQueued: () => void) {
  const announce = async (tx: Db, list: ListAccess, key: string): Promise<AnnouncementResult> => {
    const { actorId: senderId } = list
    const at = Date.now()
    const { id: listId } = await listWriter.lockWithoutChange(tx, list, at)
    await listWriter.lockForWriter(tx, list)
    const subscriptions = await findRecipients(store, tx, listId, senderId)
    const recipients = new Set(subscriptions.map(({ accountId }) => accountId)).size
    // Not counted, so that it can be repeated as soon as a member has turned notifications on.
    if (recipients === 0) return { status: 'applied', recipients }
    const limit = { subject: ['shopping', senderId, listId], max: 1, windowMs: ANNOUNCEMENT_INTERVAL_MS }
    const use = await countUse(tx, limit, computeSha256Digest(senderId, listId, key))
    if (use.status === 'rateLimited') return use
    if (use.status === 'replayed') return { status: 'replayed', recipients }
    const event = { listId, kind: 'shopping', senderId, afterVersion: 0, lastVersion: 0, at } as const
    await enqueue(store, tx, event, subscriptions)
    return { status: 'applied', recipients }
  }

  return {
    /** Tells a list's other users that the actor is going shopping. A retry with the same key within an hour tells nobody. */
    async announceShopping(db: DbSession, list: ListAccess, key = generateRandomId()): Promise<AnnouncementResult> {
      try {
        const result = await db.withRetry(() => db.transaction(tx => announce(tx, list, key)))
        if (isSuccess(result) && result.recipients > 0) onQueued()
        return result
      } catch (error) {
        if (error instanceof Rollback) return { status: 'listNotFound' }
        throw error
      }
    }
  }
}
