import { createHash, randomBytes } from 'node:crypto'
import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeSync
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fsyncFolder } from './fsync.ts'

/**
 * Stores files under the hash of their content, in 256 subfolders named after its first two digits. All calls are
 * synchronous and may hang forever, so this module runs in a worker process.
 */

const HASH_PATTERN = /^[0-9a-f]{64}$/
/**
 * The name suffix of a file that is staged for deletion by a sweep. The file is restored if it turns out to be in use.
 */
const ASIDE_SUFFIX = '.aside'
const TEMP_SUFFIX = '.draft'
const MARKER_FOLDER = '.servers'
const MARKER_TTL_MS = 24 * 60 * 60_000

export const hashFileContent = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex')

const getErrorCode = (error: unknown) => (error as NodeJS.ErrnoException).code

function getFilePath(folder: string, hash: string): string {
  // Accept only a hash, so that outside input can never be a path.
  if (!HASH_PATTERN.test(hash)) throw new Error('invalid file hash')
  return join(folder, hash.slice(0, 2), hash)
}

function ignoreMissing<R>(action: () => R): R | undefined {
  try {
    return action()
  } catch (error) {
    if (getErrorCode(error) === 'ENOENT') return undefined
    throw error
  }
}

function ensureFolder(path: string): void {
  try {
    mkdirSync(path, { mode: 0o700 })
  } catch (error) {
    if (getErrorCode(error) === 'EEXIST') return
    throw error
  }
  fsyncFolder(dirname(path))
}

const createTempPath = (path: string): string => `${path}.${randomBytes(6).toString('hex')}${TEMP_SUFFIX}`

/**
 * Writes a temporary file, flushes it, renames it and flushes the folder, so that the file is either complete on disk
 * or absent.
 */
function writeAtomically(path: string, content: Uint8Array): void {
  const tempPath = createTempPath(path)
  try {
    const descriptor = openSync(tempPath, 'wx', 0o600)
    try {
      for (let written = 0; written < content.length; ) written += writeSync(descriptor, content, written)
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
    renameSync(tempPath, path)
  } catch (error) {
    rmSync(tempPath, { force: true })
    throw error
  }
  fsyncFolder(dirname(path))
}

/**
 * Throws if the marker folder is missing. An unmounted volume leaves an empty folder, and files written there would be
 * lost.
 */
const assertMounted = (folder: string): void => void statSync(join(folder, MARKER_FOLDER))

/**
 * Stores files and returns their hashes. An existing file is rewritten, which repairs it and stops the sweep from
 * treating it as old.
 */
export function storeFilesByHash(folder: string, contents: readonly Uint8Array[], createFolder: boolean): string[] {
  if (createFolder) ensureFolder(folder)
  else assertMounted(folder)
  return contents.map(content => {
    const hash = hashFileContent(content)
    const path = getFilePath(folder, hash)
    ensureFolder(dirname(path))
    writeAtomically(path, content)
    return hash
  })
}

export function readStoredFile(folder: string, hash: string, isShared: boolean): Uint8Array | undefined {
  const path = getFilePath(folder, hash)
  const content =
    ignoreMissing(() => readFileSync(path)) ??
    ignoreMissing(() => readFileSync(path + ASIDE_SUFFIX)) ??
    // The sweep may have restored the file between the two reads.
    ignoreMissing(() => readFileSync(path))
  if (content === undefined) {
    if (isShared) assertMounted(folder)
    return undefined
  }
  // Corrupt content must not be served as the picture.
  if (hashFileContent(content) !== hash) throw Object.assign(new Error('file checksum mismatch'), { code: 'EDAMAGED' })
  return content
}

/**
 * Lists the hashes of old files in one of the 256 subfolders, so that each call is short. Also deletes old temporary
 * files.
 */
export function listOldFileHashes(folder: string, shard: number, olderThanMs: number, limit: number): string[] {
  const hashes = new Set<string>()
  const shardPath = join(folder, shard.toString(16).padStart(2, '0'))
  for (const name of ignoreMissing(() => readdirSync(shardPath)) ?? []) {
    const path = join(shardPath, name)
    const isOld = () => Date.now() - (ignoreMissing(() => statSync(path))?.mtimeMs ?? Date.now()) >= olderThanMs
    if (name.endsWith(TEMP_SUFFIX)) {
      if (isOld()) rmSync(path, { force: true })
      continue
    }
    const hash = name.endsWith(ASIDE_SUFFIX) ? name.slice(0, -ASIDE_SUFFIX.length) : name
    if (HASH_PATTERN.test(hash) && isOld()) hashes.add(hash)
    if (hashes.size >= limit) break
  }
  return [...hashes]
}

/**
 * Starts a sweep: renames old files so that they can still be restored, and returns their hashes. A file that is
 * rewritten meanwhile stays in place.
 */
export function stageFilesForDeletion(folder: string, hashes: readonly string[], olderThanMs: number): string[] {
  return hashes.filter(hash => {
    const path = getFilePath(folder, hash)
    const moved = ignoreMissing(() => {
      renameSync(path, path + ASIDE_SUFFIX)
      return true
    })
    // The file may already be set aside, by a server that crashed during a sweep.
    const stats = ignoreMissing(() => statSync(path + ASIDE_SUFFIX))
    if (!stats) return false
    if (moved && Date.now() - stats.mtimeMs < olderThanMs) {
      ignoreMissing(() => renameSync(path + ASIDE_SUFFIX, path))
      return false
    }
    return true
  })
}

/**
 * Finishes a sweep: restores the files in `toRestore`, and deletes those in `hashes` that are set aside and still old.
 */
export function deleteOrRestoreStagedFiles(
  folder: string,
  hashes: readonly string[],
  toRestore: readonly string[],
  olderThanMs: number
): void {
  for (const hash of toRestore) {
    const path = getFilePath(folder, hash)
    ignoreMissing(() => renameSync(path + ASIDE_SUFFIX, path))
  }
  for (const hash of hashes) {
    // Another server's sweep may have just set a new upload aside under the same name. Renaming to a unique name
    // ensures that the file that is checked is the one that is deleted.
    const path = getFilePath(folder, hash)
    const claimed = createTempPath(path)
    ignoreMissing(() => {
      renameSync(path + ASIDE_SUFFIX, claimed)
      if (Date.now() - statSync(claimed).mtimeMs < olderThanMs) renameSync(claimed, path)
      else rmSync(claimed)
    })
  }
}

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
  // Update the modification time on every call, because old markers are deleted below.
  if (ignoreMissing(() => statSync(path))) utimesSync(path, new Date(), new Date())
  else writeAtomically(path, new Uint8Array())
  for (const name of readdirSync(join(folder, MARKER_FOLDER))) {
    const markerPath = join(folder, MARKER_FOLDER, name)
    const ageMs = Date.now() - (ignoreMissing(() => statSync(markerPath))?.mtimeMs ?? Date.now())
    if (ageMs > MARKER_TTL_MS) rmSync(markerPath, { force: true })
  }
  return peerIds.filter(id => ignoreMissing(() => statSync(getMarkerPath(folder, id))) === undefined)
}
