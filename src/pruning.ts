import { setTimeout as sleep } from 'node:timers/promises'
import { finishDeletions } from './accounts/data/purge.ts'
import { FAILURE_WINDOW_MS } from './accounts/login/throttle.ts'
import type { Files } from './files/files.ts'
import { USAGE_WINDOW_MS } from './lists/changes/history-limit.ts'
import { sweep } from './lists/pictures/sweep.ts'
import type { Store } from './open-store.ts'
import { deleteOverdue, type Prunable } from './store/delete-expired.ts'

const EVERY_MS = 10 * 60_000
const BATCH = 200
const MAX_BATCHES = 50
const PAUSE_MS = 100

/** How long a change is remembered, and with it its key: longer than any browser's tab is likely to stay open on one form. */
const KEEP_CHANGES_MS = 365 * 24 * 60 * 60_000

/** For the rows of killed servers. One that stops in order deletes its own. */
const KEEP_SERVERS_MS = 60 * 60_000

/** How long an expired link is answered as expired rather than as unknown. */
const KEEP_LINKS_MS = 30 * 24 * 60 * 60_000
/** A mail is overdue for this long only where the site has stopped sending mail. */
const KEEP_MAILS_MS = 2 * 24 * 60 * 60_000

/** For each table the time before which its rows are deleted, in milliseconds since 1970. */
export const overdue = (now: number): Record<Prunable, number> => ({
  sessions: now,
  changes: now - KEEP_CHANGES_MS,
  historyUsage: now - USAGE_WINDOW_MS,
  lists: now - KEEP_CHANGES_MS,
  invitations: now - KEEP_CHANGES_MS,
  loginFailures: now - FAILURE_WINDOW_MS,
  servers: now - KEEP_SERVERS_MS,
  fileFolders: now - KEEP_SERVERS_MS,
  tokens: now,
  passwordResets: now - KEEP_LINKS_MS,
  mails: now - KEEP_MAILS_MS
})

/** One round: small deletes with pauses, so that no other writer waits long. How many rows went. */
export async function prune(store: Store, now = Date.now(), signal?: AbortSignal, files?: Files): Promise<number> {
  let pruned = 0
  for (const [what, before] of Object.entries(overdue(now)) as [Prunable, number][]) {
    for (let batch = 0; batch < MAX_BATCHES && !signal?.aborted; batch++) {
      const db = store.beginJob('pruning')
      const { count, hasMore } = await db.repeatable(() => deleteOverdue(db, what, before, BATCH))
      pruned += count
      if (!hasMore) break
      await sleep(PAUSE_MS)
    }
  }
  if (!signal?.aborted) await finishDeletions(store)
  if (!signal?.aborted && files) pruned += await sweep(store, files, { now })
  return pruned
}

/** Prunes now and then, at moments that differ between servers. Returns a function that stops it. */
export function startPruning(store: Store, files: Files, report: (error: unknown, pruned: number) => void): () => void {
  const aborter = new AbortController()
  let timer: NodeJS.Timeout
  const plan = () => {
    timer = setTimeout(
      () => {
        prune(store, Date.now(), aborter.signal, files)
          .then(pruned => report(undefined, pruned))
          .catch(error => report(error, 0))
          .finally(() => {
            if (!aborter.signal.aborted) plan()
          })
      },
      EVERY_MS * (0.5 + Math.random())
    ).unref()
  }
  plan()
  return () => {
    aborter.abort()
    clearTimeout(timer)
  }
}
