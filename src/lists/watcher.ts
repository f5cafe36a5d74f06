import type { DbSession } from '../store/db-session.ts'
import type { ListStore } from './store.ts'

const POLL_INTERVAL_MS = 1000
const POLL_TIMEOUT_MS = 3000

/** A list's id and current version. The version is null if the list was deleted or the watching account lost access. */
export interface WatchedListVersion {
  list: number
  version: number | null
}
type Listener = (updates: WatchedListVersion[]) => void

interface WatchedAccount {
  /** The versions by list id; undefined until the first poll. */
  versions: Map<number, number> | undefined
  listeners: Set<Listener>
}

export type ListVersionWatcher = ReturnType<typeof createListVersionWatcher>

/**
 * Creates a watcher that notifies listeners of each new version of their account's lists, whichever server wrote it. It
 * polls the database once a second, with one query for all listeners, and not at all while there are none.
 */
export function createListVersionWatcher({ lists, createJobSession }: ListStore, onError: (error: unknown) => void) {
  const accounts = new Map<number, WatchedAccount>()
  let timer: NodeJS.Timeout | undefined

  const poll = async () => {
    const db = createJobSession('watching lists', POLL_TIMEOUT_MS)
    db.allowStaleReads = true
    const accountIds = [...accounts.keys()]
    const found = new Map<number, Map<number, number>>(accountIds.map(id => [id, new Map()]))
    for (const { accountId, list, version } of await lists.findVersions(db, accountIds))
      found.get(accountId)?.set(list, version)
    for (const [id, versions] of found) {
      const watched = accounts.get(id)
      if (!watched) continue
      const before = watched.versions
      watched.versions = versions
      const updates = diffVersions(before ?? new Map(), versions)
      if (!before || updates.length > 0) for (const notify of watched.listeners) notify(updates)
    }
  }
  const schedulePoll = () => {
    timer = setTimeout(() => {
      poll()
        .catch(onError)
        .finally(() => (accounts.size > 0 ? schedulePoll() : stop()))
    }, POLL_INTERVAL_MS)
    timer.unref()
  }
  const stop = () => {
    clearTimeout(timer)
    timer = undefined
  }

  return {
    /** Returns the current version of each list that an account can access. */
    async getVersions(db: DbSession, accountId: number): Promise<WatchedListVersion[]> {
      return (await lists.findVersions(db, [accountId])).map(({ list, version }) => ({ list, version }))
    },

    /**
     * Calls `listener` with the versions of all the account's lists first, then with each change. Returns a function
     * that unsubscribes.
     */
    watch(accountId: number, listener: Listener): () => void {
      const watched = accounts.get(accountId) ?? { versions: undefined, listeners: new Set() }
      accounts.set(accountId, watched)
      watched.listeners.add(listener)
      // A later listener gets the current versions at once; the first got them from the first poll.
      if (watched.versions) listener(diffVersions(new Map(), watched.versions))
      if (timer === undefined) schedulePoll()
      return () => {
        watched.listeners.delete(listener)
        if (watched.listeners.size === 0 && accounts.get(accountId) === watched) accounts.delete(accountId)
      }
    },

    stop
  }
}

function diffVersions(before: ReadonlyMap<number, number>, current: ReadonlyMap<number, number>): WatchedListVersion[] {
  const updates: WatchedListVersion[] = []
  for (const [list, version] of current) if (before.get(list) !== version) updates.push({ list, version })
  for (const list of before.keys()) if (!current.has(list)) updates.push({ list, version: null })
  return updates
}
