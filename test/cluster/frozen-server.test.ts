import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import {
  addTestAccount,
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  getTestDatabasePort,
  openTestStore,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  TestClient,
  TIMEOUTS
} from '../helper.ts'

/** A line of /proc/net/tcp: https://docs.kernel.org/networking/proc_net_tcp.html */
const TCP_CONNECTION = /^ *\d+: \w+:(\w+) \w+:\w+ (\w+) \w+:\w+ (\w+):(\w+)/gm

forEachEngine(
  'a web server that freezes during a transaction',
  engine => {
    test('loses its lock while it is frozen, and applies its change once when it resumes', async t => {
      const database = await createTestDatabase(t, engine)
      let onInsert = () => {}
      const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database), chunk => {
        if (/insert into .compras/.test(chunk.toString('latin1'))) onInsert()
        return undefined
      })
      const [frozen, other] = await Promise.all([
        startTestServerProcess(t, database.envWithPort(proxy.port)),
        startTestServerProcess(t, database.env)
      ])
      const client = await createSignedInClient(t, frozen)
      const otherClient = new TestClient(t, other)
      await otherClient.login(client.account)
      // Bypass the proxy: a PostgreSQL connection sends a statement's text only once, and the proxy must see it to stop
      // the server.
      assert.equal((await otherClient.addItem({ tipo: 'Leite' })).status, 303)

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
      // The frozen server holds the list's lock, so this succeeds only if the database ends that transaction.
      assert.equal((await otherClient.addItem({ tipo: 'Alho' })).status, 303)

      frozen.process.kill('SIGCONT')
      await late
      // Until the database responds again, the server may return 504, so that a load balancer tries its peer.
      await eventually(async () => assert.equal((await fetch(`${frozen.url}/health/database`)).status, 200))
      // The request may have timed out by now, in which case the page resubmits the form.
      assert.equal((await addSalt()).status, 303)
      const items = (await otherClient.items()).map(({ tipo, quantidade }) => `${quantidade} ${tipo}`)
      assert.deepEqual(items.sort(), ['5 Alho', '5 Leite', '5 Sal'])
    })

    test('holds its lock for at most two seconds, the idle transaction timeout', async t => {
      const store = await openTestStore(t, { ...(await createTestDatabase(t, engine)).env, DB_POOL: '1' })
      await addTestAccount(store)
      const [query, expected] =
        engine === 'mariadb'
          ? ['select @@idle_transaction_timeout', '2']
          : ["select current_setting('idle_in_transaction_session_timeout')", '2s']
      const { rows } = await store.dialect.transaction(store.createSession(TIMEOUTS.response), run =>
        run(query, [], true)
      )
      assert.equal(String(rows), expected)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine(
  'a web server host that disappears during a transaction',
  engine => {
    test('the database sends TCP keepalives every second, so that it can release the locks', async t => {
      const database = await createTestDatabase(t, engine)
      const port = getTestDatabasePort(database)
      const server = await startTestServerProcess(t, database.env)
      assert.equal((await (await createSignedInClient(t, server)).addItem({ tipo: 'Sal' })).status, 303)
      await eventually(async () => {
        // For each connection on the database side: the port, the state, the timer type and its expiry in 1/100 s.
        const timers = [...(await readFile('/proc/net/tcp', 'utf8')).matchAll(TCP_CONNECTION)]
          .map(([, ...parts]) => parts.map(hex => Number.parseInt(hex, 16)))
          .filter(([local, state]) => local === port && state === 1)
        const hasKeepAliveDue = ([, , timer, due]: number[]) => timer === 2 && Number(due) <= 200
        assert.ok(timers.some(hasKeepAliveDue), JSON.stringify(timers))
      })
    })
  },
  { only: ['postgres'] }
)
