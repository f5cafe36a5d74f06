/** One connection to a database node, as the pool sees it. */
export interface PoolConnection {
  /** The node at the other end, as it names itself. */
  readonly node: string
  /** Asks for a sign of life. @throws StatementTimeout after `timeoutMs`, else the driver's error; it is then destroyed */
  check(timeoutMs: number): Promise<void>
  /** Closed, broken or destroyed. */
  isClosed(): boolean
  /** Ends it at once, whatever it is doing; an open transaction is rolled back by the server. */
  destroy(): void
  /** Called once when the connection breaks while idle. */
  onClose(listener: () => void): void
}

/** The request or job that wants a connection. The pool only passes it on to its events. */
export interface AcquireOrigin {
  readonly requestId: string | undefined
  readonly job: string | undefined
}

export interface PoolEvents {
  connectionOpened(node: string): void
  /** `asker` is undefined for what the pool found out by itself. */
  connectionDiscarded(reason: string, node: string, origin: AcquireOrigin | undefined): void
  /** A connection was asked for a sign of life before it was handed out. */
  connectionChecked(result: 'ok' | 'failed'): void
  /** A node stopped answering; every connection to it was given up. */
  nodeUnresponsive(node: string): void
}

export interface PoolGauges {
  open: number
  idle: number
  waiting: number
  /** Connections beside the pool's, one a node, on which only signs of life are asked for. */
  watching: number
}
