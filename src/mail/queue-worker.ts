import { createPasswordResetToken } from '../accounts/passwords/reset-links.ts'
import type { AccountStore } from '../accounts/store.ts'
import type { ServerState } from '../cluster/server-state.ts'
import type { MailConfig } from '../config/mail.ts'
import { AppError } from '../shared/errors.ts'
import { getRetryDelayMs, startPolling } from '../shared/polling.ts'
import { DAY_MS } from '../shared/time.ts'
import type { DbSession } from '../store/db-session.ts'
import type { MailQueueSummary, mailQueueQueries, QueuedMailRow } from './queries.ts'
import { mergeDuplicateMails, reserveMailRateLimitSlot } from './rate-limit.ts'
import { classifySmtpError, createSmtpSender } from './smtp.ts'
import { renderMail, toSafeRecipientName } from './templates.ts'

const POLL_INTERVAL_MS = 1000
/** The number of mails that one web server sends concurrently. */
const BATCH_SIZE = 5
const SEND_TIMEOUT_MS = 60_000
/** How long a server's claim on a mail lasts: enough to send it, and to record that despite a brief database outage. */
const CLAIM_MS = 2 * SEND_TIMEOUT_MS
/** How long a server that is shutting down waits for mails being sent. */
const SHUTDOWN_GRACE_MS = 5000

const BACKOFF = { firstMs: 10_000, maxMs: 60 * 60_000 }
const MAX_MAIL_AGE_MS = DAY_MS

/** A mail that this server is about to send, with its recipient. */
interface ClaimedMail {
  row: QueuedMailRow
  name: string
  address: string
}

export interface MailEventListener {
  sent(): void
  /** Called for a failed attempt that will be retried, and for a mail that is dropped. */
  failed(reason: 'retry' | 'undeliverable' | 'expired'): void
  queueRead(summary: MailQueueSummary): void
}

interface MailWorkerDeps {
  store: AccountStore & { mails: typeof mailQueueQueries }
  serverState: Pick<ServerState, 'isSchemaCompatible'>
  mail: MailConfig
  events: MailEventListener
  log: (level: 'debug' | 'info' | 'warn', fields: object, message: string) => void
}

/**
 * Starts the worker that sends queued mails. Every web server runs one. A server claims a mail by postponing it in one
 * statement, so if it crashes, another sends the mail once the claim expires. Returns a stop function that finishes or
 * releases the claimed mails.
 */
