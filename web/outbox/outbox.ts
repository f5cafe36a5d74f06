import { isPageVisible } from '../shared/page-lifecycle.ts'
import { withJitter } from '../shared/request.ts'
import {
  findQuickEntryFieldError,
  getOutboxEntryListVersion,
  isCompletedOutboxEntry,
  isPendingOutboxEntry,
  type OutboxEntry,
  type OutboxEntryOutcome
} from './entry.ts'
import { withSendLock } from './send-lock.ts'
import {
  elapsedSince,
  findNextOutboxEntryToSend,
  INITIAL_OUTBOX_RETRY_MS,
  isStuckOutboxEntry,
  MAX_OUTBOX_RETRY_MS
} from './send-order-and-retries.ts'
import type { OutboxStore } from './storage.ts'
import {
  discardOutboxEntries,
  recordOutboxEntryOutcome,
  refersToSettledOutboxEntry,
  resolveRefsToSettledOutboxEntries
} from './transitions.ts'
import { type CsrfTokenHolder, postOutboxEntry } from './transport.ts'

/** The time without a response after which the page shows that the change is waiting. */
const SLOW_MS = 3_000
/** How long a batch of a backlog lasts. A visible tab takes the send lock from its holder after twice this time. */
const BATCH_MS = 1_000
/** When a batch's outcomes are stored although its last request has no response yet. */
const MAX_OUTCOME_DELAY_MS = 1_500
/** The maximum number of pending outbox entries for an account on one device. */
export const MAX_PENDING_OUTBOX_ENTRIES = 1_000
/** The limit for the combined size of all pending pictures. */
const MAX_PENDING_BYTES = 20_000_000

/** The environment in which the outbox runs: a page or the service worker. */
interface OutboxHost extends CsrfTokenHolder {
  /** Called when the outbox's account is not signed in, because no user or another user is. */
  onSignedOut(): void
  onChange(): void
}

interface Listener {
  resolve(entry: OutboxEntry | undefined): void
  /** Undefined once it has been called. */
  onWait: (() => void) | undefined
}

/**
 * Whether the server has stored the entry's idempotency key. Otherwise a second attempt could take effect after later
 * entries.
 */
const isReplayable = (entry: OutboxEntry): boolean =>
  entry.outcome?.isAccepted === true && getOutboxEntryListVersion(entry) !== undefined

/**
 * Sends an account's offline changes in order, and retries each with the same idempotency key until the application
 * responds.
 */
export class OfflineOutbox {
  /** This account's entries, the oldest first. */
  entries: readonly OutboxEntry[] = []
  /** The latest attempt failed. */
  isOffline = false
  /** Something other than the application responded to the latest attempt, such as a proxy's login. */
  isIntercepted = false
  /** How many entries that had to wait have an outcome, and how many of those the application confirmed in full. */
  sent = 0
  saved = 0

  readonly account: string
  private readonly store: OutboxStore
  private readonly host: OutboxHost
  private readonly listeners = new Map<string, Listener>()
  private sending?: Promise<void>
  private isSendRequested = false
  private isSignedOut = false
  private ignoresUnreadableStore = false
  private retryMs = INITIAL_OUTBOX_RETRY_MS
  private timer?: ReturnType<typeof setTimeout>

  constructor(account: string, store: OutboxStore, host: OutboxHost) {
    this.account = account
    this.store = store
    this.host = host
    store.subscribe(() => this.refresh())
  }

  get pending(): readonly OutboxEntry[] {
    return this.entries.filter(isPendingOutboxEntry)
  }

  /** Whether sending is paused because the storage cannot be read, and a new entry might overtake one stored there. */
  get isPaused(): boolean {
    return this.store.hasReadFailed && !this.ignoresUnreadableStore && this.store.isOutdated(this.account) !== false
  }

  /** Whether one more entry, with its picture, fits within the limits. */
  hasCapacity(file?: Blob): boolean {
    const { pending } = this
    const bytes = pending.reduce((sum, entry) => sum + (entry.file?.content.size ?? 0), file?.size ?? 0)
    return pending.length < MAX_PENDING_OUTBOX_ENTRIES && bytes <= MAX_PENDING_BYTES
  }

