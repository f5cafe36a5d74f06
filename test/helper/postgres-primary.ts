import assert from 'node:assert/strict'
import { createTestDatabase, migrateTestDatabase, queryDatabaseAtUrl, TEST_SESSION_SECRET } from './databases.ts'
import { startPerTestDatabaseServer } from './dedicated-database.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'
import { eventually } from './timeouts.ts'

export type PostgresPrimary = Awaited<ReturnType<typeof startPostgresPrimary>>

/** Changes a setting of the server at `url`, and waits until new sessions have it. */
export async function setPostgresSetting(url: string, name: string, value: string): Promise<void> {
  const query = (sql: string) => queryDatabaseAtUrl('postgres', url, sql)
  await query(`alter system set ${name} = '${value.replaceAll("'", "''")}'`)
  await query('select pg_reload_conf()')
  await eventually(async () => assert.deepEqual(await query(`show ${name}`), [{ [name]: value }]))
}

/** Starts the server pg01 with a migrated database, which belongs to the unprivileged role of docs/cluster-postgresql.md. */
export async function startPostgresPrimary(t: TestCleanupScope, options: string[] = []) {
  const url = await startPerTestDatabaseServer(t, 'postgres', await createTempFolder(t), {
    options: ['--cluster_name=pg01', ...options]
  })
  assert.ok(url, 'postgres is not installed')
  const { query } = await createTestDatabase(t, 'postgres', { server: url, name: 'carrinho', migrate: false })
  await query(`create role carrinho login password 'password'; alter database carrinho owner to carrinho`)
  const envWithPort = (port: number) => ({
    DB_HOST: `postgres://carrinho:password@127.0.0.1:${port}/carrinho`,
    SESSION_SECRET: TEST_SESSION_SECRET
  })
  const env = envWithPort(Number(new URL(url).port))
  await migrateTestDatabase(env)
  return { url, query, env, envWithPort, set: (name: string, value: string) => setPostgresSetting(url, name, value) }
}

/** Starts the standby pg02. While it is disconnected, it neither receives nor confirms commits. */
export async function startPostgresStandby(t: TestCleanupScope, primary: PostgresPrimary) {
  const url = await startPerTestDatabaseServer(t, 'postgres', await createTempFolder(t), {
    primaryUrl: primary.url,
    password: new URL(primary.url).password,
    options: ['--cluster_name=pg02', '--wal_retrieve_retry_interval=100']
  })
  assert.ok(url)
  const setConnected = async (isConnected: boolean): Promise<void> => {
    await setPostgresSetting(url, 'primary_conninfo', isConnected ? primary.url : '')
    const expected = isConnected ? [{ state: 'streaming' }] : []
    await eventually(async () =>
      assert.deepEqual(await primary.query('select state from pg_stat_replication'), expected)
    )
  }
  await setConnected(true)
  return { url, setConnected }
}
