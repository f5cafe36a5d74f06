import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import mysql from 'mysql2/promise'
import pg from 'pg'
import {
  assertProblemResponse,
  countTableRows,
  createSignedInClient,
  createTestApiToken,
  createTestDatabase,
  createTestUser,
  eventually,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  registerTestCleanup,
  setUpSuiteSite,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestDatabaseEngine,
  type TestResponse
} from '../helper.ts'

forEachEngine('API: idempotency keys', engine => {
  const site = setUpSuiteSite(engine)

  test('a write with a missing or malformed key is rejected; a retry with the same key is applied once and replayed', async t => {
    const { api } = await createTestUser(t, site)
    const body = { name: 'Ovos', quantity: 12 }
    for (const key of [undefined, '', ' ', 'two words', '"', '""', 'x'.repeat(201), 'chave é', 'a"b']) {
      const raw = Buffer.from(key ?? '', 'utf8').toString('latin1')
      const rejected = await api.post('/lists/first/items', body, {
        headers: { 'idempotency-key': key === undefined ? undefined : raw }
      })
      assert.equal(rejected.status, 400, String(key))
      assertProblemResponse(rejected, 400, key === undefined ? 'key_missing' : 'key_malformed')
    }
    assert.equal((await api.getItems()).length, 0)

    const list = parseListResponse(await api.post('/lists', { name: 'Festa' }))
    const id = parseItemResponse(await api.post('/lists/first/items', { ...body, id: randomUUID() })).id
    const steps: [string, string, unknown, unknown][] = [
      ['POST', '/lists/first/items', body, { ...body, quantity: 6 }],
      ['POST', '/lists/first/items', { ...body, id: randomUUID() }, { ...body, id: randomUUID() }],
      ['PATCH', `/lists/first/items/${id}`, { done: true }, { done: false }],
      ['POST', `/lists/first/items/${id}/adjust`, { by: 1 }, { by: 2 }],
      ['POST', '/lists', { name: 'Praia' }, { name: 'Campo' }],
      ['PATCH', `/lists/${list.id}`, { name: 'Festas' }, { name: 'Outra' }],
      ['DELETE', `/lists/first/items/${id}`, undefined, undefined],
      ['DELETE', `/lists/${list.id}`, undefined, undefined],
      ['POST', `/lists/${list.id}/restore`, undefined, undefined]
    ]
    for (const [method, path, originalBody, otherBody] of steps) {
      const key = `"${randomUUID()}"`
      const headers = { 'idempotency-key': key, ...(method === 'POST' ? {} : { 'if-match': '*' }) }
      const first = await api.call(method, path, { body: originalBody, headers })
      assert.ok(first.status < 300, `${method} ${path}: ${first.text}`)
      assert.equal(first.headers['idempotency-replayed'], undefined)
      const before = await countTableRows(site.database, 'changes')
      const [replay, secondReplay] = await Promise.all(
        [1, 2].map(() => api.call(method, path, { body: originalBody, headers }))
      )
      for (const response of [replay, secondReplay]) {
        assert.equal(response?.status, first.status, `${method} ${path}: ${response?.text}`)
        assert.deepEqual(response?.json(), first.json())
        assert.equal(response?.headers['idempotency-replayed'], 'true')
      }
      if (otherBody !== undefined) {
        assertProblemResponse(await api.call(method, path, { body: otherBody, headers }), 422, 'key_reused')
      }
      assertProblemResponse(
        await api.post('/lists/first/items', { name: 'Outra coisa' }, { headers }),
        422,
        'key_reused'
      )
      assert.equal(await countTableRows(site.database, 'changes'), before, `${method} ${path} was applied again`)
    }
  })

  test('concurrent requests with the same key are applied once, also across servers', async t => {
    const client = await createTestUser(t, site)
    const startSecondServer = () => startTestServerProcess(t, site.database.env)
    const otherServerClient =
      engine === 'sqlite' ? client.api : new TestClient(t, await startSecondServer(), client.api.token).api
    for (let round = 0; round < 10; round++) {
      const headers = { 'idempotency-key': randomUUID() }
      const responses = await Promise.all(
        [client.api, otherServerClient, client.api, otherServerClient].map(sender =>
          sender.post('/lists/first/items', { name: `Pera ${round}` }, { headers })
        )
      )
      const [first] = responses
      for (const response of responses) {
        assert.equal(response.status, 201, response.text)
        assert.deepEqual(response.json(), first?.json())
      }
    }
    assert.equal((await client.items()).length, 10)
  })

  test('a retry gets the original response, whatever has changed since', async t => {
    const { api } = await createTestUser(t, site)
    const list = parseListResponse(await api.post('/lists', { name: 'Festa' }))
    const base = `/lists/${list.id}`
    const id = randomUUID()
    await api.post(`${base}/items`, { name: 'Leite', quantity: 2, note: 'fresco', id })
    const { id: numericId } = parseItemResponse(await api.post(`${base}/items`, { name: 'Pão', shop: 'Padaria' }))
    const writes: [string, string, unknown][] = [
      ['PATCH', `${base}/items/${id}`, { done: true }],
      ['POST', `${base}/items/${id}/adjust`, { by: 1 }],
      ['PATCH', `${base}/items/${id}`, { name: 'Leite magro', shop: 'Lidl' }],
      // A no-op: the item already has this name.
      ['PATCH', `${base}/items/${id}`, { name: 'Leite magro' }],
      ['PATCH', `${base}/items/${numericId}`, { quantity: 4 }],
      ['POST', `${base}/items/${numericId}/adjust`, { by: 0.5 }],
      ['POST', `${base}/items`, { name: 'pão', shop: 'Padaria', quantity: 3, merge: true }],
      ['PATCH', base, { name: 'Anos' }],
      ['PATCH', base, { isPutAway: true }],
      ['PATCH', base, { isPutAway: false }],
      ['PATCH', base, { isTemplate: true }],
      ['POST', '/lists', { name: 'Praia' }]
    ]
    const calls = writes.map(([method, path, body]) => ({
      method,
      path,
      body,
      headers: { 'idempotency-key': randomUUID(), 'if-match': '*' }
    }))
    const originals: TestResponse[] = []
    for (const { method, path, ...call } of calls) {
      const response = await api.call(method, path, call)
      assert.ok(response.status < 300, `${method} ${path}: ${response.text}`)
      originals.push(response)
    }
    const assertReplayed = async (label: string) => {
      const before = await countTableRows(site.database, 'changes')
      for (const [index, { method, path, ...call }] of calls.entries()) {
        const [first, replay] = [originals[index], await api.call(method, path, call)]
        assert.deepEqual(
          [replay.status, replay.json(), replay.headers.etag, replay.headers['idempotency-replayed']],
          [first?.status, first?.json(), first?.headers.etag, 'true'],
          `${label}: ${method} ${path} ${JSON.stringify(call.body)}`
        )
      }
      assert.equal(await countTableRows(site.database, 'changes'), before)
    }
    await assertReplayed('immediately')
    await api.patch(`${base}/items/${id}`, { quantity: 9, note: '', done: false }, IF_MATCH_ANY_OPTIONS)
    await api.patch(base, { name: 'Outra' }, IF_MATCH_ANY_OPTIONS)
    await assertReplayed('after edits')
    await api.delete(`${base}/items/${id}`)
    await api.post(`${base}/move`, { items: [numericId], to: 'first' })
    await assertReplayed('after deleting and moving the items')
    await api.delete(base, IF_MATCH_ANY_OPTIONS)
    await assertReplayed('after deleting the list')
    await api.post(`${base}/restore`)
    await assertReplayed('after restoring the list')
  })
})

