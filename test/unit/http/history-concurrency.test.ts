import assert from 'node:assert/strict'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import Fastify from 'fastify'
import { registerHistoryReadLimit } from '../../../src/http/request/history-concurrency.ts'
import { eventually } from '../../helper/timeouts.ts'

/** More than the kernel buffers for a client that does not read. */
const LARGE_BODY = Buffer.alloc(32 * 1024 * 1024)

let lastAccountId = 0

async function startServer(t: TestContext) {
  const app = Fastify({ forceCloseConnections: true })
  const account = { id: --lastAccountId }
  const counts = { received: 0, handled: 0 }
  registerHistoryReadLimit(app)
  app.addHook('onRequest', async request => {
    Object.assign(request, { account })
    counts.received += 1
  })
  app.get('/large', { config: { readsHistory: true } }, async () => {
    counts.handled += 1
    return LARGE_BODY
  })
  app.get('/failing', { config: { readsHistory: true } }, () => {
    throw new Error('failed')
  })
  const url = await app.listen({ host: '127.0.0.1', port: 0 })
  t.after(() => app.close())

  /** Sends requests on a new connection, and does not read their responses. */
  const requestWithoutReading = async (count = 1): Promise<Socket> => {
    const expected = counts.received + count
    const socket = connect((app.server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {})
    t.after(() => socket.destroy())
    socket.write('GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(count))
    await eventually(() => assert.equal(counts.received, expected))
    return socket
  }
  return { url, counts, requestWithoutReading }
}

describe('the limit on history reads', () => {
  test('counts a request until its response has been sent', async t => {
    const { counts, requestWithoutReading } = await startServer(t)
    const first = await requestWithoutReading()
    await requestWithoutReading()
    await requestWithoutReading()
    assert.equal(counts.handled, 2)
    first.resume()
    await eventually(() => assert.equal(counts.handled, 3))
  })

  test('stops counting the requests of a closed connection, including pipelined and waiting ones', async t => {
    const { counts, requestWithoutReading } = await startServer(t)
    const socket = await requestWithoutReading(3)
    socket.destroy()
    await requestWithoutReading()
    await requestWithoutReading()
    await eventually(() => assert.equal(counts.handled, 5))
  })

  test('stops counting a request that failed', async t => {
    const { url } = await startServer(t)
    for (let n = 0; n < 3; n++) assert.match(await (await fetch(`${url}/failing`)).text(), /"message":"failed"/)
  })
})
