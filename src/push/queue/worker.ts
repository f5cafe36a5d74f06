import { setMaxListeners } from 'node:events'
import { countUse } from '../../accounts/usage-limit.ts'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import type { OutboundClient } from '../../outbound/client.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { groupBy } from '../../shared/group-by.ts'
import { getRetryDelayMs, startPolling } from '../../shared/polling.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { PushMessageKind } from '../../store/tables.ts'
import type { PushStore } from '../store.ts'
import { findOrCreateVapidKeys } from '../subscriptions/keys.ts'
import type { SubscriptionRow } from '../subscriptions/queries.ts'
import { createBurstCollector } from './bursts.ts'
import { composePayload } from './compose.ts'
import { type DeliveryFailure, deliver, SEND_TIMEOUT_MS } from './delivery.ts'
import type { PushMessageRow } from './queries.ts'

/** The requests that one web server has in flight. */
const MAX_SENDING = 64
const MAX_SENDING_PER_ACCOUNT = 4
const BATCH_SIZE = 20
/** How long a server's claim on a message lasts: enough to compose it, send it, and record that. */
const CLAIM_MS = 3 * SEND_TIMEOUT_MS
/** How long a server that is shutting down waits for messages being sent. */
const SHUTDOWN_GRACE_MS = 2000
const BACKOFF = { firstMs: 5000, maxMs: 15 * 60_000 }
const ATTEMPTS_PER_ACCOUNT_AND_HOUR = 600

/** How long after it was due a message is still worth showing, also on a device that was offline. */
const LIFETIME_MS: Record<PushMessageKind, number> = { additions: DAY_MS, shopping: 60 * 60_000 }

/** A message is late by about a twentieth of the delay, within these bounds. */
const getPollIntervalMs = (delayMs: number): number => Math.min(3000, Math.max(200, delayMs / 20))

type Failure = Omit<DeliveryFailure, 'reason'> & { reason: DeliveryFailure['reason'] | 'expired' | 'rate_limit' }

/** Sends a message that is ready, and returns undefined if the push service accepted it. */
type SendFunction = () => Promise<Failure | undefined>

interface PushWorkerDeps {
  store: PushStore
  config: Pick<Config, 'pushDelayMs' | 'pushContact' | 'publicUrl'>
  serverState: Pick<ServerState, 'isSchemaCompatible'>
  outboundClient: OutboundClient
  /** Called before each attempt, with the contact that the push service gets. */
  onSending(contact: string): void
  onSent(): void
  /** Called for each failed attempt. `fields` names neither the endpoint nor the message's text. */
  onFailure(fields: Omit<Failure, 'retryAfterMs'> & { account: number; tries: number; willRetry: boolean }): void
  onQueueLength(count: number): void
  onError(error: unknown): void
}

export interface PushWorker {
  /** Sends what was just queued without waiting for the next poll. */
  wake(): void
  /** Finishes or releases the claimed messages. */
  stop(): Promise<void>
}

/**
 * Starts the worker that queues and sends notifications. Every web server runs one. A server claims a message by
 * postponing it in one statement, so if it crashes, another sends the message once the claim expires.
 */
