import { mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { DatabaseSync, type DatabaseSyncInstance, type StatementSyncInstance } from '@photostructure/sqlite'
import { ConfigError } from '../../shared/errors.ts'
import { yieldIfDue } from '../../shared/event-loop.ts'
import type { QueryResult } from '../connection.ts'
import type { DbDeadlineAndStats } from '../deadline-and-stats.ts'
import { detectNetworkFileSystemType } from './network-drive.ts'
import { attachSqliteErrorCode, classifySqliteError, isSqliteStorageFullError } from './sqlite-errors.ts'
import { areDatabaseFilesReadOnly, assertDatabaseFilesWritable, ensurePrivateDatabaseFile } from './sqlite-file.ts'

/** The database node name that headers and pages show for SQLite, which has no nodes. */
export const SQLITE_NODE_NAME = 'embedded'

/** How long a statement may block this process while another process writes. After that the operation is retried. */
const BUSY_TIMEOUT_MS = 100
/** The least time that opening the file waits for another process's lock. */
const OPEN_TIMEOUT_MS = 5000
const OPEN_RETRY_MS = 10

const DEFAULT_CHECKPOINT_PAGES = 1000

export type SqliteConnection = ReturnType<typeof connectSqlite>

/**
 * Opens a connection to the SQLite file, creating the file if needed.
 * @throws ConfigError when the folder or file cannot be used
 */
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
    run(context: DbDeadlineAndStats | undefined, text: string, params: unknown[], isSelect: boolean): QueryResult {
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
    /** Commits a large transaction. Its checkpoint takes about as long again, so other requests run in between. */
    async commitYielding(): Promise<void> {
      this.exec('pragma wal_autocheckpoint = 0')
      try {
        this.exec('commit')
      } finally {
        this.exec(`pragma wal_autocheckpoint = ${DEFAULT_CHECKPOINT_PAGES}`)
      }
      await yieldIfDue()
      try {
        this.exec('pragma wal_checkpoint(passive)')
      } catch {
        // SQLite ignores a failure of its own checkpoint too: the commit is in the -wal, and the next one tries again.
      }
    },
    rollBack() {
      if (database.isTransaction) database.exec('rollback')
    },
    /**
     * Moves the contents of the -wal into the main file. Closing should do that, but the driver keeps a connection open
     * once it has prepared a statement. If another server is reading, or the disk is full or read-only, the data stays
     * safely in the -wal.
     */
    checkpoint() {
      try {
        this.exec('pragma wal_checkpoint(truncate)')
      } catch (error) {
        if (!isSqliteStorageFullError(error) && !areDatabaseFilesReadOnly(file)) throw error
      }
    },
    close: () => database.close()
  }
}

/** Detects an `insert … returning`, which returns at most one row and is only run in a transaction. */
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
    const networkFileSystem = detectNetworkFileSystemType(folder)
    if (networkFileSystem !== undefined) {
      throw new ConfigError([
        `DATA_DIR: ${folder} is on a network drive (${networkFileSystem}), where SQLite loses writes, expects a folder on a disk of this machine`
      ])
    }
    ensurePrivateDatabaseFile(file)
    assertDatabaseFilesWritable(file)
    const timeout = Math.max(OPEN_TIMEOUT_MS, busyMs)
    const database = new DatabaseSync(file, { returnArrays: true, timeout })
    enableWal(database, timeout)
    // These pragmas apply per connection, not per file.
    database.exec('pragma synchronous = full') // an acknowledged write survives a power cut,
    database.exec('pragma fullfsync = on') // on macOS, too, where a plain fsync leaves it in the drive's cache
    database.exec(`pragma busy_timeout = ${busyMs}`)
    return database
  } catch (error) {
    if (error instanceof ConfigError) throw error
    throw new ConfigError([
      `DATA_DIR: cannot open ${file} (${error instanceof Error ? error.message : error}), expects a folder this user may write to`
    ])
  }
}

/**
 * Switches the file to write-ahead logging. On a new file that upgrades a read lock to a write lock, for which SQLite
 * ignores its busy timeout, so two servers that start together must retry.
 */
function enableWal(database: DatabaseSyncInstance, timeoutMs: number): void {
  const deadline = performance.now() + timeoutMs
  for (;;) {
    try {
      database.exec('pragma journal_mode = wal')
      return
    } catch (error) {
      if (classifySqliteError(attachSqliteErrorCode(error)) !== 'retryable' || performance.now() > deadline) throw error
      sleepSync(OPEN_RETRY_MS)
    }
  }
}

const sleepSync = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
