import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import pg from 'pg'
import { track } from '../helper/processes.ts'
import { oneStore } from '../helper/store-fixture.ts'
import {
  Client,
  cli,
  defer,
  eventually,
  forEachEngine,
  freePort,
  freshDatabase,
  patiently,
  type Scope,
  signedIn,
  skipUnlessInCi,
  startServer,
  tcpProxy,
  tempFolder,
  wait,
  withinMs
} from '../helper.ts'

const isHere = spawnSync('pgbouncer', ['--version']).status === 0
const skip = skipUnlessInCi(isHere ? undefined : 'needs pgbouncer') ?? false

const CONNECTIONS = 10
/** Every transaction gets a session without our settings. With the default, that depends on which session PgBouncer picks. */
const RESET_SESSIONS = ['server_reset_query_always = 1']

/** A real PgBouncer before the database, which lends four sessions to whoever asks, for a transaction each; its port. */
async function lendSessions(t: Scope, databaseUrl: string, extraSettings: string[] = []): Promise<number> {
  const { hostname, port, username, password } = new URL(databaseUrl)
  const own = await freePort()
  const file = join(await tempFolder(t), 'pgbouncer.ini')
  const settings = [
    '[databases]',
    `* = host=${hostname} port=${port} user=${username} password=${password}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${own}`,
    'unix_socket_dir =',
    'auth_type = any',
    'pool_mode = transaction',
    'default_pool_size = 4',
    ...extraSettings,
    // It refuses to be root.
    ...(process.getuid?.() === 0 ? ['user = nobody'] : [])
  ]
  await writeFile(file, settings.join('\n'))
  const child = track(spawn('pgbouncer', ['--quiet', file], { stdio: 'ignore' }))
  defer(t, () => child.kill('SIGKILL'))
  return own
}

forEachEngine('behind a pooler that lends a session for one transaction', () => {
  test('two web servers answer, and each statement does what it says', { skip }, async t => {
    const database = await freshDatabase(t, 'postgres')
    assert.ok(database.url)
    const env = {
      ...database.envThrough(await lendSessions(t, database.url)),
      DB_POOL: String(CONNECTIONS),
      DB_CONNECT_MS: patiently(1000),
      DB_STATEMENT_MS: patiently(2000),
      DB_REQUEST_MS: patiently(8000)
    }
    const servers = await Promise.all([startServer(t, env), startServer(t, env)])
    const clients = await Promise.all([0, 1, 2, 3].map(n => signedIn(t, servers[n % 2] as (typeof servers)[0])))
    await Promise.all(
      clients.map(async (client, n) => {
        for (let round = 0; round < 10; round++) {
          const { status, text } = await client.addItem({ tipo: `${n}: ${round}` })
          assert.equal(status, 303, text)
        }
      })
    )
    for (const [n, client] of clients.entries()) {
      const names = (await client.items()).map(({ tipo }) => tipo).sort()
      assert.deepEqual(
        names,
        Array.from({ length: 10 }, (_, round) => `${n}: ${round}`)
      )
    }
    // What was in hand when the first name was found taken met the same; nothing did later.
    for (const { logs } of servers) {
      const taken = logs.filter(line => line.includes('"cause":"42P05"'))
      assert.ok(taken.length <= CONNECTIONS, `${taken.length} times a name was taken`)
    }
  })

  test('a frozen web server loses its lock on a list', { skip }, async t => {
    const database = await freshDatabase(t, 'postgres')
    const port = await lendSessions(t, String(database.url), RESET_SESSIONS)
    let onInsert = () => {}
    const proxy = await tcpProxy(t, port, chunk => {
      if (/insert into .compras/.test(chunk.toString('latin1'))) onInsert()
      return undefined
    })
    const [frozen, other] = await Promise.all([
      startServer(t, database.envThrough(proxy.port)),
      startServer(t, database.envThrough(port))
    ])
    const client = await signedIn(t, frozen)
    const elsewhere = new Client(t, other)
    await elsewhere.login(client.account)
    assert.equal((await elsewhere.addItem({ tipo: 'Leite' })).status, 303)

    const stopped = new Promise<void>(resolve => {
      onInsert = () => {
        onInsert = () => {}
        frozen.process.kill('SIGSTOP')
        resolve()
      }
    })
    const addSalt = () => client.addItem({ tipo: 'Sal' }, { operation: 'salt' })
    const late = addSalt()
    await stopped
    const { status } = await elsewhere.addItem({ tipo: 'Alho' })
    frozen.process.kill('SIGCONT')
    await late
    assert.equal(status, 303)
    assert.equal((await addSalt()).status, 303)
    const items = (await elsewhere.items()).map(({ tipo, quantidade }) => `${quantidade} ${tipo}`)
    assert.deepEqual(items.sort(), ['5 Alho', '5 Leite', '5 Sal'])
  })

  test('every transaction has the timeouts, and no prepared statement is lost twice', { skip }, async t => {
    const database = await freshDatabase(t, 'postgres')
    const env = database.envThrough(await lendSessions(t, String(database.url), RESET_SESSIONS))
    const { store, accountId, retried } = await oneStore(t, { ...env, DB_STATEMENT_MS: '30000' })
    const query = "select current_setting('idle_in_transaction_session_timeout'), current_setting('statement_timeout')"
    const { rows } = await store.dialect.transaction(store.begin(withinMs.answer), run => run(query, [], true))
    assert.deepEqual(rows, [['2s', '30s']])
    for (let n = 0; n < 5; n++) await store.accounts.findIdentity(store.begin(withinMs.answer), accountId)
    assert.deepEqual(
      retried.filter(cause => cause === '26000'),
      ['26000']
    )
  })

  for (const [command, table] of [
    ['migrate', 'schema_migrations'],
    ['status', 'changes']
  ] as const) {
    test(`carrinho ${command} is not cut short by the statement timeout of a pooled session`, { skip }, async t => {
      const database = await freshDatabase(t, 'postgres')
      const url = String(database.url)
      const blocker = new pg.Client(url)
      await blocker.connect()
      defer(t, () => blocker.end())
      await blocker.query(`begin; lock table ${table}`)
      // It stands for the timeout that a web server has left in the session.
      await database.query(`alter database "${new URL(url).pathname.slice(1)}" set statement_timeout = 1000`)
      const running = cli([command], database.envThrough(await lendSessions(t, url, RESET_SESSIONS)))
      const waiting = `select 1 from pg_locks where not granted and relation = '${table}'::regclass`
      await eventually(async () => assert.equal((await blocker.query(waiting)).rowCount, 1))
      await wait(1500)
      await blocker.query('commit')
      const { code, stderr } = await running
      assert.equal(code, 0, stderr)
    })
  }
}, ['postgres'])
