import { type Clock, realClock, type TimerHandle } from './clock.ts'
import { NoConnection, StatementTimeout } from './errors.ts'
import { DbNodePingMonitor } from './node-monitor.ts'
import { PoolConnectionOpener } from './opener.ts'
import type { DbConnectionRequester, DbPoolEventListener, DbPoolGauges, PoolConnection } from './types.ts'

export interface ConnectionPoolOptions<C extends PoolConnection = PoolConnection> {
  connect(): Promise<C>
  events: DbPoolEventListener
  /** The maximum number of connections. */
  maxSize: number
  /**
   * The number of connections kept open after the first succeeds. Behind a load balancer, two reach two nodes whatever
   * the load.
   */
  minSize: number
  /**
   * Returns the number of discarded connections whose sessions may still run on the server. They count towards
   * `maxSize`, but never reduce the pool below `minSize`.
   */
  countAbandoned?(): number
  /** The maximum number of waiting callers; any more are rejected at once. */
  queueLimit: number
  /** A connection that has been idle for longer is pinged before it is handed out. */
  checkAfterIdleMs: number
  /** The timeout of the ping before a connection is handed out. */
  checkTimeoutMs: number
  /**
   * A connection attempt is late after this long, and another is started beside it, which may reach a different node.
   */
  lateAfterMs: number
  /** How often each node is pinged, on a dedicated connection. */
  heartbeatIntervalMs: number
  /**
   * A node that responds on no connection for this long is considered dead. Its connections are destroyed, busy or not.
   */
  unresponsiveAfterMs: number
  /**
   * A connection older than this is closed on release; 25% of jitter keeps them from all closing at once. A load
   * balancer distributes only new connections, so this is also how long a recovered node waits for its share.
   */
  maxAgeMs: number
  /** Injected by tests; defaults to the real clock. */
  clock?: Clock
}

interface Slot<C extends PoolConnection> {
  connection: C
  /** The clock time after which the connection is closed on release. */
  expiresAt: number
  idleSince: number
  /** The pool's failure count when this connection was last known to work. */
  verifiedAtFailureCount: number
  /** The node was found unresponsive while this connection was in use. */
  isNodeUnresponsive: boolean
}

const WAIT_GRANULARITY_MS = 50
/** The least time that must be left for a connection to be pinged: a shorter timeout would prove nothing about it. */
const MIN_CHECK_MS = 50

interface Waiter<C extends PoolConnection> {
  deadline: number
  resolve(slot: Slot<C>): void
  reject(error: NoConnection): void
  timer: TimerHandle
}

/**
 * A database connection pool for a cluster whose nodes fail. Unlike the drivers' own pools:
 * - every wait has a deadline, and the queue has a limit;
 * - the earliest deadline is served first, so a request queues once, and not again for each of its statements;
 * - a connection is pinged before use if it was idle for a while, or if another connection has failed since;
 * - connections are used in rotation, so that each node behind a load balancer gets its share;
 * - a suspect connection is destroyed, never reused;
 * - callers waiting on an unresponsive node fail within a second.
 */
export class ConnectionPool<C extends PoolConnection = PoolConnection> {
  readonly #options: ConnectionPoolOptions<C>
  readonly #clock: Clock
  readonly #idle: Slot<C>[] = []
  /** Sorted by deadline. */
  readonly #waiters: Waiter<C>[] = []
  readonly #busy = new Map<C, Slot<C>>()
  readonly #monitor: DbNodePingMonitor<C>
  readonly #opener: PoolConnectionOpener<C>
  #failureCount = 0
  /** The clock time of the last successful response from any node. */
  #lastResponseAt = Number.NEGATIVE_INFINITY
  /** The error of the last connection attempt; undefined if that succeeded. */
  #lastConnectError: unknown
  #closed = false
  #onDrained: (() => void) | undefined

