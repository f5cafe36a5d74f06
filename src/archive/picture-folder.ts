// A command reads and writes the picture folder itself: unlike a server, it may wait for a slow one.

import { accessSync, constants, existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Config } from '../config/config.ts'
import { listFileHashes, listShards, MARKER_FOLDER, readStoredFile } from '../files/folder.ts'
import { findFolderOwnerId, readMarkerTimes } from '../files/markers.ts'
import { MAX_HEARTBEAT_GAP_MS } from '../lists/pictures/folder-watch.ts'
import { CliError, ConfigError } from '../shared/errors.ts'
import { withPathInErrors } from './file-errors.ts'
import type { SiteArchive } from './reader.ts'

export const listStoredPictures = (folder: string): Set<string> =>
  new Set(listShards(folder).flatMap(shard => listFileHashes(folder, shard)))

const UNREADABLE_FILE_CODES = ['EDAMAGED', 'EACCES', 'EIO', 'EISDIR']

/** Returns undefined if the file is missing, damaged or unreadable. */
export function findPictureFile(folder: string, hash: string): Uint8Array | undefined {
  try {
    return readStoredFile(folder, hash, false)
  } catch (error) {
    if (UNREADABLE_FILE_CODES.includes(String((error as NodeJS.ErrnoException).code))) return undefined
    throw error
  }
}

/**
 * Returns the folder from which a site's pictures are read.
 * @throws CliError if there is none. An unmounted volume leaves an empty folder, which counts as none.
 */
export async function getSourceFolder({ files }: Config): Promise<string> {
  const refuse = (reason: string) =>
    new CliError(`the site has pictures, but ${reason}: set FILES_DIR to their folder, or pass --without-pictures`)
  if (!files) throw refuse('FILES_DIR is not set')
  const isInUse =
    existsSync(join(files.path, MARKER_FOLDER)) ||
    (await withPathInErrors(files.path, () => listShards(files.path))).length > 0
  if (!isInUse) throw refuse(`${files.path} is missing or empty`)
  return files.path
}

/**
 * Checks that a restored site may own this folder. It would later delete the files that it does not know.
 * @throws ConfigError if the folder cannot be written; CliError if it holds the pictures of another site
 */
export function assertFolderRestorable({ path, isOwn }: NonNullable<Config['files']>, archive: SiteArchive): void {
  if (isOwn && !existsSync(path)) return
  try {
    accessSync(`${path}/.`, constants.W_OK)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new ConfigError([`FILES_DIR: cannot write into ${path} (${code}), expects a folder this user may write to`])
  }
  if (findFolderOwnerId(path) === archive.manifest.siteId) return
  const stored = [...listStoredPictures(path)]
  if (stored.length > 0 && !stored.some(hash => archive.referencedPictures.has(hash))) {
    throw new CliError(`${path} holds the pictures of another site: move it away, or set FILES_DIR to an empty folder`)
  }
}

const MARKER_POLL_INTERVAL_MS = 250

/**
 * Checks that no web server uses the folder. A marker outlasts its server, so this waits until the newest one is updated
 * or overdue.
 * @throws CliError if a server is running
 */
export async function assertFolderNotInUse(path: string, report: (line: string) => void): Promise<void> {
  const initialTimes = readMarkerTimes(path)
  const overdueAt = Math.min(Math.max(0, ...initialTimes.values()), Date.now()) + MAX_HEARTBEAT_GAP_MS
  const seconds = Math.ceil((overdueAt - Date.now()) / 1000)
  if (seconds > 0) report(`waiting up to ${seconds} s to see whether a web server still uses ${path}`)
  while (Date.now() < overdueAt) {
    await sleep(MARKER_POLL_INTERVAL_MS)
    if ([...readMarkerTimes(path)].some(([id, time]) => time > (initialTimes.get(id) ?? 0))) {
      throw new CliError(`${path} is in use by a running web server: stop it, or set FILES_DIR to an empty folder`)
    }
  }
}
