import { randomBytes } from 'node:crypto'
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  linkSync,
  openSync,
  readdirSync,
  renameSync,
  rmSync
} from 'node:fs'
import { dirname, join } from 'node:path'
import { withPathInErrors } from '../archive/file-errors.ts'
import { findModifiedTime } from '../files/folder.ts'
import { fsyncFile, fsyncFolder } from '../files/fsync.ts'
import { CliError } from '../shared/errors.ts'
import { DAY_MS } from '../shared/time.ts'
import { PRIVATE_FILE_MODE } from '../store/drivers/sqlite-file.ts'

/** SQLite adds a journal to the temporary file of `backup`. */
const TEMP_FILE_PATTERN = /\.[0-9a-f]{12}\.part(-journal)?$/

/**
 * Creates a file that only its owner can read. `write` fills an empty temporary file, which gets the final name only
 * once it is complete and flushed to disk.
 * @throws CliError if the file exists or its folder cannot be written; the error of `write`
 */
export async function writeNewPrivateFile<R>(path: string, write: (tempFile: string) => R | Promise<R>): Promise<R> {
  assertFolderWritable(dirname(path))
  if (existsSync(path)) throw fileExistsError(path)
  const tempFile = `${path}.${randomBytes(6).toString('hex')}.part`
  // `force` would still throw for a path that cannot exist, such as one that is too long.
  const removeTempFile = () => existsSync(tempFile) && rmSync(tempFile)
  process.once('exit', removeTempFile)
  try {
    await withPathInErrors(path, () => closeSync(openSync(tempFile, 'wx', PRIVATE_FILE_MODE)))
    const result = await write(tempFile)
    await withPathInErrors(path, () => {
      fsyncFile(tempFile)
      moveIntoPlace(tempFile, path)
      fsyncFolder(dirname(path))
    })
    return result
  } catch (error) {
    // The operator knows only the final name.
    if (error instanceof Error) error.message = error.message.replace(tempFile, () => path)
    throw error
  } finally {
    process.off('exit', removeTempFile)
    removeTempFile()
  }
}

/** Returns the paths of the temporary files that killed commands have left. A younger one may still be in use. */
export const listAbandonedTempFiles = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(entry => entry.isFile() && TEMP_FILE_PATTERN.test(entry.name))
    .map(({ name }) => join(folder, name))
    .filter(path => Date.now() - (findModifiedTime(path) ?? Date.now()) > DAY_MS)

function assertFolderWritable(folder: string): void {
  try {
    // The dot makes this fail for a file, and for a folder that the user may not enter.
    accessSync(`${folder}/.`, constants.W_OK)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new CliError(`${folder}: cannot be written (${code}), expects a folder this user may write to`)
  }
}

/** Gives the temporary file its final name, without overwriting a file that has appeared there meanwhile. */
function moveIntoPlace(tempFile: string, path: string): void {
  try {
    linkSync(tempFile, path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST' || existsSync(path)) throw fileExistsError(path)
    renameSync(tempFile, path) // a file system without hard links
  }
}

const fileExistsError = (path: string): CliError =>
  new CliError(`${path}: exists already, expects a new file; it was not touched`)
