import { type Clock, realClock, type Timer } from './clock.ts'
import { NoConnection, StatementTimeout } from './errors.ts'
import { NodeMonitor } from './node-monitor.ts'
import { ConnectionOpener } from './opener.ts'
import type { AcquireOrigin, PoolConnection, PoolEvents, PoolGauges } from './types.ts'

export interface ConnectionPoolOptions<C extends PoolConnection = PoolConnection> {
  connect(): Promise<C>
  events: PoolEvents
  /** Connections at most. */
  maxSize: number
  /** Connections that are kept once one could be had: two lead to two nodes, whatever the load, when a balancer is between. */
  minSize: number
  /** Callers that may wait at most; the next one is refused at once. */
  queueLimit: number
  /** A connection idle for longer is asked before it is handed out. */
  checkAfterIdleMs: number
  /** How long that question may take. */
  checkTimeoutMs: number
  /** After so long another connection is asked for beside one that is still to come: it may lead to another node. */
  lateAfterMs: number
  /** How often each node is asked for a sign of life, on a connection that is kept for this. */
  heartbeatIntervalMs: number
  /** A node that says nothing for so long, on any connection, is given up. Its connections are destroyed, busy or not. */
  unresponsiveAfterMs: number
  /**
   * A connection older than about this, give or take a quarter, is closed when it comes back: not all of them at one moment. A
   * balancer shares out new connections only, so it is also how long a node that returned waits for its share.
   */
  maxAgeMs: number
  /** For tests; the real one when left out. */
  clock?: Clock
}

interface Slot<C extends PoolConnection> {
  connection: C
  /** The clock's time from which on it is closed when it comes back. */
  expiresAt: number
  idleSince: number
  /** The pool's count of disturbances when this connection was last known good. */
  verifiedAtFailureCount: number
  /** The node was given up while this connection was in use. */
  isNodeUnresponsive: boolean
}

const WAIT_GRANULARITY_MS = 50
/** With less time than this a connection is not asked for a sign of life: the answer would say nothing about it. */
const MIN_CHECK_MS = 50

interface Waiter<C extends PoolConnection> {
  resolve(slot: Slot<C>): void
  reject(error: NoConnection): void
  timer: Timer
}

/**
 * A pool for a cluster that falls apart. What the drivers' own pools leave out: every wait has a deadline, the queue has
 * a limit, a connection that was idle for a while or that lived through another connection's loss is asked before it is used, connections
 * are used in turn (so that each node behind a balancer answers its share), a connection in doubt is destroyed, never handed
 * back, and whoever waits on a node that fell silent is told within a second.
 */
export class ConnectionPool<C extends PoolConnection = PoolConnection> {
  readonly #options: ConnectionPoolOptions<C>
  readonly #clock: Clock
  readonly #idle: Slot<C>[] = []
  readonly #waiters: Waiter<C>[] = []
  readonly #busy = new Map<C, Slot<C>>()
  readonly #monitor: NodeMonitor<C>
  readonly #opener: ConnectionOpener<C>
  #failureCount = 0
  /** The clock's time at which any node last did what it was asked. */
  #lastResponseAt = Number.NEGATIVE_INFINITY
  /** Why the last connection could not be had; none since one could. */
  #lastConnectError: unknown
  #closed = false
  #onDrained: (() => void) | undefined

