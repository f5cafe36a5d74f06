import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertItemsAddedOnce,
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  legacyAddForm,
  scaledTimeout,
  sendTestRequest,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestDatabaseEngine
} from '../helper.ts'

/** Ways in which a faulty proxy, port or network could corrupt a database response. */
const corruptions: Record<string, (response: Buffer) => Buffer> = {
  'a truncated response': response => response.subarray(0, response.length >> 1),
  'a duplicated response': response => Buffer.concat([response, response]),
  'another protocol': () => Buffer.from('HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n'),
  zeros: response => Buffer.alloc(response.length),
  ones: response => Buffer.alloc(response.length, 0xff)
}

/** The wire response to a statement that returns no rows. */
const emptyResults: Record<Exclude<TestDatabaseEngine, 'sqlite'>, Buffer> = {
  mariadb: Buffer.from('0700000100000002000000', 'hex'),
  postgres: Buffer.from('I\0\0\0\x04Z\0\0\0\x05I', 'latin1')
}

forEachEngine(
  'a database that sends malformed responses',
  engine => {
    assert.ok(engine !== 'sqlite')
    const cases = { ...corruptions, 'an empty result': () => emptyResults[engine] }

    test('the server survives, sessions stay valid, and acknowledged writes are applied once', async t => {
      const database = await createTestDatabase(t, engine)
      let corrupt: ((response: Buffer) => Buffer) | undefined
      let interval = 1
      let responseCount = 0
      const proxy = await startFaultInjectingTcpProxy(
        t,
        Number(new URL(database.url as string).port),
        undefined,
        response => (corrupt && ++responseCount % interval === 0 ? corrupt(response) : response)
      )
      const server = await startTestServerProcess(t, {
        ...database.envWithPort(proxy.port),
        DB_REQUEST_MS: scaledTimeout(1000),
        DB_STATEMENT_MS: scaledTimeout(300),
        DB_CONNECT_MS: scaledTimeout(300)
      })
      const client = await createSignedInClient(t, server)
      await client.addItem({ tipo: 'leite' })
      const added = ['leite']
      for (const [title, corruption] of Object.entries(cases)) {
        await client.get('/carrinho/')
        const form = legacyAddForm(client)
        corrupt = corruption
        for (interval of [1, 3]) {
          const tipo = `${title} ${interval}`
          const operation = `${form.operation}${interval}`
          const reply = await client.postRaw('/carrinho/', { ...form, product_type: tipo, operation })
          if (reply.status === 303) added.push(tipo)
          else assert.equal(reply.status, 503, `${tipo}: ${reply.headers.location ?? reply.text}`)
          const page = await client.get('/carrinho/')
          assert.ok(page.status === 200 || page.status === 503, `${tipo}: ${page.status} ${page.headers.location}`)
        }
        corrupt = undefined
        assert.equal(server.process.exitCode, null, server.logs.slice(-5).join('\n'))
        await eventually(async () => assert.equal((await client.get('/carrinho/')).status, 200, title))
      }
      const items = await client.items()
      for (const tipo of added)
        assert.ok(
          items.some(item => item.tipo === tipo),
          tipo
        )
      assertItemsAddedOnce(items, 5)
      assert.equal((await sendTestRequest(`${server.url}/health/live`)).status, 200)
      assert.ok(!server.logs.some(line => line.includes('"level":60')), 'nothing fatal in the log')
    })
  },
  { only: ['mariadb', 'postgres'] }
)
