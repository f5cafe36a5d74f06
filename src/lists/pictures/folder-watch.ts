import { setTimeout as sleep } from 'node:timers/promises'
import type { ServerState } from '../../cluster/server-state.ts'
import { FileStoreError } from '../../files/errors.ts'
import type { FileStore } from '../../files/files.ts'
import { ConfigError } from '../../shared/errors.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListStore } from '../store.ts'

const CHECK_INTERVAL_MS = 15_000
/** How long after its last heartbeat a server counts as running, and is expected to have a marker file. */
const LIVE_WINDOW_MS = 5 * CHECK_INTERVAL_MS
const QUERY_TIMEOUT_MS = 2000
const DEREGISTER_TIMEOUT_MS = 500
/** The longest time between two heartbeats of a running server, and between two updates of its marker. */
export const MAX_HEARTBEAT_GAP_MS = 1.25 * CHECK_INTERVAL_MS + QUERY_TIMEOUT_MS
const POLL_INTERVAL_MS = 250

/** Returns the `file_folders` rows of the servers that have sent a heartbeat recently. */
export const findLiveServerPictureFolders = ({ pictures }: ListStore, db: DbSession, now = Date.now()) =>
  pictures.findFolders(db, now - LIVE_WINDOW_MS)

interface FolderWatch {
  stop(): Promise<void>
}

interface FolderWatchDeps {
  store: ListStore
  files: FileStore
  serverState: ServerState
  /** Called when the set of servers that do not share the folder changes. */
  onUnseenChange: (unseen: string[]) => void
  onError: (error: unknown) => void
}

/**
 * Checks periodically that all servers share one picture folder: each writes a marker file there and checks for the
 * others' markers. A marker is written before the server's row and outlasts it, so a running server without a marker
 * has a different folder. A server writes its row before it checks, so of two that start together at least one sees the
 * other.
 * @throws ConfigError if the folder is unusable, or is not the one that the running servers use
 */
export async function monitorSharedPictureFolder({
  store,
  files,
  serverState,
  onUnseenChange,
  onError
}: FolderWatchDeps): Promise<FolderWatch | undefined> {
  const { folder } = files
  // A folder in DATA_DIR is next to the embedded database, so every server has the same one.
  if (!folder || folder.isOwn) return undefined
  const { instance: id, serverName: name } = serverState
  let isVerified = false
  let unseen: string[] = []

  const check = async (): Promise<void> => {
    const now = Date.now()
    await files.writeMarker(id, [], !isVerified)
    const db = createCheckSession(store)
    await db.withRetry(() => store.pictures.heartbeat(db, { id, name, unseen: joinNames(unseen), seenAt: now }))
    const others = (await findLiveServerPictureFolders(store, db, now)).filter(other => other.id !== id)
    const missing = await files.writeMarker(
      id,
      others.map(other => other.id),
      !isVerified
    )
    const previous = unseen
    unseen = others.filter(other => missing.includes(other.id)).map(other => other.name)
    if (joinNames(previous) !== joinNames(unseen)) {
      await db.withRetry(() => store.pictures.heartbeat(db, { id, name, unseen: joinNames(unseen), seenAt: now }))
    }
  }

  // The marker stays, because the row also stays if the database is slow or unavailable.
  const deregister = () =>
    store.pictures
      .removeFolder(store.createJobSession('checking picture folder', DEREGISTER_TIMEOUT_MS), id)
      .catch(() => {})

  try {
    // Check the folder first, so that an unusable one is rejected even while the database is unavailable.
    await files.writeMarker(id, [], true)
    await deleteStoppedServers(store, files, id)
    await check()
    isVerified = true
  } catch (error) {
    if (isFolderConfigError(error)) {
      throw new ConfigError([
        `FILES_DIR: cannot write into ${folder.path} (${error.code}), expects a folder that this server may write into, the same for all servers`
      ])
    }
    // An unavailable disk or database is not a configuration error: keep serving lists, and check again later.
    onError(error)
  }
  if (unseen.length > 0) {
    await deregister()
    throw new ConfigError([
      `FILES_DIR: ${folder.path} is not shared with ${unseen.join(', ')} (marker file not found), expects the same folder for all servers`
    ])
  }

  let timer: NodeJS.Timeout | undefined
  let isStopped = false
  let pendingCheck: Promise<void> = Promise.resolve()
  let reported = ''
  const scheduleCheck = () => {
    timer = setTimeout(
      () => {
        pendingCheck = check()
          .then(() => {
            // The folder could not be checked at start-up. If it is not the shared one, reject uploads, which no other
            // server would find.
            if (!isVerified) files.setUnshared(unseen.length > 0)
            isVerified ||= unseen.length === 0
            if (joinNames(unseen) !== reported) onUnseenChange(unseen)
            reported = joinNames(unseen)
          })
          .catch(onError)
          .then(() => {
            if (!isStopped) scheduleCheck()
          })
      },
      CHECK_INTERVAL_MS * (0.75 + Math.random() / 2)
    ).unref()
  }
  scheduleCheck()

  return {
    async stop() {
      isStopped = true
      clearTimeout(timer)
      await pendingCheck
      await deregister()
    }
  }
}

/**
 * Deletes the rows of servers that have no marker here and are not running. A restored backup has such rows.
 */
async function deleteStoppedServers(store: ListStore, files: FileStore, ownId: string): Promise<void> {
  const rows = await findLiveServerPictureFolders(store, createCheckSession(store))
  const ids = rows.map(row => row.id)
  const missing = await files.writeMarker(ownId, ids, true)
  for (const { id, seenAt } of rows.filter(row => missing.includes(row.id))) {
    if (await isRunning(store, id, seenAt)) return
    await store.pictures.removeFolder(createCheckSession(store), id)
  }
}

/**
 * Waits for a server's next heartbeat, and returns false once it is overdue. On a cluster, the heartbeat in `servers`
 * arrives much sooner.
 */
async function isRunning(store: ListStore, id: string, seenAt: number): Promise<boolean> {
  const since = Date.now()
  const overdueAt = Math.min(seenAt, since) + MAX_HEARTBEAT_GAP_MS
  while (Date.now() < overdueAt) {
    await sleep(POLL_INTERVAL_MS)
    const db = createCheckSession(store)
    const servers = [
      ...(await store.pictures.findFolders(db, seenAt + 1)),
      ...(await store.servers.findSeenSince(db, since))
    ]
    if (servers.some(server => server.id === id)) return true
  }
  return false
}

const createCheckSession = (store: ListStore): DbSession =>
  store.createJobSession('checking picture folder', QUERY_TIMEOUT_MS)

/** Error codes that indicate a misconfiguration rather than an outage. */
const CONFIG_ERROR_CODES = new Set(['ENOENT', 'ENOTDIR', 'EACCES', 'EPERM', 'EROFS', 'ENAMETOOLONG'])

export const isFolderConfigError = (error: unknown): error is FileStoreError =>
  error instanceof FileStoreError && error.code !== undefined && CONFIG_ERROR_CODES.has(error.code)

const MAX_NAMES_LENGTH = 400
/** Joins as many whole names as fit the column. */
function joinNames(names: readonly string[]): string {
  let joined = ''
  for (const name of names)
    if (joined.length + name.length < MAX_NAMES_LENGTH) joined += joined === '' ? name : `,${name}`
  return joined
}
