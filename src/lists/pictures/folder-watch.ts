import { ConfigError } from '../../errors.ts'
import { FilesError } from '../../files/errors.ts'
import type { Files } from '../../files/files.ts'
import type { Lifecycle } from '../../lifecycle.ts'
import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'

const EVERY_MS = 15_000
/** A server that missed so many looks is not expected to have left a mark. */
const LIVE_MS = 5 * EVERY_MS
const LOOK_MS = 2000
const LAST_MS = 500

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
 * Each server leaves a mark in its folder and looks for those of the others: they are one folder, or pictures that one was
 * given the other does not have. A mark is there before its row and after it, so a row without one is another folder's; and
 * a server has its row before it looks: of two that start at one moment one sees the other.
 * @throws ConfigError when the folder cannot be used, or is not that of the servers that run
 */
export async function watchFolder({ store, files, lifecycle, report }: Options): Promise<FolderWatch | undefined> {
  const { folder } = files
  // In DATA_DIR it is wherever the database is.
  if (!folder || folder.isOwn) return undefined
  const { instance: id, serverName: name } = lifecycle
  let isKnown = false
  let unseen: string[] = []

  const check = async (): Promise<void> => {
    const now = Date.now()
    await files.mark(id, [], !isKnown)
    const db = store.beginJob('looking for files', LOOK_MS)
    await db.repeatable(() => store.pictures.heartbeat(db, { id, name, unseen: listed(unseen), seenAt: now }))
    const others = (await liveFolders(store, db, now)).filter(other => other.id !== id)
    let missing = await files.mark(
      id,
      others.map(other => other.id),
      !isKnown
    )
    if (missing.length > 0) {
      // Who left meanwhile took its mark along.
      const still = new Set((await liveFolders(store, db, now)).map(other => other.id))
      missing = missing.filter(other => still.has(other))
    }
    const was = unseen
    unseen = others.filter(other => missing.includes(other.id)).map(other => other.name)
    if (listed(was) !== listed(unseen)) {
      await db.repeatable(() => store.pictures.heartbeat(db, { id, name, unseen: listed(unseen), seenAt: now }))
    }
  }

  const leave = async () => {
    await store.pictures.removeFolder(store.beginJob('looking for files', LAST_MS), id).catch(() => {})
    await files.unmark(id).catch(() => {})
  }

  try {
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
            // One that started while its folder was away was not looked at: better no pictures than some that only it has.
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

/** What no waiting mends. */
const WRONG = new Set(['ENOENT', 'ENOTDIR', 'EACCES', 'EPERM', 'EROFS', 'ENAMETOOLONG'])

const MAX_LISTED = 400
/** As it is stored: cut off between names. */
function listed(names: readonly string[]): string {
  let list = ''
  for (const name of names) if (list.length + name.length < MAX_LISTED) list += list === '' ? name : `,${name}`
  return list
}
