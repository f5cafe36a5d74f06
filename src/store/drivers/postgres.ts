import { sql } from 'drizzle-orm'
import { PgDialect, PgPreparedQuery, type PgSelect } from 'drizzle-orm/pg-core'
import { drizzle, type PgRemoteDatabase } from 'drizzle-orm/pg-proxy'
import type { DatabaseLimits } from '../../config/config.ts'
import type { ServerDatabase } from '../../config/database-url.ts'
import { passFailures, type SqlFlavor } from '../db.ts'
import type { Dialect } from '../dialect.ts'
import type { StoreEvents } from '../events.ts'
import { Pooled, SLOW_CONNECT_MS } from './pooled-driver.ts'
import { connect } from './postgres-connection.ts'
import { leavesConnectionSound, postgresBroke, postgresVerdict } from './postgres-errors.ts'
import { postgresMigrator } from './postgres-migrator.ts'
import { findSlowStandbys } from './postgres-standbys.ts'

interface PostgresOptions {
  database: ServerDatabase
  limits: DatabaseLimits
  /** Keep pgpool from sending reads to a standby that may be behind. */
  causalReads: boolean
  events: StoreEvents
}

export function postgresDialect(options: PostgresOptions): Dialect {
  const { database, limits } = options
  const pooled = new Pooled({
    connect: () => connect(database, limits, options.causalReads),
    isCausalTimeout: () => false, // the primary waits for nobody
    leavesConnectionSound,
    limits,
    events: options.events
  })

  return {
    engine: 'postgres',
    ...pooled.ofDialect(),

    flavor,

    settle: async context => void (await pooled.run(context, SETTLE, [], false)),

    verdict: postgresVerdict,
    broke: postgresBroke,

    findSlowNodes: () => findSlowStandbys(() => connect(database, { ...limits, connectMs: SLOW_CONNECT_MS }, true)),
    migrator: postgresMigrator(database, limits)
  }
}

/**
 * Commits without changing a row, and so waits for the standbys. An earlier commit whose own wait was cut short is visible but may be
 * on no second host yet. This one follows it in the log, so a standby that confirms it has both.
 */
const SETTLE = `select pg_logical_emit_message(true, 'carrinho', '')`

passFailures(PgPreparedQuery)
const dialect = new PgDialect()

const flavor: SqlFlavor<PgRemoteDatabase> = {
  builderOver: run =>
    drizzle(async (sql, params, method) => {
      const answer = await run(sql, params, method === 'all')
      return method === 'all' ? answer : { rows: answer as never }
    }),
  insertNew: (db, into, row) => db.insert(into).values(row).onConflictDoNothing(),
  insertReturningId: async (db, into, row) => {
    const [added] = (await db.insert(into).values(row).returning()) as { id: number }[]
    return added?.id
  },
  deleteSome: (db, from, condition, limit) =>
    db.delete(from).where(sql`ctid = any (array(select ctid from ${from} where ${condition} limit ${limit}))`),
  forUpdate: (select: PgSelect) => select.for('update'),
  toQuery: query => dialect.sqlToQuery(query)
}
