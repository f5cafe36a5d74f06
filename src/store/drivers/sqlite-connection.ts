import { mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { DatabaseSync, type StatementSyncInstance } from '@photostructure/sqlite'
import { ConfigError } from '../../shared/errors.ts'
import type { QueryResult } from '../connection.ts'
import type { QueryContext } from '../query-context.ts'
import { findNetworkFileSystem } from './network-drive.ts'
import { attachSqliteErrorCode, isStorageFullError } from './sqlite-errors.ts'
import { areDatabaseFilesReadOnly, assertDatabaseFilesWritable, ensurePrivateDatabaseFile } from './sqlite-file.ts'

/** The one node there is, in headers and pages. */
export const SQLITE_NODE_NAME = 'embedded'

/** Longest a statement blocks this process for another's write; past that the unit is run again. */
const BUSY_TIMEOUT_MS = 100

export type SqliteConnection = ReturnType<typeof connectSqlite>

/** @throws ConfigError when the folder or file cannot be used */
export function connectSqlite(file: string, busyMs = BUSY_TIMEOUT_MS) {
  const database = open(file, busyMs)
  const statements = new Map<string, StatementSyncInstance>()

  const prepareCached = (text: string) => {
    let statement = statements.get(text)
    if (!statement) {
      statement = database.prepare(text)
      statements.set(text, statement)
    }
    return statement
  }

  return {
    run(context: QueryContext | undefined, text: string, params: unknown[], isSelect: boolean): QueryResult {
      const start = performance.now()
      try {
        const statement = prepareCached(text)
        if (isSelect) return { rows: readRows(statement, params, INSERT_PATTERN.test(text)), affectedRows: 0 }
        return { rows: [], affectedRows: Number(statement.run(...params).changes) }
      } catch (error) {
        throw attachSqliteErrorCode(error)
      } finally {
        if (context) {
          context.roundTrips++
          context.node = SQLITE_NODE_NAME
          context.databaseMs += performance.now() - start
        }
      }
    },
    exec(text: string): void {
      try {
        database.exec(text)
      } catch (error) {
        throw attachSqliteErrorCode(error)
      }
    },
    rollBack() {
      if (database.isTransaction) database.exec('rollback')
    },
    /**
     * Brings what is in the -wal into the file. Closing should, but the driver keeps a connection that ever prepared a statement.
     * Where another server reads at this moment, the disk is full, or may only be read, it stays in the -wal, as safe as before.
     */
    checkpoint() {
      try {
        this.exec('pragma wal_checkpoint(truncate)')
      } catch (error) {
        if (!isStorageFullError(error) && !areDatabaseFilesReadOnly(file)) throw error
      }
    },
    close: () => database.close()
  }
}

/** An `insert … returning`. It returns at most one row, and is only run in a transaction. */
const INSERT_PATTERN = /^\s*insert\b/i

/** The driver's `all` throws without an error code, so a failed query is repeated with `get`, which gives one. */
function readRows(statement: StatementSyncInstance, params: unknown[], isInsert: boolean): unknown[][] {
  if (isInsert) {
    const row = statement.get(...params)
    return row === undefined ? [] : [row]
  }
  try {
    return statement.all(...params)
  } catch {
    statement.get(...params)
    return statement.all(...params)
  }
}

function open(file: string, busyMs: number) {
  const folder = dirname(file)
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    const networkFileSystem = findNetworkFileSystem(folder)
    if (networkFileSystem !== undefined) {
      throw new ConfigError([
        `DATA_DIR: ${folder} is on a network drive (${networkFileSystem}), where SQLite loses writes, expects a folder on a disk of this machine`
      ])
    }
    ensurePrivateDatabaseFile(file)
    assertDatabaseFilesWritable(file)
    const database = new DatabaseSync(file, { returnArrays: true, timeout: Math.max(5000, busyMs) })
    // These hold for a connection, not for the file, so each sets its own.
    database.exec('pragma journal_mode = wal')
    database.exec('pragma synchronous = full') // an acknowledged write survives a power cut,
    database.exec('pragma fullfsync = on') // on macOS, too, where a plain flush leaves it in the drive's memory
    database.exec(`pragma busy_timeout = ${busyMs}`)
    return database
  } catch (error) {
    if (error instanceof ConfigError) throw error
    throw new ConfigError([
      `DATA_DIR: cannot open ${file} (${error instanceof Error ? error.message : error}), expects a folder this user may write to`
    ])
  }
}
