import assert from 'node:assert/strict'
import { test } from 'node:test'
import pg from 'pg'
import {
  assertFormValuesPreserved,
  assertItemsAddedOnce,
  buildAddItemFormFields,
  createSignedInClient,
  createTestDatabase,
  eventually,
  extractVisibleText,
  forEachEngine,
  scaledTimeout,
  sendTestRequest,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestDatabase,
  type TestResponse
} from '../helper.ts'

const shortTimeouts = {
  DB_CONNECT_MS: scaledTimeout(700),
  DB_STATEMENT_MS: scaledTimeout(1000),
  DB_REQUEST_MS: scaledTimeout(2500)
}

async function behindProxy(t: TestCleanupScope, database: TestDatabase) {
  assert.ok(database.url)
  const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port))
  return { proxy, env: { ...database.envWithPort(proxy.port), ...shortTimeouts } }
}

function assertUnavailable(reply: TestResponse) {
  assert.equal(reply.status, 503)
  assert.ok(Number(reply.headers['retry-after']) > 0, 'Retry-After is set')
}

forEachEngine(
  'a database outage',
  engine => {
    test('a server starts, is live, reports why it is not ready, and recovers automatically', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const directServer = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, directServer)
      await proxy.cut()

      const server = await startTestServerProcess(t, env, { waitFor: 'live' })
      client.moveTo(server)
      const ready = await sendTestRequest(`${server.url}/health/ready`)
      assert.equal(ready.status, 503)
      assert.match(ready.text, /database/i)
      const page = await client.get('/carrinho/')
      assertUnavailable(page)
      assert.match(page.headers['content-type'] ?? '', /text\/html/)
      assert.match(page.text, /http-equiv="refresh"/, 'the page retries without scripts')
      const jsonResponse = await client.getJson('/carrinho/')
      assertUnavailable(jsonResponse)
      assert.equal((jsonResponse.json() as { error: string }).error, 'database_unavailable')
      const whoami = await sendTestRequest(`${server.url}/whoami`)
      assert.equal(whoami.status, 200, '/whoami needs no database')
      assert.equal((whoami.json() as { server: string }).server, server.name)
      const apiHeaders = { authorization: 'Bearer carrinho_unchecked' }
      assert.equal((await sendTestRequest(`${server.url}/api/v1/lists`, { headers: apiHeaders })).status, 503)
      await eventually(() => assert.match(server.logs.join('\n'), /database schema has not been read yet/))
      assert.doesNotMatch(server.logs.join('\n'), /incompatible/)

      await proxy.restore()
      await eventually(async () => assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200))
      assert.equal((await client.get('/carrinho/')).status, 200, 'still signed in')
    })

    test('a server opens its port only after it has tried to read the schema', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      proxy.freeze()

      const server = await startTestServerProcess(t, env, { waitFor: 'live' })
      await eventually(() => assert.match(server.logs.join('\n'), /database unreachable.*carrinho listens on/s))
    })

    test('requests get 503 instead of a logout, and no acknowledged write is lost', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      await client.addItem({ tipo: 'Before' })
      await client.get('/carrinho/')
      const form = buildAddItemFormFields(client, { tipo: 'Typed during the outage' })

      await proxy.cut()
      assertUnavailable(await client.get('/carrinho/'))
      assert.equal((await sendTestRequest(`${server.url}/health/live`)).status, 200)
      const rejected = await client.postRaw('/carrinho/', form)
      assertUnavailable(rejected)
      const resubmittedForm = assertFormValuesPreserved(client, form)
      const login = new TestClient(t, server)
      await login.get('/login')
      const attempt = await login.post('/login', { ...client.account })
      assertUnavailable(attempt)
      assert.ok(!attempt.text.includes(client.account.password))

      await proxy.restore()
      await eventually(async () => assert.equal((await client.get('/carrinho/')).status, 200))
      assert.equal((await client.postRaw('/carrinho/', resubmittedForm)).status, 303)
      assert.equal((await client.postRaw('/carrinho/', resubmittedForm)).status, 303)
      assert.deepEqual((await client.items()).map(item => item.tipo).sort(), ['Before', 'Typed during the outage'])
    })

    test('a server stays ready until READY_GRACE_MS has passed', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const lenient = await startTestServerProcess(t, { ...env, READY_GRACE_MS: '600000' })
      const strict = await startTestServerProcess(t, { ...env, READY_GRACE_MS: '300' })
      await proxy.cut()
      await eventually(async () => assert.equal((await sendTestRequest(`${strict.url}/health/ready`)).status, 503))
      assert.equal((await sendTestRequest(`${lenient.url}/health/ready`)).status, 200)
      assert.equal((await sendTestRequest(`${strict.url}/health/live`)).status, 200)
      await proxy.restore()
      await eventually(async () => assert.equal((await sendTestRequest(`${strict.url}/health/ready`)).status, 200))
    })

    test('requests time out with 503 when the database hangs, and health checks do not wait for it', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      await client.addItem({ tipo: 'Before' })
      await client.get('/carrinho/')
      proxy.freeze()
      const completionOrder: string[] = []
      const recordCompletion = async (kind: string, reply: Promise<TestResponse>) => {
        const { status } = await reply
        completionOrder.push(kind)
        return status
      }
      const pages = [client.get('/carrinho/'), client.getJson('/carrinho/'), client.get('/conta')]
      await Promise.all([
        ...pages.map(page => recordCompletion('page', page)),
        recordCompletion('health', sendTestRequest(`${server.url}/health/ready`)),
        recordCompletion('health', sendTestRequest(`${server.url}/health/live`))
      ])
      for (const reply of pages) assertUnavailable(await reply)
      assert.deepEqual(completionOrder.slice(0, 2), ['health', 'health'])
      await proxy.restore()
      await eventually(async () => assert.equal((await client.get('/carrinho/')).status, 200))
      assert.deepEqual(
        (await client.items()).map(item => item.tipo),
        ['Before']
      )
    })

    test('connections that died while idle are replaced without a failed request', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      for (let round = 1; round <= 5; round++) {
        await client.get('/carrinho/')
        await Promise.all([1, 2, 3, 4].map(() => client.get('/carrinho/')))
        await proxy.cut()
        await proxy.restore()
        assert.equal((await client.get('/carrinho/')).status, 200, `round ${round}`)
        assert.equal((await client.addItem({ tipo: `round ${round}` })).status, 303, `round ${round}`)
      }
      assert.equal((await client.items()).length, 5)
    })

    test('a write whose response is lost is resolved by its idempotency key and applied once', async t => {
      const database = await createTestDatabase(t, engine)
      assert.ok(database.url)
      let marker: string | undefined
      let writer: object | undefined
      let lost = 0
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port), (chunk, connection) => {
        if (marker && chunk.includes(marker)) writer = connection
        if (connection !== writer || !/\bcommit\b/i.test(chunk.toString())) return undefined
        marker = writer = undefined
        lost += 1
        return 'lose'
      })
      const server = await startTestServerProcess(t, {
        ...database.envWithPort(proxy.port),
        ...shortTimeouts,
        DB_REQUEST_MS: scaledTimeout(8000)
      })
      // A lone server builds its indexes during its first addition. On a slow machine, the database ends that transaction as idle.
      await (await createSignedInClient(t, server)).addItem({ tipo: 'first-answer' })
      const client = await createSignedInClient(t, server)
      const countResolved = async () => {
        const { text } = await sendTestRequest(`${server.url}/metrics`)
        return Number(/unknown_commits_resolved_total\{[^}]*\} (\d+)\n/.exec(text)?.[1] ?? 0)
      }
      const resolvedBefore = await countResolved()
      for (let round = 1; round <= 8; round++) {
        await client.get('/carrinho/')
        marker = `lost-answer-${round}`
        const reply = await client.addItem({ tipo: marker })
        assert.equal(reply.status, 303, `round ${round}`)
        await eventually(() => {
          const requestLogs = server.logs.filter(line => line.includes(String(reply.headers['x-request-id'])))
          const messages = requestLogs.map(line => (JSON.parse(line) as { msg: string }).msg)
          assert.deepEqual(
            messages,
            ['connection discarded', 'retrying database operation', 'resolved commit with unknown outcome'],
            requestLogs.join('\n')
          )
        })
      }
      assert.equal(lost, 8, 'every response was really lost')
      const items = await client.items()
      assert.equal(items.length, 8)
      assertItemsAddedOnce(items, 5)
      assert.equal(await countResolved(), resolvedBefore + 8)
    })

    test('the 503 page, the server page and the metrics render without a database', async t => {
      const database = await createTestDatabase(t, engine)
      const { proxy, env } = await behindProxy(t, database)
      const server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      await proxy.cut()
      const page = await client.get('/carrinho/', { 'accept-language': 'en' })
      assertUnavailable(page)
      assert.match(extractVisibleText(page.text), /database is not answering/)
      assert.equal(page.headers['x-served-by'], server.name)
      assert.equal((await client.get('/servidor')).status, 200, 'also for a signed-in user')
      for (const path of ['/servidor', '/metrics', '/nowhere']) {
        const { status } = await sendTestRequest(`${server.url}${path}`)
        assert.equal(status, path === '/nowhere' ? 404 : 200, path)
      }
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine(
  'behind a pgpool that has just lost the primary',
  engine => {
    test("an add that fails with pgpool's XX000 is retried and applied once", async t => {
      const database = await createTestDatabase(t, engine)
      assert.ok(database.url)
      const server = await startTestServerProcess(t, { ...database.env })
      const client = await createSignedInClient(t, server)
      const admin = new pg.Client({ connectionString: database.url })
      await admin.connect()
      // A sequence advances even if the transaction is rolled back, so the error is raised only once.
      await admin.query(`
        create sequence adds;
        create function lose() returns trigger language plpgsql as $$ begin
          if nextval('adds') = 1 then
            raise exception 'unable to read data from DB node 1' using errcode = 'XX000';
          end if;
          return new;
        end $$;
        create trigger lose before insert on compras for each row execute function lose();
        grant usage on sequence adds to public`)
      await admin.end()
      assert.equal((await client.addItem({ tipo: 'Leite' })).status, 303)
      assert.deepEqual(
        (await client.items()).map(item => item.tipo),
        ['Leite']
      )
    })
  },
  { only: ['postgres'] }
)
