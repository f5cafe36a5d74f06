import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import pg from 'pg'
import {
  assertReadOnlyMode,
  assertRecoversFromReadOnly,
  buildAddItemFormFields,
  buildDatabaseHaproxyConfig,
  copyAccountsToTestDatabase,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  eventually,
  fetchTestServerReadiness,
  forEachEngine,
  mountExt4TestDisk,
  runCliInChildProcess,
  scaledTimeout,
  sendTestRequest,
  skipUnlessInCi,
  skipWithoutHaproxy,
  startPerTestDatabaseServer,
  startTestHaproxy,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestDatabase,
  type TestDatabaseEngine
} from '../helper.ts'

type ServerEngine = Exclude<TestDatabaseEngine, 'sqlite'>

/**
 * Creates a database on a private server, so that global settings affect no other test. Returns undefined if the engine
 * is not installed.
 */
async function createPrivateDatabase(t: TestCleanupScope, engine: ServerEngine, options: { password?: string } = {}) {
  const folder = await createTempFolder(t)
  const server = await startPerTestDatabaseServer(t, engine, folder, options)
  if (server === undefined) return undefined
  const database = await createTestDatabase(t, engine, { server, name: 'lists' })
  // MariaDB's root ignores read_only, so use another account.
  const statements =
    engine === 'mariadb'
      ? [`create user shop@127.0.0.1 identified by 'a password'`, 'grant all on lists.* to shop@127.0.0.1']
      : [`create role shop superuser login password 'a password'`]
  for (const statement of statements) await database.query(statement)
  const url = new URL(database.url ?? '')
  url.username = 'shop'
  url.password = 'a password'
  return { ...database, folder, env: { ...database.env, DB_HOST: url.href } }
}

interface ReadOnlyMode {
  title: string
  enable: string[]
  disable: string[]
}

/** Ways in which an administrator makes a running database read-only, and writable again. */
const readOnlyModes: Record<ServerEngine, ReadOnlyMode[]> = {
  mariadb: [
    { title: 'read_only', enable: ['set global read_only = 1'], disable: ['set global read_only = 0'] },
    {
      title: 'read-only transactions in new sessions',
      enable: ['set global tx_read_only = 1'],
      disable: ['set global tx_read_only = 0']
    }
  ],
  postgres: [
    {
      title: 'read-only transactions in all sessions',
      enable: ['alter system set default_transaction_read_only = on', 'select pg_reload_conf()'],
      disable: ['alter system set default_transaction_read_only = off', 'select pg_reload_conf()']
    },
    {
      title: 'read-only transactions in the sessions of one database',
      enable: ['alter database lists set default_transaction_read_only = on'],
      disable: ['begin read write; alter database lists set default_transaction_read_only = off; commit']
    }
  ]
}

/**
 * Statements that create a second account, make each of the two accounts read-only in turn, and make both writable
 * again.
 */
const secondAccountStatements: Record<ServerEngine, Record<'make' | 'closeOne' | 'closeOther' | 'open', string[]>> = {
  mariadb: {
    make: [
      `create user other@127.0.0.1 identified by 'a password'`,
      'grant all on lists.* to other@127.0.0.1',
      'grant read only admin on *.* to other@127.0.0.1'
    ],
    closeOne: ['set global read_only = 1'],
    closeOther: ['revoke read only admin on *.* from other@127.0.0.1'],
    open: ['set global read_only = 0']
  },
  postgres: {
    make: [`create role other superuser login password 'a password'`],
    closeOne: ['alter role shop set default_transaction_read_only = on'],
    closeOther: ['alter role other set default_transaction_read_only = on'],
    open: ['shop', 'other'].map(role => `alter role ${role} set default_transaction_read_only = off`)
  }
}

/** Ends the application's sessions, because existing sessions keep their settings. */
const endSessions: Record<ServerEngine, (database: TestDatabase) => Promise<unknown>> = {
  async mariadb(database) {
    const sessions = await database.query(
      `select id from information_schema.processlist where user in ('shop', 'other')`
    )
    for (const { id } of sessions) await database.query(`kill ${id}`).catch(() => {})
  },
  postgres: database =>
    database.query(`select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'carrinho'`)
}

