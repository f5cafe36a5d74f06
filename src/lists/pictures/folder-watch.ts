import { setTimeout as sleep } from 'node:timers/promises'
import type { Lifecycle } from '../../cluster/server-state.ts'
import { FilesError } from '../../files/errors.ts'
import type { Files } from '../../files/files.ts'
import type { Store } from '../../open-store.ts'
import { ConfigError } from '../../shared/errors.ts'
import type { DbSession } from '../../store/db-session.ts'

const EVERY_MS = 15_000
/** A server that missed so many looks is not expected to have left a mark. */
const LIVE_MS = 5 * EVERY_MS
const LOOK_MS = 2000
const LAST_MS = 500
/** The longest time between two heartbeats of a running server. */
const SILENT_MS = 1.25 * EVERY_MS + LOOK_MS
const POLL_MS = 250

/** The folders of servers that were seen of late. */
export const liveFolders = ({ pictures }: Store, db: DbSession, now = Date.now()) => pictures.folders(db, now - LIVE_MS)

interface FolderWatch {
  stop(): Promise<void>
}

interface Options {
  store: Store
  files: Files
  lifecycle: Lifecycle
  report: (found: { unseen: string[] } | { error: unknown }) => void
}

/**
 * Checks that all servers share one folder: each leaves a mark there and looks for the marks of the others. A mark is written
 * before the server's row and outlasts it, so a running server without a mark has another folder. A server writes its row before
 * it checks, so of two that start together at least one sees the other.
 * @throws ConfigError when the folder cannot be used, or is not that of the running servers
 */
export async function watchFolder({ store, files, lifecycle, report }: Options): Promise<FolderWatch | undefined> {
  const { folder } = files
  // A folder in DATA_DIR lies beside the embedded database, so every server has the same one.
  if (!folder || folder.isOwn) return undefined
  const { instance: id, serverName: name } = lifecycle
  let isKnown = false
  let unseen: string[] = []

  const check = async (): Promise<void> => {
    const now = Date.now()
    await files.mark(id, [], !isKnown)
    const db = beginLook(store)
    await db.repeatable(() => store.pictures.heartbeat(db, { id, name, unseen: listed(unseen), seenAt: now }))
    const others = (await liveFolders(store, db, now)).filter(other => other.id !== id)
    let missing = await files.mark(
      id,
      others.map(other => other.id),
      !isKnown
    )
    if (missing.length > 0) {
      // A server of an older release removes its mark when it stops, which it may have done meanwhile.
      const still = new Set((await liveFolders(store, db, now)).map(other => other.id))
      missing = missing.filter(other => still.has(other))
    }
    const was = unseen
    unseen = others.filter(other => missing.includes(other.id)).map(other => other.name)
    if (listed(was) !== listed(unseen)) {
      await db.repeatable(() => store.pictures.heartbeat(db, { id, name, unseen: listed(unseen), seenAt: now }))
    }
  }

  // The mark stays, because the row stays too if the database is slow or away.
  const leave = () => store.pictures.removeFolder(store.beginJob('looking for files', LAST_MS), id).catch(() => {})

  try {
    // The folder comes first, so that an unusable one is refused even while the database is away.
    await files.mark(id, [], true)
    await forgetStopped(store, files, id)
    await check()
    isKnown = true
  } catch (error) {
    if (error instanceof FilesError && error.code !== undefined && WRONG.has(error.code)) {
      throw new ConfigError([
        `FILES_DIR: cannot write into ${folder.path} (${error.code}), expects a folder that this server may write into, the same for all servers`
      ])
    }
    // A disk or a database that is away is no mistake: the list is served, and this is looked at again.
    report({ error })
  }
  if (unseen.length > 0) {
    await leave()
    throw new ConfigError([
      `FILES_DIR: ${folder.path} is not the folder that ${unseen.join(', ')} keeps pictures in (its mark is not there), expects the same for all servers`
    ])
  }

  let timer: NodeJS.Timeout | undefined
  let isStopped = false
  let underWay: Promise<void> = Promise.resolve()
  let reported = ''
  const plan = () => {
    timer = setTimeout(
      () => {
        underWay = check()
          .then(() => {
            // The folder could not be checked at the start. If it is the wrong one, refuse pictures that no other server would
            // find.
            if (!isKnown) files.foreign(unseen.length > 0)
            isKnown ||= unseen.length === 0
            if (listed(unseen) !== reported) report({ unseen })
            reported = listed(unseen)
          })
          .catch(error => report({ error }))
          .then(() => {
            if (!isStopped) plan()
          })
      },
      EVERY_MS * (0.75 + Math.random() / 2)
    ).unref()
  }
  plan()

  return {
    async stop() {
      isStopped = true
      clearTimeout(timer)
      await underWay
      await leave()
    }
  }
}

/**
 * Deletes the rows of servers that have no mark here and do not run. A restored backup has such rows, and an older release leaves
 * one when it stops while the database is slow.
 */
async function forgetStopped(store: Store, files: Files, own: string): Promise<void> {
  const rows = await liveFolders(store, beginLook(store))
  const ids = rows.map(row => row.id)
  const missing = await files.mark(own, ids, true)
  for (const { id, seenAt } of rows.filter(row => missing.includes(row.id))) {
    if (await isRunning(store, id, seenAt)) return
    await store.pictures.removeFolder(beginLook(store), id)
  }
}

/** Waits until a server's next heartbeat comes or is overdue. On a cluster the heartbeat in `servers` comes much sooner. */
async function isRunning(store: Store, id: string, seenAt: number): Promise<boolean> {
  const since = Date.now()
  const overdueAt = Math.min(seenAt, since) + SILENT_MS
  while (Date.now() < overdueAt) {
    await sleep(POLL_MS)
    const db = beginLook(store)
    const seen = [...(await store.pictures.folders(db, seenAt + 1)), ...(await store.servers.seenSince(db, since))]
    if (seen.some(server => server.id === id)) return true
  }
  return false
}

const beginLook = (store: Store): DbSession => store.beginJob('looking for files', LOOK_MS)

/** Errors that mean a wrong setting, not an outage. */
const WRONG = new Set(['ENOENT', 'ENOTDIR', 'EACCES', 'EPERM', 'EROFS', 'ENAMETOOLONG'])

const MAX_LISTED = 400
/** Joins as many whole names as fit the column. */
function listed(names: readonly string[]): string {
  let list = ''
  for (const name of names) if (list.length + name.length < MAX_LISTED) list += list === '' ? name : `,${name}`
  return list
}
