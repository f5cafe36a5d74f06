import type { ListAccess } from '../../lists/access.ts'
import { listWriter } from '../../lists/changes/list-writer.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { lockAccountRow } from '../../store/lock-account.ts'
import type { PushStore } from '../store.ts'
import { isRemovedEndpoint } from './invalid-endpoints.ts'
import { findOrCreateVapidKeys } from './keys.ts'
import type { SubscriptionRef, SubscriptionRow } from './queries.ts'

export const MAX_SUBSCRIPTIONS_PER_ACCOUNT = 20
const ID_LENGTH = 22

type NewSubscription = Omit<SubscriptionRow, 'id' | 'createdAt'>
type SubscribeResult =
  | { status: 'applied' | 'replayed'; id: string }
  | { status: 'tooManySubscriptions' | 'subscriptionGone' }

export type PushSubscriptionService = ReturnType<typeof createPushSubscriptionService>

/** Creates the service for the devices that get notifications, and the lists that their users muted. */
export function createPushSubscriptionService(store: PushStore) {
  const { pushSubscriptions: subscriptions, members } = store

  return {
    getPublicKey: async (db: DbSession): Promise<string> => (await findOrCreateVapidKeys(store, db)).publicKey,

    /**
     * Stores a subscription, or updates the account's one with this endpoint, and ends those of other accounts with the
     * same endpoint and keys. Browsers repeat this with each visit, so it writes only if something has changed.
     * @param isSession set if the credential is a session's, which is one browser and so has one subscription
     */
    async subscribe(db: DbSession, input: NewSubscription, { isSession = false } = {}): Promise<SubscribeResult> {
      const { accountId, endpoint, credential } = input
      const ref = { accountId, id: computeSha256Digest(accountId, endpoint).slice(0, ID_LENGTH) }
      const now = Date.now()
      if (isRemovedEndpoint(endpoint) || (await subscriptions.isGone(db, input))) return { status: 'subscriptionGone' }
      const stored = await subscriptions.findLive(db, ref, now)
      const isUnchanged =
        stored && Object.entries(input).every(([key, value]) => stored[key as keyof NewSubscription] === value)
      if (isUnchanged && (await subscriptions.listByDevice(db, input)).length === 1)
        return { status: 'replayed', id: ref.id }
      return db.withRetry(() =>
        db.transaction(async (tx): Promise<SubscribeResult> => {
          await lockAccountRow(tx, accountId)
          await subscriptions.removeEnded(tx, now, MAX_SUBSCRIPTIONS_PER_ACCOUNT, accountId)
          await subscriptions.remove(tx, ref)
          if (isSession) await subscriptions.removeByCredential(tx, accountId, credential)
          const others = await subscriptions.listByAccount(tx, accountId)
          if (!stored && others.length >= MAX_SUBSCRIPTIONS_PER_ACCOUNT) return { status: 'tooManySubscriptions' }
          for (const previous of await subscriptions.listByDevice(tx, input)) await subscriptions.remove(tx, previous)
          await subscriptions.add(tx, { ...input, ...ref, createdAt: stored?.createdAt ?? now })
          return { status: 'applied', id: ref.id }
        })
      )
    },

    /**
     * Ends a subscription by replacing its credential with a digest of the idempotency key. A retry is recognised by
     * that, until the row is pruned.
     */
    async unsubscribe(db: DbSession, ref: SubscriptionRef, key: string): Promise<'applied' | 'replayed' | 'notFound'> {
      const endedBy = computeSha256Digest('unsubscribe', key)
      if (await subscriptions.findLive(db, ref, Date.now())) {
        await db.withRetry(() => subscriptions.setCredential(db, ref, endedBy))
        return 'applied'
      }
      const all = await subscriptions.listByAccount(db, ref.accountId)
      return all.some(({ id, credential }) => id === ref.id && credential === endedBy) ? 'replayed' : 'notFound'
    },

    unsubscribeSession: (db: DbSession, accountId: number, sessionHash: string): Promise<void> =>
      db.withRetry(() => subscriptions.removeByCredential(db, accountId, sessionHash)),

    isMuted: (db: DbSession, accountId: number, listId: number): Promise<boolean> =>
      subscriptions.isMuted(db, { accountId, listId }),

    /** Mutes or unmutes a list on all devices of the actor, who may have any role. */
    async setMuted(db: DbSession, list: ListAccess, isMuted: boolean): Promise<{ status: 'applied' | 'listNotFound' }> {
      const mute = () =>
        db.transaction(async tx => {
          const { id: listId } = await listWriter.lockWithoutChange(tx, list, Date.now())
          if (!(await members.findAccess(tx, listId, list.actorId))) throw new Rollback({ status: 'listNotFound' })
          await subscriptions.setMuted(tx, { accountId: list.actorId, listId }, isMuted)
        })
      try {
        await db.withRetry(mute)
        return { status: 'applied' }
      } catch (error) {
        if (error instanceof Rollback) return { status: 'listNotFound' }
        throw error
      }
    }
  }
}
