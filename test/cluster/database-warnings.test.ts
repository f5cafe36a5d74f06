import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { test } from 'node:test'
import pg from 'pg'
import { startBalancedGaleraOrSkip } from '../helper/balanced-galera.ts'
import { startPgBouncer, startPgpool } from '../helper/poolers.ts'
import { assertStatusWarnings, waitForLoggedWarnings } from '../helper/status.ts'
import {
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  killChildOnExit,
  migrateTestDatabase,
  queryDatabaseAtUrl,
  registerTestCleanup,
  reserveFreePort,
  runCliInChildProcess,
  sendTestRequest,
  skipWithoutProgram,
  startPerTestDatabaseServer,
  startTestServerProcess,
  TEST_SESSION_SECRET,
  type TestCleanupScope,
  type TestDatabase
} from '../helper.ts'

/** Creates the user of docs/service.md, and returns a function that gives its environment for a port. */
async function createDocumentedUser({ engine, url, query }: TestDatabase) {
  const { protocol, pathname, port: ownPort } = new URL(String(url))
  const name = pathname.slice(1)
  if (engine === 'mariadb') {
    await query(`create user carrinho identified by 'password'`)
    await query(`grant all on ${name}.* to carrinho`)
  } else {
    await query(`create role carrinho login password 'password'; alter database ${name} owner to carrinho`)
  }
  return (port: number | string = ownPort) => ({
    DB_HOST: `${protocol}//carrinho:password@127.0.0.1:${port}/${name}`,
    SESSION_SECRET: TEST_SESSION_SECRET
  })
}

async function startDatabase(t: TestCleanupScope, engine: 'mariadb' | 'postgres', options: string[]) {
  const url = await startPerTestDatabaseServer(t, engine, await createTempFolder(t), { options })
  assert.ok(url, `${engine} is not installed`)
  const database = await createTestDatabase(t, engine, { server: url, migrate: false })
  const envWithPort = await createDocumentedUser(database)
  await migrateTestDatabase(envWithPort())
  return { url, query: database.query, env: envWithPort(), envWithPort }
}

async function setPostgresSetting(query: TestDatabase['query'], name: string, value: string): Promise<void> {
  await query(`alter system set ${name} = '${value}'`)
  await query('select pg_reload_conf()')
  await eventually(async () => assert.deepEqual(await query(`show ${name}`), [{ [name]: value }]))
}

forEachEngine(
  'the warnings about a database',
  () => {
    test('name commits that are not flushed, in `status`, the log and the metric, but on no public page', async t => {
      const { env, query } = await startDatabase(t, 'mariadb', ['--log-bin=binlog', '--sync-binlog=1'])
      assert.match((await assertStatusWarnings(env)).stdout, /^cluster size: 1$/m)
      await query('set global innodb_flush_log_at_trx_commit = 0')
      const { warnings } = await assertStatusWarnings(env, /innodb_flush_log_at_trx_commit = 0: .*set it to 1/)
      assert.equal((await runCliInChildProcess(['status'], env)).code, 0)

      const server = await startTestServerProcess(t, env)
      await waitForLoggedWarnings(server, warnings)
      for (const path of ['/health', '/whoami', '/servidor', '/cluster', '/metrics']) {
        const { status, text } = await sendTestRequest(server.url + path)
        assert.equal(status, 200, path)
        assert.doesNotMatch(text, /innodb/, path)
      }
      await query('set global innodb_flush_log_at_trx_commit = 1')
      await waitForLoggedWarnings(server, warnings, warnings)

      await query('set global innodb_flush_log_at_trx_commit = 2')
      await assertStatusWarnings(env, /innodb_flush_log_at_trx_commit = 2/)
      await query('set global innodb_flush_log_at_trx_commit = 1, global sync_binlog = 0')
      await assertStatusWarnings(env, /sync_binlog = 0/)
      await query('set global innodb_flush_log_at_trx_commit = 3')
      await assertStatusWarnings(env)
    })

    test('name two Galera voters, and the settings of each node behind a balancer', {
      skip: skipWithoutProgram('garbd')
    }, async t => {
      const cluster = await startBalancedGaleraOrSkip(t)
      if (!cluster) return
      const { database, nodes } = cluster
      const env = (await createDocumentedUser(database))(new URL(String(cluster.env.DB_HOST)).port)
      await assertStatusWarnings(env, /two voters.*arbitrator/)

      const [row] = await database.query('select @@wsrep_provider_options as options, @@wsrep_cluster_name as name')
      const [, address] = /gmcast.listen_addr = tcp:..([^;]+)/.exec(String(row?.options)) ?? []
      const options = `base_host=127.0.0.1;gmcast.listen_addr=tcp://127.0.0.1:${await reserveFreePort()}`
      const args = ['--group', String(row?.name), '--address', `gcomm://${address}`, '--options', options]
      const arbitrator = killChildOnExit(spawn('garbd', args, { stdio: 'ignore', cwd: await createTempFolder(t) }))
      registerTestCleanup(t, () => arbitrator.kill())
      const { stdout } = await eventually(() => assertStatusWarnings(env))
      assert.match(stdout, /^cluster size: 3$/m)
      assert.match(stdout, /^settings checked on: one, two$/m)

      await queryDatabaseAtUrl('mariadb', nodes[0], `set global wsrep_provider_options = 'pc.ignore_sb=TRUE'`)
      await queryDatabaseAtUrl('mariadb', nodes[1], `set global wsrep_provider_options = 'pc.ignore_quorum=yes'`)
      await queryDatabaseAtUrl('mariadb', nodes[1], 'set global innodb_flush_log_at_trx_commit = 0')
      await assertStatusWarnings(env, /^one .*pc.ignore_sb/, /^two has innodb_flush/, /^two .*pc.ignore_quorum/)
    })
  },
  { only: ['mariadb'] }
)

