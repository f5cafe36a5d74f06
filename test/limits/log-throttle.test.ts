import assert from 'node:assert/strict'
import { once } from 'node:events'
import net from 'node:net'
import { test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  createTestDatabase,
  eventually,
  forEachEngine,
  sendTestRequest,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

interface LogLine {
  status?: number
  code?: string
  /** Set on a summary line: the kind of event that `more` counts. */
  kind?: string
  more?: number
}

const REQUEST_COUNT = 400

/** Returns the log lines whose status and code start with `prefix`, such as `404 not_found`. */
const findLogLines = ({ logs }: TestServer, prefix: string): LogLine[] =>
  logs
    .filter(line => line.startsWith('{'))
    .map(line => JSON.parse(line) as LogLine)
    .filter(({ status, code, kind = `${status} ${code}` }) => kind.startsWith(prefix))

const countEvents = (lines: LogLine[]) => lines.reduce((sum, { more }) => sum + (more ?? 1), 0)

/** Invalid requests that an anonymous client can send without limit. */
const badRequests: Record<string, (server: TestServer) => Promise<number | string>> = {
  'a body that is too large': async ({ url }) =>
    (await sendTestRequest(`${url}/login`, { method: 'POST', headers: FORM_HEADERS, body: 'x'.repeat(70_000) })).status,
  'a form without a token': async ({ url }) =>
    (await sendTestRequest(`${url}/login`, { method: 'POST', headers: FORM_HEADERS, body: 'email=a' })).status,
  'a cross-site form': async ({ url }) =>
    (
      await sendTestRequest(`${url}/login`, {
        method: 'POST',
        headers: { ...FORM_HEADERS, origin: 'https://evil.test' },
        body: 'a=b'
      })
    ).status,
  'malformed JSON': async ({ url }) =>
    (
      await sendTestRequest(`${url}/login`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: '{'
      })
    ).status,
  'an unsupported content type': async ({ url }) =>
    (await sendTestRequest(`${url}/login`, { method: 'POST', headers: { 'content-type': 'text/xml' }, body: '<a/>' }))
      .status,
  'an unknown page': async ({ url }) => (await sendTestRequest(`${url}/wp-login.php`)).status,
  'an unknown asset': async ({ url }) => (await sendTestRequest(`${url}/static/x.js`)).status,
  'an unsupported method': async ({ url }) => (await sendTestRequest(`${url}/login`, { method: 'DELETE' })).status,
  'a path that cannot be decoded': async ({ url }) => (await sendTestRequest(`${url}/%ff`)).status,
  'headers that are too large': ({ port }) =>
    sendRaw(port, `GET / HTTP/1.1\r\nhost: x\r\na: ${'b'.repeat(40_000)}\r\n\r\n`),
  'non-HTTP data': ({ port }) => sendRaw(port, 'EHLO mail.example\r\n\r\n'),
  'metrics without their token': async ({ url }) => (await sendTestRequest(`${url}/metrics`)).status
}
const FORM_HEADERS = { 'content-type': 'application/x-www-form-urlencoded' }

async function sendRaw(port: number, text: string): Promise<string> {
  const socket = net.connect(port, '127.0.0.1')
  let received = ''
  socket.on('data', chunk => {
    received += chunk
  })
  socket.on('error', () => {})
  socket.write(text)
  await once(socket, 'close')
  return received.slice(0, 12)
}

forEachEngine(
  'log throttling',
  engine => {
    for (const [title, send] of Object.entries(badRequests)) {
      test(`logs the first rejection and then one summary a second: ${title}`, async t => {
        const { env } = await createTestDatabase(t, engine)
        const server = await startTestServerProcess(t, { ...env, METRICS_TOKEN: 'a-token-of-many-letters' })
        const startedAt = performance.now()
        let responseCount = 0
        const sender = async () => {
          for (let n = 0; n < REQUEST_COUNT / 10; n++) {
            const status = await send(server)
            if (status !== '') responseCount++
            assert.ok(!/^(2|5|HTTP\/1.1 [25])/.test(String(status)), `unexpected status ${status}`)
          }
        }
        await Promise.all(Array.from({ length: 10 }, sender))
        const lines = () => findLogLines(server, '4')
        await eventually(() => assert.equal(countEvents(lines()), REQUEST_COUNT, 'every request is logged or counted'))
        const seconds = (performance.now() - startedAt) / 1000
        assert.ok(lines().length <= seconds + 2, `${lines().length} lines in ${seconds} s`)
        assert.equal(lines()[0]?.more, undefined, 'the first is logged in full')
        assert.ok(!server.logs.join('\n').includes('    at '), 'no stack')
        assert.ok(responseCount > 0)
      })
    }

    test('logins rejected for overload are summarised without a stack trace', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, env)
      const startedAt = performance.now()
      // All forms are opened first, so that the logins arrive together and overflow the queue.
      const clients = Array.from({ length: 300 }, () => new TestClient(t, server))
      await Promise.all(clients.map(client => client.get('/login')))
      const replies = await Promise.all(
        clients.map((client, n) => client.post('/login', { email: `guess-${n}@example.org`, password: 'not the one' }))
      )
      const busy = replies.filter(({ status }) => status === 503).length
      assert.ok(busy > 0, 'the server was never overloaded')
      const lines = () => findLogLines(server, '503 busy')
      await eventually(() => assert.equal(countEvents(lines()), busy))
      assert.ok(lines().length <= (performance.now() - startedAt) / 1000 + 2, JSON.stringify(lines()))
      assert.ok(!server.logs.some(line => line.includes('"stack"')))
    })

    test('throttled logins are logged once and then summarised, with the IP address in each line', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, LOGIN_LIMIT: '1' })
      const client = new TestClient(t, server)
      const guess = { email: 'nobody@example.org', password: 'not the one' }
      assert.equal((await client.tryLogin(guess)).status, 401)
      const startedAt = performance.now()
      for (let n = 0; n < 10; n++) assert.equal((await client.post('/login', guess)).status, 429)
      const events = () => server.logs.filter(line => line.includes('login.throttled') && line.includes(client.address))
      await eventually(() => assert.equal(countEvents(events().map(line => JSON.parse(line))), 10))
      assert.ok(events().length <= (performance.now() - startedAt) / 1000 + 2, `${events().length} lines`)
    })

    test('one kind of rejection does not suppress another, and pending counts are logged at shutdown', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, env)
      for (let n = 0; n < 20; n++) await sendTestRequest(`${server.url}/nowhere`)
      await sendTestRequest(`${server.url}/login`, { method: 'POST', headers: FORM_HEADERS, body: 'email=a' })
      await server.stop()
      assert.equal(countEvents(findLogLines(server, '403')), 1)
      assert.equal(countEvents(findLogLines(server, '404')), 20)
    })
  },
  { only: ['sqlite'] }
)
