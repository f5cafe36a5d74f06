import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb'
import { sleep } from '../shared/request.ts'
import type { OutboxEntry } from './entry.ts'

interface Schema extends DBSchema {
  entries: { key: number; value: OutboxEntry }
}
type Connection = IDBPDatabase<Schema> | 'disabled' | 'unresponsive'

/** How long to wait for IndexedDB to open. Safari 14 may neither open the database nor fail. */
const OPEN_TIMEOUT_MS = 10_000

/**
 * A lazy connection to the outbox's IndexedDB database. It reconnects, as Safari closes the connections of background
 * pages.
 */
export class OutboxIndexedDbConnection {
  /** The browser offers no IndexedDB at all, so nothing can be stored in it. */
  isDisabled = false
  private connection?: Promise<Connection>

  /**
   * Returns the result of `work` once its transaction has committed, or undefined if that failed twice or IndexedDB is
   * disabled or unresponsive.
   */
  async transact<Mode extends IDBTransactionMode, Result>(
    mode: Mode,
    work: (transaction: IDBPTransaction<Schema, ['entries'], Mode>) => Promise<Result>
  ): Promise<Result | undefined> {
    for (let attempt = 0; attempt < 2; attempt++) {
      this.connection ??= this.open()
      const connecting = this.connection
      const connection = await connecting.catch(() => undefined)
      this.isDisabled = connection === 'disabled'
      if (typeof connection === 'string') return undefined
      try {
        if (connection) {
          const transaction = connection.transaction('entries', mode)
          return (await Promise.all([work(transaction), transaction.done]))[0]
        }
      } catch {
        connection?.close()
      }
      if (this.connection === connecting) this.connection = undefined
    }
    return undefined
  }

  private async open(): Promise<Connection> {
    let opening: Promise<Connection>
    try {
      // The version stays 1: a higher one would lock out the open tabs of earlier releases.
      opening = openDB<Schema>('carrinho', 1, {
        upgrade: database => void database.createObjectStore('entries', { keyPath: 'id', autoIncrement: true })
      })
    } catch {
      return 'disabled'
    }
    const opened = opening.then(
      connection => {
        this.connection = opening
        return connection
      },
      (error: DOMException) => {
        // Blocked cookies, or a private window of Firefox before 115.
        if (error.name === 'SecurityError' || error.name === 'InvalidStateError') return 'disabled' as const
        throw error
      }
    )
    const result = await Promise.race([opened, sleep(OPEN_TIMEOUT_MS).then(() => 'unresponsive' as const)])
    // Tries again in the background, so that operations fail at once meanwhile.
    if (result === 'unresponsive') {
      this.open().catch(() => {
        this.connection = undefined
      })
    }
    return result
  }
}
