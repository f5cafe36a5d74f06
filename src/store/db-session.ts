import { setTimeout as sleep } from 'node:timers/promises'
import { databaseReadOnlyError, databaseUnavailableError, storageFullError } from '../shared/errors.ts'
import type { QueryResult } from './connection.ts'
import { Db, Transaction } from './db.ts'
import type { Dialect, UniqueKey } from './dialect.ts'
import { getErrorLabel } from './errors.ts'
import type { StoreEvents } from './events.ts'
import type { QueryContext } from './query-context.ts'

export type { Db } from './db.ts'

const INITIAL_BACKOFF_MS = 15
const MAX_BACKOFF_MS = 100
/** How long a node with room is looked for: some ten tries, each of which a balancer may lead to another node. */
const STORAGE_FULL_RETRY_MS = 1500
const LAST_ATTEMPT_MARGIN_MS = 250

/**
 * What one request, command or job does in the database: its deadline, what it has cost, and the ways to run statements under them. It is
 * passed along, so that a statement deep inside knows the one deadline.
 */
export class DbSession extends Db implements QueryContext {
  readonly requestId: string | undefined
  readonly job: string | undefined
  databaseMs = 0
  roundTrips = 0
  node: string | undefined
  caughtUpNode: string | undefined
  allowStaleReads = false
  readonly #dialect: Dialect
  readonly #events: StoreEvents
  readonly #timeoutMs: number
  readonly #readOnlyRetryMs: number
  #deadline: number
  /** Why nobody waits for it any more. */
  #abortReason: Error | undefined
  /** The `reject` of each call in flight, for `giveUp`. */
  readonly #pendingRejects = new Set<(reason: Error) => void>()

  /** @param writableWithinMs how long a node that takes writes is looked for, where one said that it does not */
  constructor(
    dialect: Dialect,
    events: StoreEvents,
    timeoutMs: number,
    requestId?: string,
    job?: string,
    readOnlyRetryMs = timeoutMs
  ) {
    super(dialect.flavor)
    this.#dialect = dialect
    this.#events = events
    this.#timeoutMs = timeoutMs
    this.#readOnlyRetryMs = readOnlyRetryMs
    this.#deadline = performance.now() + timeoutMs
    this.requestId = requestId
    this.job = job
  }

