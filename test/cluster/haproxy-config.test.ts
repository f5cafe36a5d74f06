import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { type TestContext, test } from 'node:test'
import { startHaproxyWithLabConfig } from '../helper/lab-balancer.ts'
import { startMockHttpServer } from '../helper/mock-http.ts'
import { registerTestCleanup, sendTestRequest, skipWithoutHaproxy, sleepMs } from '../helper.ts'

const skip = skipWithoutHaproxy()

/** Headers that only a balancer may set, in various spellings. */
const FORGED_HEADERS = {
  'X-Forwarded-For': '203.0.113.7',
  'x-forwarded-proto': 'https',
  'X-FORWARDED-HOST': 'evil.test',
  'X-Forwarded-Port': '8443',
  'X-Forwarded-Anything-Else': 'forged',
  Forwarded: 'for=203.0.113.7;proto=https;host=evil.test',
  'X-Request-Id': 'forged',
  'X-Carrinho-Interim': '102'
}

/** Starts a web server that responds with the request's raw headers. */
async function startEchoServer(t: TestContext): Promise<number> {
  const server = http.createServer((request, response) => response.end(JSON.stringify(request.rawHeaders)))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => server.close())
  return (server.address() as AddressInfo).port
}

for (const name of ['web.cfg', 'web-report.cfg', 'web-three.cfg']) {
  test(`${name}: forged forwarding headers do not reach the web server`, { skip }, async t => {
    const { site } = await startHaproxyWithLabConfig(t, name, await startEchoServer(t))
    const response = await sendTestRequest(site, { headers: { ...FORGED_HEADERS, 'X-Own': 'kept' } })
    assert.equal(response.status, 200, response.text)
    const rawHeaders = response.json() as string[]
    const names = rawHeaders.filter((_, index) => index % 2 === 0).map(text => text.toLowerCase())
    const values = rawHeaders.filter((_, index) => index % 2 === 1)
    assert.ok(values.includes('kept'), 'other headers go through')
    for (const value of Object.values(FORGED_HEADERS))
      assert.ok(!values.includes(value), `${value} in ${rawHeaders.join(' ')}`)
    if (name !== 'web.cfg') return
    const proxyHeaders = names.filter(text => /^(x-forwarded-|forwarded$|x-request-id$)/.test(text))
    assert.deepEqual(proxyHeaders.sort(), ['x-forwarded-for', 'x-request-id'], 'only the balancer’s own, once each')
    assert.ok(values.includes('127.0.0.1'))
  })
}

test('web.cfg: requests interim responses for browsers, but not for API clients', {
  skip
}, async t => {
  const { site } = await startHaproxyWithLabConfig(t, 'web.cfg', await startEchoServer(t))
  for (const [headers, expectsInterim] of [
    [{ accept: 'text/html,application/xhtml+xml' }, true],
    [{ accept: 'application/json', 'sec-fetch-mode': 'cors' }, true],
    [{}, false],
    [{ accept: '*/*' }, false],
    [{ accept: 'application/json', 'x-carrinho-interim': '102' }, false]
  ] as const) {
    const rawHeaders = ((await sendTestRequest(site, { headers })).json() as string[]).map(text => text.toLowerCase())
    const index = rawHeaders.indexOf('x-carrinho-interim')
    assert.equal(
      index < 0 ? undefined : rawHeaders[index + 1],
      expectsInterim ? '102' : undefined,
      JSON.stringify(headers)
    )
  }
})

for (const name of ['web.cfg', 'web-report.cfg', 'web-three.cfg', 'db.cfg', 'db-report.cfg']) {
  test(`${name}: the statistics page's 401 response states its credentials`, { skip }, async t => {
    const { site, statistics } = await startHaproxyWithLabConfig(t, name, await startEchoServer(t))
    const pages = [`${statistics}/stats`, ...(name === 'web-three.cfg' ? [`${site}/haproxy_stats`] : [])]
    for (const page of pages) {
      // HAProxy closes the connection after a 401 without announcing it.
      const challenge = await sendTestRequest(page, { headers: { connection: 'close' } })
      assert.equal(challenge.status, 401)
      const [, user, password] = /user (\w+), password (\w+)/.exec(challenge.text) ?? []
      assert.match(String(challenge.headers['www-authenticate']), new RegExp(`user ${user}, password ${password}`))
      const authorization = `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`
      assert.equal((await sendTestRequest(page, { headers: { authorization } })).status, 200)
    }
  })
}