forEachEngine(
  'the warnings about a database',
  () => {
    test('name commits that are not flushed, also if only the role has the setting', async t => {
      const { env, query } = await startDatabase(t, 'postgres', ['--cluster_name=pg01'])
      await setPostgresSetting(query, 'fsync', 'off')
      await query('alter role carrinho set synchronous_commit = false')
      await assertStatusWarnings(env, /^pg01 has fsync = off/, /^pg01 has synchronous_commit = off/)
      await setPostgresSetting(query, 'fsync', 'on')
      await query('alter role carrinho set synchronous_commit = local')
      await assertStatusWarnings(env)
    })

    const skip = skipWithoutProgram('pgpool') || skipWithoutProgram('pgbouncer')
    test('name an asynchronous standby, also through pgpool and PgBouncer', { skip }, async t => {
      const { url, env, envWithPort, query } = await startDatabase(t, 'postgres', ['--cluster_name=pg01'])
      const standbyUrl = await startPerTestDatabaseServer(t, 'postgres', await createTempFolder(t), {
        primaryUrl: url,
        password: new URL(url).password,
        options: ['--cluster_name=pg02']
      })
      await eventually(async () =>
        assert.deepEqual(await query('select state from pg_stat_replication'), [{ state: 'streaming' }])
      )
      const routes = [
        env,
        envWithPort(await startPgBouncer(t, env.DB_HOST)),
        { ...envWithPort(await startPgpool(t, url, String(standbyUrl))), CAUSAL_READS: 'off' }
      ]
      for (const route of routes) {
        const { stdout } = await assertStatusWarnings(route, /^pg01 has a standby.*synchronous_standby_names/)
        assert.match(stdout, /^cluster size: 2$/m)
      }
      await setPostgresSetting(query, 'synchronous_standby_names', 'pg02')
      for (const route of routes) assert.doesNotMatch((await assertStatusWarnings(route)).stdout, /unknown/)
      await setPostgresSetting(query, 'synchronous_commit', 'local')
      await assertStatusWarnings(env, /synchronous_commit = local: a failover/)
    })

    test('count the slot of a stopped standby, but no backup or subscriber, and nothing that cannot be read', async t => {
      const { url, env, query } = await startDatabase(t, 'postgres', ['--cluster_name=pg01'])
      for (const parameters of ['replication=database', 'replication=true&application_name=pg_basebackup']) {
        const client = new pg.Client(`${url}?${parameters}`)
        await client.connect()
        registerTestCleanup(t, () => client.end())
      }
      assert.equal((await query('select pid from pg_stat_replication')).length, 2)
      assert.match((await assertStatusWarnings(env)).stdout, /^cluster size: 1$/m)

      await query(`select pg_create_physical_replication_slot('pg02')`)
      await assertStatusWarnings(env, /synchronous_standby_names/)

      await setPostgresSetting(query, 'synchronous_standby_names', 'pg02')
      await assertStatusWarnings(env, /^pg01 waits for a standby, but none is connected/)
      await setPostgresSetting(query, 'synchronous_standby_names', '')

      await query('revoke select on pg_stat_replication from public')
      const { stdout } = await assertStatusWarnings(env)
      assert.match(stdout, /^cluster size: unknown$/m)
      assert.match(stdout, /^unknown: whether pg01 has standbys$/m)
    })
  },
  { only: ['postgres'] }
)
