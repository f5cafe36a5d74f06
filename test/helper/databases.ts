import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { ADMIN_DB_URL_BY_ENGINE, type TestDatabaseEngine } from './engines.ts'
import type { TestEnvVariables } from './processes.ts'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from './scope.ts'

export interface TestDatabase {
  engine: TestDatabaseEngine
  /** The environment variables that make `carrinho` use this database. */
  env: TestEnvVariables
  /** The connection URL; undefined for SQLite. */
  url: string | undefined
  /** Returns `env` with another port of 127.0.0.1, to connect through a proxy. */
  envWithPort(port: number): TestEnvVariables
  query(sql: string, values?: unknown[]): Promise<Record<string, unknown>[]>
}

/** Returns the port on 127.0.0.1 that the database server listens on. */
export const getTestDatabasePort = ({ url }: TestDatabase): number => Number(new URL(String(url)).port)

export async function queryDatabaseAtUrl(engine: TestDatabaseEngine, url: string, sql: string, values: unknown[] = []) {
  if (engine === 'mariadb') {
    const { createConnection } = await import('mysql2/promise')
    const connection = await createConnection({ uri: url, supportBigNumbers: true, dateStrings: true })
    try {
      const [rows] = await connection.query(sql, values)
      return rows as Record<string, unknown>[]
    } finally {
      await connection.end()
    }
  }
  const { default: pg } = await import('pg')
  const client = new pg.Client({ connectionString: url })
  client.on('error', () => {})
  await client.connect()
  try {
    return (await client.query(sql, values)).rows as Record<string, unknown>[]
  } finally {
    await client.end()
  }
}

async function sqliteQuery(file: string, sql: string, values: unknown[] = []) {
  const { DatabaseSync } = await import('@photostructure/sqlite')
  const db = new DatabaseSync(file, { timeout: 5000 })
  try {
    const statement = db.prepare(sql)
    return /^\s*select/i.test(sql) ? statement.all(...values) : [statement.run(...values)]
  } finally {
    db.close()
  }
}

/** The `SESSION_SECRET` that all test servers share, so that each can verify what another has signed. */
export const TEST_SESSION_SECRET = 'a secret that only the tests know 0123456789'

/**
 * Creates a database that is dropped when the scope ends.
 * - `migrate: false` leaves it empty.
 * - `create` is appended to CREATE DATABASE, for example `character set latin1`.
 * - `server` is the URL of a dedicated database server; the database then lasts as long as that server.
 * - `name` replaces the random database name.
 */
export async function createTestDatabase(
  t: TestCleanupScope,
  engine: TestDatabaseEngine,
  options: { migrate?: boolean; create?: string; server?: string; name?: string } = {}
): Promise<TestDatabase> {
  if (engine === 'sqlite') {
    const folder = await createTempFolder(t)
    const file = join(folder, 'data', 'carrinho.db')
    const env = { DATA_DIR: join(folder, 'data') }
    return {
      engine,
      env,
      url: undefined,
      envWithPort: () => assert.fail('the embedded database has no port'),
      query: (sql, values) => sqliteQuery(file, sql, values)
    }
  }
  const adminUrl = options.server ?? ADMIN_DB_URL_BY_ENGINE[engine]
  assert.ok(adminUrl, `no ${engine} to test with`)
  const name = options.name ?? `t_${Date.now().toString(36)}_${randomBytes(5).toString('hex')}`
  const url = new URL(adminUrl)
  url.pathname = `/${name}`
  await queryDatabaseAtUrl(engine, adminUrl, `create database ${name} ${options.create ?? ''}`)
  if (!options.server)
    registerTestCleanup(t, () =>
      queryDatabaseAtUrl(engine, adminUrl, `drop database ${name}${engine === 'postgres' ? ' with (force)' : ''}`)
    )
  const envWithPort = (port: number) => {
    const proxiedUrl = new URL(url)
    proxiedUrl.port = String(port)
    return { DB_HOST: proxiedUrl.href, SESSION_SECRET: TEST_SESSION_SECRET }
  }
  const database: TestDatabase = {
    engine,
    env: envWithPort(Number(url.port)),
    url: url.href,
    envWithPort,
    query: (sql, values) => queryDatabaseAtUrl(engine, url.href, sql, values)
  }
  if (options.migrate !== false) await migrateTestDatabase(database.env)
  return database
}

/** Runs the migrations like `carrinho migrate`, but in this process, because tests create many databases. */
export async function migrateTestDatabase(env: TestEnvVariables): Promise<void> {
  const [{ readAdminCommandConfig }, { NOOP_STORE_EVENTS }, { openDialect }, migrations] = await Promise.all([
    import('../../src/config/config.ts'),
    import('../../src/store/events.ts'),
    import('../../src/store/database.ts'),
    import('../../src/store/migrations/migrate.ts')
  ])
  const dialect = await openDialect(readAdminCommandConfig(env), NOOP_STORE_EVENTS)
  try {
    await migrations.migrate(dialect)
  } finally {
    await dialect.close(0)
  }
}

export const countTableRows = async (database: TestDatabase, table: string): Promise<number> =>
  Number((await database.query(`select count(*) as n from ${table}`))[0]?.n)