  constructor(options: ConnectionPoolOptions<C>) {
    this.#options = options
    const clock = options.clock ?? realClock
    this.#clock = clock
    this.#monitor = new NodeMonitor({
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
    this.#opener = new ConnectionOpener({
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

  get gauges(): PoolGauges {
    return {
      open: this.#total(),
      idle: this.#idle.length,
      waiting: this.#waiters.length,
      watching: this.#monitor.size
    }
  }

  /** Milliseconds since any node was last heard of; infinite before the first. */
  msSinceLastResponse(): number {
    return this.#clock.now() - this.#lastResponseAt
  }

  /** A connection that is idle and trusted, without waiting, to `node` if there is one; else undefined. As `acquire` otherwise. */
  tryAcquire(node?: string): C | undefined {
    const index = node === undefined ? -1 : this.#idle.findLastIndex(({ connection }) => connection.node === node)
    const slot = this.#idle[Math.max(0, index)]
    if (slot === undefined || !this.#isTrusted(slot)) return undefined
    this.#idle.splice(Math.max(0, index), 1)
    this.#busy.set(slot.connection, slot)
    return slot.connection
  }

  /**
   * A connection that was good a moment ago. Give it back with `release` or `discard`.
   * @param deadline by the clock, which is `performance.now()`, after which the caller no longer wants it
   * @throws NoConnection when none could be had by then
   */
  async acquire(deadline: number, origin?: AcquireOrigin): Promise<C> {
    let hadCheckTimeout = false
    for (;;) {
      if (this.#closed) throw new NoConnection('closed', 'the pool is closed')
      if (this.#clock.now() >= deadline) throw this.#timeoutError()
      const slot = this.#takeIdle(hadCheckTimeout) ?? (await this.#wait(deadline))
      if (this.#isTrusted(slot)) return slot.connection
      const remainingMs = deadline - this.#clock.now()
      if (remainingMs < MIN_CHECK_MS) {
        // Too late to learn anything about the connection: the caller has no time left, the next one may.
        this.#handOver(slot)
        throw this.#timeoutError()
      }
      const result = await this.#check(slot, remainingMs, origin)
      if (result === 'sound') return slot.connection
      // One such wait is enough: the next connection may be as dead, a new one is not.
      if (result === 'silent') hadCheckTimeout = true
    }
  }

  /** The connection did what it was asked: it goes to the back of the line. */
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

  /** The connection is in doubt, or old: it is destroyed. When in doubt, so is the trust in its idle siblings. */
  discard(connection: C, reason: string, origin?: AcquireOrigin): void {
    const slot = this.#busy.get(connection)
    if (!slot) return
    this.#busy.delete(connection)
    connection.destroy()
    if (reason !== 'age') this.#failureCount++
    this.#options.events.connectionDiscarded(slot.isNodeUnresponsive ? 'silent' : reason, connection.node, origin)
    this.#opener.openAsNeeded()
    this.#notifyIfDrained()
  }

  /** Refuses new callers, waits for the busy connections at most `waitMs`, closes everything. */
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
    origin: AcquireOrigin | undefined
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
      // A caller in a hurry did not wait long enough to call the node silent.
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
      this.#waiters.push(waiter)
      this.#opener.openAsNeeded()
    })
  }

  /** Tells why none could be opened, where that is known. */
  #timeoutError(): NoConnection {
    return new NoConnection('queue', 'no free connection in time', { cause: this.#lastConnectError })
  }

  /** Open, and on their way. */
  #total(): number {
    return this.#busy.size + this.#idle.length + this.#opener.opening
  }

  #hasCapacity(): boolean {
    return this.#total() < this.#options.maxSize
  }

  /** Fails the longest-waiting caller, unless enough connections are still on their way for all. */
  #onConnectFailed(error: unknown, pendingCount: number): void {
    this.#failureCount++
    this.#lastConnectError = error
    if (this.#waiters.length <= pendingCount) return
    const failure = error instanceof NoConnection ? error : undefined
    this.#nextWaiter()?.reject(
      failure ?? new NoConnection('connect', 'cannot connect to the database', { cause: error })
    )
  }

  /** Whoever waited longest gets it, or a connection that came free meanwhile. */
  #onOpened(connection: C): void {
    const { events, maxAgeMs } = this.#options
    events.connectionOpened(connection.node)
    this.#lastResponseAt = this.#clock.now()
    this.#lastConnectError = undefined
    // One that was late may find its place taken.
    if (this.#closed || this.#busy.size + this.#idle.length >= this.#options.maxSize) {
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

  /** Gives the connection to the longest-waiting caller, or puts it at the end of the idle ones. */
  #handOver(slot: Slot<C>): void {
    const waiter = this.#nextWaiter()
    if (waiter) {
      waiter.resolve(slot) // stays counted as busy, so that nobody opens one in its place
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

  /** Takes an idle connection out of the pool for good. */
  #takeForMonitor(matchesNode: (node: string) => boolean): C | undefined {
    const index = this.#idle.findIndex(({ connection }) => matchesNode(connection.node) && !connection.isClosed())
    if (index === -1) return undefined
    const [slot] = this.#idle.splice(index, 1)
    this.#opener.openAsNeeded()
    return slot?.connection
  }

  /** When a connection to this node last did what it was asked. */
  #getLastResponseAt(node: string): number {
    let latest = Number.NEGATIVE_INFINITY
    for (const slot of [...this.#idle, ...this.#busy.values()]) {
      if (slot.connection.node === node) latest = Math.max(latest, slot.idleSince)
    }
    return latest
  }

  /** Destroys all connections to a silent node, so that their callers fail now and not at their deadlines. */
  #dropNode(node: string): void {
    this.#options.events.nodeUnresponsive(node)
    this.#dropIdle(slot => slot.connection.node === node, 'silent')
    for (const slot of this.#busy.values()) {
      if (slot.connection.node !== node) continue
      slot.isNodeUnresponsive = true
      slot.connection.destroy() // its statement fails, and who sent it discards it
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
