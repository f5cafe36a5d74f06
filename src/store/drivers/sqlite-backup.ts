import { randomBytes } from 'node:crypto'
import { closeSync, existsSync, linkSync, openSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { DatabaseSync } from '@photostructure/sqlite'
import { fsyncFile, fsyncFolder } from '../../files/fsync.ts'
import { CliError, ConfigError } from '../../shared/errors.ts'
import { ensurePrivateDatabaseFile, PRIVATE_FILE_MODE } from './sqlite-file.ts'

interface BackupSummary {
  bytes: number
  accounts: number
  items: number
}

/**
 * Writes a consistent snapshot of the SQLite database to a new file, while servers continue to write. The file gets its
 * final name only once it is complete, flushed to disk and verified.
 * @throws ConfigError when there is no database; `CliError` when the target exists or cannot be written
 */
export function backUpSqliteDatabase(file: string, target: string): BackupSummary {
  if (!existsSync(file)) throw new ConfigError([`DATA_DIR: there is no database ${file}, expects the folder of one`])
  if (existsSync(target)) throw targetExistsError(target)
  const tempFile = `${target}.${randomBytes(6).toString('hex')}.part`
  try {
    // Created first to give it a private mode; VACUUM INTO accepts an existing empty file.
    closeSync(openSync(tempFile, 'wx', PRIVATE_FILE_MODE))
    copyDatabase(file, tempFile)
    fsyncFile(tempFile)
    const counts = verifyBackup(tempFile)
    moveIntoPlace(tempFile, target)
    fsyncFolder(dirname(target))
    return { bytes: statSync(target).size, ...counts }
  } catch (error) {
    if (error instanceof CliError) throw error
    throw new CliError(`${target}: ${error instanceof Error ? error.message : error}; no backup was made`)
  } finally {
    // `force` would still throw for a path that cannot exist, such as one that is too long.
    if (existsSync(tempFile)) rmSync(tempFile)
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
  // `close` leaves a file open until its statements are garbage-collected, and Windows can neither rename nor delete an
  // open file. Detaching closes it at once.
  const database = new DatabaseSync(':memory:', { returnArrays: true })
  database.prepare('attach ? as copy').run(tempFile)
  try {
    const queryValue = (query: string) => database.prepare(query).all()[0]?.[0]
    const integrity = queryValue('pragma copy.integrity_check')
    if (integrity !== 'ok') throw new Error(`the copy is damaged: ${integrity}`)
    return {
      accounts: Number(queryValue('select count(*) from clientes')),
      items: Number(queryValue('select count(*) from compras'))
    }
  } finally {
    database.exec('detach copy')
    database.close()
  }
}

/** Gives the temporary file its final name, without overwriting a file that has appeared there meanwhile. */
function moveIntoPlace(tempFile: string, target: string): void {
  try {
    linkSync(tempFile, target)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST' || existsSync(target)) throw targetExistsError(target)
    renameSync(tempFile, target) // a file system without hard links
  }
}

const targetExistsError = (target: string) =>
  new CliError(`${target}: exists already, expects a new file; it was not touched`)
