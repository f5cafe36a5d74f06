import assert from 'node:assert/strict'
import http from 'node:http'
import { before, test } from 'node:test'
import { shareFirstListViaForms } from '../helper/invitations.ts'
import {
  createSignedInBrowser,
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  forEachEngine,
  sendTestRequest,
  startTestServerProcess,
  type TestBrowser,
  type TestCleanupScope,
  type TestDatabase,
  type TestServer
} from '../helper.ts'

interface ListUpdate {
  list: number
  version: number | null
}

/** Opens the event stream as a browser's EventSource would. Returns the updates received and the stream's state. */
async function listen(t: TestCleanupScope & { after(callback: () => void): void }, client: TestBrowser) {
  const updates: ListUpdate[] = []
  const cookie = [...client.cookies].map(pair => pair.join('=')).join('; ')
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    const headers = { accept: 'text/event-stream', cookie }
    const outgoing = http.get(`${client.url}/eventos`, { headers, agent: false }, resolve).on('error', reject)
    t.after(() => outgoing.destroy())
  })
  const state = { isOpen: true }
  let text = ''
  response.on('error', () => {})
  response.on('close', () => {
    state.isOpen = false
  })
  response.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk
    for (let end = text.indexOf('\n\n'); end >= 0; end = text.indexOf('\n\n')) {
      const [, data] = /^event: list\ndata: (.*)$/s.exec(text.slice(0, end)) ?? []
      if (data !== undefined) updates.push(JSON.parse(data))
      text = text.slice(end + 2)
    }
  })
  return { updates, state, status: response.statusCode, headers: response.headers }
}

forEachEngine('live updates', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let [serverA, serverB] = [] as TestServer[] as [TestServer, TestServer]

  before(async () => {
    database = await createTestDatabase(scope, engine)
    ;[serverA, serverB] = await Promise.all([
      startTestServerProcess(scope, database.env),
      startTestServerProcess(scope, database.env)
    ])
  })

  test('reach a member on another web server, and stop when the member is removed', async t => {
    const [ana, rui] = [await createSignedInBrowser(t, serverA), await createSignedInBrowser(t, serverB)]
    await ana.addItem({ tipo: 'Maçãs' })
    const list = Number(/\d+/.exec(await shareFirstListViaForms(ana, rui))?.[0])
    assert.ok(list > 0)

    const stream = await listen(t, rui)
    assert.equal(stream.status, 200)
    assert.equal(stream.headers['x-served-by'], serverB.name)
    const latestVersion = (id: number) => stream.updates.findLast(update => update.list === id)?.version
    await eventually(() => assert.ok(Number(latestVersion(list)) > 0))
    const before = Number(latestVersion(list))
    const startedAt = performance.now()
    await ana.addItem({ tipo: 'Pão' })
    await eventually(() => assert.equal(latestVersion(list), before + 1))
    t.diagnostic(`received after ${Math.round(performance.now() - startedAt)} ms`)

    await ana.get('/carrinho/partilhar')
    const [row] = await database.query(`select account_id from list_members where list_id = ${list}`)
    await ana.post('/carrinho/partilhar/papel', { id: String(row?.account_id), role: 'none', operation: 'fora' })
    await eventually(() => assert.equal(latestVersion(list), null))
    const count = stream.updates.length
    await ana.addItem({ tipo: 'Sal' })
    const polled = await rui.getJson('/eventos')
    assert.ok(!(polled.json() as { lists: ListUpdate[] }).lists.some(update => update.list === list))
    assert.equal(stream.updates.length, count, 'no updates after removal from the list')
  })

  test('require a login, and the stream closes when the server shuts down', async t => {
    assert.equal((await sendTestRequest(`${serverA.url}/eventos`)).status, 401)
    const ownServer = await startTestServerProcess(t, database.env)
    const ana = await createSignedInBrowser(t, ownServer)
    const { state } = await listen(t, ana)
    assert.ok(state.isOpen)
    const ended = ownServer.stop()
    await eventually(() => assert.equal(state.isOpen, false))
    assert.equal(await ended, 0)
  })
})
