import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { startBalancedGaleraOrSkip } from '../helper/balanced-galera.ts'
import {
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  killChildOnExit,
  readTestMetric,
  registerTestCleanup,
  runCliInChildProcess,
  skipUnlessInCi,
  sleepMs,
  startPerTestDatabaseServer,
  startTestServerProcess,
  TestClient,
  TIMEOUTS
} from '../helper.ts'

const SLOW_NODE_LINE = /^all writes wait for a slow node: (.*) \(/m

test('status, /cluster and the metrics report the CPU-starved Galera node, and no node in a healthy cluster', async t => {
  const cluster = await startBalancedGaleraOrSkip(t)
  if (!cluster) return
  const { nodes, database, env } = cluster
  const server = await startTestServerProcess(t, env)
  const getSlowNodes = async () =>
    new TestClient(t, server).getJson('/cluster').then(reply => (reply.json() as { slowNodes: string[] }).slowNodes)
  await eventually(async () => assert.deepEqual(await getSlowNodes(), []))
  assert.equal(await readTestMetric(server, 'database_slow_nodes'), 0)
  assert.doesNotMatch((await runCliInChildProcess(['status'], env)).stdout, SLOW_NODE_LINE)

  const second = await mysql.createConnection(nodes[1])
  registerTestCleanup(t, () => second.end())
  const [rows] = await second.query('select @@pid_file as file')
  const pid = Number(await readFile((rows as { file: string }[])[0]?.file ?? '', 'utf8'))
  // Lower the flow control limit, because writers on a busy machine produce few changes.
  await second.query(`set global wsrep_provider_options = 'gcs.fc_limit=4'`)
  let isStopped = false
  const stop = () => {
    isStopped = true
  }
  registerTestCleanup(t, stop)
  const throttling = (async () => {
    while (!isStopped) {
      process.kill(pid, 'SIGSTOP')
      await sleepMs(450)
      process.kill(pid, 'SIGCONT')
      await sleepMs(10)
    }
  })()
  const url = new URL(database.url ?? '')
  await database.query('create table written (id int auto_increment primary key, what varchar(200))')
  const writers = Array.from({ length: 8 }, async () => {
    const writer = await mysql.createConnection(url.href)
    while (!isStopped)
      await writer.query(`insert into written (what) values ${Array(200).fill("('something')").join()}`)
    await writer.end()
  })
  await eventually(async () =>
    assert.equal(SLOW_NODE_LINE.exec((await runCliInChildProcess(['status'], env)).stdout)?.[1], 'two')
  )
  await eventually(async () => assert.deepEqual(await getSlowNodes(), ['two']))
  await eventually(async () => assert.equal(await readTestMetric(server, 'database_slow_nodes'), 1))
  // The remedy from docs/troubleshooting.md: writes no longer wait for a desynced node, although it is slow.
  await second.query({ sql: 'set global wsrep_desync = on', timeout: TIMEOUTS.recovery })
  await eventually(async () =>
    assert.doesNotMatch((await runCliInChildProcess(['status'], env)).stdout, SLOW_NODE_LINE)
  )
  stop()
  await Promise.all([throttling, ...writers])
})

test('status, /cluster and the metrics report a node while the status table lists it as out of service', async t => {
  const url = await startPerTestDatabaseServer(t, 'mariadb', await createTempFolder(t))
  const skipReason = skipUnlessInCi(url ? undefined : 'no MariaDB on this machine')
  if (!url) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'mariadb', { server: url })
  const readStatus = async () => (await runCliInChildProcess(['status'], database.env)).stdout
  assert.match(await readStatus(), /^cluster size: 1\nschema version/m, 'the table is optional')

  await database.query('create database carrinho_cluster')
  await database.query(`create table carrinho_cluster.nodes_out select 'two' as name`)
  assert.match(await readStatus(), /^out of service, so a commit may be on one disk only: two /m)
  const server = await startTestServerProcess(t, database.env)
  await eventually(async () => assert.equal(await readTestMetric(server, 'database_nodes_out'), 1))
  const browser = new TestClient(t, server)
  const getNodesOut = async () => ((await browser.getJson('/cluster')).json() as { nodesOut: string[] }).nodesOut
  await eventually(async () => assert.deepEqual(await getNodesOut(), ['two']))
  assert.match((await browser.get('/cluster')).text, /role="status">[^<]*fora de serviço: two\. [^<]*num só disco/)

  await database.query('delete from carrinho_cluster.nodes_out')
  await eventually(async () => assert.deepEqual(await getNodesOut(), []))
  await eventually(async () => assert.equal(await readTestMetric(server, 'database_nodes_out'), 0))
})

test('status and the metrics report the PostgreSQL standby that commits wait for', async t => {
  const url = await startPerTestDatabaseServer(t, 'postgres', await createTempFolder(t))
  const skipReason = skipUnlessInCi(url ? undefined : 'no PostgreSQL on this machine')
  if (!url) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'postgres', { server: url })
  const standby = killChildOnExit(
    spawn('pg_receivewal', ['--synchronous', '--no-loop', '--directory', await createTempFolder(t), '--dbname', url])
  )
  registerTestCleanup(t, () => standby.kill('SIGKILL'))
  await database.query(`alter system set synchronous_standby_names = 'pg_receivewal'`)
  await database.query('select pg_reload_conf()')
  await eventually(async () => {
    const [row] = await database.query('select sync_state from pg_stat_replication')
    assert.equal(row?.sync_state, 'sync')
  })
  assert.doesNotMatch((await runCliInChildProcess(['status'], database.env)).stdout, SLOW_NODE_LINE)
  const server = await startTestServerProcess(t, database.env)

  standby.kill('SIGSTOP')
  const writer = new pg.Client({ connectionString: database.url })
  await writer.connect()
  const pendingWrite = writer.query('create table written (id int)')
  await eventually(async () =>
    assert.equal(
      SLOW_NODE_LINE.exec((await runCliInChildProcess(['status'], database.env)).stdout)?.[1],
      'pg_receivewal'
    )
  )
  await eventually(async () => assert.equal(await readTestMetric(server, 'database_slow_nodes'), 1))
  standby.kill('SIGCONT')
  await pendingWrite
  await eventually(async () => assert.equal(await readTestMetric(server, 'database_slow_nodes'), 0))
  await writer.end()
})

forEachEngine(
  'status',
  engine => {
    test('succeeds for a database role that may not read pg_stat_replication', async t => {
      const database = await createTestDatabase(t, engine)
      const url = new URL(database.url ?? '')
      const account = `of_${url.pathname.slice(1)}`
      await database.query(`create role ${account} login password 'secret'`)
      registerTestCleanup(t, () => database.query(`drop owned by ${account}; drop role ${account}`))
      await database.query(`grant all on all tables in schema public to ${account};
        grant all on all sequences in schema public to ${account};
        revoke select on pg_stat_replication from public`)
      url.username = account
      url.password = 'secret'
      const { code, stdout, stderr } = await runCliInChildProcess(['status'], { ...database.env, DB_HOST: url.href })
      assert.equal(code, 0, stderr)
      assert.match(stdout, /^accounts: 0$/m)
    })
  },
  { only: ['postgres'] }
)
