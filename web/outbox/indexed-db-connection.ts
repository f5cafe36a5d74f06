import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb'
import { DeadlineError, withDeadline } from '../shared/deadline.ts'
import { waitUntilPageRuns } from '../shared/page-lifecycle.ts'
import type { OutboxEntry } from './entry.ts'

interface Schema extends DBSchema {
  entries: { key: number; value: OutboxEntry }
}
type Work<Mode extends IDBTransactionMode, Result> = (
  transaction: IDBPTransaction<Schema, ['entries'], Mode>
) => Promise<Result>

interface ConnectionListeners {
  /** The database did not exist, so it holds no entries. */
  onCreate(): void
  /** The database responds again, after an operation missed its deadline. */
  onRecovery(): void
}

/** How long to wait for IndexedDB to open. Safari 14 may neither open the database nor fail. */
const OPEN_TIMEOUT_MS = 5_000
/** How long to wait for a transaction. It may be queued behind that of a frozen page. */
const TRANSACTION_TIMEOUT_MS = 2_000
const MAX_FAILURES = 2

/**
 * A lazy connection to the outbox's IndexedDB database. It is closed when the page is left, and after any failure, as
 * Safari breaks the connections of background pages.
 */
export class OutboxIndexedDbConnection {
  /** The browser offers no IndexedDB at all, so nothing can be stored in it. */
  isDisabled = false
  /** An operation missed its deadline. Later ones fail at once, until a probe gets a response. */
  private isUnresponsive = false
  private isProbing = false
  private connection?: Promise<IDBPDatabase<Schema>>
  private readonly listeners: ConnectionListeners
  /** Ends the wait for each transaction in progress. */
  private readonly rejectors = new Set<(error: DeadlineError) => void>()

  constructor(listeners: ConnectionListeners) {
    this.listeners = listeners
  }

  /**
   * Returns the result of `work` once its transaction has committed, or undefined if that failed twice or missed its
   * deadline. In the latter case a transaction that was already committing may still complete. If the page is left, the
   * transaction is aborted, and `work` runs again when the page is restored.
   */
  async transact<Mode extends IDBTransactionMode, Result>(
    mode: Mode,
    work: Work<Mode, Result>
  ): Promise<Result | undefined> {
    let failures = 0
    while (failures < MAX_FAILURES && !this.isUnresponsive) {
      const leaving = await waitUntilPageRuns()
      try {
        return await new Promise<Result>((resolve, reject) => {
          this.rejectors.add(reject)
          void this.runTransaction(mode, work, leaving)
            .then(resolve, reject)
            .then(() => this.rejectors.delete(reject))
        })
      } catch (error) {
        if (error instanceof DeadlineError) this.markUnresponsive(error)
        else if (!leaving.aborted) failures += 1
      }
    }
    if (this.isUnresponsive && !this.isProbing) void this.probe()
    return undefined
  }

  /** Also fails the other transactions, which are queued behind the same one, so that the page can warn at once. */
  private markUnresponsive(error: DeadlineError): void {
    this.isUnresponsive = true
    for (const reject of this.rejectors) reject(error)
  }

  private async probe(): Promise<void> {
    this.isProbing = true
    const leaving = await waitUntilPageRuns()
    const result = await this.runTransaction('readwrite', ({ store }) => store.count(), leaving).catch(error => error)
    this.isProbing = false
    this.isUnresponsive = result instanceof DeadlineError
    if (!this.isUnresponsive) this.listeners.onRecovery()
  }

  private async runTransaction<Mode extends IDBTransactionMode, Result>(
    mode: Mode,
    work: Work<Mode, Result>,
    leaving: AbortSignal
  ): Promise<Result> {
    if (!this.connection) {
      this.connection = this.open()
      leaving.addEventListener('abort', this.close)
    }
    const { connection } = this
    let transaction: IDBPTransaction<Schema, ['entries'], Mode> | undefined
    const abort = () => {
      try {
        transaction?.abort()
      } catch {
        // It is committing, or has ended.
      }
    }
    leaving.addEventListener('abort', abort)
    try {
      transaction = (await withDeadline(connection, OPEN_TIMEOUT_MS)).transaction('entries', mode)
      const [result] = await withDeadline(Promise.all([work(transaction), transaction.done]), TRANSACTION_TIMEOUT_MS)
      return result
    } catch (error) {
      abort()
      if (this.connection === connection) this.close()
      throw error
    } finally {
      leaving.removeEventListener('abort', abort)
    }
  }

  private readonly close = (): void => {
    this.connection?.then(database => database.close()).catch(() => {})
    this.connection = undefined
  }

  private async open(): Promise<IDBPDatabase<Schema>> {
    this.isDisabled = false
    try {
      // The version stays 1: a higher one would lock out the open tabs of earlier releases.
      return await openDB<Schema>('carrinho', 1, {
        upgrade: database => {
          database.createObjectStore('entries', { keyPath: 'id', autoIncrement: true })
          this.listeners.onCreate()
        }
      })
    } catch (error) {
      // The API is missing, cookies are blocked, or this is a private window of Firefox before 115.
      this.isDisabled = ['ReferenceError', 'TypeError', 'SecurityError', 'InvalidStateError'].includes(
        (error as Error).name
      )
      throw error
    }
  }
}
