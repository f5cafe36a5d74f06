// The files that record which web servers use a picture folder, and which site owns it. A server runs this in a worker.

import { readFileSync, statSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import {
  assertMounted,
  deleteIfOlder,
  ensureFolder,
  findModifiedTime,
  ignoreMissing,
  listFolder,
  MARKER_FOLDER,
  writeAtomically
} from './folder.ts'
import type { FolderOwner } from './worker-messages.ts'

const MARKER_TTL_MS = 24 * 60 * 60_000

const getMarkerPath = (folder: string, id: string): string => {
  if (!/^[\w-]{1,43}$/.test(id)) throw new Error('invalid marker id')
  return join(folder, MARKER_FOLDER, id)
}

/**
 * Writes this server's marker file, and returns the `peerIds` whose markers are missing. With `isNew`, it also creates
 * the marker folder.
 */
export function writeMarkerAndFindMissingPeers(
  folder: string,
  ownId: string,
  peerIds: readonly string[],
  isNew: boolean
): string[] {
  if (isNew) ensureFolder(join(folder, MARKER_FOLDER))
  else assertMounted(folder)
  const path = getMarkerPath(folder, ownId)
  // Update the modification time on every call, because the sweep deletes old markers.
  if (ignoreMissing(() => statSync(path))) utimesSync(path, new Date(), new Date())
  else writeAtomically(path, new Uint8Array())
  return peerIds.filter(id => ignoreMissing(() => statSync(getMarkerPath(folder, id))) === undefined)
}

/** Returns the modification time of each server's marker, by the server's id. */
export function readMarkerTimes(folder: string): Map<string, number> {
  const path = join(folder, MARKER_FOLDER)
  return new Map(listFolder(path).map(name => [name, findModifiedTime(join(path, name)) ?? 0]))
}

export function deleteExpiredMarkers(folder: string): void {
  const path = join(folder, MARKER_FOLDER)
  for (const name of listFolder(path)) deleteIfOlder(join(path, name), MARKER_TTL_MS)
}

export const isSiteId = (text: string): boolean => /^[0-9a-f]{32}$/.test(text)

export const getSiteIdPath = (folder: string): string => join(folder, '.site-id')

function getRejectionPath(folder: string, siteId: string): string {
  if (!isSiteId(siteId)) throw new Error('invalid site id')
  return join(folder, `.rejected-site-${siteId}`)
}

export const findFolderOwnerId = (folder: string): string | undefined =>
  ignoreMissing(() => readFileSync(getSiteIdPath(folder), 'utf8'))?.trim()

/** @throws if the folder is missing */
export function readFolderOwner(folder: string, siteId: string): FolderOwner {
  statSync(folder)
  return {
    ownerId: findFolderOwnerId(folder),
    wasRejected: findModifiedTime(getRejectionPath(folder, siteId)) !== undefined
  }
}

export const writeFolderOwner = (folder: string, siteId: string): void =>
  writeAtomically(getSiteIdPath(folder), Buffer.from(`${siteId}\n`))

export const writeSiteRejection = (folder: string, siteId: string): void =>
  writeAtomically(getRejectionPath(folder, siteId), new Uint8Array())