async function startSite(t: TestCleanupScope, database: TestDatabase, env = {}) {
  const server = await startTestServerProcess(t, { ...database.env, DB_REQUEST_MS: scaledTimeout(2000), ...env })
  const client = await createSignedInClient(t, server)
  await client.addItem({ tipo: 'leite' })
  // Use a separate process, because this one would keep the embedded database's file open.
  const { stdout } = await runCliInChildProcess(
    ['token', 'add', client.account.email, '--scope', 'write'],
    database.env
  )
  const api = new TestClient(t, server, stdout.trim()).api
  return { server, client, api }
}

forEachEngine(
  'a database that becomes read-only while serving',
  engine => {
    assert.ok(engine !== 'sqlite')
    for (const { title, enable, disable } of readOnlyModes[engine]) {
      test(`reads work, and a rejected form keeps its input and succeeds once writable: ${title}`, async t => {
        const database = await createPrivateDatabase(t, engine)
        if (!database) return t.skip(skipUnlessInCi(`no ${engine} to start`))
        const { server, client, api } = await startSite(t, database)
        for (const statement of enable) await database.query(statement)
        await endSessions[engine](database)
        const form = await assertReadOnlyMode(t, server, client, api)
        for (const statement of disable) await database.query(statement)
        await assertRecoversFromReadOnly(server, client, form)
      })
    }

    test('writes are retried on a writable node, and no request fails', {
      skip: skipWithoutHaproxy() ?? false
    }, async t => {
      const options = { password: 'the same everywhere' }
      const [readOnlyNode, writableNode] = [
        await createPrivateDatabase(t, engine, options),
        await createPrivateDatabase(t, engine, options)
      ]
      if (!readOnlyNode || !writableNode) return t.skip(skipUnlessInCi(`no ${engine} to start`))
      const direct = await startTestServerProcess(t, writableNode.env)
      const client = await createSignedInClient(t, direct)
      await copyAccountsToTestDatabase(writableNode, readOnlyNode)
      const { port } = await startTestHaproxy(t, ({ port }) =>
        buildDatabaseHaproxyConfig(port, [readOnlyNode, writableNode])
      )
      const url = new URL(writableNode.env.DB_HOST ?? '')
      url.port = String(port)
      const server = await startTestServerProcess(t, { ...writableNode.env, DB_HOST: url.href })
      client.moveTo(server)
      for (const statement of readOnlyModes[engine][0]?.enable ?? []) await readOnlyNode.query(statement)
      await client.get('/carrinho/')
      const form = buildAddItemFormFields(client)
      const add = async (n: number) => {
        const item = { ...form, product_type: `item ${n}`, operation: `elsewhere-${n}` }
        assert.equal((await client.postRaw('/carrinho/', item)).status, 303, `item ${n}`)
      }
      // Two concurrent requests need two connections, which reach both nodes. A single one could always get the same
      // node.
      for (let n = 0; n < 40; n += 2) await Promise.all([add(n), add(n + 1)])
      const count = async (database: TestDatabase) =>
        Number((await database.query('select count(*) as n from compras'))[0]?.n)
      assert.deepEqual([await count(writableNode), await count(readOnlyNode)], [40, 0])
      const { text } = await sendTestRequest(`${server.url}/metrics`)
      assert.match(
        text,
        /carrinho_database_retries_total\{[^}]*cause="(1290|25006)"[^}]*\} [1-9]/,
        'some writes were retried'
      )
      assert.deepEqual(await fetchTestServerReadiness(server), { status: 200, reasons: [] })
    })

    test('a web server reports not ready only while a peer can write', async t => {
      const database = await createPrivateDatabase(t, engine)
      if (!database) return t.skip(skipUnlessInCi(`no ${engine} to start`))
      const run = async (statements: string[]) => {
        for (const statement of statements) await database.query(statement)
        await endSessions[engine](database)
      }
      await run(secondAccountStatements[engine].make)
      const asOther = new URL(database.env.DB_HOST ?? '')
      asOther.username = 'other'
      const first = await startTestServerProcess(t, database.env)
      const other = await startTestServerProcess(t, { ...database.env, DB_HOST: asOther.href })
      // Wait until the servers are peers: each has had a health check, and has read the other from the database.
      await eventually(async () => {
        for (const { url } of [first, other]) {
          assert.match((await sendTestRequest(`${url}/metrics`)).text, /^carrinho_siblings\{.*\} 1$/m)
        }
      })
      await run(secondAccountStatements[engine].closeOne)
      await eventually(async () => {
        const { status, reasons } = await fetchTestServerReadiness(first)
        assert.equal(status, 503)
        assert.match(reasons.join(), new RegExp(`only reading works.*${other.name} can write`))
      })
      assert.deepEqual(await fetchTestServerReadiness(other), { status: 200, reasons: [] })

      await run(secondAccountStatements[engine].closeOther)
      await eventually(async () => {
        for (const server of [first, other]) {
          const { status, reasons } = await fetchTestServerReadiness(server)
          assert.equal(status, 200)
          assert.match(reasons.join(), /only reading works: (1290|25006)$/)
        }
      })
      await run(secondAccountStatements[engine].open)
      await eventually(async () => {
        for (const server of [first, other])
          assert.deepEqual(await fetchTestServerReadiness(server), { status: 200, reasons: [] })
      })
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/** Starts a streaming standby of `primary` and returns its URL. */
async function startStandby(
  t: TestCleanupScope,
  primary: TestDatabase & { folder: string },
  password: string
): Promise<string | undefined> {
  const { hostname, port } = new URL(primary.url ?? '')
  const folder = await createTempFolder(t)
  const data = join(folder, 'copy')
  const { status, stderr } = spawnSync(
    'pg_basebackup',
    ['-h', hostname, '-p', port, '-U', 'postgres', '-D', data, '-R', '-X', 'stream', '-c', 'fast'],
    { env: { ...process.env, PGPASSWORD: password }, encoding: 'utf8' }
  )
  if (status !== 0) throw new Error(`pg_basebackup: ${stderr}`)
  // Both servers run as the same system user.
  if (process.getuid?.() === 0) spawnSync('chown', ['-R', `--reference=${primary.folder}`, data])
  return startPerTestDatabaseServer(t, 'postgres', folder, { options: ['-D', data], password })
}

const skipWithoutBackup = skipUnlessInCi(
  spawnSync('pg_basebackup', ['--version']).status === 0 ? undefined : 'needs pg_basebackup'
)

forEachEngine(
  'a standby',
  engine => {
    test('serves reads, and accepts the rejected form once it is promoted', {
      skip: skipWithoutBackup ?? false
    }, async t => {
      const password = 'the same everywhere'
      const primary = await createPrivateDatabase(t, 'postgres', { password })
      if (!primary) return t.skip(skipUnlessInCi(`no ${engine} to start`))
      const first = await startSite(t, primary)
      // Stop the first server: as a peer that can write, it would make the new server report not ready.
      await first.server.stop()
      const standby = await startStandby(t, primary, password)
      assert.ok(standby)
      const url = new URL(primary.env.DB_HOST ?? '')
      url.port = new URL(standby).port
      const env = { ...primary.env, DB_HOST: url.href, DB_REQUEST_MS: scaledTimeout(2000) }
      const server = await startTestServerProcess(t, { ...env, CAUSAL_READS: 'off' })
      first.client.moveTo(server)
      const api = new TestClient(t, server, first.api.token).api
      const form = await assertReadOnlyMode(t, server, first.client, api)
      const admin = new pg.Client({ connectionString: standby })
      await admin.connect()
      await admin.query('select pg_promote()')
      await admin.end()
      await assertRecoversFromReadOnly(server, first.client, form)
    })
  },
  { only: ['postgres'] }
)

describe('the embedded database', () => {
  test('with unwritable files, reads work, and a rejected form succeeds once they are writable', async t => {
    const disk = await mountExt4TestDisk(t)
    if (!disk) return
    const database = await createTestDatabase(t, 'sqlite')
    const site = { ...database, env: { DATA_DIR: disk.folder } }
    const { server, client, api } = await startSite(t, site)
    const files = ['carrinho.db', 'carrinho.db-wal']
    disk.lock(...files)
    const form = await assertReadOnlyMode(t, server, client, api)
    disk.unlock(...files)
    await assertRecoversFromReadOnly(server, client, form)
    assert.equal(await server.stop(), 0)
  })

  test('on a file system that the kernel made read-only, reads work, and writes resume after repair and restart', async t => {
    const disk = await mountExt4TestDisk(t)
    if (!disk) return
    const database = await createTestDatabase(t, 'sqlite')
    const site = { ...database, env: { DATA_DIR: disk.folder } }
    const { server, client, api } = await startSite(t, site)
    disk.fail()
    const form = await assertReadOnlyMode(t, server, client, api)
    assert.equal(await server.stop(), 0, server.logs.slice(-5).join('\n'))
    disk.repair()
    const next = await startTestServerProcess(t, site.env)
    client.moveTo(next)
    await assertRecoversFromReadOnly(next, client, form)
  })
})
