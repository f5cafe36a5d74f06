import { accessSync, chmodSync, closeSync, constants, existsSync, openSync, readSync, statSync } from 'node:fs'
import type { DatabaseConfig } from '../../config/database-url.ts'
import { inheritFolderOwner } from '../../files/owner.ts'
import { ConfigError } from '../../shared/errors.ts'

export const PRIVATE_FILE_MODE = 0o600

/** @throws ConfigError if that cannot be told, as in a folder that this user may not enter */
export function hasDatabaseFile(file: string): boolean {
  try {
    accessSync(file)
    return true
  } catch (error) {
    if (getErrorCode(error) === 'ENOENT') return false
    throw new ConfigError([
      `DATA_DIR: cannot open ${file} (${getErrorCode(error)}), expects a folder this user may write to`
    ])
  }
}

/** The header's byte that holds the file's journal mode, and its value for a file that has never had a write-ahead log. */
const JOURNAL_MODE_OFFSET = 18
const ROLLBACK_JOURNAL_MODE = 1

/**
 * Refuses a backup that was put back beside the log of the database that it replaced, which SQLite would merge into it.
 * Call it only before this process has opened the database: closing the file drops the process's locks on it.
 * @throws ConfigError
 */
export function assertNoStaleLog(database: DatabaseConfig): void {
  if (database.engine !== 'sqlite') return
  const { file } = database
  if (hasLogWithoutWalMode(file)) {
    throw new ConfigError([
      `DATA_DIR: ${file}-wal belongs to the database that ${file} replaced, and would damage it, expects the -wal and -shm files to be moved away`
    ])
  }
}

function hasLogWithoutWalMode(file: string): boolean {
  const mode = Buffer.alloc(1)
  try {
    // In this order, because a server that is starting changes the header before it writes a log.
    if (statSync(`${file}-wal`).size === 0) return false
    const descriptor = openSync(file, 'r')
    try {
      readSync(descriptor, mode, 0, 1, JOURNAL_MODE_OFFSET)
    } finally {
      closeSync(descriptor)
    }
  } catch {
    // There is no log, or opening the database will report the same error.
    return false
  }
  return mode[0] === ROLLBACK_JOURNAL_MODE
}

/**
 * Creates the SQLite file if it is missing, and restricts it to this user, whatever the folder and the umask allow.
 * SQLite gives new -wal and -shm files the same mode; existing ones are restricted here too.
 */
export function ensurePrivateDatabaseFile(file: string): void {
  // Never open an existing file: closing it would drop the locks that this process's own connections hold on it.
  if (!existsSync(file)) createPrivateFile(file)
  // Windows has no modes. Its files inherit the folder's permissions, and changing an open one can fail.
  if (process.platform === 'win32') return
  for (const name of [file, `${file}-wal`, `${file}-shm`]) {
    const mode = statSync(name, { throwIfNoEntry: false })?.mode ?? PRIVATE_FILE_MODE
    if ((mode & 0o077) !== 0) restrictMode(name)
  }
}

/**
 * Throws the file system's error unless the SQLite files are writable. SQLite itself opens a read-only file silently,
 * and then fails at each write.
 */
export function assertDatabaseFilesWritable(file: string): void {
  for (const name of [file, `${file}-wal`, `${file}-shm`]) {
    try {
      accessSync(name, constants.W_OK)
    } catch (error) {
      if (getErrorCode(error) !== 'ENOENT') throw error
    }
  }
}

/**
 * Whether the database's files have become read-only, by their mode or because the kernel remounted the file system after an error.
 * `access` can miss the latter, so the current mode is set again as a probe. No file is opened, as closing it would drop SQLite's
 * locks.
 */
export function areDatabaseFilesReadOnly(file: string): boolean {
  try {
    assertDatabaseFilesWritable(file)
  } catch {
    return true
  }
  try {
    chmodSync(file, statSync(file).mode & 0o7777)
    return false
  } catch (error) {
    return getErrorCode(error) === 'EROFS'
  }
}

function createPrivateFile(file: string): void {
  try {
    closeSync(openSync(file, 'wx', PRIVATE_FILE_MODE))
    // SQLite gives the -wal and -shm files the same owner.
    inheritFolderOwner(file)
  } catch (error) {
    if (getErrorCode(error) !== 'EEXIST') throw error // another server created it meanwhile
  }
}

function restrictMode(file: string): void {
  try {
    chmodSync(file, PRIVATE_FILE_MODE)
  } catch (error) {
    // Ignores a file that another user owns, a file system without modes, and a file deleted meanwhile.
    if (!['EPERM', 'ENOTSUP', 'ENOSYS', 'ENOENT'].includes(String(getErrorCode(error)))) throw error
  }
}

const getErrorCode = (error: unknown) => (error as NodeJS.ErrnoException).code
