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

/**
 * Files under the hash of what is in them, in 256 folders by its first two digits. All of it waits for the disk: it runs in a
 * process of its own, which may wait for ever.
 */

const HASH_PATTERN = /^[0-9a-f]{64}$/
/** A file that is being swept, and is put back where somebody turns out to need it. */
const ASIDE_SUFFIX = '.aside'
const TEMP_SUFFIX = '.draft'
const MARKER_FOLDER = '.servers'
const MARKER_TTL_MS = 24 * 60 * 60_000

export const hashContent = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex')

const getErrorCode = (error: unknown) => (error as NodeJS.ErrnoException).code

function getFilePath(folder: string, hash: string): string {
  // Never a path: what comes from outside is a hash or nothing.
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

function flushFolder(path: string): void {
  const descriptor = openSync(path, 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

function ensureFolder(path: string): void {
  try {
    mkdirSync(path, { mode: 0o700 })
  } catch (error) {
    if (getErrorCode(error) === 'EEXIST') return
    throw error
  }
  flushFolder(dirname(path))
}

const createTempPath = (path: string): string => `${path}.${randomBytes(6).toString('hex')}${TEMP_SUFFIX}`

/** Whole and on the disk, or not there: written beside, flushed, renamed, and the name flushed, too. */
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
  flushFolder(dirname(path))
}

/** A volume that is no longer mounted leaves an empty folder in its place, whose files nobody would see again. */
const assertMounted = (folder: string): void => void statSync(join(folder, MARKER_FOLDER))

/**
 * Stores files and returns their hashes. An existing file is written again, which repairs it and keeps the sweep from taking it for
 * old.
 */
export function storeFiles(folder: string, contents: readonly Uint8Array[], createFolder: boolean): string[] {
  if (createFolder) ensureFolder(folder)
  else assertMounted(folder)
  return contents.map(content => {
    const hash = hashContent(content)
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
    // Put back in between.
    ignoreMissing(() => readFileSync(path))
  if (content === undefined) {
    if (isShared) assertMounted(folder)
    return undefined
  }
  // A disk that gives back something else must not pass for the picture.
  if (hashContent(content) !== hash) throw Object.assign(new Error('file checksum mismatch'), { code: 'EDAMAGED' })
  return content
}

/** The hashes of old files in one of the 256 subfolders, so that no call takes long. Deletes old drafts on the way. */
export function listOldFiles(folder: string, shard: number, olderThanMs: number, limit: number): string[] {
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
 * The first half of a sweep: renames old files so that they can still be put back, and returns their hashes. A file that somebody
 * writes again meanwhile stays.
 */
export function setFilesAside(folder: string, hashes: readonly string[], olderThanMs: number): string[] {
  return hashes.filter(hash => {
    const path = getFilePath(folder, hash)
    const moved = ignoreMissing(() => {
      renameSync(path, path + ASIDE_SUFFIX)
      return true
    })
    // The file may be aside already, left by a server that died while sweeping.
    const stats = ignoreMissing(() => statSync(path + ASIDE_SUFFIX))
    if (!stats) return false
    if (moved && Date.now() - stats.mtimeMs < olderThanMs) {
      ignoreMissing(() => renameSync(path + ASIDE_SUFFIX, path))
      return false
    }
    return true
  })
}

/** The second half of a sweep: restores `putBack`, and deletes the files of `hashes` that are set aside and still old. */
export function finishFileSweep(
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
    // Another server's sweep may have just set a new upload aside under the same name. Under a name of its own, the file that is
    // checked is the one that is deleted.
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

/** Leaves this server's mark, and returns those of `others` that are missing. `isNew`: the folder of marks may have to be made. */
export function writeServerMarker(folder: string, ownId: string, peerIds: readonly string[], isNew: boolean): string[] {
  if (isNew) ensureFolder(join(folder, MARKER_FOLDER))
  else assertMounted(folder)
  const path = getMarkerPath(folder, ownId)
  // Touched each time, as old marks are deleted below.
  if (ignoreMissing(() => statSync(path))) utimesSync(path, new Date(), new Date())
  else writeAtomically(path, new Uint8Array())
  for (const name of readdirSync(join(folder, MARKER_FOLDER))) {
    const markerPath = join(folder, MARKER_FOLDER, name)
    const ageMs = Date.now() - (ignoreMissing(() => statSync(markerPath))?.mtimeMs ?? Date.now())
    if (ageMs > MARKER_TTL_MS) rmSync(markerPath, { force: true })
  }
  return peerIds.filter(id => ignoreMissing(() => statSync(getMarkerPath(folder, id))) === undefined)
}