test('web.cfg: retries reads and writes with an idempotency key after a dropped connection, and no other write', {
  skip
}, async t => {
  const attempts = new Map<string, number>()
  const server = http.createServer((request, response) => {
    request.resume().once('end', () => {
      const path = request.url ?? ''
      attempts.set(path, (attempts.get(path) ?? 0) + 1)
      if (attempts.get(path) === 1) request.socket.destroy()
      else response.end('done')
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => server.close())
  const { site } = await startHaproxyWithLabConfig(t, 'web.cfg', (server.address() as AddressInfo).port)
  const key = { 'idempotency-key': '8a7d4c0e-3f5b-4c3a-9a57-0c5f0a1f7d11' }
  const form = { 'content-type': 'application/x-www-form-urlencoded' }
  for (const [method, headers, body, isRetried, folder = ''] of [
    ['POST', { ...key, 'content-type': 'application/json' }, '{"name":"a"}', true],
    ['PATCH', { ...key, 'content-type': 'application/json' }, '{"done":true}', true],
    ['DELETE', key, undefined, true],
    ['POST', form, 'operation=0123456789abcdef&product_type=a', true],
    ['GET', {}, undefined, true],
    ['POST', form, 'product_type=a', false],
    ['POST', { 'content-type': 'application/json', 'idempotency-key': '' }, '{"name":"a"}', false],
    ['PATCH', { 'content-type': 'application/json' }, '{"done":true}', false],
    ['DELETE', {}, undefined, false],
    ['MOVE', {}, undefined, false],
    ['GET', {}, undefined, true, '/dav/1'],
    ['HEAD', {}, undefined, true, '/dav/1'],
    ['OPTIONS', {}, undefined, true, '/dav/1'],
    ['PROPFIND', {}, '<propfind/>', true, '/dav/1'],
    ['REPORT', {}, '<sync-collection/>', true, '/dav/1'],
    ['PROPPATCH', {}, '<propertyupdate/>', false, '/dav/1'],
    ['PUT', {}, 'SUMMARY:a&operation=x', false, '/dav/1'],
    ['PUT', key, 'SUMMARY:a', false, '/dav/1'],
    ['DELETE', key, undefined, false, '/dav/1']
  ] as const) {
    const path = `${folder}/${method}-${attempts.size}`
    const bodyOptions =
      body === undefined ? {} : { body, headers: { ...headers, 'content-length': String(body.length) } }
    // When a reused connection breaks, HAProxy closes the client's connection too, without a response.
    const status = await sendTestRequest(`${site}${path}`, { method, headers, ...bodyOptions }).then(
      reply => reply.status,
      () => 502
    )
    assert.deepEqual(
      [status, attempts.get(path)],
      isRetried ? [200, 2] : [502, 1],
      `${path} ${JSON.stringify(headers)}`
    )
  }
})

test('web.cfg: bodies larger than the buffer and slow uploads neither time out nor are retried', { skip }, async t => {
  const receivedPaths: string[] = []
  const server = http.createServer((request, response) => {
    // Health checks.
    if (request.method === 'GET') return response.end('ready')
    receivedPaths.push(request.url ?? '')
    // Longer than the server timeout for requests that can be retried elsewhere.
    request.resume().once('end', () => setTimeout(() => response.end('done'), 2_000))
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => server.close())
  const { site } = await startHaproxyWithLabConfig(t, 'web.cfg', (server.address() as AddressInfo).port)
  const send = async (path: string, headers: http.OutgoingHttpHeaders, parts: number, pauseMs: number) => {
    const upload = http.request(`${site}${path}`, {
      method: 'POST',
      headers: { 'idempotency-key': path.slice(1), ...headers },
      agent: false
    })
    const responsePromise = once(upload, 'response') as Promise<[http.IncomingMessage]>
    for (let part = 0; part < parts; part++) {
      if (part > 0) await sleepMs(pauseMs)
      upload.write(Buffer.alloc(20_480 / parts, 'a'))
    }
    upload.end()
    const [response] = await responsePromise
    response.resume()
    return response.statusCode
  }
  const length = { 'content-length': '20480' }
  const replies = [
    send('/whole', length, 1, 0),
    send('/chunked', {}, 1, 0),
    // The third part fills the buffer, and the fourth arrives late.
    send('/paused', length, 4, 2_000),
    // The buffer takes at least 6 s to fill.
    send('/slow', length, 10, 1_000)
  ]
  assert.deepEqual(await Promise.all(replies), [200, 200, 200, 200])
  assert.deepEqual(receivedPaths.sort(), ['/chunked', '/paused', '/slow', '/whole'], 'each request is forwarded once')
})

test('web.cfg: waits for slow CalDAV responses, without requesting interim ones', { skip }, async t => {
  const server = await startMockHttpServer(t, (request, response) => {
    // Longer than the default server timeout.
    const delayMs = request.url === '/health/ready' ? 0 : 2_000
    request.resume().once('end', () => setTimeout(() => response.end(request.headers['x-carrinho-interim']), delayMs))
  })
  const { site } = await startHaproxyWithLabConfig(t, 'web.cfg', Number(new URL(server.url).port))
  const assertPasses = async (method: string, path: string, body = '') => {
    const { status, text } = await sendTestRequest(site + path, { method, body, headers: { 'sec-fetch-mode': 'cors' } })
    assert.deepEqual([status, text], [200, ''], `${method} ${path}`)
  }
  await Promise.all([
    assertPasses('PROPFIND', '/'),
    assertPasses('REPORT', '/dav/1/', 'a'.repeat(2 * 1024 * 1024)),
    ...['REPORT', 'GET', 'PUT', 'DELETE'].map(method => assertPasses(method, '/dav/1/a.ics'))
  ])
})

test('web.cfg: an event stream stays open through a pause of several seconds', { skip }, async t => {
  const server = http.createServer((_request, response) => {
    response.writeHead(200, { 'content-type': 'text/event-stream' })
    response.write('event: alive\ndata: 1\n\n')
    setTimeout(() => response.end('event: list\ndata: {}\n\n'), 4000)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => server.close())
  const { site } = await startHaproxyWithLabConfig(t, 'web.cfg', (server.address() as AddressInfo).port)
  const replies = await Promise.all(['/eventos', '/p/token/eventos'].map(path => sendTestRequest(site + path)))
  for (const reply of replies) assert.match(reply.text, /event: alive[\s\S]*event: list/)
})
