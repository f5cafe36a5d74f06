import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { test } from 'node:test'
import pg from 'pg'
import { startBalancedGaleraOrSkip } from '../helper/balanced-galera.ts'
import { startPgBouncer, startPgpool } from '../helper/poolers.ts'
import { startPostgresPrimary, startPostgresStandby } from '../helper/postgres-primary.ts'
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
  startFaultInjectingTcpProxy,
  startPerTestDatabaseServer,
  startTestServerProcess,
  TEST_SESSION_SECRET,
  type TestCleanupScope,
  type TestDatabase
} from '../helper.ts'

const PACKET_HEADER_BYTES = 4

/** Creates the user of docs/service.md, and returns a function that gives its environment for a port. */
async function createDocumentedMariadbUser({ url, query }: TestDatabase) {
  const { pathname, port: ownPort } = new URL(String(url))
  await query(`create user carrinho identified by 'password'`)
  await query(`grant all on ${pathname.slice(1)}.* to carrinho`)
  return (port: number | string = ownPort) => ({
    DB_HOST: `mysql://carrinho:password@127.0.0.1:${port}${pathname}`,
    SESSION_SECRET: TEST_SESSION_SECRET
  })
}

async function startMariadb(t: TestCleanupScope, options: string[]) {
  const url = await startPerTestDatabaseServer(t, 'mariadb', await createTempFolder(t), { options })
  assert.ok(url, 'mariadb is not installed')
  const database = await createTestDatabase(t, 'mariadb', { server: url, migrate: false })
  const envWithPort = await createDocumentedMariadbUser(database)
  await migrateTestDatabase(envWithPort())
  return { url, query: database.query, env: envWithPort(), envWithPort }
}

/** Encodes a row of SHOW VARIABLES. */
const encodeVariable = (...cells: string[]): Buffer =>
  Buffer.from(cells.map(cell => String.fromCharCode(cell.length) + cell).join(''))

/** Replaces one variable in a response by the one that MariaDB 12.3 has with a binary log in InnoDB. */
function reportInnodbBinlog(chunk: Buffer): Buffer {
  const [before, after] = [
    encodeVariable('innodb_doublewrite', 'OFF'),
    encodeVariable('binlog_storage_engine', 'innodb')
  ]
  const offset = chunk.indexOf(before)
  if (offset === -1) return chunk
  chunk[offset - PACKET_HEADER_BYTES] = after.length
  return Buffer.concat([chunk.subarray(0, offset), after, chunk.subarray(offset + before.length)])
}

/** Connects like a client that streams the write-ahead log, and never confirms a commit. */
async function connectWalReceiver(t: TestCleanupScope, url: string, parameters: string): Promise<void> {
  const client = new pg.Client(`${url}?${parameters}`)
  await client.connect()
  registerTestCleanup(t, () => client.end())
}

