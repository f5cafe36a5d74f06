/** A connection to a database node, reduced to what the pool needs. */
export interface PoolConnection {
  /** The name that the connected node reports for itself. */
  readonly node: string
  /**
   * Pings the node.
   * @throws StatementTimeout after `timeoutMs`, or the driver's error; the connection is then destroyed
   */
  check(timeoutMs: number): Promise<void>
  /** Whether the connection is closed, broken or destroyed. */
  isClosed(): boolean
  /** Closes the connection at once, even during a statement. The server rolls back any open transaction. */
  destroy(): void
  /** Registers a listener that is called once if the connection breaks while idle. */
  onClose(listener: () => void): void
}

/** The request or job that is acquiring a connection. The pool only passes it on to its events. */
export interface DbConnectionRequester {
  readonly requestId: string | undefined
  readonly job: string | undefined
}

export interface DbPoolEventListener {
  connectionOpened(node: string): void
  /** `origin` is undefined if the pool discarded the connection on its own. */
  connectionDiscarded(reason: string, node: string, origin: DbConnectionRequester | undefined): void
  /** A connection was pinged before it was handed out. */
  connectionChecked(result: 'ok' | 'failed'): void
  /** A node stopped responding, and all connections to it were destroyed. */
  nodeUnresponsive(node: string): void
}

export interface DbPoolGauges {
  open: number
  idle: number
  waiting: number
  /** The number of dedicated heartbeat connections, one per node. They are not included in `open`. */
  watching: number
}