export function startMailWorker({
  store,
  serverState,
  mail: config,
  events,
  log
}: MailWorkerDeps): () => Promise<void> {
  const send = createSmtpSender(config)
  const shutdown = new AbortController()

  const buildLink = async (db: DbSession, { kind, accountId }: QueuedMailRow): Promise<string | undefined> => {
    switch (kind) {
      case 'reset':
        return `${config.siteUrl}/recuperar/${await createPasswordResetToken(store, db, accountId)}`
      case 'password':
        return `${config.siteUrl}/recuperar`
      case 'email':
        return `${config.siteUrl}/`
      case 'formerEmail':
        return undefined
    }
  }

  /** Claims a mail and counts it against the rate limit. Returns undefined if this server should not send it now. */
  const claim = async (queued: QueuedMailRow): Promise<ClaimedMail | undefined> => {
    const row = { ...queued, dueAt: Date.now() + CLAIM_MS, tries: queued.tries + 1 }
    const db = store.createJobSession('mail')
    // If the update's response was lost, this server may hold the claim after all. The mail then waits until the claim
    // expires, and is not sent twice.
    if (!(await db.withRetry(() => store.mails.reschedule(db, queued, row)))) return undefined
    const account = await store.accounts.findIdentity(db, row.accountId)
    if (!account) return void (await db.withRetry(() => store.mails.remove(db, row.id)))
    const address = row.address ?? account.email
    const slot = await reserveMailRateLimitSlot(store, db, row, address)
    if (slot.status === 'reserved') return { row, name: account.name, address }
    await postpone(db, row, slot.freeAt)
    return undefined
  }

  /** Postpones a rate-limited mail until `dueAt`, which does not count as an attempt. Drops it if it is too old. */
  const postpone = async (db: DbSession, row: QueuedMailRow, dueAt: number): Promise<void> => {
    const fields = { mail: row.id, kind: row.kind, account: row.accountId }
    if (Date.now() - row.queuedAt >= MAX_MAIL_AGE_MS) {
      await db.withRetry(() => store.mails.remove(db, row.id))
      events.failed('expired')
      return log('warn', { ...fields, reason: 'rate limit' }, 'mail dropped after the retry period')
    }
    await mergeDuplicateMails(store, db, row)
    await db.withRetry(() => store.mails.reschedule(db, row, { dueAt, tries: row.tries - 1 }))
    log('info', { ...fields, waitSeconds: Math.round((dueAt - Date.now()) / 1000) }, 'mail postponed by the rate limit')
  }

  const sendAndLogErrors = (claimed: ClaimedMail): Promise<void> =>
    sendClaimed(claimed).catch(error =>
      log('warn', { mail: claimed.row.id, err: error }, 'failed to record mail status, the mail will be sent again')
    )

  const sendClaimed = async ({ row, name, address }: ClaimedMail): Promise<void> => {
    const fields = { mail: row.id, kind: row.kind, account: row.accountId, tries: row.tries }
    const scheduleRetry = (delayMs: number, tries: number) => {
      const db = store.createJobSession('mail')
      return db.withRetry(() => store.mails.reschedule(db, row, { dueAt: Date.now() + delayMs, tries }))
    }
    try {
      const rendered = renderMail(row, {
        name,
        address,
        site: config.siteUrl,
        link: await buildLink(store.createJobSession('mail'), row)
      })
      const signal = AbortSignal.any([shutdown.signal, AbortSignal.timeout(SEND_TIMEOUT_MS)])
      await send(rendered, { id: row.id, to: { name: toSafeRecipientName(name), address } }, signal)
      events.sent()
      log('info', fields, 'mail sent')
    } catch (error) {
      if (shutdown.signal.aborted) return void (await scheduleRetry(0, row.tries - 1))
      const { isUndeliverable, logFields } = classifySmtpError(error)
      if (!isUndeliverable && Date.now() - row.queuedAt < MAX_MAIL_AGE_MS) {
        const waitMs = getRetryDelayMs(row.tries, BACKOFF)
        events.failed('retry')
        log(
          'warn',
          { ...fields, ...logFields, waitSeconds: Math.round(waitMs / 1000) },
          'mail delivery failed, will retry'
        )
        return void (await scheduleRetry(waitMs, row.tries))
      }
      events.failed(isUndeliverable ? 'undeliverable' : 'expired')
      log(
        'warn',
        { ...fields, ...logFields },
        isUndeliverable ? 'mail rejected, recipient undeliverable' : 'mail dropped after the retry period'
      )
    }
    // Retried until the claim expires, because another server would then send the mail again.
    const db = store.createJobSession('mail', row.dueAt - Date.now())
    await db.withRetry(() => store.mails.remove(db, row.id))
  }

  // An outage (an AppError) is logged elsewhere.
  const logQueueError = (error: unknown) =>
    log(error instanceof AppError ? 'debug' : 'warn', { err: error }, 'failed to access the mail queue')

  /** Sends one batch of due mails, and returns whether there may be more. */
  const sendDue = async (): Promise<boolean> => {
    if (!serverState.isSchemaCompatible) return false
    const db = store.createJobSession('mail')
    const summary = await store.mails.summarize(db, Date.now())
    events.queueRead(summary)
    if (summary.oldestQueuedAt === null) return false
    const due = await store.mails.listDue(db, Date.now(), BATCH_SIZE)
    const sending: Promise<void>[] = []
    // Claim one mail at a time, so that free slots are taken in queue order.
    for (const mail of due) {
      if (poller.isStopped) break
      const claimed = await claim(mail).catch(logQueueError)
      if (claimed) sending.push(sendAndLogErrors(claimed))
    }
    await Promise.all(sending)
    return due.length === BATCH_SIZE
  }

  const poller = startPolling(sendDue, POLL_INTERVAL_MS, logQueueError)

  return async () => {
    const graceTimer = setTimeout(() => shutdown.abort(), SHUTDOWN_GRACE_MS)
    await poller.stop()
    clearTimeout(graceTimer)
  }
}