export function startPushWorker(deps: PushWorkerDeps): PushWorker {
  const { store, config, serverState, outboundClient, onError } = deps
  const { pushQueue: queue, pushSubscriptions: subscriptions } = store
  const collectBursts = createBurstCollector(store, config.pushDelayMs)
  const shutdown = new AbortController()
  setMaxListeners(MAX_SENDING, shutdown.signal)
  /** The deliveries in flight, with their recipients' accounts. */
  const sending = new Map<Promise<unknown>, number>()
  const listBusyAccounts = (): number[] =>
    [...groupBy([...sending.values()], id => id)]
      .filter(([, all]) => all.length >= MAX_SENDING_PER_ACCOUNT)
      .map(([id]) => id)

  const getExpiry = ({ kind, at }: PushMessageRow) =>
    at + (kind === 'additions' ? config.pushDelayMs : 0) + LIFETIME_MS[kind]

  const removeGoneSubscription = async (subscription: SubscriptionRow): Promise<void> => {
    const db = store.createJobSession('push')
    await db.withRetry(() => subscriptions.recordGone(db, subscription, Date.now()))
    await db.withRetry(() => subscriptions.remove(db, subscription))
  }

  /** Does the database work for a claimed message. Returns undefined if there is nothing to send. */
  const prepare = async (message: PushMessageRow): Promise<SendFunction | undefined> => {
    const { id, accountId, subscriptionId } = message
    const db = store.createJobSession('push')
    const subscription = await subscriptions.findLive(db, { accountId, id: subscriptionId }, Date.now())
    if (!subscription) return undefined
    const ttlSeconds = Math.floor((getExpiry(message) - Date.now()) / 1000)
    if (ttlSeconds <= 0) return async () => ({ reason: 'expired', detail: message.kind })
    const origin = config.publicUrl ?? subscription.origin
    const payload = await composePayload(store, db, message, { ...subscription, origin })
    if (!payload) return undefined

    const limit = { subject: ['push', accountId], max: ATTEMPTS_PER_ACCOUNT_AND_HOUR }
    const { status } = await db.withRetry(() => countUse(db, limit, computeSha256Digest(id, message.tries)))
    if (status === 'rateLimited') return async () => ({ reason: 'rate_limit', detail: limit.max })
    const keys = await findOrCreateVapidKeys(store, db)
    const { buildPushRequest } = await import('../web-push.ts')
    const contact = config.pushContact ?? origin
    const request = buildPushRequest(payload, { subscription, keys, contact, topic: id, ttlSeconds })
    return async () => {
      deps.onSending(contact)
      const failure = await deliver(outboundClient, subscription.endpoint, request, shutdown.signal)
      if (failure?.reason === 'gone') await removeGoneSubscription(subscription)
      return failure
    }
  }

  const reschedule = (message: PushMessageRow, dueAt: number, tries: number): Promise<boolean> => {
    const db = store.createJobSession('push')
    return db.withRetry(() => queue.reschedule(db, message, { dueAt, tries }))
  }

  /** Retried for as long as a claim lasts, because another server would then send the message again. */
  const remove = ({ id }: PushMessageRow): Promise<void> => {
    const db = store.createJobSession('push', CLAIM_MS)
    return db.withRetry(() => queue.remove(db, id))
  }

  const handleFailure = async (message: PushMessageRow, { retryAfterMs, ...failure }: Failure): Promise<unknown> => {
    const { accountId, tries } = message
    const retryAt = Date.now() + Math.max(retryAfterMs ?? 0, getRetryDelayMs(tries, BACKOFF))
    const willRetry = retryAfterMs !== undefined
    deps.onFailure({ ...failure, account: accountId, tries, willRetry })
    // Even a message that will have expired stays, so that the device's later ones wait too.
    if (willRetry) return reschedule(message, Math.min(retryAt, getExpiry(message)), tries)
    return remove(message)
  }

  const sendAndRecord = async (message: PushMessageRow, send: SendFunction): Promise<unknown> => {
    let failure: Failure | undefined
    try {
      failure = await send()
    } catch (error) {
      if (shutdown.signal.aborted) return reschedule(message, Date.now(), message.tries - 1)
      throw error
    }
    if (failure) return handleFailure(message, failure)
    deps.onSent()
    return remove(message)
  }

  /** Claims and prepares a message, and starts sending it. Does not wait for the push service. */
  const start = async (queued: PushMessageRow): Promise<void> => {
    const message = { ...queued, dueAt: Date.now() + CLAIM_MS, tries: queued.tries + 1 }
    if (!(await reschedule(queued, message.dueAt, message.tries))) return
    const send = await prepare(message)
    if (!send) return remove(message)
    const delivery = sendAndRecord(message, send).catch(onError)
    sending.set(delivery, message.accountId)
    void delivery.then(() => {
      sending.delete(delivery)
      poller.wake()
    })
  }

  const poll = async (): Promise<boolean> => {
    if (!serverState.isSchemaCompatible) return false
    if (!(await subscriptions.hasAny(store.createJobSession('push')))) {
      deps.onQueueLength(0)
      return false
    }
    // Announcements and retries are sent even if the change log cannot be read in time.
    const hasMoreBursts = await collectBursts().catch(onError)
    const db = store.createJobSession('push')
    const length = await queue.count(db)
    deps.onQueueLength(length)
    const due = length === 0 ? [] : await queue.listDue(db, Date.now(), BATCH_SIZE, listBusyAccounts())
    // One at a time, because composing a message may read megabytes of history. An error ends the round.
    for (const message of due) {
      if (poller.isStopped || sending.size >= MAX_SENDING) return false
      if (!listBusyAccounts().includes(message.accountId)) await start(message)
    }
    return hasMoreBursts || due.length > 0
  }

  const poller = startPolling(poll, getPollIntervalMs(config.pushDelayMs), onError)

  return {
    wake: poller.wake,
    async stop() {
      const graceTimer = setTimeout(() => shutdown.abort(), SHUTDOWN_GRACE_MS)
      await poller.stop()
      await Promise.all(sending.keys())
      clearTimeout(graceTimer)
    }
  }
}
