import type { Clock, TimerHandle } from './clock.ts'
import { StatementTimeout } from './errors.ts'
import type { PoolConnection } from './types.ts'

interface NodeMonitorOptions<C extends PoolConnection> {
  clock: Clock
  intervalMs: number
  timeoutMs: number
  /** Removes an idle connection to a matching node from the pool, for the monitor to keep. */
  takeIdleConnection(matchesNode: (node: string) => boolean): C | undefined
  /** Returns the clock time at which the node last responded on another connection. */
  getLastResponseAt(node: string): number
  /** Called when a node has responded to a ping. */
  onHeartbeat(): void
  /** Called when the monitor's own connection to the node has broken. */
  onConnectionLost(node: string): void
  /** Called when the node no longer responds on any connection. */
  onUnresponsive(node: string): void
}

/**
 * Pings each database node regularly on a dedicated connection. Only this distinguishes a dead node from a slow one:
 * behind a load balancer a new connection may reach any node, and a busy connection cannot be pinged. A node is
 * unresponsive when a ping times out and no other connection to it has had a recent response.
 */
export class DbNodePingMonitor<C extends PoolConnection> {
  readonly #options: NodeMonitorOptions<C>
  readonly #connections = new Map<string, C>()
  readonly #pendingPings = new Set<string>()
  #timer: TimerHandle | undefined

  constructor(options: NodeMonitorOptions<C>) {
    this.#options = options
  }

  /** The number of monitored nodes. */
  get size(): number {
    return this.#connections.size
  }

  start(): void {
    this.#timer ??= this.#schedule()
  }

  #schedule(): TimerHandle {
    const { clock, intervalMs } = this.#options
    return clock
      .after(intervalMs, () => {
        this.#timer = this.#schedule()
        this.#pingAll()
      })
      .unref()
  }

  stop(): void {
    this.#timer?.cancel()
    for (const connection of this.#connections.values()) connection.destroy()
    this.#connections.clear()
  }

  #pingAll(): void {
    const isUnmonitored = (node: string) => !this.#connections.has(node)
    for (
      let connection = this.#options.takeIdleConnection(isUnmonitored);
      connection;
      connection = this.#options.takeIdleConnection(isUnmonitored)
    ) {
      this.#connections.set(connection.node, connection)
    }
    for (const [node, connection] of this.#connections)
      if (!this.#pendingPings.has(node)) void this.#ping(node, connection)
  }

  async #ping(node: string, connection: C): Promise<void> {
    const { clock, timeoutMs, getLastResponseAt, onHeartbeat, onConnectionLost, onUnresponsive } = this.#options
    this.#pendingPings.add(node)
    try {
      await connection.check(timeoutMs)
      onHeartbeat()
    } catch (error) {
      if (this.#connections.get(node) !== connection) return // stopped meanwhile
      this.#connections.delete(node)
      connection.destroy()
      onConnectionLost(node)
      if (error instanceof StatementTimeout && clock.now() - getLastResponseAt(node) > timeoutMs / 2)
        onUnresponsive(node)
    } finally {
      this.#pendingPings.delete(node)
    }
  }
}
