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
  writeSync
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { fsyncFolder } from './fsync.ts'
import { inheritFolderOwner } from './owner.ts'

/**
 * Stores files under the hash of their content, in 256 subfolders named after its first two digits. All calls are
 * synchronous and may hang forever, so a server runs this module in a worker process.
 */

const HASH_PATTERN = /^[0-9a-f]{64}$/
/**
 * The name suffix of a file that is staged for deletion by a sweep. The file is restored if it turns out to be in use.
 */
export const ASIDE_SUFFIX = '.aside'
export const TEMP_SUFFIX = '.draft'
export const MARKER_FOLDER = '.servers'

export const hashFileContent = (content: Uint8Array): string => createHash('sha256').update(content).digest('hex')

const getErrorCode = (error: unknown) => (error as NodeJS.ErrnoException).code

export function getFilePath(folder: string, hash: string): string {
  // Accept only a hash, so that outside input can never be a path.
  if (!HASH_PATTERN.test(hash)) throw new Error('invalid file hash')
  return join(folder, hash.slice(0, 2), hash)
}

export function ignoreMissing<R>(action: () => R): R | undefined {
  try {
    return action()
  } catch (error) {
    if (getErrorCode(error) === 'ENOENT') return undefined
    throw error
  }
}

export const listFolder = (path: string): string[] => ignoreMissing(() => readdirSync(path)) ?? []

/** Returns undefined if the file is missing. */
export const findModifiedTime = (path: string): number | undefined => ignoreMissing(() => statSync(path))?.mtimeMs

export function deleteIfOlder(path: string, ageMs: number): void {
  if (Date.now() - (findModifiedTime(path) ?? Date.now()) >= ageMs) rmSync(path, { force: true })
}

export function ensureFolder(path: string): void {
  try {
    mkdirSync(path, { mode: 0o700 })
  } catch (error) {
    if (getErrorCode(error) === 'EEXIST') return
    throw error
  }
  inheritFolderOwner(path)
  fsyncFolder(dirname(path))
}

export const createTempPath = (path: string): string => `${path}.${randomBytes(6).toString('hex')}${TEMP_SUFFIX}`

/**
 * Writes a temporary file, flushes it, renames it and flushes the folder, so that the file is either complete on disk
 * or absent.
 */
export function writeAtomically(path: string, content: Uint8Array): void {
  const tempPath = createTempPath(path)
  try {
    const descriptor = openSync(tempPath, 'wx', 0o600)
    try {
      inheritFolderOwner(tempPath)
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
export const assertMounted = (folder: string): void => void statSync(join(folder, MARKER_FOLDER))

/** Creates a private folder, or checks that a shared one is mounted. */
export function prepareFolder(folder: string, createFolder: boolean): void {
  if (createFolder) ensureFolder(folder)
  else assertMounted(folder)
}

/**
 * Stores files and returns their hashes. An existing file is rewritten, which repairs it and stops the sweep from
 * treating it as old.
 */
export function storeFilesByHash(folder: string, contents: readonly Uint8Array[], createFolder: boolean): string[] {
  prepareFolder(folder, createFolder)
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

export const getShardPath = (folder: string, shard: number): string => join(folder, shard.toString(16).padStart(2, '0'))

export const listShards = (folder: string): number[] =>
  listFolder(folder)
    .filter(name => /^[0-9a-f]{2}$/.test(name))
    .map(name => Number.parseInt(name, 16))

/** Lists the hashes of the files in one subfolder, so that each call is short. */
export function listFileHashes(folder: string, shard: number): string[] {
  const names = listFolder(getShardPath(folder, shard)).map(name => basename(name, ASIDE_SUFFIX))
  return [...new Set(names)].filter(name => HASH_PATTERN.test(name))
}
