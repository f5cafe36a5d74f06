import { isPageVisible } from '../shared/page-lifecycle.ts'
import { isCompletedOutboxEntry, isPendingOutboxEntry, type OutboxEntry } from './entry.ts'
import { OutboxIndexedDbConnection } from './indexed-db-connection.ts'
import {
  addToKeyIndex,
  applyEndsFromKeyIndex,
  differsFromKeyIndex,
  pruneKeyIndex,
  readKeyIndex,
  recordEndsInKeyIndex,
  writeKeyIndex
} from './key-index.ts'

type Entries = readonly OutboxEntry[]
type Change = (entries: Entries) => Entries
/** Entries by idempotency key. Null stands for a deletion. */
type Writes = Map<string, OutboxEntry | null>

/** The operations that were requested while the store was busy. */
interface Batch {
  /** Each waits for the write of a new entry, which has already started. */
  additions: (() => Promise<void>)[]
  changes: Change[]
  done: Promise<void>
}

/** The prefix of the account id in a stored receipt. */
const RECEIPT_PREFIX = 'receipt:'

/** Tells other tabs that the records have changed. Tabs of release 1.4 expect this text. */
const CHANGE_MESSAGE = 'indexed'

const toRecord = (entry: OutboxEntry): OutboxEntry =>
  isCompletedOutboxEntry(entry) ? { ...entry, account: RECEIPT_PREFIX + entry.account, refusal: '' } : entry

function fromRecord(record: OutboxEntry): OutboxEntry {
  if (!record.account.startsWith(RECEIPT_PREFIX)) return record
  const { refusal: _, ...entry } = record
  return { ...entry, account: record.account.slice(RECEIPT_PREFIX.length) }
}

/** Ranks an entry's state, which only advances: from pending to rejected, and from either to accepted. */
const getProgress = (entry: OutboxEntry): number =>
  entry.outcome?.isAccepted ? 2 : Number(!isPendingOutboxEntry(entry))

/** Applies writes that were not stored to the records, unless another tab has moved an entry further or removed it. */
function merge(stored: Entries, writes: Writes): Entries {
  const merged = new Map<string, OutboxEntry>()
  for (const entry of stored) if (!merged.has(entry.key)) merged.set(entry.key, entry)
  for (const [key, write] of writes) {
    const entry = merged.get(key)
    if (!write) merged.delete(key)
    else if (!entry) {
      if (write.id === undefined) merged.set(key, write)
    } else if (getProgress(write) >= getProgress(entry)) merged.set(key, { ...write, id: entry.id })
  }
  return Array.from(merged.values())
}

/** Returns the records to write and those to delete, in order to turn `stored` into `wanted`. */
function diffEntries(stored: Entries, wanted: Entries): { changed: Entries; deleted: Entries } {
  const [unchanged, ids] = [new Set(stored), new Set(wanted.map(({ id }) => id))]
  return { changed: wanted.filter(entry => !unchanged.has(entry)), deleted: stored.filter(({ id }) => !ids.has(id)) }
}

/**
 * Stores the outbox entries of all accounts on this device in IndexedDB, which tabs and the service worker share. A
 * failed read keeps the entries that were read before. A failed write stays in memory, and is retried with every later
 * operation.
 */
export class OutboxStore {
  hasReadFailed = false
  private readonly isSharedComputer: boolean
  private readonly listeners: (() => void)[] = []
  private readonly database = new OutboxIndexedDbConnection({
    onCreate: () => writeKeyIndex({}),
    onRecovery: () => void this.read()
  })
  private readonly channel =
    typeof BroadcastChannel === 'undefined' ? undefined : new BroadcastChannel('carrinho-outbox')
  private stored: Entries = []
  private unstored: Writes = new Map()
  /** New entries whose write is in progress. */
  private readonly adding: Writes = new Map()
  private queue: Promise<unknown> = Promise.resolve()
  private nextBatch?: Batch

  /**
   * @param isSharedComputer keeps new entries and all receipts in memory. Entries that an earlier session stored are
   * still read, and stay stored until they are sent or discarded.
   */
  constructor(isSharedComputer = false) {
    this.isSharedComputer = isSharedComputer
    this.channel?.addEventListener('message', () => {
      // A hidden page may be suspended in the middle of a transaction, so it reads only when it has something to send.
      if (isPageVisible()) void this.read()
      else this.notify()
    })
  }

  /** Calls `listener` after each batch of operations, and when another tab has changed the records. */
  subscribe(listener: () => void): void {
    this.listeners.push(listener)
  }

  /** Whether another tab has changed the account's pending entries since the last read. Undefined if that is unknown. */
  isOutdated(account: string): boolean | undefined {
    return differsFromKeyIndex(this.entries, account)
  }

  /** All entries, oldest first. */
  get entries(): Entries {
    const known = merge(this.stored, this.unstored)
    return [
      ...known,
      ...[...this.adding].flatMap(([key, entry]) =>
        known.some(candidate => candidate.key === key) ? [] : (entry ?? [])
      )
    ]
  }

  /** The entries that exist only in this page's memory. */
  get volatile(): Entries {
    return Array.from(this.unstored.values()).flatMap(entry => (entry && entry.id === undefined ? entry : []))
  }

