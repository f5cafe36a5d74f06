import type { EventEmitter } from 'node:events'
import type { DbConnection, DbNodeInfo, QueryResult, StatementOptions } from '../connection.ts'

/**
 * The database ends a transaction whose web server says nothing for so long: a server that stands still between two statements
 * (SIGSTOP, a frozen virtual machine) would otherwise hold its locks, and everybody else's changes of that list, until it goes on.
 */
export const IDLE_TRANSACTION_TIMEOUT_SECONDS = 2

/**
 * The query that checks a connection. It and its answer each fill a packet: behind a wrong MTU a short one would succeed while real
 * queries hang.
 */
export const PING_QUERY = `select '${'.'.repeat(2000)}'`

/** What the drivers' connections share: they tell the pool once when they close. */
export abstract class ServerConnection implements DbConnection {
  node: string
  role = 'primary'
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
  abstract run(text: string, params: unknown[], timeoutMs: number, options?: StatementOptions): Promise<QueryResult>
  abstract check(timeoutMs: number): Promise<void>
  abstract fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
  /** Destroys the socket: the driver's goodbye would wait for a frozen peer. */
  protected abstract destroySocket(): void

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
