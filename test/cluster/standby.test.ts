import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  scaledTimeout,
  sendTestRequest,
  startFaultInjectingTcpProxy,
  startTestServerProcess
} from '../helper.ts'

/** Rewrites `in_hot_standby` from off to on in PostgreSQL's response, so that the web server sees a standby. */
function asStandby(chunk: Buffer): Buffer {
  const off = Buffer.from('\0\0\0\x03off', 'latin1')
  const offset = chunk.indexOf(off)
  const rowOffset = offset === -1 ? -1 : chunk.lastIndexOf('D', offset)
  if (rowOffset === -1) return chunk
  const changed = Buffer.concat([
    chunk.subarray(0, offset),
    Buffer.from('\0\0\0\x02on', 'latin1'),
    chunk.subarray(offset + off.length)
  ])
  changed.writeInt32BE(chunk.readInt32BE(rowOffset + 1) - 1, rowOffset + 1)
  return changed
}

/** Starts a web server. `takeSent` returns what it has sent to PostgreSQL since the previous call. */
async function startRecordedServer(t: TestContext, env: Record<string, string> = {}) {
  const database = await createTestDatabase(t, 'postgres')
  assert.ok(database.url)
  const chunks: Buffer[] = []
  const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port), chunk => {
    chunks.push(chunk)
    return undefined
  })
  const server = await startTestServerProcess(t, { ...database.envWithPort(proxy.port), ...env })
  return { server, takeSent: () => Buffer.concat(chunks.splice(0)).toString('latin1') }
}

forEachEngine(
  'a standby',
  engine => {
    test('is not read from, because it may be stale, even while pgpool has no primary', async t => {
      const database = await createTestDatabase(t, engine)
      assert.ok(database.url)
      let isStandby = false
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port), undefined, chunk =>
        isStandby ? asStandby(chunk) : chunk
      )
      const env = { ...database.envWithPort(proxy.port), DB_REQUEST_MS: scaledTimeout(4000) }
      const server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      await client.addItem()
      isStandby = true
      await proxy.cut()
      await proxy.restore()
      const whoami = await sendTestRequest(`${server.url}/whoami`)
      assert.equal(whoami.status, 200)
      assert.equal((await client.get('/carrinho/')).status, 503)
      isStandby = false
      await eventually(async () => assert.equal((await client.get('/carrinho/')).status, 200))
    })

    test("a replayed or no-op write waits for replication, because the original request's wait may have been cut short", async t => {
      const { server, takeSent } = await startRecordedServer(t)
      const client = await createSignedInClient(t, server)
      const countCommits = async (send: () => Promise<unknown>) => {
        takeSent()
        await send()
        return takeSent().split('pg_logical_emit_message').length - 1
      }
      assert.equal(await countCommits(() => client.addItem({ tipo: 'leite' }, { operation: 'a-key-of-this-test' })), 0)
      assert.equal(await countCommits(() => client.addItem({ tipo: 'leite' }, { operation: 'a-key-of-this-test' })), 1)
      const [added] = await client.items()
      assert.ok(added)
      assert.equal(await countCommits(() => client.post('/apagar_artigo', { id: String(added.id) })), 0)
      // Reporting the item as already gone depends on the earlier removal being replicated.
      assert.equal(await countCommits(() => client.post('/apagar_artigo', { id: String(added.id) })), 1)
      assert.equal((await client.items()).length, 0)
    })

    test('gets no read of live updates or of a sharing page, although a union begins with a parenthesis', async t => {
      const { server, takeSent } = await startRecordedServer(t)
      const client = await createSignedInClient(t, server)
      await client.addItem()
      const { lists } = JSON.parse((await client.get('/eventos', { accept: 'application/json' })).text)
      assert.equal((await client.get(`/listas/${lists[0].list}/partilhar`)).status, 200)
      const unions = takeSent()
        .split('\0')
        .filter(statement => statement.includes(') union '))
      assert.ok(unions.length >= 2)
      for (const statement of unions) assert.match(statement, /^\/\*NO LOAD BALANCE\*\/ /)
    })

    test('is read from with CAUSAL_READS=off', async t => {
      const database = await createTestDatabase(t, engine)
      assert.ok(database.url)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url).port), undefined, asStandby)
      const server = await startTestServerProcess(t, { ...database.envWithPort(proxy.port), CAUSAL_READS: 'off' })
      const client = await createSignedInClient(t, server)
      assert.equal((await client.get('/carrinho/')).status, 200)
      assert.match((await sendTestRequest(`${server.url}/servidor`)).text, /standby/)
    })

    test('gets the reads of a page with CAUSAL_READS=off, but not those that follow a write', async t => {
      const { server, takeSent } = await startRecordedServer(t, { CAUSAL_READS: 'off' })
      await createSignedInClient(t, server)
      const sent = takeSent()
      const afterInsert = sent.slice(sent.indexOf('insert into "clientes"'))
      assert.match(afterInsert, /\/\*NO LOAD BALANCE\*\/ select [^\0]* from "clientes" where/)
      assert.match(afterInsert, /\0select [^\0]* from "sessions" inner join/)
    })
  },
  { only: ['postgres'] }
)