  isAdding(key: string): boolean {
    return this.adding.has(key)
  }

  get needsRetry(): boolean {
    return !this.database.isDisabled && (this.hasReadFailed || (this.unstored.size > 0 && !this.isSharedComputer))
  }

  /** Starts the write at once, as the page may be closing, unless that would overtake an entry that is not stored. */
  add(entry: OutboxEntry): Promise<void> {
    this.adding.set(entry.key, entry)
    const writing =
      !this.isSharedComputer &&
      this.volatile.length === 0 &&
      this.database.transact('readwrite', async transaction => {
        addToKeyIndex(readKeyIndex(), [entry])
        const id = transaction.store.add(entry)
        // A committed write completes even if the page is frozen. Safari has `commit` from 15 on.
        if ('commit' in transaction) transaction.commit()
        return id
      })
    const { additions, done } = this.joinNextBatch()
    additions.push(async () => {
      const id = await writing
      this.adding.delete(entry.key)
      // After an earlier write has missed its deadline, this entry must stay behind that one.
      if (typeof id !== 'number' || this.volatile.length > 0) return void this.unstored.set(entry.key, entry)
      if (!this.stored.some(({ key }) => key === entry.key)) this.stored = [...this.stored, { ...entry, id }]
      this.channel?.postMessage(CHANGE_MESSAGE)
    })
    return done
  }

  /** Stops following other tabs, and so stops retrying writes. */
  close(): void {
    this.channel?.close()
  }

  read(): Promise<void> {
    return this.update(entries => entries)
  }

  /** Replaces the entries in one transaction. `change` must return unchanged entries as they are, and may run twice. */
  update(change: Change): Promise<void> {
    const { changes, done } = this.joinNextBatch()
    changes.push(change)
    return done
  }

  private async updateInDatabase(change: Change): Promise<void> {
    const written = await this.database.transact('readwrite', async ({ store }) => {
      const earlierIndex = readKeyIndex()
      const stored = (await store.getAll()).map(fromRecord)
      const all = change(applyEndsFromKeyIndex(merge(stored, this.unstored)))
      const wanted = all.filter(entry => this.mayStore(entry))
      addToKeyIndex(readKeyIndex() ?? {}, [...stored, ...wanted])
      const { changed, deleted } = diffEntries(stored, wanted)
      const [ids] = await Promise.all([
        Promise.all(changed.map(entry => store.put(toRecord(entry)))),
        ...deleted.map(({ id }) => store.delete(id as number))
      ])
      const entries = wanted.map(entry => (entry.id ? entry : { ...entry, id: ids[changed.indexOf(entry)] }))
      const volatile = all.filter(entry => !this.mayStore(entry))
      return { entries, volatile, earlierIndex, hasChanged: changed.length + deleted.length > 0 }
    })
    if (!written) return this.updateInMemory(change)
    this.stored = written.entries
    this.unstored = new Map(written.volatile.map(({ id: _, ...entry }) => [entry.key, entry]))
    this.hasReadFailed = false
    pruneKeyIndex(written.earlierIndex, this.stored)
    if (written.hasChanged) this.channel?.postMessage(CHANGE_MESSAGE)
  }

  private mayStore(entry: OutboxEntry): boolean {
    return !this.isSharedComputer || (entry.id !== undefined && !isCompletedOutboxEntry(entry))
  }

  /**
   * Applies a change in memory after a failed write. Reads and deletions are still tried, as they work when the storage
   * is full.
   */
  private async updateInMemory(change: Change): Promise<void> {
    const records = await this.database.transact('readonly', ({ store }) => store.getAll())
    if (records) this.stored = records.map(fromRecord)
    this.hasReadFailed = !records && !this.database.isDisabled
    const before = merge(this.stored, this.unstored)
    const after = change(applyEndsFromKeyIndex(before))
    recordEndsInKeyIndex(before, after)
    const { changed, deleted } = diffEntries(this.stored, after)
    this.unstored = new Map([
      ...deleted.map(({ key }): [string, null] => [key, null]),
      ...changed.map((entry): [string, OutboxEntry] => [entry.key, entry])
    ])
    if (deleted.length === 0) return
    await this.database.transact('readwrite', ({ store }) =>
      Promise.all(deleted.map(({ id }) => store.delete(id as number)))
    )
  }

  private notify(): void {
    for (const listener of this.listeners) listener()
  }

  /**
   * Operations that have to wait share one transaction, because each transaction reads all records. One at a time, they
   * could arrive faster than they finish, and sending would wait behind all of them.
   */
  private joinNextBatch(): Batch {
    if (this.nextBatch) return this.nextBatch
    const additions: Batch['additions'] = []
    const changes: Change[] = []
    const done = this.queue.then(async () => {
      this.nextBatch = undefined
      // A change may concern one of the new entries.
      for (const finishAddition of additions) await finishAddition()
      if (changes.length > 0)
        await this.updateInDatabase(entries => changes.reduce((all, change) => change(all), entries))
      this.notify()
    })
    this.queue = done.catch(() => {})
    this.nextBatch = { additions, changes, done }
    return this.nextBatch
  }
}
