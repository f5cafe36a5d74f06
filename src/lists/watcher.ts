import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'

const EVERY_MS = 1000
const LIMIT_MS = 3000

/** A list's latest change; null: the list is no longer there for whoever watches. */
export interface ListVersion {
  list: number
  version: number | null
}
type Listener = (news: ListVersion[]) => void

interface Watched {
  /** Undefined until they were read. */
  versions: Map<number, number> | undefined
  listeners: Set<Listener>
}

export type ListWatcher = ReturnType<typeof listWatcher>

/**
 * Notifies listeners of each new version of their account's lists, whichever web server made it. It polls the database once a
 * second, with one query for all listeners, and not at all while there are none.
 */
export function listWatcher({ lists, beginJob }: Store, report: (error: unknown) => void) {
  const accounts = new Map<number, Watched>()
  let timer: NodeJS.Timeout | undefined

  const look = async () => {
    const db = beginJob('watching lists', LIMIT_MS)
    db.mayLag = true
    const asked = [...accounts.keys()]
    const found = new Map<number, Map<number, number>>(asked.map(id => [id, new Map()]))
    for (const { accountId, list, version } of await lists.versions(db, asked)) found.get(accountId)?.set(list, version)
    for (const [id, versions] of found) {
      const watched = accounts.get(id)
      if (!watched) continue
      const before = watched.versions
      watched.versions = versions
      const news = changesBetween(before ?? new Map(), versions)
      if (!before || news.length > 0) for (const tell of watched.listeners) tell(news)
    }
  }
  const plan = () => {
    timer = setTimeout(() => {
      look()
        .catch(report)
        .finally(() => (accounts.size > 0 ? plan() : stop()))
    }, EVERY_MS)
    timer.unref()
  }
  const stop = () => {
    clearTimeout(timer)
    timer = undefined
  }

  return {
    /** Where all lists of an account are now. */
    async versions(db: DbSession, accountId: number): Promise<ListVersion[]> {
      return (await lists.versions(db, [accountId])).map(({ list, version }) => ({ list, version }))
    },

    /** Calls `listener` with all lists first, then with each change. Returns a function that unsubscribes. */
    watch(accountId: number, listener: Listener): () => void {
      const watched = accounts.get(accountId) ?? { versions: undefined, listeners: new Set() }
      accounts.set(accountId, watched)
      watched.listeners.add(listener)
      // A later listener gets the current versions at once; the first got them from the first poll.
      if (watched.versions) listener(changesBetween(new Map(), watched.versions))
      if (timer === undefined) plan()
      return () => {
        watched.listeners.delete(listener)
        if (watched.listeners.size === 0 && accounts.get(accountId) === watched) accounts.delete(accountId)
      }
    },

    stop
  }
}

function changesBetween(before: ReadonlyMap<number, number>, now: ReadonlyMap<number, number>): ListVersion[] {
  const news: ListVersion[] = []
  for (const [list, version] of now) if (before.get(list) !== version) news.push({ list, version })
  for (const list of before.keys()) if (!now.has(list)) news.push({ list, version: null })
  return news
}
