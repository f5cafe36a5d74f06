import { randomBytes } from 'node:crypto'
import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  linkSync,
  openSync,
  renameSync,
  rmSync,
  statSync
} from 'node:fs'
import { dirname } from 'node:path'
import { DatabaseSync } from '@photostructure/sqlite'
import { CliError, ConfigError } from '../../shared/errors.ts'

const PRIVATE_FILE_MODE = 0o600

/**
 * Makes the file, for this user alone, whatever the folder and the umask allow. SQLite gives its -wal and -shm the mode of the
 * file; those that are there already are tightened, too.
 */
export function ensurePrivateDatabaseFile(file: string): void {
  // Never opened when it exists: to close it would drop the locks that this process's own connections have on it.
  if (!existsSync(file)) createPrivateFile(file)
  for (const name of [file, `${file}-wal`, `${file}-shm`]) {
    const mode = statSync(name, { throwIfNoEntry: false })?.mode ?? PRIVATE_FILE_MODE
    if ((mode & 0o077) !== 0) restrictMode(name)
  }
}

/** SQLite silently opens a read-only file, and then fails at each write. @throws Error of the file system */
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
  } catch (error) {
    if (getErrorCode(error) !== 'EEXIST') throw error // another server made it meanwhile
  }
}

function restrictMode(file: string): void {
  try {
    chmodSync(file, PRIVATE_FILE_MODE)
  } catch (error) {
    // Somebody else's to decide, a file system that knows no modes, or gone by now.
    if (!['EPERM', 'ENOTSUP', 'ENOSYS', 'ENOENT'].includes(String(getErrorCode(error)))) throw error
  }
}

interface BackupSummary {
  bytes: number
  accounts: number
  items: number
}

/**
 * Writes the whole database into one new file, as it is at one moment, while servers go on writing. The file has its name
 * only once it is complete, on the disk, and was read back.
 * @throws ConfigError when there is no database; Refusal when the file exists or cannot be written
 */
export function backUpSqliteDatabase(file: string, target: string): BackupSummary {
  if (!existsSync(file)) throw new ConfigError([`DATA_DIR: there is no database ${file}, expects the folder of one`])
  if (existsSync(target)) throw targetExistsError(target)
  const tempFile = `${target}.${randomBytes(6).toString('hex')}.part`
  try {
    // Made first, for this user alone; VACUUM INTO takes an empty file for a new one.
    closeSync(openSync(tempFile, 'wx', PRIVATE_FILE_MODE))
    copyDatabase(file, tempFile)
    fsyncPath(tempFile)
    const counts = verifyBackup(tempFile)
    moveIntoPlace(tempFile, target)
    fsyncPath(dirname(target))
    return { bytes: statSync(target).size, ...counts }
  } catch (error) {
    if (error instanceof CliError) throw error
    throw new CliError(`${target}: ${error instanceof Error ? error.message : error}; no backup was made`)
  } finally {
    rmSync(tempFile, { force: true })
  }
}

function copyDatabase(file: string, tempFile: string): void {
  ensurePrivateDatabaseFile(file)
  const database = new DatabaseSync(file, { timeout: 30_000 })
  try {
    database.prepare('vacuum into ?').run(tempFile)
  } finally {
    database.close()
  }
}

/** Checks the copy now, since damage would otherwise be noticed only when it is restored. */
function verifyBackup(tempFile: string): Pick<BackupSummary, 'accounts' | 'items'> {
  const database = new DatabaseSync(tempFile, { returnArrays: true })
  try {
    const queryValue = (query: string) => database.prepare(query).get()?.[0]
    const integrity = queryValue('pragma integrity_check')
    if (integrity !== 'ok') throw new Error(`the copy is damaged: ${integrity}`)
    return {
      accounts: Number(queryValue('select count(*) from clientes')),
      items: Number(queryValue('select count(*) from compras'))
    }
  } finally {
    database.close()
  }
}

/** Gives the draft its name, unless something has that name by now. */
function moveIntoPlace(tempFile: string, target: string): void {
  try {
    linkSync(tempFile, target)
  } catch (error) {
    if (getErrorCode(error) === 'EEXIST' || existsSync(target)) throw targetExistsError(target)
    renameSync(tempFile, target) // a file system without hard links
  }
}

/** A file's bytes, or a folder's names, onto the disk. */
function fsyncPath(path: string): void {
  const handle = openSync(path, 'r')
  try {
    fsyncSync(handle)
  } finally {
    closeSync(handle)
  }
}

const targetExistsError = (target: string) =>
  new CliError(`${target}: exists already, expects a new file; it was not touched`)
const getErrorCode = (error: unknown) => (error as NodeJS.ErrnoException).code
