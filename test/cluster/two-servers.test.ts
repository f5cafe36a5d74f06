import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { before, test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  assertItemsAddedOnce,
  buildAddItemFormFields,
  createSignedInClient,
  createSuiteCleanupScope,
  createTestDatabase,
  forEachEngine,
  generateAccountDetails,
  legacyAddForm,
  sendTestRequest,
  startTestServerProcess,
  TestClient,
  type TestDatabase
} from '../helper.ts'

forEachEngine('two web servers on one database', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let serverA: TestServer
  let serverB: TestServer

  before(async () => {
    database = await createTestDatabase(scope, engine)
    // Start both at once, as after a power cut. On the embedded database, both create the folder, the secret and the
    // schema.
    ;[serverA, serverB] = await Promise.all([
      startTestServerProcess(scope, database.env),
      startTestServerProcess(scope, database.env)
    ])
  })

  test('each server sends its own name in x-served-by', async () => {
    for (const server of [serverA, serverB]) {
      assert.equal((await sendTestRequest(server.url)).headers['x-served-by'], server.name)
    }
  })

  test('a session and its list are shared by both servers', async t => {
    const client = await createSignedInClient(t, serverA)
    await client.addItem({ tipo: 'Added on A' })
    client.moveTo(serverB)
    assert.ok(await client.isSignedIn())
    await client.addItem({ tipo: 'Added on B' })
    client.moveTo(serverA)
    assert.deepEqual((await client.items()).map(item => item.tipo).sort(), ['Added on A', 'Added on B'])
  })

  test('a form from one server can be submitted to the other', async t => {
    const client = await createSignedInClient(t, serverA)
    await client.get('/carrinho/')
    client.moveTo(serverB)
    assert.equal((await client.addItem()).status, 303)
    client.moveTo(serverA)
    const visitor = new TestClient(t, serverA)
    await visitor.get('/login')
    visitor.moveTo(serverB)
    assert.equal((await visitor.post('/login', { ...client.account })).status, 303)
  })

  test('logging out on one server ends the session on the other', async t => {
    const client = await createSignedInClient(t, serverA)
    const sameSession = new TestClient(t, serverB)
    for (const [name, value] of client.cookies) sameSession.cookies.set(name, value)
    assert.ok(await sameSession.isSignedIn())
    await client.logout()
    assert.equal(await sameSession.isSignedIn(), false)
  })

  test('failed logins on either server count towards one limit', async t => {
    const { account } = await createSignedInClient(t, serverA)
    const attacker = new TestClient(t, serverA)
    for (let failure = 1; failure <= 5; failure++) {
      attacker.moveTo(failure % 2 ? serverA : serverB)
      assert.notEqual((await attacker.tryLogin({ ...account, password: 'guess' })).status, 429)
    }
    for (const server of [serverA, serverB]) {
      assert.equal((await new TestClient(t, server).tryLogin(account)).status, 429)
    }
  })

  test('one idempotency key sent to both servers concurrently adds once, in 25 rounds', async t => {
    const onA = await createSignedInClient(t, serverA)
    const onB = new TestClient(t, serverB)
    for (const [name, value] of onA.cookies) onB.cookies.set(name, value)
    await onB.get('/carrinho/')
    for (let round = 1; round <= 25; round++) {
      const item = legacyAddForm(onB, { tipo: `Round ${round}`, quantidade: 1 })
      const form = { ...item, operation: randomBytes(16).toString('base64url') }
      const replies = await Promise.all(
        [onA, onB, onA, onB].map(client => client.postRaw('/carrinho/', form, { accept: 'application/json' }))
      )
      assert.deepEqual(replies.map(reply => reply.status).sort(), [200, 200, 200, 201], `round ${round}`)
    }
    const items = await onB.items()
    assert.equal(items.length, 25)
    assertItemsAddedOnce(items, 1)
  })

  test('an item deleted on both servers concurrently is deleted once', async t => {
    const onA = await createSignedInClient(t, serverA)
    const onB = new TestClient(t, serverB)
    for (const [name, value] of onA.cookies) onB.cookies.set(name, value)
    await onB.get('/carrinho/')
    for (let round = 1; round <= 5; round++) {
      await onA.addItem()
      const [item] = await onA.items()
      await onA.get('/carrinho/')
      const replies = await Promise.all([onA, onB].map(client => client.postJson('/apagar_artigo', { id: item?.id })))
      const deleted = replies.map(reply => (reply.json() as { deleted: boolean }).deleted)
      assert.deepEqual(deleted.sort(), [false, true], `round ${round}`)
    }
  })

  test('concurrent sign-ups with one e-mail address create one account', async t => {
    for (let round = 1; round <= 5; round++) {
      const account = generateAccountDetails()
      const clients = [new TestClient(t, serverA), new TestClient(t, serverB)]
      for (const client of clients) await client.get('/signup')
      const replies = await Promise.all(clients.map(client => client.post('/signup', { ...account })))
      assert.deepEqual(replies.map(reply => reply.status).sort(), [303, 400], `round ${round}`)
    }
  })

  test('concurrent writers on both servers lose no item', async t => {
    const onA = await createSignedInClient(t, serverA)
    const onB = new TestClient(t, serverB)
    for (const [name, value] of onA.cookies) onB.cookies.set(name, value)
    await onB.get('/carrinho/')
    const expected: string[] = []
    await Promise.all(
      Array.from({ length: 8 }, async (_, writer) => {
        const client = writer % 2 ? onA : onB
        for (let n = 1; n <= 8; n++) {
          const tipo = `writer ${writer} item ${n}`
          const item = buildAddItemFormFields(client, { tipo, quantidade: 1 })
          const form = { ...item, operation: randomBytes(16).toString('base64url') }
          const reply = await client.postRaw('/carrinho/', form, { accept: 'application/json' })
          assert.equal(reply.status, 201, reply.text)
          expected.push(tipo)
        }
      })
    )
    assert.deepEqual((await onA.items()).map(item => item.tipo).sort(), expected.sort())
  })

  test('concurrent additions to one item on both servers are all counted', async t => {
    const onA = await createSignedInClient(t, serverA)
    const onB = new TestClient(t, serverB)
    for (const [name, value] of onA.cookies) onB.cookies.set(name, value)
    await onB.get('/carrinho/')
    await Promise.all(
      Array.from({ length: 8 }, async (_, writer) => {
        const client = writer % 2 ? onA : onB
        for (let n = 1; n <= 4; n++) {
          const item = { product_type: 'Laranjas', quantity: '1', local: 'Mercado', merge: '1' }
          const reply = await client.postJson('/carrinho/', { ...item, operation: `writer-${writer}-${n}` })
          assert.equal(reply.status, 201, reply.text)
        }
      })
    )
    assert.deepEqual(
      (await onA.items()).map(({ quantidade }) => quantidade),
      [32]
    )
  })

  test('a session survives the restart of every web server', async t => {
    const client = await createSignedInClient(t, serverA)
    await client.addItem({ tipo: 'Before the restart' })
    assert.equal(await serverA.stop(), 0)
    assert.equal(await serverB.stop(), 0)
    serverA = await startTestServerProcess(scope, database.env)
    client.moveTo(serverA)
    assert.deepEqual(
      (await client.items()).map(item => item.tipo),
      ['Before the restart']
    )
  })
})
