import { sql } from 'drizzle-orm'
import { MySqlDialect, MySqlPreparedQuery, type MySqlSelect } from 'drizzle-orm/mysql-core'
import { drizzle, type MySqlRemoteDatabase } from 'drizzle-orm/mysql-proxy'
import type { DatabaseLimits } from '../../config/config.ts'
import type { ServerDatabase } from '../../config/database-url.ts'
import { passFailures, type SqlFlavor } from '../db.ts'
import type { Dialect } from '../dialect.ts'
import type { StoreEvents } from '../events.ts'
import { findSlowNodes } from './galera-flow-control.ts'
import { connect } from './mysql-connection.ts'
import { isWaitTimeout, leavesConnectionSound, mysqlBroke, mysqlVerdict } from './mysql-errors.ts'
import { mysqlMigrator } from './mysql-migrator.ts'
import { Pooled, SLOW_CONNECT_MS } from './pooled-driver.ts'

interface MysqlOptions {
  database: ServerDatabase
  limits: DatabaseLimits
  /** Read what was acknowledged before, on whichever Galera node one lands (wsrep_sync_wait). */
  causalReads: boolean
  events: StoreEvents
}

export function mysqlDialect(options: MysqlOptions): Dialect {
  const { database, limits } = options
  const pooled = new Pooled({
    connect: () => connect(database, limits, options.causalReads),
    isCausalTimeout: isWaitTimeout,
    leavesConnectionSound,
    limits,
    events: options.events
  })

  return {
    engine: 'mysql',
    ...pooled.ofDialect(),

    flavor,

    // In Galera a commit is visible only after every node has received it.
    settle: async () => {},

    verdict: mysqlVerdict,
    broke: mysqlBroke,

    findSlowNodes: () => findSlowNodes(() => connect(database, { ...limits, connectMs: SLOW_CONNECT_MS }, false)),
    migrator: mysqlMigrator(database, limits)
  }
}

passFailures(MySqlPreparedQuery)
const dialect = new MySqlDialect()

const flavor: SqlFlavor<MySqlRemoteDatabase> = {
  builderOver: run =>
    drizzle(async (sql, params, method) => {
      const answer = await run(sql, params, method === 'all')
      // drizzle reads a write's result from the first row and returns the array, so both carry it.
      return method === 'all' ? answer : { rows: Object.assign([answer], answer) }
    }),
  insertNew: (db, into, row) => db.insert(into).ignore().values(row),
  insertReturningId: async (db, into, row) => (await db.insert(into).values(row))[0].insertId,
  deleteSome: (db, from, condition, limit) => db.delete(from).where(condition).limit(limit),
  forUpdate: (select: MySqlSelect) => select.for('update'),
  bytewise: column => sql`cast(${column} as binary)`,
  toQuery: query => dialect.sqlToQuery(query)
}
