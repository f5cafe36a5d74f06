import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { CliError } from '../../shared/errors.ts'
import { inspectMysqlSchema } from '../adoption/inspect-mysql.ts'
import type { EngineMigrationAdapter, RawSqlRunnerFn } from '../dialect.ts'
import { retryOnDeadlock } from './deadlock-retry.ts'
import { withLeaseLock } from './lease-lock.ts'
import { classifyMysqlError, isMysqlDeadlock, isMysqlLockWaitTimeout } from './mysql-errors.ts'
import {
  MYSQL_SESSION_SETUP_SQL,
  type MysqlConnectionWithSocket,
  openMysqlConnectionWithSocket,
  runUnpreparedMysqlQuery
} from './mysql-socket.ts'

/** The timeout of one migration statement. Altering a large table is slow. */
const STATEMENT_TIMEOUT_MS = 30 * 60_000
/** The longest wait for a lock that another client holds. */
const LOCK_TIMEOUT_SECONDS = 60

/**
 * The statement that configures a migration's session. Strict mode prevents truncation, a row with the id 0 keeps it,
 * and foreign keys do not block changes to column types.
 */
const MIGRATION_SESSION_SQL = `${MYSQL_SESSION_SETUP_SQL}, foreign_key_checks = 0, lock_wait_timeout = ${LOCK_TIMEOUT_SECONDS}, innodb_lock_wait_timeout = ${LOCK_TIMEOUT_SECONDS},
  sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,NO_AUTO_VALUE_ON_ZERO', max_statement_time = 0`

export const createMysqlMigrator = (
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts
): EngineMigrationAdapter => ({
  folder: 'mysql',
  inspectSchema: inspectMysqlSchema,
  listColumns: async (run, table) => {
    const rows = await run(
      'select column_name from information_schema.columns where table_schema = database() and table_name = ?',
      [table]
    )
    return rows.map(([name]) => String(name))
  },
  withConnection: work => withConnections(database, limits, 1, ([run]) => work(run as RawSqlRunnerFn)),
  // One connection runs the migration, however long it takes, while the other renews the lease.
  withMigrationLock: (report, work) =>
    withConnections(database, limits, 2, ([runMigration, runLease]) =>
      withLeaseLock(runLease as RawSqlRunnerFn, classifyMysqlError, report, () => work(runMigration as RawSqlRunnerFn))
    )
})

async function withConnections<R>(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  count: number,
  work: (runners: RawSqlRunnerFn[]) => Promise<R>
): Promise<R> {
  const opened: MysqlConnectionWithSocket[] = []
  try {
    const runners: RawSqlRunnerFn[] = []
    for (let i = 0; i < count; i++) {
      const link = await openMysqlConnectionWithSocket(database, limits)
      opened.push(link)
      // Each statement is its own transaction.
      runners.push(async (statement, params = []) => {
        const query = () => runUnpreparedMysqlQuery(link, statement, params, STATEMENT_TIMEOUT_MS)
        return (await retryOnDeadlock(isMysqlDeadlock, query)).rows
      })
      await runUnpreparedMysqlQuery(link, MIGRATION_SESSION_SQL, [], limits.connectMs)
    }
    return await work(runners)
  } catch (error) {
    if (!isMysqlLockWaitTimeout(error)) throw error
    throw new CliError(
      `another client has held a table or row lock for ${LOCK_TIMEOUT_SECONDS} s (see show processlist): try again when it is released`
    )
  } finally {
    for (const { socket } of opened) socket.destroy()
  }
}