forEachEngine(
  'the warnings about a database',
  () => {
    test('name commits that are not flushed, in `status`, the log and the metric, but on no public page', async t => {
      const { env, query } = await startMariadb(t, ['--log-bin=binlog', '--sync-binlog=1'])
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

    test('name a missing doublewrite buffer, but not sync_binlog with a binary log in InnoDB', async t => {
      const { url, env, envWithPort } = await startMariadb(t, ['--log-bin=binlog', '--skip-innodb-doublewrite'])
      await assertStatusWarnings(env, /sync_binlog = 0/, /innodb_doublewrite = OFF: .*set it to ON/)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(url).port), undefined, reportInnodbBinlog)
      await assertStatusWarnings(envWithPort(proxy.port))
    })

    test('name two Galera voters, and the settings of each node behind a balancer', {
      skip: skipWithoutProgram('garbd')
    }, async t => {
      const cluster = await startBalancedGaleraOrSkip(t)
      if (!cluster) return
      const { database, nodes } = cluster
      const env = (await createDocumentedMariadbUser(database))(new URL(String(cluster.env.DB_HOST)).port)
      await assertStatusWarnings(
        env,
        /two voters/,
        /^one has wsrep_sst_method = rsync: writes stall.*mariabackup/,
        /^two has wsrep_sst_method = rsync/
      )
      await queryDatabaseAtUrl('mariadb', nodes[0], `set global wsrep_sst_method = 'mariabackup'`)
      await queryDatabaseAtUrl('mariadb', nodes[1], `set global wsrep_sst_method = 'mariadb-backup'`)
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
    test('name unflushed commits and torn pages, but no synchronous_commit of a single server', async t => {
      const { env, query, set } = await startPostgresPrimary(t)
      await set('fsync', 'off')
      await set('full_page_writes', 'off')
      await query('alter role carrinho set synchronous_commit = false')
      await assertStatusWarnings(env, /^pg01 has fsync = off/, /^pg01 has full_page_writes = off/)
      await set('full_page_writes', 'on')
      await set('fsync', 'on')
      await query('alter role carrinho set synchronous_commit = local')
      await assertStatusWarnings(env)
    })

    test("do not name the settings that Neon's storage makes safe", async t => {
      const { env, set } = await startPostgresPrimary(t, [
        '--neon.timeline_id=1a',
        '--fsync=off',
        '--full_page_writes=off'
      ])
      await set('synchronous_standby_names', 'walproposer')
      await assertStatusWarnings(env)
    })

    test('name the repair when the connected standbys cannot confirm a commit', async t => {
      const { url, env, query, set } = await startPostgresPrimary(t)
      await connectWalReceiver(t, url, 'replication=true&application_name=15/main')
      await set('synchronous_standby_names', 'ANY 1 (db01, db02)')
      const writer = new pg.Client(env.DB_HOST)
      await writer.connect()
      const writing = writer.query('create table written (id int)')
      await eventually(async () =>
        assert.equal((await query(`select 1 from pg_stat_activity where wait_event = 'SyncRep'`)).length, 1)
      )
      const { stdout } = await assertStatusWarnings(env, /does not list the connected "15\/main": .*list that name/)
      assert.doesNotMatch(stdout, /slow node/)

      await set('synchronous_standby_names', 'ANY 2 (*)')
      await assertStatusWarnings(env, /waits for 2 standbys, but has 1 connected: .*lower the number/)

      await set('synchronous_standby_names', '"15/Main"')
      const slow = await assertStatusWarnings(
        { ...env, DB_STATEMENT_MS: '1000' },
        /confirms no commit in time \(15\/main\)/
      )
      assert.match(slow.stdout, /^all writes wait for a slow node: 15\/main /m)

      await set('synchronous_standby_names', '')
      await writing
      await writer.end()
    })

    const skip = skipWithoutProgram('pgpool') || skipWithoutProgram('pgbouncer')
    test('name an asynchronous standby, also through pgpool and PgBouncer', { skip }, async t => {
      const primary = await startPostgresPrimary(t)
      const { url, env, envWithPort, set } = primary
      const standby = await startPostgresStandby(t, primary)
      const routes = [
        env,
        // As on another host, TLS is tried first, which these poolers lack.
        { ...envWithPort(await startPgBouncer(t, env.DB_HOST)), DB_SSL_MODE: 'prefer' },
        { ...envWithPort(await startPgpool(t, url, standby.url)), DB_SSL_MODE: 'prefer', CAUSAL_READS: 'off' }
      ]
      for (const route of routes) {
        const { stdout } = await assertStatusWarnings(route, /^pg01 has a standby.*synchronous_standby_names/)
        assert.match(stdout, /^cluster size: 2$/m)
      }
      await set('synchronous_standby_names', 'pg02')
      for (const route of routes) assert.doesNotMatch((await assertStatusWarnings(route)).stdout, /unknown/)
      await set('synchronous_commit', 'local')
      await assertStatusWarnings(env, /synchronous_commit = local: a failover/)
      await primary.query('alter role carrinho set synchronous_commit = off')
      await assertStatusWarnings(env, /synchronous_commit = off: a failover/)
    })

    test('count the slot of a stopped standby, but no backup or subscriber, and nothing that cannot be read', async t => {
      const { url, env, query, set } = await startPostgresPrimary(t)
      await connectWalReceiver(t, url, 'replication=database')
      for (const name of ['pg_basebackup', 'pg_receivewal'])
        await connectWalReceiver(t, url, `replication=true&application_name=${name}`)
      assert.equal((await query('select pid from pg_stat_replication')).length, 3)
      assert.match((await assertStatusWarnings(env)).stdout, /^cluster size: 1$/m)

      await query(`select pg_create_physical_replication_slot('pg02')`)
      await assertStatusWarnings(env, /synchronous_standby_names/)

      await set('synchronous_standby_names', 'pg02')
      await assertStatusWarnings(env, /^pg01 waits for a standby, but none is connected/)
      await set('synchronous_standby_names', '')

      await query('revoke select on pg_stat_replication from public')
      const { stdout } = await assertStatusWarnings(env)
      assert.match(stdout, /^cluster size: unknown$/m)
      assert.match(stdout, /^unknown: whether pg01 has standbys$/m)
    })
  },
  { only: ['postgres'] }
)