  /** A new session for the same request, with a deadline of its own: for the next part of a download to a slow client. */
  withNewDeadline(timeoutMs: number): DbSession {
    return new DbSession(this.#dialect, this.#events, timeoutMs, this.requestId, this.job, this.#readOnlyRetryMs)
  }

  get deadline(): number {
    return this.#deadline
  }

  /** Restarts the deadline, so that the time taken to receive or parse a request does not count. */
  resetDeadline(): void {
    if (!this.#abortReason) this.#deadline = performance.now() + this.#timeoutMs
  }

  /**
   * Nobody waits for it any more: whatever it is doing on the database fails with `reason` now. What was sent already may
   * still take effect there.
   */
  abort(reason: Error): void {
    this.#abortReason ??= reason
    this.#deadline = Math.min(this.#deadline, performance.now())
    for (const reject of this.#pendingRejects) reject(reason)
  }

  /** Makes the next read wait until it sees what others have committed since this session's first read. */
  requireFreshRead(): void {
    this.caughtUpNode = undefined
  }

  /** Runs one statement. A SELECT is retried until the deadline; a write only within `repeatable` or `once`. */
  protected async run(sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult> {
    const operation = () => this.#abortable(() => this.#dialect.run(this, sql, params, isSelect))
    if (!isSelect) return operation()
    try {
      return await operation()
    } catch (error) {
      // Fast path above: no state of retries is allocated until something failed.
      return this.#retry(error, true, false, operation)
    }
  }

  /**
   * Runs a unit again where that helps, until the deadline. The unit must be repeatable: carry a key, or set what does
   * not depend on what was there. It is told whether an earlier try may have taken effect.
   * @throws AppError database_unavailable when the deadline comes first, storage_full when no node has room,
   * database_read_only when none takes writes; otherwise the unit's own error
   */
  async withRetry<R>(operation: (maybeApplied: boolean) => Promise<R>): Promise<R> {
    try {
      return await operation(false)
    } catch (error) {
      return this.#retry(error, true, true, operation)
    }
  }

  /** As `repeatable`, for a unit that is not: it is run again only when it certainly did nothing. */
  async retryIfNotApplied<R>(operation: () => Promise<R>): Promise<R> {
    try {
      return await operation()
    } catch (error) {
      return this.#retry(error, false, true, operation)
    }
  }

  /** @see Dialect.transaction */
  transaction<R>(operation: (tx: Db) => Promise<R>): Promise<R> {
    return this.#abortable(() =>
      this.#dialect.transaction(this, run => operation(new Transaction(this.#dialect.flavor, run)))
    )
  }

  /** @see Dialect.awaitDurability. `repeatable` settles its own retries. @throws AppError database_unavailable */
  async awaitDurability(): Promise<void> {
    const operation = () => this.#abortable(() => this.#dialect.awaitDurability(this))
    try {
      await operation()
    } catch (error) {
      await this.#retry(error, true, false, operation)
    }
  }

  /** The node that answers right now. @see Dialect.ping */
  ping(timeoutMs: number): Promise<{ node: string; role: string }> {
    return this.#abortable(() => this.#dialect.ping(this, timeoutMs))
  }

  /** Whether the error is a violation of this unique key, or of any if none is given. */
  isDuplicate(error: unknown, key?: UniqueKey): boolean {
    return (
      this.#dialect.classifyError(error) === 'duplicate' && (key === undefined || this.#dialect.violatesKey(error, key))
    )
  }

  #abortable<R>(operation: () => Promise<R>): Promise<R> {
    if (this.#abortReason) return Promise.reject(this.#abortReason)
    return new Promise((resolve, reject) => {
      this.#pendingRejects.add(reject)
      operation().then(
        result => {
          this.#pendingRejects.delete(reject)
          resolve(result)
        },
        error => {
          this.#pendingRejects.delete(reject)
          reject(error)
        }
      )
    })
  }

  async #retry<R>(
    firstError: unknown,
    isIdempotent: boolean,
    isWrite: boolean,
    operation: (maybeApplied: boolean) => Promise<R>
  ): Promise<R> {
    let maybeApplied = false
    let error = firstError
    let storageFullDeadline: number | undefined
    let readOnlyError: unknown
    let readOnlyDeadline: number | undefined
    for (let backoffMs = INITIAL_BACKOFF_MS; ; backoffMs = Math.min(2 * backoffMs, MAX_BACKOFF_MS)) {
      if (this.#abortReason) throw this.#abortReason
      const errorClass = this.#dialect.classifyError(error)
      if (errorClass === 'permanent' || errorClass === 'duplicate') throw error
      if (errorClass === 'unknown' && !isIdempotent) throw databaseUnavailableError(error)
      maybeApplied ||= errorClass === 'unknown'
      // Jitter, so that servers which failed together do not come back together.
      const delayMs = backoffMs * (0.5 + Math.random() / 2)
      if (errorClass === 'full') {
        storageFullDeadline ??= Math.min(this.deadline, performance.now() + STORAGE_FULL_RETRY_MS)
        // The embedded database has no other node.
        if (this.#dialect.engine === 'sqlite' || performance.now() + delayMs >= storageFullDeadline) {
          this.#events.storageFull(getErrorLabel(error), this)
          throw storageFullError(error)
        }
      }
      if (errorClass === 'readOnly') {
        readOnlyError = error
        // Leaves the last try time for its answer: one that is cut short would count as maybe done.
        readOnlyDeadline ??= Math.min(this.deadline - LAST_ATTEMPT_MARGIN_MS, performance.now() + this.#readOnlyRetryMs)
      }
      // Once a try may have taken effect, "nothing was done" cannot be said.
      if (readOnlyDeadline !== undefined && !maybeApplied) {
        if (this.#dialect.engine === 'sqlite' || performance.now() + delayMs >= readOnlyDeadline) {
          this.#events.readOnly(getErrorLabel(readOnlyError), this)
          throw databaseReadOnlyError(readOnlyError)
        }
      }
      if (performance.now() + delayMs >= this.deadline) throw databaseUnavailableError(error)
      this.#events.retried(getErrorLabel(error), this)
      await sleep(delayMs)
      let result: R
      try {
        result = await operation(maybeApplied)
      } catch (retryError) {
        error = retryError
        continue
      }
      if (maybeApplied && isWrite) {
        await this.awaitDurability()
        this.#events.unknownOutcomeResolved(this)
      }
      return result
    }
  }
}