  constructor(options: ConnectionPoolOptions<C>) {
    this.#options = options
    const clock = options.clock ?? realClock
    this.#clock = clock
    this.#monitor = new DbNodePingMonitor({
      clock,
      intervalMs: options.heartbeatIntervalMs,
      timeoutMs: options.unresponsiveAfterMs,
      takeIdleConnection: matchesNode => this.#takeForMonitor(matchesNode),
      getLastResponseAt: node => this.#getLastResponseAt(node),
      onHeartbeat: () => {
        this.#lastResponseAt = this.#clock.now()
      },
      onConnectionLost: node => {
        this.#failureCount++
        options.events.connectionDiscarded('watch', node, undefined)
      },
      onUnresponsive: node => this.#dropNode(node)
    })
    this.#opener = new PoolConnectionOpener({
      clock,
      connect: options.connect,
      lateAfterMs: options.lateAfterMs,
      countWaiters: () => this.#waiters.length,
      isBelowMinimum: () => this.#total() < this.#options.minSize,
      hasCapacity: () => this.#hasCapacity(),
      onOpened: connection => this.#onOpened(connection),
      onFailed: (error, pendingCount) => this.#onConnectFailed(error, pendingCount)
    })
  }

  get gauges(): DbPoolGauges {
    return {
      open: this.#total(),
      idle: this.#idle.length,
      waiting: this.#waiters.length,
      watching: this.#monitor.size
    }
  }

  /** Returns the milliseconds since any node last responded; Infinity before the first response. */
  msSinceLastResponse(): number {
    return this.#clock.now() - this.#lastResponseAt
  }

  /**
   * Like `acquire`, but never waits: returns an idle connection, preferably to `node`, or undefined if there is none or
   * it needs a ping first.
   */
  tryAcquire(node?: string): C | undefined {
    const index = node === undefined ? -1 : this.#idle.findLastIndex(({ connection }) => connection.node === node)
    const slot = this.#idle[Math.max(0, index)]
    if (slot === undefined || !this.#isTrusted(slot)) return undefined
    this.#idle.splice(Math.max(0, index), 1)
    this.#busy.set(slot.connection, slot)
    return slot.connection
  }

  /**
   * Returns a connection that was recently known to work. The caller must pass it to `release` or `discard`.
   * @param deadline the clock time (`performance.now()`) at which to stop waiting
   * @throws NoConnection if none is available by then
   */
  async acquire(deadline: number, origin?: DbConnectionRequester): Promise<C> {
    let hadCheckTimeout = false
    for (;;) {
      if (this.#closed) throw new NoConnection('closed', 'the pool is closed')
      if (this.#clock.now() >= deadline) throw this.#timeoutError()
      const slot = this.#takeIdle(hadCheckTimeout) ?? (await this.#wait(deadline))
      if (this.#isTrusted(slot)) return slot.connection
      const remainingMs = deadline - this.#clock.now()
      if (remainingMs < MIN_CHECK_MS) {
        // Too little time is left to check the connection, so it goes to the next caller.
        this.#handOver(slot)
        throw this.#timeoutError()
      }
      const result = await this.#check(slot, remainingMs, origin)
      if (result === 'sound') return slot.connection
      // After one timeout, skip unverified connections: the next may be dead too, but a new one is not.
      if (result === 'silent') hadCheckTimeout = true
    }
  }

  /** Returns a working connection to the pool, where it goes to the end of the idle queue. */
  release(connection: C): void {
    const slot = this.#busy.get(connection)
    if (!slot) return
    const now = this.#clock.now()
    this.#lastResponseAt = now
    if (connection.isClosed()) {
      this.discard(connection, 'gone')
    } else if (this.#closed || now > slot.expiresAt) {
      this.discard(connection, 'age')
    } else {
      slot.idleSince = now
      slot.verifiedAtFailureCount = this.#failureCount
      this.#handOver(slot)
    }
  }

  /**
   * Destroys a connection that is suspect or too old. Unless the reason is `age`, all idle connections are pinged
   * before their next use.
   */
  discard(connection: C, reason: string, origin?: DbConnectionRequester): void {
    const slot = this.#busy.get(connection)
    if (!slot) return
    this.#busy.delete(connection)
    connection.destroy()
    if (reason !== 'age') this.#failureCount++
    this.#options.events.connectionDiscarded(slot.isNodeUnresponsive ? 'silent' : reason, connection.node, origin)
    this.#opener.openAsNeeded()
    this.#notifyIfDrained()
  }

  /** Rejects new callers, waits up to `waitMs` for the busy connections, and then closes all connections. */
  async close(waitMs: number): Promise<void> {
    this.#closed = true
    this.#monitor.stop()
    this.#opener.stop()
    for (let waiter = this.#nextWaiter(); waiter; waiter = this.#nextWaiter()) {
      waiter.reject(new NoConnection('closed', 'the pool is closed'))
    }
    for (const slot of this.#idle.splice(0)) slot.connection.destroy()
    if (this.#busy.size > 0) {
      await new Promise<void>(resolve => {
        const timer = this.#clock.after(waitMs, resolve)
        this.#onDrained = () => {
          timer.cancel()
          resolve()
        }
      })
    }
    for (const connection of this.#busy.keys()) connection.destroy()
    this.#busy.clear()
  }

  #isTrusted(slot: Slot<C>): boolean {
    if (slot.connection.isClosed()) return false
    return (
      slot.verifiedAtFailureCount === this.#failureCount &&
      this.#clock.now() - slot.idleSince < this.#options.checkAfterIdleMs
    )
  }

  #takeIdle(onlyTrusted: boolean): Slot<C> | undefined {
    const index = onlyTrusted ? this.#idle.findIndex(slot => this.#isTrusted(slot)) : 0
    const slot = index === -1 ? undefined : this.#idle[index]
    if (slot === undefined) return undefined
    this.#idle.splice(index, 1)
    this.#busy.set(slot.connection, slot)
    return slot
  }

  async #check(
    slot: Slot<C>,
    remainingMs: number,
    origin: DbConnectionRequester | undefined
  ): Promise<'sound' | 'lost' | 'silent'> {
    if (slot.connection.isClosed()) {
      this.discard(slot.connection, 'gone', origin)
      return 'lost'
    }
    const failureCount = this.#failureCount
    const startedAt = this.#clock.now()
    try {
      await slot.connection.check(Math.min(this.#options.checkTimeoutMs, remainingMs))
      slot.verifiedAtFailureCount = failureCount
      slot.idleSince = this.#clock.now()
      this.#lastResponseAt = slot.idleSince
      this.#options.events.connectionChecked('ok')
      return 'sound'
    } catch (error) {
      this.#options.events.connectionChecked('failed')
      this.discard(slot.connection, 'check', origin)
      // A timeout shortened by the caller's deadline does not show that the node is unresponsive.
      if (!(error instanceof StatementTimeout) || remainingMs < this.#options.checkTimeoutMs) return 'lost'
      this.#dropIdle(other => other.connection.node === slot.connection.node && other.idleSince < startedAt, 'check')
      return 'silent'
    }
  }

  #wait(deadline: number): Promise<Slot<C>> {
    if (!this.#hasCapacity() && this.#waiters.length - this.#opener.opening >= this.#options.queueLimit) {
      throw new NoConnection('queue', `${this.#waiters.length} are waiting for a connection already`)
    }
    return new Promise((resolve, reject) => {
      const waiter: Waiter<C> = {
        deadline,
        resolve,
        reject,
        // Rounded up, because Node keeps a timer list for each distinct duration.
        timer: this.#clock.after(
          WAIT_GRANULARITY_MS * Math.ceil(Math.max(1, deadline - this.#clock.now()) / WAIT_GRANULARITY_MS),
          () => {
            this.#waiters.splice(this.#waiters.indexOf(waiter), 1)
            reject(this.#timeoutError())
          }
        )
      }
      this.#waiters.splice(this.#waiters.findLastIndex(other => other.deadline <= deadline) + 1, 0, waiter)
      this.#opener.openAsNeeded()
    })
  }

  /** Creates the error for a missed deadline, with the last connection error, if any, as its cause. */
  #timeoutError(): NoConnection {
    return new NoConnection('queue', 'no free connection in time', { cause: this.#lastConnectError })
  }

  /** Counts open connections and those still connecting. */
  #total(): number {
    return this.#busy.size + this.#idle.length + this.#opener.opening
  }

  #hasCapacity(): boolean {
    return this.#total() < this.#capacity()
  }

  #capacity(): number {
    const { maxSize, minSize, countAbandoned } = this.#options
    return Math.max(minSize, maxSize - (countAbandoned?.() ?? 0))
  }

  /** Fails the first waiting caller, unless enough attempts are still in progress for all callers. */
  #onConnectFailed(error: unknown, pendingCount: number): void {
    this.#failureCount++
    this.#lastConnectError = error
    if (this.#waiters.length <= pendingCount) return
    const failure = error instanceof NoConnection ? error : undefined
    this.#nextWaiter()?.reject(
      failure ?? new NoConnection('connect', 'cannot connect to the database', { cause: error })
    )
  }

  /** Adds a new connection to the pool, and gives it to the first waiting caller if there is one. */
  #onOpened(connection: C): void {
    const { events, maxAgeMs } = this.#options
    events.connectionOpened(connection.node)
    this.#lastResponseAt = this.#clock.now()
    this.#lastConnectError = undefined
    // The pool may have filled up while a late attempt was connecting.
    if (this.#closed || this.#busy.size + this.#idle.length >= this.#capacity()) {
      connection.destroy()
      events.connectionDiscarded('surplus', connection.node, undefined)
      return
    }
    const now = this.#clock.now()
    const expiresAt = now + maxAgeMs * (0.75 + Math.random() / 2)
    const slot: Slot<C> = {
      connection,
      expiresAt,
      idleSince: now,
      verifiedAtFailureCount: this.#failureCount,
      isNodeUnresponsive: false
    }
    connection.onClose(() => this.#dropIdle(idle => idle === slot, 'lost while idle'))
    this.#busy.set(connection, slot)
    this.#handOver(slot)
    this.#monitor.start()
  }

  /** Gives the connection to the first waiting caller, or puts it at the end of the idle queue. */
  #handOver(slot: Slot<C>): void {
    const waiter = this.#nextWaiter()
    if (waiter) {
      waiter.resolve(slot) // stays counted as busy, so that no replacement is opened
    } else {
      this.#busy.delete(slot.connection)
      this.#idle.push(slot)
    }
  }

  #dropIdle(matches: (slot: Slot<C>) => boolean, reason: string): void {
    for (const slot of this.#idle.filter(matches)) {
      this.#idle.splice(this.#idle.indexOf(slot), 1)
      this.#failureCount++
      slot.connection.destroy()
      this.#options.events.connectionDiscarded(reason, slot.connection.node, undefined)
    }
    this.#opener.openAsNeeded()
  }

  /** Removes an idle connection from the pool permanently, for the node monitor. */
  #takeForMonitor(matchesNode: (node: string) => boolean): C | undefined {
    const index = this.#idle.findIndex(({ connection }) => matchesNode(connection.node) && !connection.isClosed())
    if (index === -1) return undefined
    const [slot] = this.#idle.splice(index, 1)
    this.#opener.openAsNeeded()
    return slot?.connection
  }

  /** Returns the clock time of the last successful response on any pooled connection to this node. */
  #getLastResponseAt(node: string): number {
    let latest = Number.NEGATIVE_INFINITY
    for (const slot of [...this.#idle, ...this.#busy.values()]) {
      if (slot.connection.node === node) latest = Math.max(latest, slot.idleSince)
    }
    return latest
  }

  /** Destroys all connections to an unresponsive node, so that their callers fail now and not at their deadlines. */
  #dropNode(node: string): void {
    this.#options.events.nodeUnresponsive(node)
    this.#dropIdle(slot => slot.connection.node === node, 'silent')
    for (const slot of this.#busy.values()) {
      if (slot.connection.node !== node) continue
      slot.isNodeUnresponsive = true
      slot.connection.destroy() // its statement fails, and the caller then discards it
    }
  }

  #nextWaiter(): Waiter<C> | undefined {
    const waiter = this.#waiters.shift()
    waiter?.timer.cancel()
    return waiter
  }

  #notifyIfDrained(): void {
    if (this.#busy.size === 0) this.#onDrained?.()
  }
}
