import { sql } from 'drizzle-orm'
import { SQLiteAsyncDialect, type SQLiteInsert, SQLitePreparedQuery } from 'drizzle-orm/sqlite-core'
import { drizzle, type SqliteRemoteDatabase } from 'drizzle-orm/sqlite-proxy'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { EmbeddedDatabaseConfig } from '../../config/database-url.ts'
import { TIME_SLICE_MS, yieldIfDue } from '../../shared/event-loop.ts'
import { inspectSqliteSchema } from '../adoption/inspect-sqlite.ts'
import { disableDrizzleErrorWrapping, type EngineSpecificSql, type SqlRunnerFn } from '../db.ts'
import type { DbDeadlineAndStats } from '../deadline-and-stats.ts'
import type { DatabaseDialect, RawSqlRunnerFn, TransactionOperation } from '../dialect.ts'
import type { StoreEventListener } from '../events.ts'
import { connectSqlite, SQLITE_NODE_NAME, type SqliteConnection } from './sqlite-connection.ts'
import { classifySqliteError, violatesSqliteUniqueKey } from './sqlite-errors.ts'
import { areDatabaseFilesReadOnly } from './sqlite-file.ts'

interface SqliteOptions {
  database: EmbeddedDatabaseConfig
  limits: DatabasePoolAndTimeouts
  events: StoreEventListener
}

/**
 * Creates the dialect for the embedded SQLite database. Several servers may share the file: WAL lets reads run during a
 * write, and writes wait for each other. Within this process writes go through one connection, one transaction at a
 * time.
 * @throws ConfigError when the folder or file cannot be used
 */
export function createSqliteDialect(options: SqliteOptions): DatabaseDialect {
  const { file } = options.database
  const reader = connectSqlite(file)
  const writer = connectSqlite(file)
  const enqueueWrite = createSerialQueue()

  const transaction = <R>(context: DbDeadlineAndStats, operation: TransactionOperation<R>): Promise<R> =>
    enqueueWrite(async () => {
      await yieldIfDue()
      writer.exec('begin immediate')
      const begunAt = performance.now()
      const isShort = () => performance.now() - begunAt < TIME_SLICE_MS
      const run: SqlRunnerFn = async (statement, params, isSelect) => {
        const runStatement = () => writer.run(context, statement, params, isSelect)
        // A short transaction does not yield, which would make other servers wait longer for the file's lock.
        return isShort() ? runStatement() : runYielding(runStatement)
      }
      try {
        const result = await operation(run)
        if (isShort()) writer.exec('commit')
        else await writer.commitYielding()
        await yieldIfDue()
        return result
      } catch (error) {
        writer.rollBack()
        throw error
      }
    })

  return {
    engine: 'sqlite',

    async run(context, statement, params, isSelect) {
      if (isSelect) return runYielding(() => reader.run(context, statement, params, true))
      return enqueueWrite(() => runYielding(() => writer.run(context, statement, params, false)))
    },

    transaction,

    flavor,

    awaitDurability: async () => {},

    classifyError: error => classifySqliteError(error, () => !areDatabaseFilesReadOnly(file)),
    violatesKey: violatesSqliteUniqueKey,

    async ping(context) {
      reader.run(context, 'select 1', [], true)
      return { node: SQLITE_NODE_NAME, role: 'primary' }
    },

    async fetchNodeInfo() {
      const { rows } = reader.run(undefined, 'select sqlite_version()', [], true)
      return { node: SQLITE_NODE_NAME, role: 'primary', version: String(rows[0]?.[0]) }
    },

    migrator: {
      folder: 'sqlite',
      inspectSchema: inspectSqliteSchema,
      listColumns: async (run, table) =>
        (await run('select name from pragma_table_info(?)', [table])).map(([name]) => String(name)),
      withConnection: work => withConnection(file, connection => work(createRawRunner(connection))),
      withSnapshot: work => withTransaction(file, 'deferred', work),
      withMigrationLock: (_report, work) => withTransaction(file, 'immediate', work)
    },

    inspectMembership: async () => undefined,
    // carrinho chooses the embedded database's settings itself.
    inspectDurability: async () => ({ nodes: [SQLITE_NODE_NAME], clusterSize: 1, warnings: [], unknown: [] }),
    findSlowNodes: async () => [],
    causalReads: { total: 0, ms: 0 },
    // A local file is never unresponsive.
    msSinceLastResponse: () => 0,

    gauges: () => ({ open: 2, idle: 2, waiting: 0, watching: 0 }),
    async close() {
      await enqueueWrite(async () => {})
      reader.close()
      writer.checkpoint()
      writer.close()
    }
  }
}

async function withConnection<R>(file: string, work: (connection: SqliteConnection) => Promise<R>): Promise<R> {
  const connection = connectSqlite(file, 30_000)
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}

const withTransaction = <R>(
  file: string,
  mode: 'deferred' | 'immediate',
  work: (run: RawSqlRunnerFn) => Promise<R>
): Promise<R> =>
  withConnection(file, async connection => {
    connection.exec(`begin ${mode}`)
    try {
      const result = await work(createRawRunner(connection))
      connection.exec('commit')
      return result
    } finally {
      // Closing would not end the transaction, because the driver keeps a connection with prepared statements open.
      connection.rollBack()
    }
  })

const createRawRunner =
  (connection: SqliteConnection): RawSqlRunnerFn =>
  async (statement, params = []) =>
    connection.run(undefined, statement, params, /^\s*select\b/i.test(statement)).rows

disableDrizzleErrorWrapping(SQLitePreparedQuery)
const dialect = new SQLiteAsyncDialect()

const flavor: EngineSpecificSql<SqliteRemoteDatabase> = {
  createBuilder: run => drizzle((sql, params, method) => run(sql, params, method !== 'run')),
  insertIfAbsent: (db, table, row) => db.insert(table).values(row).onConflictDoNothing(),
  returningId: (insert: SQLiteInsert, id) => insert.returning({ id }),
  onConflictUpdate: (insert: SQLiteInsert, target, set) => insert.onConflictDoUpdate({ target, set }),
  excluded: ({ name }) => sql`excluded.${sql.identifier(name)}`,
  deleteWithLimit: (db, table, condition, limit) =>
    db.delete(table).where(sql`rowid in (select rowid from ${table} where ${condition} limit ${limit})`),
  // SQLite needs no row locks, as its write transactions run one at a time.
  forUpdate: select => select,
  toQuery: query => dialect.sqlToQuery(query)
}

/**
 * Runs a statement, which is synchronous, so that a loop of queries lets other requests run as it does on a database
 * server. It may yield on both sides, because the statement and the processing of its rows can each take long. During a
 * transaction, those requests read the last commit, and their writes wait.
 */
async function runYielding<R>(runStatement: () => R): Promise<R> {
  await yieldIfDue()
  const result = runStatement()
  await yieldIfDue()
  return result
}

/** Returns a function that runs the tasks passed to it one at a time, in order. */
function createSerialQueue() {
  let last: Promise<unknown> = Promise.resolve()
  return <R>(work: () => Promise<R>): Promise<R> => {
    const result = last.then(work, work)
    last = result.catch(() => {})
    return result
  }
}
