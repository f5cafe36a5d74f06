import assert from 'node:assert/strict'
import http from 'node:http'
import { before, test } from 'node:test'
import { join } from '../helper/invitations.ts'
import {
  type Client,
  eventually,
  forEachEngine,
  freshDatabase,
  request,
  type Scope,
  signedIn,
  startServer,
  suiteScope,
  type TestDatabase,
  type TestServer
} from '../helper.ts'

interface News {
  list: number
  version: number | null
}

/** What a browser's EventSource hears, and the stream's status. */
async function listen(t: Scope & { after(act: () => void): void }, client: Client) {
  const heard: News[] = []
  const cookie = [...client.cookies].map(pair => pair.join('=')).join('; ')
  const answer = await new Promise<http.IncomingMessage>((resolve, reject) => {
    const headers = { accept: 'text/event-stream', cookie }
    const sent = http.get(`${client.url}/eventos`, { headers, agent: false }, resolve).on('error', reject)
    t.after(() => sent.destroy())
  })
  const state = { isOpen: true }
  let text = ''
  answer.on('error', () => {})
  answer.on('close', () => {
    state.isOpen = false
  })
  answer.setEncoding('utf8').on('data', (part: string) => {
    text += part
    for (let end = text.indexOf('\n\n'); end >= 0; end = text.indexOf('\n\n')) {
      const [, data] = /^event: list\ndata: (.*)$/s.exec(text.slice(0, end)) ?? []
      if (data !== undefined) heard.push(JSON.parse(data))
      text = text.slice(end + 2)
    }
  })
  return { heard, state, status: answer.statusCode, headers: answer.headers }
}

forEachEngine('live lists', engine => {
  const scope = suiteScope()
  let database: TestDatabase
  let [a, b] = [] as TestServer[] as [TestServer, TestServer]

  before(async () => {
    database = await freshDatabase(scope, engine)
    ;[a, b] = await Promise.all([startServer(scope, database.env), startServer(scope, database.env)])
  })

  test('tell each who uses a list of what another did through another web server, until they leave it', async t => {
    const [ana, rui] = [await signedIn(t, a), await signedIn(t, b)]
    await ana.addItem({ tipo: 'Maçãs' })
    const list = Number(/\d+/.exec(await join(ana, rui))?.[0])
    assert.ok(list > 0)

    const stream = await listen(t, rui)
    assert.equal(stream.status, 200)
    assert.equal(stream.headers['x-served-by'], b.name)
    const versionOf = (id: number) => stream.heard.findLast(news => news.list === id)?.version
    await eventually(() => assert.ok(Number(versionOf(list)) > 0))
    const before = Number(versionOf(list))
    const at = performance.now()
    await ana.addItem({ tipo: 'Pão' })
    await eventually(() => assert.equal(versionOf(list), before + 1))
    t.diagnostic(`heard after ${Math.round(performance.now() - at)} ms`)

    await ana.get('/carrinho/partilhar')
    const [row] = await database.query(`select account_id from list_members where list_id = ${list}`)
    await ana.post('/carrinho/partilhar/papel', { id: String(row?.account_id), role: 'none', operation: 'fora' })
    await eventually(() => assert.equal(versionOf(list), null))
    const count = stream.heard.length
    await ana.addItem({ tipo: 'Sal' })
    const known = await rui.getJson('/eventos')
    assert.ok(!(known.json() as { lists: News[] }).lists.some(news => news.list === list))
    assert.equal(stream.heard.length, count, 'nothing of a list that is not theirs')
  })

  test('are for who is signed in, and end when the server leaves', async t => {
    assert.equal((await request(`${a.url}/eventos`)).status, 401)
    const own = await startServer(t, database.env)
    const ana = await signedIn(t, own)
    const { state } = await listen(t, ana)
    assert.ok(state.isOpen)
    const ended = own.stop()
    await eventually(() => assert.equal(state.isOpen, false))
    assert.equal(await ended, 0)
  })
})
