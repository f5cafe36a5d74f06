import type { Clock, Timer } from './clock.ts'
import type { PoolConnection } from './types.ts'

interface ConnectionOpenerOptions<C extends PoolConnection> {
  clock: Clock
  connect(): Promise<C>
  /** After so long another connection is asked for beside one that is still to come: it may lead to another node. */
  lateAfterMs: number
  /** Callers that wait for a connection now. */
  countWaiters(): number
  /** The pool has fewer than it keeps open for itself. */
  isBelowMinimum(): boolean
  /** The pool may hold one more than it has and will get. */
  hasCapacity(): boolean
  onOpened(connection: C): void
  /** `stillToCome` others are being opened. */
  onFailed(error: unknown, pendingCount: number): void
}

const INITIAL_BACKOFF_MS = 20
const MAX_BACKOFF_MS = 250
const LATE_FACTOR = 5
const INITIAL_LATE_FACTOR = 4

/**
 * Decides when a pool opens connections: one for each waiting caller as far as there is room, and those that it always keeps. While
 * connections are late or refused it opens one at a time, and only for callers. After refusals it also backs off, so as not to swamp a
 * database that is starting, or a pgpool that forks for each connection.
 */
export class ConnectionOpener<C extends PoolConnection> {
  readonly #options: ConnectionOpenerOptions<C>
  /** How many connections are being opened. A late one moves from this count to `#late`. */
  #opening = 0
  readonly #late = new Set<object>()
  /** Connections in a row that could not be had, and the time until the next is tried. */
  #consecutiveFailures = 0
  #backoffTimer: Timer | undefined
  /** What opening a connection takes, as a sliding mean. */
  #averageConnectMs: number | undefined
  #stopped = false

  constructor(options: ConnectionOpenerOptions<C>) {
    this.#options = options
  }

  /** Connections on their way, without those that are late. */
  get opening(): number {
    return this.#opening
  }

  /** Call it when a caller begins to wait, and when a connection was lost. */
  openAsNeeded(): void {
    if (this.#backoffTimer !== undefined) return
    const { countWaiters, isBelowMinimum, hasCapacity } = this.#options
    const isDegraded = this.#late.size > 0 || this.#consecutiveFailures > 0
    const count = isDegraded ? Math.min(1, countWaiters()) : countWaiters()
    while (!this.#stopped && hasCapacity() && (this.#opening < count || (!isDegraded && isBelowMinimum()))) this.#open()
  }

  /** Opens no more. What is on its way still arrives. */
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
        // The way is open again: those that are late need not hold anybody up.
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

  /** After a connection was refused, the next is tried a little later. */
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
   * Several times what a connection usually takes: on a busy machine all are slow, and opening more would make it worse. Until the
   * first has opened, a fixed longer time is used.
   */
  #lateAfterMs(): number {
    const { lateAfterMs } = this.#options
    return this.#averageConnectMs === undefined
      ? INITIAL_LATE_FACTOR * lateAfterMs
      : Math.max(lateAfterMs, LATE_FACTOR * this.#averageConnectMs)
  }
}
