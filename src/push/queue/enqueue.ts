import { computeSha256Digest } from '../../shared/crypto.ts'
import type { Db } from '../../store/db.ts'
import type { PushStore } from '../store.ts'
import type { SubscriptionRef } from '../subscriptions/queries.ts'
import type { PushMessageRow } from './queries.ts'

/** The longest `Topic` (RFC 8030). Apple decodes it as base64url, so not every shorter length would do. */
const ID_LENGTH = 32

type ListEvent = Pick<PushMessageRow, 'listId' | 'kind' | 'senderId' | 'afterVersion' | 'lastVersion' | 'at'> & {
  isUrgent?: 1
}

/** Returns the subscriptions of a list's users, except for the sender and those who muted the list. */
export async function findRecipients(
  { members, pushSubscriptions }: PushStore,
  db: Db,
  listId: number,
  senderId?: number
): Promise<SubscriptionRef[]> {
  const accountIds = (await members.findByList(db, listId)).map(({ id }) => id).filter(id => id !== senderId)
  return pushSubscriptions.listRecipients(db, listId, accountIds, Date.now())
}

/** Queues a message for each subscription, due at once. */
export function enqueue(
  { pushQueue }: PushStore,
  tx: Db,
  event: ListEvent,
  recipients: readonly SubscriptionRef[]
): Promise<void> {
  const messages = recipients.map(({ accountId, id: subscriptionId }) => ({
    isUrgent: 0,
    ...event,
    id: computeSha256Digest(subscriptionId, JSON.stringify(event)).slice(0, ID_LENGTH),
    accountId,
    subscriptionId,
    dueAt: Date.now(),
    tries: 0
  }))
  return pushQueue.add(tx, messages)
}
