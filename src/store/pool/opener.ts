import type { Clock, TimerHandle } from './clock.ts'
import type { PoolConnection } from './types.ts'

interface ConnectionOpenerOptions<C extends PoolConnection> {
  clock: Clock
  connect(): Promise<C>
  /**
   * A connection attempt is late after this long, and another is started beside it, which may reach a different node.
   */
  lateAfterMs: number
  /** Returns the number of callers that are waiting for a connection. */
  countWaiters(): number
  /** Whether the pool has fewer connections than its minimum size. */
  isBelowMinimum(): boolean
  /** Whether the pool may open another connection, counting those still connecting. */
  hasCapacity(): boolean
  onOpened(connection: C): void
  /** Called when an attempt fails. `pendingCount` other attempts are still in progress. */
  onFailed(error: unknown, pendingCount: number): void
}

const INITIAL_BACKOFF_MS = 20
const MAX_BACKOFF_MS = 250
const LATE_FACTOR = 5
const INITIAL_LATE_FACTOR = 4

/**
 * Decides when a pool opens connections: one for each waiting caller, up to the pool's size, and enough to reach its
 * minimum. While attempts are late or failing it opens one at a time, and only for callers. After failures it also
 * backs off, so as not to overload a database that is starting, or a pgpool that forks for each connection.
 */
export class PoolConnectionOpener<C extends PoolConnection> {
  readonly #options: ConnectionOpenerOptions<C>
  /** How many connections are being opened. A late one moves from this count to `#late`. */
  #opening = 0
  readonly #late = new Set<object>()
  /** The number of failed attempts in a row, which determines the backoff. */
  #consecutiveFailures = 0
  #backoffTimer: TimerHandle | undefined
  /** The moving average of the time needed to open a connection. */
  #averageConnectMs: number | undefined
  #stopped = false

  constructor(options: ConnectionOpenerOptions<C>) {
    this.#options = options
  }

  /** The number of connection attempts in progress, not counting late ones. */
  get opening(): number {
    return this.#opening
  }

  /**
   * Starts any connection attempts that are needed. Call it when a caller begins to wait, and when a connection is
   * lost.
   */
  openAsNeeded(): void {
    if (this.#backoffTimer !== undefined) return
    const { countWaiters, isBelowMinimum, hasCapacity } = this.#options
    const isDegraded = this.#late.size > 0 || this.#consecutiveFailures > 0
    const count = isDegraded ? Math.min(1, countWaiters()) : countWaiters()
    while (!this.#stopped && hasCapacity() && (this.#opening < count || (!isDegraded && isBelowMinimum()))) this.#open()
  }

  /** Stops opening connections. Attempts in progress still complete. */
  stop(): void {
    this.#stopped = true
    this.#backoffTimer?.cancel()
  }

  #open(): void {
    const attempt = {}
    let isCounted = true
    const settle = () => {
      if (isCounted) this.#opening--
      isCounted = false
      this.#late.delete(attempt)
      timer.cancel()
    }
    this.#opening++
    const { clock, connect } = this.#options
    const timer = clock
      .after(this.#lateAfterMs(), () => {
        settle()
        this.#late.add(attempt)
        this.openAsNeeded()
      })
      .unref()
    const startedAt = clock.now()
    connect().then(
      connection => {
        settle()
        const elapsedMs = clock.now() - startedAt
        this.#averageConnectMs =
          this.#averageConnectMs === undefined ? elapsedMs : 0.8 * this.#averageConnectMs + 0.2 * elapsedMs
        // Connecting works again, so late attempts need no longer limit new ones.
        this.#late.clear()
        this.#consecutiveFailures = 0
        this.#backoffTimer?.cancel()
        this.#backoffTimer = undefined
        this.#options.onOpened(connection)
        this.openAsNeeded()
      },
      error => {
        settle()
        this.#backOff()
        this.#options.onFailed(error, this.#opening + this.#late.size)
        this.openAsNeeded()
      }
    )
  }

  /** Delays the next attempt after a failure, with exponential backoff and jitter. */
  #backOff(): void {
    this.#consecutiveFailures++
    const backoffMs = Math.min(MAX_BACKOFF_MS, INITIAL_BACKOFF_MS * 2 ** (this.#consecutiveFailures - 1))
    this.#backoffTimer?.cancel()
    this.#backoffTimer = this.#options.clock
      .after(backoffMs * (0.75 + Math.random() / 2), () => {
        this.#backoffTimer = undefined
        this.openAsNeeded()
      })
      .unref()
  }

  /**
   * Returns the time after which an attempt is late: several times the average, because on a busy machine all attempts
   * are slow, and opening more would make it worse. Until the first connection has opened, a fixed longer time is used.
   */
  #lateAfterMs(): number {
    const { lateAfterMs } = this.#options
    return this.#averageConnectMs === undefined
      ? INITIAL_LATE_FACTOR * lateAfterMs
      : Math.max(lateAfterMs, LATE_FACTOR * this.#averageConnectMs)
  }
}
