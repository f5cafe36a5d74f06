// Stalls the transactions of fake-indexeddb, which has no public way to do so or to abort one with an error.

export type FakeTransaction = IDBTransaction & {
  _state: 'active' | 'committing' | 'finished'
  _started: boolean
  _requests: unknown[]
  /** Runs the next request, or completes the transaction if there is none. */
  _start(): void
  _execRequestAsync(options: object): IDBRequest
  _abort(errorName: string): void
  db: { _rawDatabase: { processTransactions(): void } }
}

/** The page or worker that uses the storage. */
export interface StorageClient {
  readonly isFrozen: boolean
  /** Called before each operation. Returns false once the client is dead. */
  checkpoint(): boolean
  /** Runs a callback now or, if the client is frozen, when it resumes. */
  whenRunning(callback: () => void): void
}

export function abortTransactionSoon(transaction: FakeTransaction, errorName: string): void {
  queueMicrotask(() => transaction._state !== 'finished' && transaction._abort(errorName))
}

/**
 * Decides when a device's transactions advance. As in a browser, a transaction needs its page to run unless the page
 * has committed it, and a stalled transaction blocks all later ones.
 */
export class TransactionScheduler {
  /** The number of steps after which all transactions hang. */
  private stepsUntilHang = Number.POSITIVE_INFINITY
  private readonly clients = new Map<FakeTransaction, StorageClient>()
  private readonly stalled = new Set<FakeTransaction>()

  get isStalled(): boolean {
    return [...this.stalled].some(({ _state }) => _state !== 'finished')
  }

  hangAfter(steps: number): void {
    this.stepsUntilHang = steps
    this.continueStalled()
  }

  continueStalled(): void {
    for (const transaction of this.stalled) setImmediate(() => transaction._start())
    this.stalled.clear()
  }

  /** Returns the transactions that cannot end unless their client runs. */
  findUncommitted(client: StorageClient): FakeTransaction[] {
    return [...this.clients.keys()].filter(
      transaction => this.clients.get(transaction) === client && transaction._state === 'active'
    )
  }

  abortUncommitted(client: StorageClient): void {
    for (const transaction of this.findUncommitted(client)) transaction._abort('AbortError')
  }

  add(transaction: FakeTransaction, client: StorageClient): void {
    this.clients.set(transaction, client)
    const { processTransactions } = transaction.db._rawDatabase
    for (const type of ['complete', 'abort']) {
      transaction.addEventListener(type, () => {
        this.clients.delete(transaction)
        processTransactions()
      })
    }
    const start = transaction._start.bind(transaction)
    transaction._start = () => (this.mayAdvance(transaction, client) ? start() : this.stall(transaction))
    const createRequest = transaction._execRequestAsync.bind(transaction)
    transaction._execRequestAsync = options => deferEvents(createRequest(options), client)
    deferEvents(transaction, client)
  }

  private mayAdvance(transaction: FakeTransaction, client: StorageClient): boolean {
    if (transaction._state === 'finished') return true
    if (client.isFrozen && transaction._state === 'active') return false
    if (this.stepsUntilHang-- > 0) return true
    // A transaction that hangs after its last request can no longer be aborted.
    if (transaction._requests.length === 0) transaction._state = 'committing'
    return false
  }

  private stall(transaction: FakeTransaction): void {
    transaction._started = true
    this.stalled.add(transaction)
  }
}

/** Calls the listeners that are added from now on only while the client runs. */
export function deferEvents<Target extends EventTarget>(target: Target, client: StorageClient): Target {
  const add = target.addEventListener.bind(target)
  target.addEventListener = (type: string, listener: EventListener) =>
    // The listener of an upgrade must run inside its transaction.
    add(type, type === 'upgradeneeded' ? listener : event => client.whenRunning(() => listener(event)))
  return target
}
