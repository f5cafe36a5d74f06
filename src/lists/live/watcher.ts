import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Database } from '../../store/database.ts'
import type { DbSession } from '../../store/db-session.ts'
import { findReadableVersions, isInvitation, type SubscriberId } from './queries.ts'
import { toAccountTopic, toListTopic } from './topics.ts'

const POLL_INTERVAL_MS = 1000
const READ_TIMEOUT_MS = 3000

/** A list's id and current version. The version is null if the list was deleted or the subscriber lost access. */
export interface WatchedListVersion {
  list: number
  version: number | null
}
type Listener = (updates: WatchedListVersion[]) => void
type VersionsByList = Map<number, number>

interface Subscription {
  /** The versions that the listeners have received; undefined until the first read. */
  versions: VersionsByList | undefined
  /** The topics that concern those versions. */
  topics: string[]
  listeners: Set<Listener>
}

export type ListVersionWatcher = ReturnType<typeof createListVersionWatcher>

/**
 * Creates a watcher that notifies listeners of each new version of their lists, whichever server wrote it.
 *
 * Local commits, hints from peers and a poll once a second only mark subscribers as outdated. Their versions then come
 * from one causal read at a time, which also checks access. So a hint cannot reveal anything, and a lagging database
 * node cannot make a version go back.
 */
export function createListVersionWatcher({ createJobSession }: Database, onError: (error: unknown) => void) {
  const subscriptions = new Map<SubscriberId, Subscription>()
  const outdated = new Set<SubscriberId>()
  let isPublishing = false
  let timer: NodeJS.Timeout | undefined

  const readVersions = async (ids: SubscriberId[], { allowStaleReads = false } = {}) => {
    const db = createJobSession('watching lists', READ_TIMEOUT_MS)
    db.allowStaleReads = allowStaleReads
    const found = new Map<SubscriberId, VersionsByList>(ids.map(id => [id, new Map()]))
    for (const { subscriber, list, version } of await findReadableVersions(db, ids))
      found.get(subscriber)?.set(list, version)
    return found
  }

  const publish = async (ids: SubscriberId[]) => {
    // A subscription that replaces one of these during the read must not get versions from before it began.
    const targets = new Map(ids.map(id => [id, subscriptions.get(id)]))
    for (const [id, versions] of await readVersions(ids)) {
      const subscription = targets.get(id)
      if (!subscription) continue
      const before = subscription.versions
      subscription.versions = versions
      subscription.topics = Array.from(versions.keys(), toListTopic)
      if (typeof id === 'number') subscription.topics.push(toAccountTopic(id))
      const updates = diffVersions(before ?? new Map(), versions)
      if (!before || updates.length > 0) for (const notify of subscription.listeners) notify(updates)
    }
  }
  const publishOutdated = async () => {
    isPublishing = true
    while (outdated.size > 0) {
      // The response to the write goes first.
      await nextTurn()
      const ids = [...outdated]
      outdated.clear()
      // After a failure, the poll finds these subscribers again.
      await publish(ids).catch(onError)
    }
    isPublishing = false
  }
  const markOutdated = (id: SubscriberId) => {
    outdated.add(id)
    if (!isPublishing) void publishOutdated()
  }

  const poll = async () => {
    for (const [id, versions] of await readVersions([...subscriptions.keys()], { allowStaleReads: true })) {
      const published = subscriptions.get(id)?.versions
      if (subscriptions.has(id) && (!published || diffVersions(published, versions).length > 0)) markOutdated(id)
    }
  }
  const schedulePoll = () => {
    timer = setTimeout(() => {
      poll()
        .catch(onError)
        .finally(() => (subscriptions.size > 0 ? schedulePoll() : stop()))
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
      const rows = await findReadableVersions(db, [accountId])
      return rows.filter(row => !isInvitation(row)).map(({ list, version }) => ({ list, version }))
    },

    /**
     * Calls `listener` with the versions of all the subscriber's lists first, then with each change. Returns a function
     * that unsubscribes.
     */
    watch(id: SubscriberId, listener: Listener): () => void {
      const subscription = subscriptions.get(id) ?? { versions: undefined, topics: [], listeners: new Set() }
      subscriptions.set(id, subscription)
      subscription.listeners.add(listener)
      if (subscription.versions) listener(diffVersions(new Map(), subscription.versions))
      else markOutdated(id)
      if (timer === undefined) schedulePoll()
      return () => {
        subscription.listeners.delete(listener)
        if (subscription.listeners.size === 0 && subscriptions.get(id) === subscription) subscriptions.delete(id)
      }
    },

    /** Updates, in the background, the subscribers that these topics concern. Without any, it sends no query. */
    refresh(changedTopics: readonly string[]): void {
      const changed = new Set(changedTopics)
      for (const [id, { versions, topics }] of subscriptions) {
        // A first read that is still in flight may have missed the change.
        if (!versions || topics.some(topic => changed.has(topic))) markOutdated(id)
      }
    },

    stop
  }
}

function diffVersions(before: VersionsByList, current: VersionsByList): WatchedListVersion[] {
  const updates: WatchedListVersion[] = []
  for (const [list, version] of current) if (before.get(list) !== version) updates.push({ list, version })
  for (const list of before.keys()) if (!current.has(list)) updates.push({ list, version: null })
  return updates
}
