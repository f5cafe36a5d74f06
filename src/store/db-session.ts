import { setTimeout as sleep } from 'node:timers/promises'
import { databaseReadOnly, databaseUnavailable, storageFull } from '../shared/errors.ts'
import type { Answer } from './connection.ts'
import { Db, Transaction } from './db.ts'
import type { Dialect, UniqueKey } from './dialect.ts'
import { failureName } from './errors.ts'
import type { StoreEvents } from './events.ts'
import type { QueryContext } from './query-context.ts'

export type { Db } from './db.ts'

const FIRST_WAIT_MS = 15
const LONGEST_WAIT_MS = 100
/** How long a node with room is looked for: some ten tries, each of which a balancer may lead to another node. */
const ELSEWHERE_MS = 1500
const LAST_TRY_MS = 250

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
  mayLag = false
  readonly #dialect: Dialect
  readonly #events: StoreEvents
  readonly #limitMs: number
  readonly #writableWithinMs: number
  #deadline: number
  /** Why nobody waits for it any more. */
  #givenUp: Error | undefined
  /** The `reject` of each call in flight, for `giveUp`. */
  readonly #waiting = new Set<(reason: Error) => void>()

  /** @param writableWithinMs how long a node that takes writes is looked for, where one said that it does not */
  constructor(
    dialect: Dialect,
    events: StoreEvents,
    limitMs: number,
    requestId?: string,
    job?: string,
    writableWithinMs = limitMs
  ) {
    super(dialect.flavor)
    this.#dialect = dialect
    this.#events = events
    this.#limitMs = limitMs
    this.#writableWithinMs = writableWithinMs
    this.#deadline = performance.now() + limitMs
    this.requestId = requestId
    this.job = job
  }

  /** A new session for the same request, with a deadline of its own: for the next part of a download to a slow client. */
  next(limitMs: number): DbSession {
    return new DbSession(this.#dialect, this.#events, limitMs, this.requestId, this.job, this.#writableWithinMs)
  }

  get deadline(): number {
    return this.#deadline
  }

  /** Restarts the deadline, so that the time taken to receive or parse a request does not count. */
  renew(): void {
    if (!this.#givenUp) this.#deadline = performance.now() + this.#limitMs
  }

  /**
   * Nobody waits for it any more: whatever it is doing on the database fails with `reason` now. What was sent already may
   * still take effect there.
   */
  giveUp(reason: Error): void {
    this.#givenUp ??= reason
    this.#deadline = Math.min(this.#deadline, performance.now())
    for (const fail of this.#waiting) fail(reason)
  }

  /** Makes the next read wait until it sees what others have committed since this session's first read. */
  lookAfresh(): void {
    this.caughtUpNode = undefined
  }

  /** Runs one statement. A SELECT is retried until the deadline; a write only within `repeatable` or `once`. */
  protected async run(sql: string, params: unknown[], isSelect: boolean): Promise<Answer> {
    const unit = () => this.#unlessGivenUp(() => this.#dialect.run(this, sql, params, isSelect))
    if (!isSelect) return unit()
    try {
      return await unit()
    } catch (error) {
      // Fast path above: no state of retries is allocated until something failed.
      return this.#again(error, true, false, unit)
    }
  }

  /**
   * Runs a unit again where that helps, until the deadline. The unit must be repeatable: carry a key, or set what does
   * not depend on what was there. It is told whether an earlier try may have taken effect.
   * @throws AppError database_unavailable when the deadline comes first, storage_full when no node has room,
   * database_read_only when none takes writes; otherwise the unit's own error
   */
  async repeatable<R>(unit: (maybeDone: boolean) => Promise<R>): Promise<R> {
    try {
      return await unit(false)
    } catch (error) {
      return this.#again(error, true, true, unit)
    }
  }

  /** As `repeatable`, for a unit that is not: it is run again only when it certainly did nothing. */
  async once<R>(unit: () => Promise<R>): Promise<R> {
    try {
      return await unit()
    } catch (error) {
      return this.#again(error, false, true, unit)
    }
  }

  /** @see Dialect.transaction */
  transaction<R>(unit: (tx: Db) => Promise<R>): Promise<R> {
    return this.#unlessGivenUp(() =>
      this.#dialect.transaction(this, run => unit(new Transaction(this.#dialect.flavor, run)))
    )
  }

  /** @see Dialect.settle. `repeatable` settles its own retries. @throws AppError database_unavailable */
  async settle(): Promise<void> {
    const unit = () => this.#unlessGivenUp(() => this.#dialect.settle(this))
    try {
      await unit()
    } catch (error) {
      await this.#again(error, true, false, unit)
    }
  }

  /** The node that answers right now. @see Dialect.ping */
  ping(timeoutMs: number): Promise<{ node: string; role: string }> {
    return this.#unlessGivenUp(() => this.#dialect.ping(this, timeoutMs))
  }

  /** Whether the error is a violation of this unique key, or of any if none is given. */
  isDuplicate(error: unknown, key?: UniqueKey): boolean {
    return this.#dialect.verdict(error) === 'duplicate' && (key === undefined || this.#dialect.broke(error, key))
  }

  #unlessGivenUp<R>(act: () => Promise<R>): Promise<R> {
    if (this.#givenUp) return Promise.reject(this.#givenUp)
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject)
      act().then(
        result => {
          this.#waiting.delete(reject)
          resolve(result)
        },
        error => {
          this.#waiting.delete(reject)
          reject(error)
        }
      )
    })
  }

  async #again<R>(
    first: unknown,
    repeatable: boolean,
    isWrite: boolean,
    unit: (maybeDone: boolean) => Promise<R>
  ): Promise<R> {
    let maybeDone = false
    let error = first
    let elsewhereUntil: number | undefined
    let closed: unknown
    let writableUntil: number | undefined
    for (let wait = FIRST_WAIT_MS; ; wait = Math.min(2 * wait, LONGEST_WAIT_MS)) {
      if (this.#givenUp) throw this.#givenUp
      const verdict = this.#dialect.verdict(error)
      if (verdict === 'final' || verdict === 'duplicate') throw error
      if (verdict === 'unknown' && !repeatable) throw databaseUnavailable(error)
      maybeDone ||= verdict === 'unknown'
      // Jitter, so that servers which failed together do not come back together.
      const pause = wait * (0.5 + Math.random() / 2)
      if (verdict === 'full') {
        elsewhereUntil ??= Math.min(this.deadline, performance.now() + ELSEWHERE_MS)
        // The embedded database has no other node.
        if (this.#dialect.engine === 'sqlite' || performance.now() + pause >= elsewhereUntil) {
          this.#events.storageFull(failureName(error), this)
          throw storageFull(error)
        }
      }
      if (verdict === 'readOnly') {
        closed = error
        // Leaves the last try time for its answer: one that is cut short would count as maybe done.
        writableUntil ??= Math.min(this.deadline - LAST_TRY_MS, performance.now() + this.#writableWithinMs)
      }
      // Once a try may have taken effect, "nothing was done" cannot be said.
      if (writableUntil !== undefined && !maybeDone) {
        if (this.#dialect.engine === 'sqlite' || performance.now() + pause >= writableUntil) {
          this.#events.readOnly(failureName(closed), this)
          throw databaseReadOnly(closed)
        }
      }
      if (performance.now() + pause >= this.deadline) throw databaseUnavailable(error)
      this.#events.retried(failureName(error), this)
      await sleep(pause)
      let result: R
      try {
        result = await unit(maybeDone)
      } catch (next) {
        error = next
        continue
      }
      if (maybeDone && isWrite) {
        await this.settle()
        this.#events.unknownResolved(this)
      }
      return result
    }
  }
}
