import assert from 'node:assert/strict'
import net from 'node:net'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  registerTestCleanup,
  scaledTimeout,
  setUpSuiteSite,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestCleanupScope
} from '../helper.ts'

const HEADERS_MS = Number(scaledTimeout(600))
const REQUEST_MS = Number(scaledTimeout(1500))
const READ_MS = Number(scaledTimeout(1200))
const sendTimeouts = { CLIENT_HEADERS_MS: String(HEADERS_MS), CLIENT_REQUEST_MS: String(REQUEST_MS) }

interface RawClient {
  socket: net.Socket
  /** Returns everything received so far. */
  received(): string
  /** Resolves with the connection's lifetime in milliseconds. */
  ended: Promise<number>
}

function connect(t: TestCleanupScope, port: number): RawClient {
  const socket = net.connect(port, '127.0.0.1')
  const connectedAt = performance.now()
  let received = ''
  socket.setEncoding('utf8').on('data', chunk => {
    received += chunk
  })
  socket.on('error', () => {})
  registerTestCleanup(t, () => socket.destroy())
  const ended = new Promise<number>(resolve => socket.once('close', () => resolve(performance.now() - connectedAt)))
  return { socket, received: () => received, ended }
}

/** Sends `text` in a loop, one character every 50 ms, until the connection closes. */
function trickle({ socket, ended }: RawClient, text: string): void {
  let n = 0
  const timer = setInterval(() => socket.writable && socket.write(text[n++ % text.length] ?? ''), 50)
  void ended.then(() => clearInterval(timer))
}

/** Sends a body so slowly that the server ends the request after REQUEST_MS, the longest of its client timeouts. */
function sendSlowBody(t: TestCleanupScope, port: number): RawClient {
  const client = connect(t, port)
  client.socket.write('POST /login HTTP/1.1\r\nhost: x\r\ncontent-length: 60000\r\n')
  client.socket.write('content-type: application/x-www-form-urlencoded\r\n\r\n')
  trickle(client, 'a')
  return client
}

/** Resolves when the server has timed out a new client, which proves that the timeouts of all older connections have passed. */
async function outlastClientTimeouts(t: TestCleanupScope, port: number): Promise<void> {
  assert.ok((await sendSlowBody(t, port).ended) >= REQUEST_MS)
}

forEachEngine(
  'a slow client',
  engine => {
    const site = setUpSuiteSite(engine, {
      server: 'own-process',
      env: { ...sendTimeouts, CLIENT_READ_MS: String(READ_MS) }
    })
    const connectClient = (t: TestCleanupScope) => connect(t, site.server.port)

    test('gets 408 when its headers take too long', async t => {
      const client = connectClient(t)
      client.socket.write('GET / HTTP/1.1\r\nhost: x\r\n')
      trickle(client, 'a: b\r\n')
      assert.ok((await client.ended) >= HEADERS_MS)
      assert.match(client.received(), /^HTTP\/1\.1 408 /)
      assert.match(client.received(), new RegExp(`x-served-by: ${site.server.name}\r\n`))
      assert.match(client.received(), /x-request-id: \S+\r\n/)
    })

    test('gets 408 when its whole request takes too long', async t => {
      const client = sendSlowBody(t, site.server.port)
      assert.ok((await client.ended) >= REQUEST_MS)
      assert.match(client.received(), /HTTP\/1\.1 408 /)
    })

    test('gets 408 on a later request of a keep-alive connection too', async t => {
      const client = connectClient(t)
      client.socket.write('GET /health/live HTTP/1.1\r\nhost: x\r\n\r\n')
      await eventually(() => assert.match(client.received(), /^HTTP\/1\.1 200 /))
      client.socket.write('GET /health/live HTTP/1.1\r\n')
      trickle(client, 'a: b\r\n')
      await client.ended
      assert.match(client.received(), /HTTP\/1\.1 408 /)
    })

    test('is disconnected without a 408 if it sent nothing, because a browser would take that for its next response', async t => {
      const client = connectClient(t)
      assert.ok((await client.ended) >= HEADERS_MS)
      assert.equal(client.received(), '')
    })

    test('may keep an idle keep-alive connection beyond the client timeouts', async t => {
      const client = connectClient(t)
      const get = 'GET /health/live HTTP/1.1\r\nhost: x\r\n\r\n'
      client.socket.write(get)
      await eventually(() => assert.match(client.received(), /^HTTP\/1\.1 200 /))
      await outlastClientTimeouts(t, site.server.port)
      client.socket.write(get)
      await eventually(() => assert.equal(client.received().match(/HTTP\/1\.1 200 /g)?.length, 2))
    })

    test('is disconnected when it does not read its responses', async t => {
      const client = connectClient(t)
      client.socket.pause()
      // Much more than the socket buffers can hold.
      client.socket.write('GET /metrics HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(5000))
      let isClosed = false
      void client.ended.then(() => {
        isClosed = true
      })
      await eventually(() => {
        // A client that does not read notices the closed connection only by writing.
        if (client.socket.writable) client.socket.write('x')
        const { destroyed, bytesWritten } = client.socket
        assert.ok(isClosed, `not cut off: ${JSON.stringify({ destroyed, bytesWritten })}`)
      })
    })
  },
  { only: ['sqlite'] }
)

forEachEngine(
  'a slow database',
  engine => {
    test('client timeouts do not abort a request that is waiting for the database', async t => {
      const database = await createTestDatabase(t, engine)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url as string).port))
      for (const TRUST_PROXY of ['', '127.0.0.1']) {
        const longTimeouts = { DB_CONNECT_MS: '60000', DB_STATEMENT_MS: '60000', DB_REQUEST_MS: '60000' }
        const server = await startTestServerProcess(t, {
          ...database.envWithPort(proxy.port),
          ...longTimeouts,
          ...sendTimeouts,
          TRUST_PROXY
        })
        const client = await createSignedInClient(t, server)
        proxy.freeze()
        const response = client.get('/carrinho/')
        await outlastClientTimeouts(t, server.port)
        await proxy.restore()
        assert.equal((await response).status, 200)
      }
    })
  },
  { only: ['mariadb', 'postgres'] }
)
