import type { Clock, Timer } from './clock.ts'
import { StatementTimeout } from './errors.ts'
import type { PoolConnection } from './types.ts'

interface NodeMonitorOptions<C extends PoolConnection> {
  clock: Clock
  intervalMs: number
  timeoutMs: number
  /** Takes an idle connection to a wanted node out of the pool, for the watch to keep. */
  takeIdleConnection(matchesNode: (node: string) => boolean): C | undefined
  /** The clock's time at which the node last answered on another connection. */
  getLastResponseAt(node: string): number
  /** The node gave a sign of life. */
  onHeartbeat(): void
  /** The watch's own connection to the node broke. */
  onConnectionLost(node: string): void
  /** The node no longer answers, on any connection. */
  onUnresponsive(node: string): void
}

/**
 * Keeps one connection to each node aside and asks on it, over and over, for a sign of life. Only so can a node that is dead be
 * told from one that takes its time: behind a balancer a new connection leads anywhere, and on a busy connection nothing can
 * be asked. A node is silent when the question got no answer and no other connection to it has had one lately either.
 */
export class NodeMonitor<C extends PoolConnection> {
  readonly #options: NodeMonitorOptions<C>
  readonly #connections = new Map<string, C>()
  readonly #pendingPings = new Set<string>()
  #timer: Timer | undefined

  constructor(options: NodeMonitorOptions<C>) {
    this.#options = options
  }

  /** How many nodes it watches. */
  get size(): number {
    return this.#connections.size
  }

  start(): void {
    this.#timer ??= this.#schedule()
  }

  #schedule(): Timer {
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
