import { sql } from 'drizzle-orm'
import { SQLiteAsyncDialect, SQLitePreparedQuery } from 'drizzle-orm/sqlite-core'
import { drizzle, type SqliteRemoteDatabase } from 'drizzle-orm/sqlite-proxy'
import type { DatabaseLimits } from '../../config/config.ts'
import type { EmbeddedDatabase } from '../../config/database-url.ts'
import { surveySqlite } from '../adoption/inspect-sqlite.ts'
import { passFailures, type Run, type SqlFlavor } from '../db.ts'
import type { Dialect, RunStatement } from '../dialect.ts'
import type { StoreEvents } from '../events.ts'
import type { QueryContext } from '../query-context.ts'
import { connect, NODE, type SqliteConnection } from './sqlite-connection.ts'
import { sqliteBroke, sqliteVerdict } from './sqlite-errors.ts'
import { isReadOnly } from './sqlite-file.ts'

interface SqliteOptions {
  database: EmbeddedDatabase
  limits: DatabaseLimits
  events: StoreEvents
}

/**
 * The embedded database. Several servers may share the file: WAL lets reads go on beside a write, writes wait for each
 * other. Within this process writes go through one connection, one transaction at a time.
 * @throws ConfigError when the folder or file cannot be used
 */
export function sqliteDialect(options: SqliteOptions): Dialect {
  const { file } = options.database
  const reader = connect(file)
  const writer = connect(file)
  const turn = inTurn()

  const transaction = <R>(context: QueryContext, unit: (run: Run) => Promise<R>): Promise<R> =>
    turn(async () => {
      writer.exec('begin immediate')
      try {
        const result = await unit(async (statement, params, isSelect) =>
          writer.run(context, statement, params, isSelect)
        )
        writer.exec('commit')
        return result
      } catch (error) {
        writer.rollBack()
        throw error
      }
    })

  return {
    engine: 'sqlite',

    async run(context, statement, params, isSelect) {
      if (isSelect) return reader.run(context, statement, params, true)
      return turn(async () => writer.run(context, statement, params, false))
    },

    transaction,

    flavor,

    settle: async () => {},

    verdict: error => sqliteVerdict(error, () => !isReadOnly(file)),
    broke: sqliteBroke,

    async ping(context) {
      reader.run(context, 'select 1', [], true)
      return { node: NODE, role: 'primary' }
    },

    async nodeInfo() {
      const { rows } = reader.run(undefined, 'select sqlite_version()', [], true)
      return { node: NODE, role: 'primary', version: String(rows[0]?.[0]), clusterSize: 1 }
    },

    migrator: {
      folder: 'sqlite',
      survey: surveySqlite,
      columnsOf: async (run, table) =>
        (await run('select name from pragma_table_info(?)', [table])).map(([name]) => String(name)),
      inspect: work => onConnection(file, connection => work(runOn(connection))),
      exclusively: (_say, work) =>
        onConnection(file, async connection => {
          connection.exec('begin immediate')
          const result = await work(runOn(connection))
          connection.exec('commit')
          return result
        })
    },

    findSlowNodes: async () => [],
    causalReads: { total: 0, ms: 0 },
    // A file does not fall silent.
    silentMs: () => 0,

    gauges: () => ({ open: 2, idle: 2, waiting: 0, watching: 0 }),
    async close() {
      await turn(async () => {})
      reader.close()
      writer.checkpoint()
      writer.close()
    }
  }
}

async function onConnection<R>(file: string, work: (connection: SqliteConnection) => Promise<R>): Promise<R> {
  const connection = connect(file, 30_000)
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}

const runOn =
  (connection: SqliteConnection): RunStatement =>
  async (statement, params = []) =>
    connection.run(undefined, statement, params, /^\s*select\b/i.test(statement)).rows

passFailures(SQLitePreparedQuery)
const dialect = new SQLiteAsyncDialect()

const flavor: SqlFlavor<SqliteRemoteDatabase> = {
  builderOver: run => drizzle((sql, params, method) => run(sql, params, method !== 'run')),
  insertNew: (db, into, row) => db.insert(into).values(row).onConflictDoNothing(),
  insertReturningId: async (db, into, row) => {
    const [added] = (await db.insert(into).values(row).returning()) as { id: number }[]
    return added?.id
  },
  deleteSome: (db, from, condition, limit) =>
    db.delete(from).where(sql`rowid in (select rowid from ${from} where ${condition} limit ${limit})`),
  // Its transactions run one after the other.
  forUpdate: select => select,
  toQuery: query => dialect.sqlToQuery(query)
}

/** A function that runs what it is given one after the other. */
function inTurn() {
  let last: Promise<unknown> = Promise.resolve()
  return <R>(work: () => Promise<R>): Promise<R> => {
    const mine = last.then(work, work)
    last = mine.catch(() => {})
    return mine
  }
}
