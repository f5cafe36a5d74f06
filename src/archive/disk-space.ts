// The disk space that a restore needs for the embedded database and the pictures.

import { existsSync, statfsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Config } from '../config/config.ts'
import { CliError } from '../shared/errors.ts'
import { isSqliteStorageFullError } from '../store/drivers/sqlite-errors.ts'
import { FileError } from './file-errors.ts'
import type { SiteArchive } from './reader.ts'

const MEGABYTE = 1024 * 1024
/** SQLite lets its write-ahead log grow to 4 MB before it reuses the file, so a site needs that much to keep writing. */
const MIN_LOG_BYTES = 5 * MEGABYTE
/** The log has a header for each page. */
const LOG_OVERHEAD = 1.01
/** A file or folder occupies whole blocks. */
const BLOCK_BYTES = 4096

export interface RestoreTarget {
  config: Config
  withoutPictures: boolean
}

export class NoSpaceError extends CliError {}

/** The load is one transaction, so the log holds the whole database before its file does. */
const addLogBytes = (databaseBytes: number): number =>
  databaseBytes + Math.max(databaseBytes * LOG_OVERHEAD, MIN_LOG_BYTES)

/** Errs on the high side: indexes repeat columns, pages may be half empty, and each table takes a few. */
const estimateDatabaseBytes = ({ tables, tableBytes }: SiteArchive): number =>
  MEGABYTE + 2 * tableBytes + 20 * tables.reduce((sum, { rows }) => sum + rows, 0)

const findExistingFolder = (path: string): string =>
  existsSync(path) || dirname(path) === path ? path : findExistingFolder(dirname(path))

const getDevice = (path: string): number => statSync(findExistingFolder(path)).dev

/** Creates the error for the disk of `folder`, with the sum of all that the restore writes to that disk. */
function noSpaceError(
  folder: string,
  archive: SiteArchive,
  { config, withoutPictures }: RestoreTarget,
  databaseBytes = estimateDatabaseBytes(archive)
): NoSpaceError {
  const isOnDisk = (path: string) => getDevice(path) === getDevice(folder)
  let bytes = 0
  if (config.database.engine === 'sqlite' && isOnDisk(config.dataDir)) bytes += addLogBytes(databaseBytes)
  if (config.files && !withoutPictures && isOnDisk(config.files.path)) {
    bytes += archive.pictureBytes + 2 * BLOCK_BYTES * archive.includedPictures.length
  }
  const megabytes = Math.floor(bytes / MEGABYTE) + 1
  return new NoSpaceError(`${folder}: not enough disk space, the restore needs about ${megabytes} MB free there`)
}

/**
 * Checks that an embedded database of this size fits on its disk, and can then be written to. Without a size, it checks
 * only the minimum, so that no estimate refuses a restore that would fit.
 * @throws NoSpaceError
 */
export function assertRoomForDatabase(archive: SiteArchive, target: RestoreTarget, databaseBytes?: number): void {
  const { database, dataDir } = target.config
  if (database.engine !== 'sqlite') return
  const { bavail, bsize } = statfsSync(findExistingFolder(dataDir))
  const usedBytes = [database.file, `${database.file}-wal`]
    .filter(existsSync)
    .reduce((sum, file) => sum + statSync(file).size, 0)
  if (bavail * bsize + usedBytes < addLogBytes(databaseBytes ?? 0)) {
    throw noSpaceError(dataDir, archive, target, databaseBytes)
  }
}

/** Turns the error of a full disk into a NoSpaceError, and returns any other error as it is. */
export function explainFullDisk(error: unknown, archive: SiteArchive, target: RestoreTarget): unknown {
  if (error instanceof FileError && (error.code === 'ENOSPC' || error.code === 'EDQUOT')) {
    return noSpaceError(error.path, archive, target)
  }
  return isSqliteStorageFullError(error) ? noSpaceError(target.config.dataDir, archive, target) : error
}
