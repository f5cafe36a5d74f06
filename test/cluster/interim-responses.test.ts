import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import { describe, test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  buildWebHaproxyConfig,
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  getTestDatabasePort,
  scaledTimeout,
  sendTestRequest,
  skipWithoutHaproxy,
  startFaultInjectingTcpProxy,
  startTestHaproxy,
  startTestServerProcess,
  type TestCleanupScope,
  waitUntilServersAlternate
} from '../helper.ts'

/** HAProxy's server timeout. The lab's is shorter, but a test machine may be busy. */
const SERVER_TIMEOUT_MS = Number(scaledTimeout(3000))
const INTERIM_INTERVAL_MS = 500
/** No database timeout expires during these tests' outages: each outage ends on an event. */
const longTimeouts = { DB_CONNECT_MS: '60000', DB_STATEMENT_MS: '60000', DB_REQUEST_MS: '60000' }

/** Starts a request. `interim` grows as interim responses arrive. */
function startRequest(url: string, headers: Record<string, string>) {
  const interim: number[] = []
  const response = new Promise<{ status: number; interim: number[] }>((resolve, reject) => {
    http
      .get(url, { agent: false, headers }, message => {
        message.resume()
        message.once('end', () => resolve({ status: message.statusCode ?? 0, interim }))
      })
      .on('information', ({ statusCode }) => interim.push(statusCode))
      .once('error', reject)
  })
  return { interim, response }
}

/** Sends an HTTP/1.0 GET and returns the raw response. */
async function getWithHttp10(port: number, path: string, cookie: string): Promise<string> {
  const socket = net.connect(port, '127.0.0.1')
  const chunks: Buffer[] = []
  socket.on('data', chunk => chunks.push(chunk))
  socket.write(`GET ${path} HTTP/1.0\r\ncookie: ${cookie}\r\n\r\n`)
  await once(socket, 'close')
  return Buffer.concat(chunks).toString()
}

const cookieHeader = (client: { cookies: Map<string, string> }) =>
  [...client.cookies].map(([name, value]) => `${name}=${value}`).join('; ')

const interimHeader = { 'x-carrinho-interim': '102' }

/** Starts a server that reaches its database through a proxy, and signs in a client. */
async function startSite(t: TestCleanupScope) {
  const database = await createTestDatabase(t, 'mariadb')
  const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database))
  const env = { ...database.envWithPort(proxy.port), ...longTimeouts }
  const server = await startTestServerProcess(t, env)
  const client = await createSignedInClient(t, server)
  const cookie = cookieHeader(client)
  return {
    env,
    server,
    client,
    cookie,
    /** Freezes the database and calls `send`. The outage ends when a later request has received `count` interim responses. */
    async duringOutage<T>(count: number, send: () => Promise<T>): Promise<T> {
      proxy.freeze()
      const result = send()
      const control = startRequest(`${server.url}/carrinho/`, { ...interimHeader, cookie })
      await eventually(() => assert.ok(control.interim.length >= count, `interim responses: ${control.interim}`))
      await proxy.restore()
      return (await Promise.all([result, control.response]))[0]
    }
  }
}

forEachEngine(
  'while its database is slow, a web server',
  () => {
    test('sends 102 repeatedly to a trusted balancer that requests it', async t => {
      const { server, cookie, duringOutage } = await startSite(t)
      const send = () => startRequest(`${server.url}/carrinho/`, { ...interimHeader, cookie }).response
      const { status, interim } = await duringOutage(4, send)
      assert.equal(status, 200)
      assert.ok(interim.length >= 3 && interim.every(code => code === 102), `interim responses: ${interim}`)
    })

    test('sends no 102 unless it is requested, because some balancers mistake it for the final response', async t => {
      const { server, cookie, duringOutage } = await startSite(t)
      const headerSets: Record<string, string>[] = [
        { accept: 'text/html', 'sec-fetch-mode': 'navigate' },
        { 'x-carrinho-interim': '' }
      ]
      for (const headers of headerSets) {
        const send = () => startRequest(`${server.url}/carrinho/`, { ...headers, cookie }).response
        assert.deepEqual(await duringOutage(4, send), { status: 200, interim: [] }, JSON.stringify(headers))
      }
    })

    test('sends no 102 to a client that is not a trusted balancer', async t => {
      const { env, cookie, duringOutage } = await startSite(t)
      const distrusting = await startTestServerProcess(t, { ...env, TRUST_PROXY: '192.0.2.1' })
      const send = () => startRequest(`${distrusting.url}/carrinho/`, { ...interimHeader, cookie }).response
      assert.deepEqual(await duringOutage(4, send), { status: 200, interim: [] })
    })
  },
  { only: ['mariadb'] }
)

describe('behind HAProxy with a short server timeout', { skip: skipWithoutHaproxy() ?? false }, () => {
  forEachEngine(
    'a web server',
    () => {
      const balancer = (servers: TestServer[]) =>
        buildWebHaproxyConfig(servers, {
          isChecked: false,
          defaults: [
            `timeout server ${SERVER_TIMEOUT_MS}ms`,
            'retry-on conn-failure empty-response response-timeout',
            'option http-buffer-request'
          ],
          frontend: ['http-request set-header X-Carrinho-Interim 102']
        })

      test("does not hit the balancer's timeout while it waits for its database", async t => {
        const { server, client, duringOutage } = await startSite(t)
        client.moveTo(await startTestHaproxy(t, balancer([server])))
        const longerThanTimeout = SERVER_TIMEOUT_MS / INTERIM_INTERVAL_MS + 2
        assert.equal((await duringOutage(longerThanTimeout, () => client.get('/carrinho/'))).status, 200)
      })

      test('sends no interim response to an HTTP/1.0 client while it waits for its database', async t => {
        const { server, cookie, duringOutage } = await startSite(t)
        const front = await startTestHaproxy(t, balancer([server]))
        assert.match(await duringOutage(2, () => getWithHttp10(front.port, '/carrinho/', cookie)), /^HTTP\/1\.\d 200 /)
      })

      test('times out when frozen, and the write is applied once by the other server', async t => {
        const { env } = await createTestDatabase(t, 'mariadb')
        const servers = await Promise.all([startTestServerProcess(t, env), startTestServerProcess(t, env)])
        const front = await startTestHaproxy(t, balancer(servers))
        await waitUntilServersAlternate(front)
        const client = await createSignedInClient(t, front)
        const [frozen, other] = servers as [TestServer, TestServer]
        frozen.process.kill('SIGSTOP')
        t.after(() => frozen.process.kill('SIGCONT'))
        const durationsMs: number[] = []
        for (let n = 0; n < 4; n++) {
          const startedAt = performance.now()
          const reply = await client.addItem({ tipo: `item ${n}` })
          durationsMs.push(performance.now() - startedAt)
          assert.equal(reply.status, 303)
          assert.equal(reply.headers['x-served-by'], other.name)
        }
        frozen.process.kill('SIGCONT')
        await eventually(async () => assert.equal((await sendTestRequest(`${frozen.url}/health/live`)).status, 200))
        assert.deepEqual((await client.items()).map(item => item.tipo).sort(), ['item 0', 'item 1', 'item 2', 'item 3'])
        assert.ok(Math.max(...durationsMs) > SERVER_TIMEOUT_MS / 2, 'the frozen server was tried first at least once')
      })
    },
    { only: ['mariadb'] }
  )
})
