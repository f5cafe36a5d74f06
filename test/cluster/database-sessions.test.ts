import assert from 'node:assert/strict'
import { test } from 'node:test'
import mysql from 'mysql2'
import { createMariadbUser, queryAsMariadbAdmin } from '../helper/mariadb-accounts.ts'
import {
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  forEachEngine,
  getTestDatabasePort,
  runCliInChildProcess,
  skipUnlessInCi,
  startFaultInjectingTcpProxy,
  startPerTestDatabaseServer,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase
} from '../helper.ts'

/** Asserts that non-ASCII texts are unchanged, both when read over a separate connection and through the server. */
async function assertTextRoundTrips(
  t: TestCleanupScope,
  database: TestDatabase,
  env: Record<string, string | undefined>
) {
  const server = await startTestServerProcess(t, env)
  const client = await createSignedInClient(t, server)
  const texts = ['🥖 baguete', 'Café', '€ 5', 'Ελιές 日本']
  for (const tipo of texts) assert.equal((await client.addItem({ tipo })).status, 303)
  const stored = await database.query('select tipo from compras order by id_compras')
  assert.deepEqual(
    stored.map(row => row.tipo),
    texts
  )
  assert.deepEqual((await client.items()).map(item => item.tipo).sort(), [...texts].sort())
}

forEachEngine(
  'non-ASCII text is stored unchanged',
  engine => {
    test('when the server ignores the character set of the handshake', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false, create: 'character set latin1' })
      const handshakeSent = new WeakSet<object>()
      // Simulates skip-character-set-client-handshake: the session starts in latin1, whatever the client requested.
      const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database), (chunk, connection) => {
        if (!handshakeSent.has(connection)) chunk[12] = 8
        handshakeSent.add(connection)
        return undefined
      })
      const env = database.envWithPort(proxy.port)
      assert.equal((await runCliInChildProcess(['migrate'], env)).code, 0)
      await assertTextRoundTrips(t, database, env)
    })

    test('when init_connect changes the character set and other session settings for ordinary users', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const env = await createMariadbUser(t, database, "identified by 'secret'")
      const [before] = await database.query('select @@global.init_connect as was')
      t.after(() => queryAsMariadbAdmin(`set global init_connect = ${mysql.escape(String(before?.was ?? ''))}`))
      await database.query(
        `set global init_connect = ${mysql.escape("set names latin1, autocommit = 0, lc_messages = 'de_DE', sql_mode = 'ANSI_QUOTES'")}`
      )
      assert.equal((await runCliInChildProcess(['migrate'], env)).code, 0)
      await assertTextRoundTrips(t, database, env)
    })
  },
  { only: ['mariadb'] }
)

forEachEngine(
  'a database server with the query cache enabled',
  engine => {
    test('queries bypass the cache, which does not report a rolled-back transaction', async t => {
      const cache = ['--query-cache-type=ON', '--query-cache-size=16M']
      const ownServer = await startPerTestDatabaseServer(t, engine as 'mariadb', await createTempFolder(t), {
        options: cache
      })
      if (ownServer === undefined) return t.skip(skipUnlessInCi('MariaDB is not installed'))
      const database = await createTestDatabase(t, engine, { server: ownServer, name: 'lists' })
      const countCached = async () => {
        const [row] = await database.query("show global status like 'Qcache_inserts'")
        return Number(row?.Value)
      }
      const before = await countCached()
      await database.query('select version from schema_migrations')
      assert.equal(await countCached(), before + 1, 'queries of other clients are cached')

      const client = await createSignedInClient(t, await startTestServerProcess(t, database.env))
      assert.equal((await client.addItem({ tipo: 'Leite' })).status, 303)
      for (let i = 0; i < 2; i++) assert.equal((await client.items()).length, 1)
      assert.equal(await countCached(), before + 1)
    })
  },
  { only: ['mariadb'] }
)

forEachEngine(
  'a database server that has reached max_prepared_stmt_count',
  engine => {
    test('running and newly started web servers fall back to unprepared statements', async t => {
      const ownServer = await startPerTestDatabaseServer(t, engine as 'mariadb', await createTempFolder(t))
      if (ownServer === undefined) return t.skip(skipUnlessInCi('MariaDB is not installed'))
      const database = await createTestDatabase(t, engine, { server: ownServer, name: 'lists' })
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      assert.equal((await client.addItem({ tipo: 'Pão' })).status, 303)
      await database.query('set global max_prepared_stmt_count = 0')

      const lateServer = await startTestServerProcess(t, database.env)
      assert.equal((await runCliInChildProcess(['status'], database.env)).code, 0)
      for (const current of [server, lateServer]) {
        client.moveTo(current)
        const texts = ["d'água", 'a\\b "c" ? %', '🥖'].map(text => `${text} ${current.name}`)
        for (const tipo of texts) assert.equal((await client.addItem({ tipo })).status, 303, tipo)
        assert.deepEqual((await client.items()).map(item => item.tipo).slice(0, 3), texts.reverse())
        for (const path of [
          '/carrinho/historico',
          '/procurar?q=agua',
          '/carrinho/habituais',
          '/listas/',
          '/conta',
          '/carrinho/corredores'
        ]) {
          assert.equal((await client.get(path)).status, 200, path)
        }
        await client.logout()
        await client.login(client.account)
      }
      assert.equal((await client.items()).length, 7)
    })
  },
  { only: ['mariadb'] }
)