  /**
   * Stores and sends an entry. Resolves with it once it has an outcome, or with undefined if it was removed without
   * one. Calls `onWait` if the first attempt fails or is slow.
   */
  enqueue(entry: OutboxEntry, onWait: () => void): Promise<OutboxEntry | undefined> {
    if (this.pending.length === 0) this.sent = this.saved = 0
    this.entries = [...this.entries, entry]
    void this.store.add(entry).then(() => this.send())
    setTimeout(() => {
      if (!this.listeners.get(entry.key)?.onWait) return
      this.notifyWaiting(entry.key)
      void this.modify([entry], { hasWaited: true })
    }, SLOW_MS)
    return new Promise(resolve => this.listeners.set(entry.key, { resolve, onWait }))
  }

  /** Sends entries until none is left that can be sent, or an attempt fails. */
  send(): Promise<void> {
    this.isSendRequested = true
    this.sending ??= this.sendWhileRequested()
    return this.sending
  }

  /** Sends entries that were held or stuck. */
  async retry(entries: readonly OutboxEntry[]): Promise<void> {
    await this.modify(entries, { at: Date.now(), failures: undefined })
    await this.send()
  }

  /** Sends although the storage cannot be read, from now on. */
  resume(): Promise<void> {
    this.ignoresUnreadableStore = true
    return this.send()
  }

  async discard(entries: readonly OutboxEntry[]): Promise<void> {
    const keys = entries.map(({ key }) => key)
    await this.store.update(all => discardOutboxEntries(all, keys))
    await this.send()
  }

  private async sendWhileRequested(): Promise<void> {
    while (this.isSendRequested) {
      this.isSendRequested = this.isSignedOut = false
      await this.sendAll()
    }
    this.sending = undefined
    clearTimeout(this.timer)
    this.timer = undefined
    this.scheduleRetry(this.isOffline ? this.retryMs : MAX_OUTBOX_RETRY_MS)
    this.retryMs = this.isOffline ? Math.min(2 * this.retryMs, MAX_OUTBOX_RETRY_MS) : INITIAL_OUTBOX_RETRY_MS
  }

  private async sendAll(): Promise<void> {
    while (await withSendLock(() => this.sendBatch()));
    const isBlocked = this.isOffline || this.isSignedOut || this.isPaused || !findNextOutboxEntryToSend(this.pending)
    const unmarked = this.pending.filter(({ hasWaited }) => !hasWaited)
    if (isBlocked && unmarked.length > 0) await this.modify(unmarked, { hasWaited: true })
    this.host.onChange()
    if (this.isSignedOut) this.host.onSignedOut()
  }

  /**
   * Sends the next entry, or several of a backlog, and returns whether to continue. Their outcomes are stored together,
   * because each update reads and redraws the whole outbox. If the page ends before that, they are sent again as replays.
   */
  private async sendBatch(): Promise<boolean> {
    await this.store.update(resolveRefsToSettledOutboxEntries)
    const [entries, startedAt] = [this.entries, Date.now()]
    const outcomes: [OutboxEntry, OutboxEntryOutcome][] = []
    const recordOutcomes = () => Promise.all(outcomes.splice(0).map(settled => this.record(...settled)))
    const timer = setTimeout(recordOutcomes, MAX_OUTCOME_DELAY_MS)
    try {
      for (let { pending } = this; ; ) {
        const entry = this.isPaused ? undefined : findNextOutboxEntryToSend(pending)
        // It was enqueued during that update. `enqueue` requests another round, which resolves its references.
        if (entry && refersToSettledOutboxEntry(entry, entries)) return false
        const outcome = await this.deliver(entry)
        // Other entries may overtake one that is stuck.
        if (!entry || !outcome) return entry !== undefined && !this.isOffline && !this.isSignedOut
        outcomes.push([entry, outcome])
        // After a change to the outbox, or a suspension of the page, `pending` may be outdated.
        if (this.entries !== entries || elapsedSince(startedAt) >= BATCH_MS) return true
        if (!entry.hasWaited || !isReplayable({ ...entry, outcome })) return true
        pending = recordOutboxEntryOutcome(pending, entry.key, outcome, true).filter(isPendingOutboxEntry)
        // A backlog's first and last entries are sent alone: the list pauses its refreshes, and shows a single toast.
        if (this.sent === 0 || pending.filter(({ hasWaited }) => hasWaited).length < 2) return true
      }
    } finally {
      clearTimeout(timer)
      await recordOutcomes()
    }
  }

