import { sql } from 'drizzle-orm'
import { MySqlDialect, type MySqlInsert, MySqlPreparedQuery, type MySqlSelect } from 'drizzle-orm/mysql-core'
import { drizzle, type MySqlRemoteDatabase } from 'drizzle-orm/mysql-proxy'
import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { disableDrizzleErrorWrapping, type EngineSpecificSql } from '../db.ts'
import { BULK_TIMEOUT_FACTOR } from '../deadline-and-stats.ts'
import type { DatabaseDialect } from '../dialect.ts'
import type { StoreEventListener } from '../events.ts'
import { IDLE_TRANSACTION_TIMEOUT_SECONDS } from './base-connection.ts'
import { findSlowGaleraNodes } from './galera-flow-control.ts'
import { inspectGaleraMembership } from './galera-membership.ts'
import { findGaleraNodesOut } from './galera-nodes-out.ts'
import { connectMysql, toStatementSeconds } from './mysql-connection.ts'
import { inspectMysqlDurability } from './mysql-durability.ts'
import {
  classifyMysqlError,
  isMysqlLockWaitTimeout,
  keepsMysqlConnectionUsable,
  violatesMysqlUniqueKey
} from './mysql-errors.ts'
import { createMysqlMigrator } from './mysql-migrator.ts'
import { NODE_CHECK_CONNECT_TIMEOUT_MS, PooledDbDriver } from './pooled-driver.ts'

interface MysqlOptions {
  database: ServerDatabaseConfig
  limits: DatabasePoolAndTimeouts
  events: StoreEventListener
}

const buildTimeoutsSql = (limits: DatabasePoolAndTimeouts, factor: number): string =>
  `set session idle_transaction_timeout = ${factor * IDLE_TRANSACTION_TIMEOUT_SECONDS},
   max_statement_time = ${factor * toStatementSeconds(limits)}`

export function createMysqlDialect(options: MysqlOptions): DatabaseDialect {
  const { database, limits } = options
  const driver = new PooledDbDriver({
    connect: () => connectMysql(database, limits, true),
    isCausalTimeout: isMysqlLockWaitTimeout,
    isConnectionReusableAfter: keepsMysqlConnectionUsable,
    bulkTimeoutsSql: { extend: buildTimeoutsSql(limits, BULK_TIMEOUT_FACTOR), reset: buildTimeoutsSql(limits, 1) },
    limits,
    events: options.events
  })
  const connectForCheck = () => connectMysql(database, { ...limits, connectMs: NODE_CHECK_CONNECT_TIMEOUT_MS }, false)

  return {
    engine: 'mysql',
    ...driver.toDialectMethods(),

    flavor,

    // In Galera a commit is visible only after every node has received it.
    awaitDurability: async () => {},

    classifyError: classifyMysqlError,
    violatesKey: violatesMysqlUniqueKey,

    inspectDurability: () => inspectMysqlDurability(connectForCheck),
    inspectMembership: () => inspectGaleraMembership(connectForCheck),
    findSlowNodes: () => findSlowGaleraNodes(connectForCheck),
    findNodesOut: () => findGaleraNodesOut(() => connectMysql(database, limits, false)),
    migrator: createMysqlMigrator(database, limits)
  }
}

disableDrizzleErrorWrapping(MySqlPreparedQuery)
const dialect = new MySqlDialect()

const flavor: EngineSpecificSql<MySqlRemoteDatabase> = {
  createBuilder: run =>
    drizzle(async (sql, params, method) => {
      const result = await run(sql, params, method === 'all')
      // drizzle reads a write's result from the first row and returns the array, so both carry it.
      return method === 'all' ? result : { rows: Object.assign([result], result) }
    }),
  insertIfAbsent: (db, table, row) => db.insert(table).ignore().values(row),
  returningId: insert => insert,
  onConflictUpdate: (insert: MySqlInsert, _primaryKey, set) => insert.onDuplicateKeyUpdate({ set }),
  excluded: ({ name }) => sql`values(${sql.identifier(name)})`,
  deleteWithLimit: (db, table, condition, limit) => db.delete(table).where(condition).limit(limit),
  forUpdate: (select: MySqlSelect) => select.for('update'),
  castToBinary: column => sql`cast(${column} as binary)`,
  concatRows: text => sql`group_concat(${text} separator '')`,
  maxStatementBytesSql: 'select @@max_allowed_packet',
  toQuery: query => dialect.sqlToQuery(query)
}
