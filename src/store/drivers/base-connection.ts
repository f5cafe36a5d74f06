import type { EventEmitter } from 'node:events'
import type { DbConnection, DbNodeInfo, DbNodeRole, QueryResult, StatementConnectionState } from '../connection.ts'

/**
 * How long a transaction may be idle before the database ends it. A web server that hangs between two statements
 * (SIGSTOP, a frozen virtual machine) would otherwise keep its locks, and block all other changes to that list, until
 * it resumes.
 */
export const IDLE_TRANSACTION_TIMEOUT_SECONDS = 2

/**
 * The query that checks a connection. Both the query and its response fill a packet: with a misconfigured MTU a short
 * one would succeed while real queries hang.
 */
export const DB_PING_SQL = `select '${'.'.repeat(2000)}'`

/** The base class of MariaDB and PostgreSQL connections. It notifies the pool once when the connection closes. */
export abstract class BaseDbServerConnection implements DbConnection {
  node: string
  protected role: DbNodeRole = 'primary'
  #closed = false
  #closeListener: (() => void) | undefined

  constructor(host: string, driver: EventEmitter) {
    this.node = host
    const markClosed = () => {
      if (this.#closed) return
      this.#closed = true
      this.#closeListener?.()
    }
    // Without a listener an 'error' between two statements would end the process.
    driver.on('error', markClosed)
    driver.on('end', markClosed)
  }

  abstract readonly hasCausalReads: boolean
  abstract run(
    text: string,
    params: unknown[],
    timeoutMs: number,
    options?: StatementConnectionState
  ): Promise<QueryResult>
  abstract check(timeoutMs: number): Promise<void>
  abstract fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
  /** Closes the socket at once: the driver's graceful close would wait for a frozen peer. */
  protected abstract destroySocket(): void

  async ping(timeoutMs: number): Promise<DbNodeRole> {
    await this.check(timeoutMs)
    return this.role
  }

  isClosed(): boolean {
    return this.#closed
  }

  destroy(): void {
    this.#closed = true
    this.destroySocket()
  }

  onClose(listener: () => void): void {
    this.#closeListener = listener
  }
}