  /** Posts an entry. Returns undefined if it is still pending. */
  private async deliver(entry: OutboxEntry | undefined): Promise<OutboxEntryOutcome | undefined> {
    const delivery = entry && (await postOutboxEntry(entry, this.host))
    this.isOffline = delivery?.kind === 'unavailable'
    this.isIntercepted = delivery?.kind === 'unavailable' && delivery.isIntercepted
    this.isSignedOut = delivery?.kind === 'signedOut'
    if (entry && delivery?.kind === 'failed') {
      const failures = { count: (entry.failures?.count ?? 0) + 1, at: Date.now(), reason: delivery.reason }
      await this.modify([entry], { failures, hasWaited: true })
      this.isOffline = !isStuckOutboxEntry({ ...entry, failures })
    }
    if (delivery?.kind !== 'settled') return undefined
    this.retryMs = INITIAL_OUTBOX_RETRY_MS
    return delivery.outcome
  }

  private async record(entry: OutboxEntry, outcome: OutboxEntryOutcome): Promise<void> {
    const { key } = entry
    const listener = this.listeners.get(key)
    const isLate = listener?.onWait === undefined
    if (isLate || !findQuickEntryFieldError(outcome))
      return this.store.update(all => recordOutboxEntryOutcome(all, key, outcome, isLate))
    // The text of this addition returns to its field, and the error is shown there.
    this.listeners.delete(key)
    listener?.resolve({ ...entry, outcome })
    await this.store.update(all => discardOutboxEntries(all, [key]))
  }

  private modify(entries: readonly OutboxEntry[], change: Partial<OutboxEntry>): Promise<void> {
    const keys = new Set(entries.map(({ key }) => key))
    return this.store.update(all =>
      all.map(entry => (keys.has(entry.key) && isPendingOutboxEntry(entry) ? { ...entry, ...change } : entry))
    )
  }

  /** Reloads the entries from the store, which other tabs and the service worker also change. */
  private refresh(): void {
    const wasPending = new Set(this.pending.map(({ key }) => key))
    this.entries = this.store.entries.filter(({ account }) => account === this.account)
    // An entry that has vanished is not counted: it may have been discarded.
    for (const entry of this.entries) {
      if (!wasPending.has(entry.key) || isPendingOutboxEntry(entry) || !entry.hasWaited) continue
      this.sent += 1
      if (isCompletedOutboxEntry(entry)) this.saved += 1
    }
    const entriesByKey = new Map(this.entries.map(entry => [entry.key, entry]))
    for (const [key, { resolve }] of this.listeners) {
      const entry = entriesByKey.get(key)
      if (!entry || !isPendingOutboxEntry(entry)) {
        this.listeners.delete(key)
        resolve(entry)
      } else if (entry.hasWaited) this.notifyWaiting(key)
    }
    // The tab that stored an entry may be closed before it has sent it.
    if (!this.sending) this.scheduleRetry(MAX_OUTBOX_RETRY_MS)
    this.host.onChange()
  }

  private notifyWaiting(key: string): void {
    const listener = this.listeners.get(key)
    if (!listener?.onWait) return
    const { onWait } = listener
    listener.onWait = undefined
    onWait()
  }

  private scheduleRetry(delayMs: number): void {
    const hasWork = this.pending.length > 0 || this.store.needsRetry || this.store.isOutdated(this.account)
    if (hasWork && !this.isSignedOut) this.timer ??= setTimeout(() => this.onRetryTimer(), withJitter(delayMs))
  }

  /** A hidden page uses the storage only if it may have something to send. */
  private onRetryTimer(): void {
    this.timer = undefined
    if (isPageVisible() || findNextOutboxEntryToSend(this.pending) || this.store.isOutdated(this.account))
      void this.send()
    else this.scheduleRetry(MAX_OUTBOX_RETRY_MS)
  }
}
