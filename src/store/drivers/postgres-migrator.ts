import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { CliError } from '../../shared/errors.ts'
import { inspectPostgresSchema } from '../adoption/inspect-postgres.ts'
import type { EngineMigrationAdapter, RawSqlRunnerFn } from '../dialect.ts'
import { retryOnDeadlock } from './deadlock-retry.ts'
import { buildIdleTransactionTimeoutSql, connectPostgres, PGPOOL_PRIMARY_HINT } from './postgres-connection.ts'
import { isPostgresDeadlock, isPostgresLockTimeout } from './postgres-errors.ts'

const STATEMENT_TIMEOUT_MS = 30 * 60_000
/** The longest waits for another migration to finish, and for other clients to release a table. */
const MIGRATION_LOCK_TIMEOUT_MS = 10 * 60_000
const TABLE_LOCK_TIMEOUT_MS = 60_000
/** An arbitrary advisory lock id that no other application should use. */
const MIGRATION_LOCK_ID = 22_777_446

export const createPostgresMigrator = (
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts
): EngineMigrationAdapter => ({
  folder: 'postgres',
  inspectSchema: inspectPostgresSchema,
  listColumns: async (run, table) => {
    const rows = await run(
      `${PGPOOL_PRIMARY_HINT}select attname::text from pg_attribute where attrelid = to_regclass($1) and attnum > 0 and not attisdropped`,
      [table]
    )
    return rows.map(([name]) => String(name))
  },
  // A transaction per statement: one for all would keep its table locks, and could deadlock with a migration.
  withConnection: work =>
    withConnection(database, limits, false, run => work((text, params) => inTransaction(run, () => run(text, params)))),
  withSnapshot: work =>
    withConnection(database, limits, true, run =>
      inTransaction(run, () => work(run), 'begin isolation level repeatable read read only')
    ),
  withMigrationLock: (report, work) =>
    retryOnDeadlock(isPostgresDeadlock, () =>
      withConnection(database, limits, true, run =>
        // All changes run in one transaction, whose advisory lock is released however it ends.
        inTransaction(run, async () => {
          await run(`set local lock_timeout = ${TABLE_LOCK_TIMEOUT_MS}`)
          const [acquired] = await run(`${PGPOOL_PRIMARY_HINT}select pg_try_advisory_xact_lock(${MIGRATION_LOCK_ID})`)
          if (acquired?.[0] !== true) {
            report('waiting for another migration: this one begins when that ends')
            await run(`set local lock_timeout = ${MIGRATION_LOCK_TIMEOUT_MS}`)
            await run(`${PGPOOL_PRIMARY_HINT}select pg_advisory_xact_lock(${MIGRATION_LOCK_ID})`)
            await run(`set local lock_timeout = ${TABLE_LOCK_TIMEOUT_MS}`)
          }
          return work(run)
        })
      )
    )
})

/** Sets the timeouts for this transaction only: behind a pooler, a session's settings would apply to other clients instead. */
async function inTransaction<R>(run: RawSqlRunnerFn, work: () => Promise<R>, beginSql = 'begin'): Promise<R> {
  await run(beginSql)
  // PostgreSQL 17 added this setting. Unlike set_config, `set` also reaches pgpool's standby, where it would expire too.
  const [timeout] = await run(`${PGPOOL_PRIMARY_HINT}select current_setting('transaction_timeout', true)`)
  if (timeout?.[0] !== null) await run('set local transaction_timeout = 0')
  // A longer idle timeout than a web server's, so that a short stall does not undo minutes of work.
  await run(buildIdleTransactionTimeoutSql(TABLE_LOCK_TIMEOUT_MS, 'transaction'))
  // Even inspecting a large table is slow.
  await run('set local statement_timeout = 0')
  // A lower value would round the floating-point numbers that are read.
  await run('set local extra_float_digits = 1')
  const result = await work()
  await run('commit')
  return result
}

async function withConnection<R>(
  database: ServerDatabaseConfig,
  limits: DatabasePoolAndTimeouts,
  onPrimary: boolean,
  work: (run: RawSqlRunnerFn) => Promise<R>
): Promise<R> {
  const connection = await connectPostgres(database, limits, onPrimary)
  try {
    // Behind a pooler, an earlier command may have prepared the same name, and nothing here would retry.
    return await work(
      async (text, params = []) => (await connection.run(text, params, STATEMENT_TIMEOUT_MS, { isUnnamed: true })).rows
    )
  } catch (error) {
    if (!isPostgresLockTimeout(error)) throw error
    throw new CliError(
      'another client has held a table lock for a minute, or another migration has run for ten (see pg_stat_activity): try again when the lock is released'
    )
  } finally {
    connection.destroy()
  }
}
