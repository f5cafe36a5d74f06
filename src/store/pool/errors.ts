/**
 * No database connection was available: it was refused, timed out, or none became free in time. The statement was not
 * sent.
 */
export class NoConnection extends Error {
  readonly reason: 'connect' | 'queue' | 'closed'

  constructor(reason: 'connect' | 'queue' | 'closed', message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'NoConnection'
    this.reason = reason
  }
}

/** The database node did not respond to a statement in time, and its connection was destroyed. */
export class StatementTimeout extends Error {
  constructor(ms: number) {
    super(`no response within ${Math.round(ms)} ms`)
    this.name = 'StatementTimeout'
  }
}

/** The connection broke while a statement was in flight, so the statement may have been executed. */
export class ConnectionLost extends Error {
  constructor(cause: unknown) {
    super(cause instanceof Error ? cause.message : 'connection lost', { cause })
    this.name = 'ConnectionLost'
  }
}
