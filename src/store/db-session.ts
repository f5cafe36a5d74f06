import { setTimeout as sleep } from 'node:timers/promises'
import { databaseReadOnlyError, databaseUnavailableError, storageFullError } from '../shared/errors.ts'
import type { QueryResult } from './connection.ts'
import { Db, Transaction } from './db.ts'
import { BULK_TIMEOUT_FACTOR, type DbDeadlineAndStats } from './deadline-and-stats.ts'
import type { DatabaseDialect, UniqueConstraintKind } from './dialect.ts'
import { getErrorCodeOrName } from './errors.ts'
import type { StoreEventListener } from './events.ts'

export type { Db } from './db.ts'

const INITIAL_BACKOFF_MS = 15
const MAX_BACKOFF_MS = 100
/**
 * How long to retry when a node's storage is full: up to about twenty attempts, each of which a load balancer may send
 * to another node.
 */
const STORAGE_FULL_RETRY_MS = 1500
const LAST_ATTEMPT_MARGIN_MS = 250

/**
 * Runs the database statements of one request, command or job under a single deadline, with retries, and records their
 * time and round trips. The session is passed down, so that even deeply nested statements share that deadline.
 */
export class DbSession extends Db implements DbDeadlineAndStats {
  readonly requestId: string | undefined
  readonly job: string | undefined
  databaseMs = 0
  roundTrips = 0
  node: string | undefined
  caughtUpNode: string | undefined
  allowStaleReads = false
  readonly #dialect: DatabaseDialect
  readonly #events: StoreEventListener
  readonly #timeoutMs: number
  readonly #readOnlyRetryMs: number
  #deadline: number
  #isDeadlineExtended = false
  /** Set once the session has been aborted. */
  #abortReason: Error | undefined
  /** The `reject` of each call in flight, for `abort`. */
  readonly #pendingRejects = new Set<(reason: Error) => void>()

  /** @param readOnlyRetryMs how long to keep retrying a write after a node reports that it is read-only */
  constructor(
    dialect: DatabaseDialect,
    events: StoreEventListener,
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

  /**
   * Creates a new session for the same request with its own deadline, such as for the next part of a download to a slow
   * client.
   */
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
   * Aborts the session: its pending and future database calls fail with `reason` immediately. Statements that were
   * already sent may still take effect.
   */
  abort(reason: Error): void {
    this.#abortReason ??= reason
    this.#deadline = Math.min(this.#deadline, performance.now())
    for (const reject of this.#pendingRejects) reject(reason)
  }

  /** Makes the next read wait until it sees what others have committed since this session's first read. */
  requireFreshRead(): void {
    this.caughtUpNode = undefined
    this.allowStaleReads = false
  }

  /**
   * Runs one statement. A SELECT is retried until the deadline; a write only within `withRetry` or `retryIfNotApplied`.
   */
  protected async run(sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult> {
    const operation = () => this.#abortable(() => this.#dialect.run(this, sql, params, isSelect))
    if (!isSelect) return operation()
    try {
      return await operation()
    } catch (error) {
      // The first attempt above is a fast path: no retry state is allocated until it fails.
      return this.#retry(error, true, false, operation)
    }
  }

  /**
   * Runs an operation, and retries it after transient errors until the deadline. The operation must be idempotent: it
   * uses an idempotency key, or writes values that do not depend on the old ones. `maybeApplied` is true if an earlier
   * attempt may have taken effect.
   * @throws AppError database_unavailable at the deadline, storage_full when no node has disk space, database_read_only
   * when no node accepts writes; otherwise the operation's own error
   */
  async withRetry<R>(operation: (maybeApplied: boolean) => Promise<R>): Promise<R> {
    try {
      return await operation(false)
    } catch (error) {
      return this.#retry(error, true, true, operation)
    }
  }

  /**
   * Like `withRetry`, but for an operation that is not idempotent: retries only if the failed attempt certainly had no
   * effect.
   */
  async retryIfNotApplied<R>(operation: () => Promise<R>): Promise<R> {
    try {
      return await operation()
    } catch (error) {
      return this.#retry(error, false, true, operation)
    }
  }

  /**
   * Runs an operation in a database transaction, without retrying it.
   * @see DatabaseDialect.transaction
   */
  transaction<R>(operation: (tx: Db) => Promise<R>): Promise<R> {
    return this.#abortable(() =>
      this.#dialect.transaction(this, (run, extendTimeouts) => {
        const tx = new Transaction(this.#dialect.flavor, run, async () => {
          this.#extendDeadline()
          await extendTimeouts?.()
        })
        return operation(tx)
      })
    )
  }

  /**
   * Waits until commits by other requests are durable (see DatabaseDialect.awaitDurability). `withRetry` does this
   * itself after an attempt with an unknown outcome.
   * @throws AppError database_unavailable
   */
  async awaitDurability(): Promise<void> {
    const operation = () => this.#abortable(() => this.#dialect.awaitDurability(this))
    try {
      await operation()
    } catch (error) {
      await this.#retry(error, true, false, operation)
    }
  }

  /**
   * Checks that the database responds now, and returns the responding node and its role.
   * @see DatabaseDialect.ping
   */
  ping(timeoutMs: number): Promise<{ node: string; role: string }> {
    return this.#abortable(() => this.#dialect.ping(this, timeoutMs))
  }

  /** Whether the error is a violation of this unique key, or of any if none is given. */
  isDuplicate(error: unknown, key?: UniqueConstraintKind): boolean {
    return (
      this.#dialect.classifyError(error) === 'duplicate' && (key === undefined || this.#dialect.violatesKey(error, key))
    )
  }

  /** Extends the deadline only once, so that retries still come to an end. */
  #extendDeadline(): void {
    if (this.#isDeadlineExtended || this.#abortReason) return
    this.#isDeadlineExtended = true
    this.#deadline += (BULK_TIMEOUT_FACTOR - 1) * this.#timeoutMs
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
      // Jitter, so that servers which failed together do not retry together.
      const delayMs = backoffMs * (0.5 + Math.random() / 2)
      if (errorClass === 'full') {
        storageFullDeadline ??= Math.min(this.deadline, performance.now() + STORAGE_FULL_RETRY_MS)
        // The embedded database has no other node.
        if (this.#dialect.engine === 'sqlite' || performance.now() + delayMs >= storageFullDeadline) {
          this.#events.storageFull(getErrorCodeOrName(error), this)
          throw storageFullError(error)
        }
      }
      if (errorClass === 'readOnly') {
        readOnlyError = error
        // Leaves time for the last attempt to finish: the outcome of one that timed out would be unknown.
        readOnlyDeadline ??= Math.min(this.deadline - LAST_ATTEMPT_MARGIN_MS, performance.now() + this.#readOnlyRetryMs)
      }
      // The read-only error promises that nothing was written, so it cannot be used once an attempt may have taken
      // effect.
      if (readOnlyDeadline !== undefined && !maybeApplied) {
        if (this.#dialect.engine === 'sqlite' || performance.now() + delayMs >= readOnlyDeadline) {
          this.#events.readOnly(getErrorCodeOrName(readOnlyError), this)
          throw databaseReadOnlyError(readOnlyError)
        }
      }
      if (performance.now() + delayMs >= this.deadline) throw databaseUnavailableError(error)
      this.#events.retried(getErrorCodeOrName(error), this)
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
