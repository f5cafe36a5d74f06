import { setTimeout as sleep } from 'node:timers/promises'
import { finishInterruptedAccountPurges } from './accounts/data/purge.ts'
import { LOGIN_FAILURE_WINDOW_MS } from './accounts/login/throttle.ts'
import type { ServerState } from './cluster/server-state.ts'
import { SILENT_SERVER_EXPIRY_MS } from './config/heartbeat-intervals.ts'
import type { FileStore } from './files/files.ts'
import { HISTORY_QUOTA_WINDOW_MS } from './lists/changes/history-limit.ts'
import { sweepUnusedPictures } from './lists/pictures/sweep.ts'
import { sweepRemovedTodos } from './lists/todos/sweep.ts'
import type { Store } from './open-store.ts'
import { DAY_MS } from './shared/time.ts'
import { deleteExpiredRows, type PrunableTableName } from './store/delete-expired.ts'

const PRUNE_INTERVAL_MS = 10 * 60_000
const BATCH_SIZE = 200
const MAX_BATCHES = 50
const BATCH_PAUSE_MS = 100

/**
 * How long a change is stored, and with it its idempotency key: longer than a browser tab is likely to stay open on one
 * form.
 */
const CHANGE_RETENTION_MS = 365 * DAY_MS

/** How long a killed server's row about its picture folder is kept. */
const FOLDER_RETENTION_MS = 60 * 60_000

/** How long an expired link is reported as expired rather than as unknown. */
const RESET_LINK_RETENTION_MS = 30 * DAY_MS
/** How long an overdue mail or notification is kept. It is overdue for this long only if the site has stopped sending them. */
const QUEUE_RETENTION_MS = 2 * DAY_MS
/** A browser that returns later with a dead subscription misses one more notification, which records it again. */
const GONE_SUBSCRIPTION_RETENTION_MS = 90 * DAY_MS

/** Returns, for each table, the time before which its rows are deleted, in milliseconds since 1970. */
export const getPruneCutoffs = (now: number): Record<PrunableTableName, number> => ({
  sessions: now,
  revokedSessions: now,
  changes: now - CHANGE_RETENTION_MS,
  historyUsage: now - HISTORY_QUOTA_WINDOW_MS,
  hiddenSuggestions: now - CHANGE_RETENTION_MS,
  purchases: now - CHANGE_RETENTION_MS,
  tripPayments: now - CHANGE_RETENTION_MS,
  lists: now - CHANGE_RETENTION_MS,
  invitations: now - CHANGE_RETENTION_MS,
  directInvitations: now,
  loginFailures: now - LOGIN_FAILURE_WINDOW_MS,
  servers: now - SILENT_SERVER_EXPIRY_MS,
  fileFolders: now - FOLDER_RETENTION_MS,
  tokens: now,
  passwordResets: now - RESET_LINK_RETENTION_MS,
  mails: now - QUEUE_RETENTION_MS,
  pushMessages: now - QUEUE_RETENTION_MS,
  gonePushSubscriptions: now - GONE_SUBSCRIPTION_RETENTION_MS
})

/**
 * Deletes expired rows in small batches with pauses, so that no other writer waits long. Returns the number of deleted
 * rows.
 */
export async function pruneExpiredData(
  store: Store,
  now = Date.now(),
  signal?: AbortSignal,
  files?: FileStore
): Promise<number> {
  let pruned = 0
  for (const [table, cutoff] of Object.entries(getPruneCutoffs(now)) as [PrunableTableName, number][]) {
    for (let batch = 0; batch < MAX_BATCHES && !signal?.aborted; batch++) {
      const db = store.createJobSession('pruning')
      const { count, hasMore } = await db.withRetry(() => deleteExpiredRows(db, table, cutoff, BATCH_SIZE))
      pruned += count
      if (!hasMore) break
      await sleep(BATCH_PAUSE_MS)
    }
  }
  if (!signal?.aborted) {
    const db = store.createJobSession('pruning')
    pruned += await db.withRetry(() => store.pushSubscriptions.removeEnded(db, now, BATCH_SIZE))
  }
  pruned += await sweepRemovedTodos(store, now, signal)
  if (!signal?.aborted) await finishInterruptedAccountPurges(store)
  if (!signal?.aborted && files) pruned += await sweepUnusedPictures(store, files, { now })
  return pruned
}

/**
 * Deletes expired data periodically, at random intervals so that servers do not coincide. Returns a function that stops
 * it.
 */
export function startExpiredDataPruning(
  store: Store,
  files: FileStore,
  serverState: Pick<ServerState, 'isSchemaCompatible'>,
  onRound: (error: unknown, pruned: number) => void
): () => void {
  const controller = new AbortController()
  let timer: NodeJS.Timeout
  const schedule = () => {
    timer = setTimeout(
      () => {
        // In a half-restored database, rows and files seem unused that are not.
        if (!serverState.isSchemaCompatible) return schedule()
        pruneExpiredData(store, Date.now(), controller.signal, files)
          .then(pruned => onRound(undefined, pruned))
          .catch(error => onRound(error, 0))
          .finally(() => {
            if (!controller.signal.aborted) schedule()
          })
      },
      PRUNE_INTERVAL_MS * (0.5 + Math.random())
    ).unref()
  }
  schedule()
  return () => {
    controller.abort()
    clearTimeout(timer)
  }
}
