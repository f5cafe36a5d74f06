import assert from 'node:assert/strict'
import { join } from 'node:path'
import { before, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { createConnection } from 'mysql2/promise'
import { countHints, openEventStream, waitForHints } from '../helper/event-stream.ts'
import { startTestGaleraCluster } from '../helper/galera.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  forEachEngine,
  REPO_ROOT,
  registerTestCleanup,
  sendTestRequest,
  setFirstListRoleViaForm,
  shareFirstListViaForms,
  skipUnlessInCi,
  sleepMs,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestDatabase
} from '../helper.ts'

const NO_POLL = { NODE_OPTIONS: `--import ${pathToFileURL(join(REPO_ROOT, 'test/helper/no-version-poll.mjs'))}` }

/** Shares Ana's list with Rui, who listens on the second server. */
async function shareList(t: TestCleanupScope, first: TestServer, second: TestServer) {
  const [ana, rui] = [await createSignedInClient(t, first), await createSignedInClient(t, second)]
  await ana.addItem({ tipo: 'Maçãs' })
  const list = Number(/\d+/.exec(await shareFirstListViaForms(ana, rui))?.[0])
  const stream = await openEventStream(t, rui)
  return { ana, rui, list, stream, version: Number(stream.getVersion(list)) }
}

forEachEngine('live updates', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let [serverA, serverB] = [] as TestServer[] as [TestServer, TestServer]

  before(async () => {
    database = await createTestDatabase(scope, engine)
    const start = () => startTestServerProcess(scope, { ...database.env, ...NO_POLL })
    ;[serverA, serverB] = await Promise.all([start(), start()])
    await waitForHints(await createSignedInClient(scope, serverA), serverB)
  })

  test('reach the same and another web server without a poll, and stop when the member is removed', async t => {
    const { ana, rui, list, stream, version } = await shareList(t, serverA, serverB)
    assert.equal(stream.response.headers['x-served-by'], serverB.name)
    const ownStream = await openEventStream(t, ana)
    await ana.addItem({ tipo: 'Pão' })
    for (const each of [ownStream, stream]) await each.expectVersion(list, version + 1)

    await setFirstListRoleViaForm(ana, rui, 'none')
    await stream.expectVersion(list, null)
    await ana.addItem({ tipo: 'Sal' })
    // The event for Rui's own list, which this creates, follows any for Ana's change.
    await rui.addItem({ tipo: 'Chá' })
    await eventually(() => assert.ok(stream.getUpdates().some(update => update.list !== list)))
    const received = stream.getUpdates().flatMap(update => (update.list === list ? [update.version] : []))
    assert.deepEqual(received, [version, version + 1, null])
    assert.ok(!(await rui.getJson('/eventos')).text.includes(`"list":${list},`))
  })

  test('report a guest’s change, and reach guests until their link is revoked', async t => {
    const { ana, list, stream, version } = await shareList(t, serverA, serverB)
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    const guestStream = await openEventStream(t, new TestClient(t, serverB), `${link}/eventos`)
    const guest = new TestClient(t, serverA)
    await guest.get(link)
    await guest.post(link, { entry: 'gelado' })
    for (const each of [stream, guestStream]) await each.expectVersion(list, version + 1)

    await database.query(`update invitations set revoked_at = 1 where list_id = ${list}`)
    await ana.addItem({ tipo: 'Sal' })
    await guestStream.expectVersion(list, null)
    assert.deepEqual(
      guestStream.getUpdates().map(update => update.version),
      [version, version + 1, null]
    )
  })

  test('report both lists of a move', async t => {
    const { ana, list, stream, version } = await shareList(t, serverA, serverB)
    const other = String((await ana.post('/listas/', { name: 'Festa' })).headers.location)
    await ana.post(other, { entry: 'velas' })
    const [item] = await database.query(`select id_compras from compras where list_id = ${/\d+/.exec(other)?.[0]}`)
    const moved = await ana.post(`${other}mover`, { id: String(item?.id_compras), to: String(list), do: 'mover' })
    assert.equal(moved.status, 303)
    await stream.expectVersion(list, version + 1)
  })

  test('fall back to the poll for a change without a hint, and end when the server shuts down', async t => {
    const polling = await startTestServerProcess(t, database.env)
    const { ana, list, stream, version } = await shareList(t, serverA, polling)
    const withoutPoll = await openEventStream(t, ana)
    // A restored backup lowers the version.
    for (const next of [version + 1, version - 1]) {
      await database.query(`update lists set version = ${next} where id = ${list}`)
      await stream.expectVersion(list, next)
    }
    assert.equal(withoutPoll.getVersion(list), version, 'the other tests’ servers do not poll')

    assert.equal(await polling.stop(), 0)
    await eventually(() => assert.ok(stream.response.closed))
  })

  test('require a login', async () => {
    assert.equal((await sendTestRequest(`${serverA.url}/eventos`)).status, 401)
  })
})

test('web servers without a balancer exchange hints, and resume after one was frozen', async t => {
  const database = await createTestDatabase(t, 'sqlite')
  const start = () => startTestServerProcess(t, { ...database.env, ...NO_POLL, TRUST_PROXY: '' })
  const [first, second] = await Promise.all([start(), start()])
  await openEventStream(t, await createSignedInClient(t, second))
  await waitForHints(await createSignedInClient(t, first), second)
  assert.match((await sendTestRequest(`${first.url}/metrics`)).text, /^carrinho_siblings\{.*\} 0$/m)
  const { ana, list, stream, version } = await shareList(t, first, second)

  second.process.kill('SIGSTOP')
  assert.equal((await ana.addItem({ tipo: 'Pão' })).status, 303)
  await eventually(async () => assert.ok((await countHints(first, 'failed')) > 0))
  second.process.kill('SIGCONT')
  await ana.addItem({ tipo: 'Sal' })
  await stream.expectVersion(list, version + 2)
})

test('a hint that arrives before a Galera node has applied the write still leads to its event', async t => {
  const nodes = await startTestGaleraCluster(t)
  const skipReason = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'mariadb', { server: nodes[0] })
  const [first, second] = await Promise.all([
    startTestServerProcess(t, database.env),
    startTestServerProcess(t, database.envWithPort(Number(new URL(nodes[1]).port)))
  ])
  await waitForHints(await createSignedInClient(t, first), second)
  const { ana, list, stream, version } = await shareList(t, first, second)

  // While it holds this lock, the second node receives writes but does not apply them.
  const admin = await createConnection(nodes[1])
  registerTestCleanup(t, () => admin.end())
  await admin.query('flush tables with read lock')
  const hintsBefore = await countHints(second, 'accepted')
  await ana.addItem({ tipo: 'Sal' })
  await eventually(async () => assert.ok((await countHints(second, 'accepted')) > hintsBefore))
  await sleepMs(200)
  assert.equal(stream.getVersion(list), version, 'no event precedes the data')
  await admin.query('unlock tables')
  await stream.expectVersion(list, version + 1)
})
