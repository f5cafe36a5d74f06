import { sql } from 'drizzle-orm'
import { PgDialect, type PgInsert, PgPreparedQuery, type PgSelect } from 'drizzle-orm/pg-core'
import { drizzle, type PgRemoteDatabase } from 'drizzle-orm/pg-proxy'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { disableDrizzleErrorWrapping, type EngineSpecificSql } from '../db.ts'
import { BULK_TIMEOUT_FACTOR } from '../deadline-and-stats.ts'
import type { DatabaseDialect } from '../dialect.ts'
import type { StoreEventListener } from '../events.ts'
import { IDLE_TRANSACTION_TIMEOUT_SECONDS } from './base-connection.ts'
import { NODE_CHECK_CONNECT_TIMEOUT_MS, PooledDbDriver } from './pooled-driver.ts'
import { buildIdleTransactionTimeoutSql, connectPostgres } from './postgres-connection.ts'
import { inspectPostgresDurability } from './postgres-durability.ts'
import { classifyPostgresError, keepsPostgresConnectionUsable, violatesPostgresUniqueKey } from './postgres-errors.ts'
import { createPostgresMigrator } from './postgres-migrator.ts'
import {
  countWaitingPostgresCommits,
  findSlowPostgresStandbys,
  inspectPostgresMembership
} from './postgres-standbys.ts'

interface PostgresOptions {
  database: ServerDatabaseConfig
  limits: DatabasePoolAndTimeouts
  /** Keeps pgpool from sending reads to a standby that may lag. */
  causalReads: boolean
  events: StoreEventListener
}

export function createPostgresDialect(options: PostgresOptions): DatabaseDialect {
  const { database, limits } = options
  const bulkIdleMs = BULK_TIMEOUT_FACTOR * IDLE_TRANSACTION_TIMEOUT_SECONDS * 1000
  const bulkStatementMs = BULK_TIMEOUT_FACTOR * limits.statementMs
  const driver = new PooledDbDriver({
    connect: () => connectPostgres(database, limits, options.causalReads),
    isCausalTimeout: () => false, // reads on the primary never wait to catch up
    isConnectionReusableAfter: keepsPostgresConnectionUsable,
    countWaitingCommits: countWaitingPostgresCommits,
    bulkTimeoutsSql: {
      extend: `${buildIdleTransactionTimeoutSql(bulkIdleMs, 'transaction')}, set_config('statement_timeout', '${bulkStatementMs}', true)`
    },
    limits,
    events: options.events
  })
  const connectForCheck = () => connectPostgres(database, { ...limits, connectMs: NODE_CHECK_CONNECT_TIMEOUT_MS }, true)

  return {
    engine: 'postgres',
    ...driver.toDialectMethods(),

    flavor,

    awaitDurability: async context => void (await driver.run(context, DURABILITY_BARRIER_SQL, [], false)),

    classifyError: classifyPostgresError,
    violatesKey: violatesPostgresUniqueKey,

    inspectDurability: () => inspectPostgresDurability(connectForCheck, limits.statementMs),
    inspectMembership: () => inspectPostgresMembership(connectForCheck),
    findSlowNodes: () => findSlowPostgresStandbys(connectForCheck),
    migrator: createPostgresMigrator(database, limits)
  }
}

/**
 * A statement that commits without changing a row, and so waits for the standbys. An earlier commit whose own wait was
 * interrupted is visible, but may not be replicated yet. This one follows it in the write-ahead log, so a standby that
 * confirms it has both.
 */
const DURABILITY_BARRIER_SQL = `select pg_logical_emit_message(true, 'carrinho', '')`

disableDrizzleErrorWrapping(PgPreparedQuery)
const dialect = new PgDialect()

const flavor: EngineSpecificSql<PgRemoteDatabase> = {
  createBuilder: run =>
    drizzle(async (sql, params, method) => {
      const result = await run(sql, params, method === 'all')
      return method === 'all' ? result : { rows: result as never }
    }),
  insertIfAbsent: (db, table, row) => db.insert(table).values(row).onConflictDoNothing(),
  returningId: (insert: PgInsert, id) => insert.returning({ id }),
  onConflictUpdate: (insert: PgInsert, target, set) => insert.onConflictDoUpdate({ target, set }),
  excluded: ({ name }) => sql`excluded.${sql.identifier(name)}`,
  deleteWithLimit: (db, table, condition, limit) =>
    db.delete(table).where(sql`ctid = any (array(select ctid from ${table} where ${condition} limit ${limit}))`),
  forUpdate: (select: PgSelect) => select.for('update'),
  toQuery: query => dialect.sqlToQuery(query)
}