forEachEngine(
  'API: a write that waits for a database lock',
  engine => {
    const site = setUpSuiteSite(engine, { env: { DB_REQUEST_MS: '60000', DB_STATEMENT_MS: '60000' } })

    test('a retry gets 409 in_progress while the write waits, and a replay once it has finished', async t => {
      const { account } = await createSignedInClient(t, site.server)
      const api = new TestClient(t, site.server, await createTestApiToken(site, account.email, 'write')).api
      await api.post('/lists/first/items', { name: 'Sal' })
      const lock = await lockAllLists(t, engine, site.database.url as string)
      const headers = { 'idempotency-key': randomUUID() }
      const send = () => api.post('/lists/first/items', { name: 'Açúcar' }, { headers })
      const pending = [send(), send()]
      const early = await Promise.race(pending)
      assertProblemResponse(early, 409, 'in_progress')
      assert.equal(early.headers['retry-after'], '1')
      // A request with another key also waits, and is not treated as a retry.
      const other = api.post('/lists/first/items', { name: 'Mel' })
      await lock.release()
      const responses = await Promise.all(pending)
      assert.deepEqual(responses.map(({ status }) => status).sort(), [201, 409])
      const succeeded = responses.find(({ status }) => status === 201)
      assert.equal((await other).status, 201)
      const replay = await send()
      assert.deepEqual(
        [replay.status, replay.json(), replay.headers['idempotency-replayed']],
        [201, succeeded?.json(), 'true']
      )
      assertProblemResponse(await api.post('/lists/first/items', { name: 'Fel' }, { headers }), 422, 'key_reused')
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine(
  'API: database unavailable',
  engine => {
    test('returns 503 with Retry-After, and a later retry with the same key is applied once', async t => {
      const database = await createTestDatabase(t, engine)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url as string).port))
      const server = await startTestServerProcess(t, database.envWithPort(proxy.port))
      const { account } = await createSignedInClient(t, server)
      const api = new TestClient(t, server, await createTestApiToken({ database }, account.email, 'write')).api
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Sal' }))
      let added = 1
      for (const breakConnection of [() => proxy.cut(), () => proxy.freeze()]) {
        const writes = ['Mel', 'Pera'].map(
          name => () => api.post('/lists/first/items', { name }, { headers: { 'idempotency-key': `${name}-${added}` } })
        )
        await breakConnection()
        const responses = await Promise.all([
          api.get('/lists/first/items'),
          api.get('/account'),
          api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS),
          ...writes.map(write => write())
        ])
        for (const response of responses) {
          assertProblemResponse(response, 503, 'database_unavailable')
          assert.ok(Number(response.headers['retry-after']) > 0, response.headers['retry-after'])
        }
        await proxy.restore()
        await eventually(async () => assert.equal((await api.get('/account')).status, 200))
        for (const write of writes) {
          const response = await write()
          assert.equal(response.status, 201, response.text)
          assert.deepEqual((await write()).json(), response.json())
        }
        added += writes.length
        const { items } = (await api.get('/lists/first/items')).json() as { items: unknown[] }
        assert.equal(items.length, added)
      }
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/** Locks all list rows in a separate transaction, so that writes wait while reads continue. */
async function lockAllLists(
  t: TestCleanupScope,
  engine: TestDatabaseEngine,
  url: string
): Promise<{ release(): Promise<unknown> }> {
  const lockSql = 'select id from lists for update'
  if (engine === 'mariadb') {
    const connection = await mysql.createConnection(url)
    registerTestCleanup(t, () => connection.destroy())
    await connection.beginTransaction()
    await connection.query(lockSql)
    return { release: () => connection.rollback() }
  }
  const client = new pg.Client(url)
  client.on('error', () => {})
  await client.connect()
  registerTestCleanup(t, () => client.end())
  await client.query('begin')
  await client.query(lockSql)
  return { release: () => client.query('rollback') }
}
