import * as fake from 'fake-indexeddb'
import { SIMULATED_SITE_ORIGIN, type SimulatedRequest, type SimulatedResponse } from '../http.ts'

export type SimulatedStorageHealth = 'working' | 'failing' | 'full'

/** Called before each operation. Returns false once the tab or worker is dead. */
type Checkpoint = () => boolean
type CacheKey = SimulatedRequest | string

/** fake-indexeddb has no public way to abort a transaction with an error. */
type Transaction = IDBTransaction & { _state: string; _abort(errorName: string): void }

function abortSoon(transaction: Transaction, errorName: string): void {
  queueMicrotask(() => transaction._state !== 'finished' && transaction._abort(errorName))
}

const toUrl = (key: CacheKey): string => new URL(typeof key === 'string' ? key : key.url, SIMULATED_SITE_ORIGIN).href
const withoutQuery = (url: string): string => url.replace(/\?.*/, '')

/** A device's IndexedDB and Cache Storage. */
export class SimulatedBrowserStorage {
  mode: SimulatedStorageHealth = 'working'
  /** For each record's `key`, the time at which it was first committed. */
  readonly storedAt = new Map<string, number>()
  readonly caches = new Map<string, Map<string, SimulatedResponse>>()
  private factory = new fake.IDBFactory()
  private connections: IDBDatabase[] = []

  /** Closes all IndexedDB connections, as Safari does to pages in the background. */
  closeConnections(): void {
    for (const connection of this.connections.splice(0)) connection.close()
  }

  clear(): void {
    this.closeConnections()
    this.factory = new fake.IDBFactory()
    this.caches.clear()
  }

  createIndexedDb(checkpoint: Checkpoint): Pick<IDBFactory, 'open'> {
    return {
      open: (name, version) => {
        if (!checkpoint()) return new fake.IDBOpenDBRequest()
        const request = this.factory.open(name, version)
        request.addEventListener('success', () => this.injectFaults(request.result, checkpoint))
        return request
      }
    }
  }

  private injectFaults(connection: IDBDatabase, checkpoint: Checkpoint): void {
    this.connections.push(connection)
    const begin = connection.transaction.bind(connection)
    connection.transaction = (names, mode) => {
      if (!checkpoint()) connection.close()
      const transaction = begin(names, mode) as Transaction
      if (this.mode === 'failing') abortSoon(transaction, 'UnknownError')
      for (const name of transaction.objectStoreNames) this.watchWrites(transaction, transaction.objectStore(name))
      return transaction
    }
  }

  private watchWrites(transaction: Transaction, store: IDBObjectStore): void {
    for (const method of ['add', 'put'] as const) {
      const write = store[method].bind(store)
      store[method] = value => {
        if (this.mode === 'full') abortSoon(transaction, 'QuotaExceededError')
        transaction.addEventListener('complete', () => {
          if (!this.storedAt.has(value.key)) this.storedAt.set(value.key, Date.now())
        })
        return write(value)
      }
    }
  }

  createCacheStorage(checkpoint: Checkpoint) {
    const run = async <T>(operation: () => T): Promise<T> => {
      if (!checkpoint()) return new Promise(() => {})
      if (this.mode === 'failing') throw new DOMException('The cache failed', 'UnknownError')
      return operation()
    }
    const find = (cache: Map<string, SimulatedResponse>, key: CacheKey, { ignoreSearch = false } = {}) =>
      [...cache.keys()].filter(url =>
        ignoreSearch ? withoutQuery(url) === withoutQuery(toUrl(key)) : url === toUrl(key)
      )

    const open = (name: string) => {
      const cache = this.caches.get(name) ?? new Map<string, SimulatedResponse>()
      this.caches.set(name, cache)
      return {
        keys: () => run(() => Array.from(cache.keys(), url => ({ url }))),
        match: (key: CacheKey) => run(() => cache.get(toUrl(key))),
        delete: (key: CacheKey, options?: CacheQueryOptions) =>
          run(() => find(cache, key, options).filter(url => cache.delete(url)).length > 0),
        put: (key: CacheKey, response: SimulatedResponse) =>
          run(() => {
            if (this.mode === 'full') throw new DOMException('The storage is full', 'QuotaExceededError')
            cache.delete(toUrl(key))
            cache.set(toUrl(key), response)
          })
      }
    }
    return {
      open: (name: string) => run(() => open(name)),
      keys: () => run(() => [...this.caches.keys()]),
      delete: (name: string) => run(() => this.caches.delete(name)),
      match: (key: CacheKey) => run(() => [...this.caches.values()].map(cache => cache.get(toUrl(key))).find(Boolean))
    }
  }
}
