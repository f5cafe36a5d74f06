import { rmSync } from 'node:fs'
import { DatabaseSync } from '@photostructure/sqlite'
import { BACKUP_APPLICATION_ID } from '../backup-mark.ts'
import { withAttachedDatabase } from './sqlite-attach.ts'
import { attachSqliteErrorCode, isSqliteStorageFullError } from './sqlite-errors.ts'
import { ensurePrivateDatabaseFile } from './sqlite-file.ts'

interface BackupSummary {
  accounts: number
  items: number
}

/**
 * Writes a consistent snapshot of the SQLite database to a new or empty file, while servers continue to write, and marks
 * it as a backup.
 */
export function backUpSqliteDatabase(file: string, target: string): BackupSummary {
  copyDatabase(file, target)
  try {
    return markAndVerify(target)
  } catch (error) {
    throw new Error(`${target}: ${(error as Error).message}`)
  }
}

function copyDatabase(file: string, target: string): void {
  ensurePrivateDatabaseFile(file)
  const database = new DatabaseSync(file, { timeout: 30_000 })
  try {
    database.prepare('vacuum into ?').run(target)
  } catch (error) {
    rmSync(`${target}-journal`, { force: true })
    // Only the copy is written to.
    const culprit = isSqliteStorageFullError(attachSqliteErrorCode(error)) ? target : file
    throw new Error(`${culprit}: ${(error as Error).message}`)
  } finally {
    database.close()
  }
}

const markAndVerify = (target: string): BackupSummary =>
  withAttachedDatabase(target, queryValue => {
    // An unfinished copy is discarded, so it needs no journal beside it.
    queryValue('pragma site.journal_mode = off')
    queryValue(`pragma site.application_id = ${BACKUP_APPLICATION_ID}`)
    // Checked now, since damage would otherwise be noticed only when it is restored.
    const integrity = queryValue('pragma site.integrity_check')
    if (integrity !== 'ok') throw new Error(`the copy is damaged: ${integrity}`)
    return {
      accounts: Number(queryValue('select count(*) from clientes')),
      items: Number(queryValue('select count(*) from compras'))
    }
  })
