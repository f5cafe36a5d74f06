import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { fetchOwnAppResponse, isSignedOutResponse } from '../../../web/shared/request.ts'
import { TIMEOUTS } from '../../helper/timeouts.ts'

const timeoutMs = TIMEOUTS.response

async function serve(t: TestContext, listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => {
    server.closeAllConnections()
    return new Promise(resolve => server.close(resolve))
  })
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

describe('fetchOwnAppResponse', () => {
  const appHeaders = { 'x-served-by': 'web01' }
  const page = '<body data-lang="en">'
  const error = '{"error":"not_found","message":"","requestId":"1"}'

  /** Returns whether a response with this status, body and headers is accepted as the application's. */
  async function isAccepted(
    t: TestContext,
    status: number,
    body: string,
    headers: object = appHeaders
  ): Promise<boolean> {
    const url = await serve(t, (_request, response) => response.writeHead(status, { ...headers }).end(body))
    return (await fetchOwnAppResponse(url, { timeoutMs })) !== undefined
  }

  test('returns the application’s pages and JSON', async t => {
    for (const status of [200, 400, 404, 409, 500]) {
      for (const body of [page, error]) assert.ok(await isAccepted(t, status, body), `${status} ${body}`)
    }
  })

  test('returns undefined for a 502, 503 or 504 from the application', async t => {
    for (const status of [502, 503, 504]) assert.equal(await isAccepted(t, status, error), false, String(status))
  })

  test('returns undefined without the X-Served-By header, whatever the status and body', async t => {
    for (const status of [200, 401, 403, 404, 413, 500]) {
      for (const body of [page, error]) assert.equal(await isAccepted(t, status, body, {}), false, `${status} ${body}`)
    }
  })

  test("returns undefined for a CDN's own body, even with X-Served-By", async t => {
    for (const body of ['<body>Sign in', 'OK', 'null', '']) assert.equal(await isAccepted(t, 200, body), false, body)
    assert.equal(await isAccepted(t, 404, '{"error":"Not Found"}'), false)
  })

  test('returns undefined for a refused connection, a timeout or a truncated response', async t => {
    const silent = await serve(t, () => {})
    const url = await serve(t, ({ url }, response) => {
      response.writeHead(200, { ...appHeaders, 'content-length': '100' })
      response.write(page, () => url === '/half' && response.destroy())
    })
    assert.equal(await fetchOwnAppResponse('http://127.0.0.1:1/', { timeoutMs }), undefined)
    assert.equal(await fetchOwnAppResponse(silent, { timeoutMs: 50 }), undefined)
    assert.equal(await fetchOwnAppResponse(`${url}/half`, { timeoutMs }), undefined)
    assert.equal(await fetchOwnAppResponse(`${url}/stuck`, { timeoutMs: 200 }), undefined)
  })

  test('recognises an ended session by the application’s 401, or its redirect to the login', async t => {
    const url = await serve(t, ({ url }, response) => {
      if (url === '/list') response.writeHead(302, { location: '/login?next=%2Flist' }).end()
      else if (url === '/json') response.writeHead(401, appHeaders).end('{"error":"unauthenticated"}')
      else if (url === '/proxy') response.writeHead(401, appHeaders).end('{"error":"Unauthorized"}')
      else response.writeHead(200, appHeaders).end(page)
    })
    for (const [path, expected] of Object.entries({ '/list': true, '/json': true, '/login': false, '/proxy': false })) {
      const response = await fetchOwnAppResponse(url + path, { timeoutMs })
      assert.equal(response && isSignedOutResponse(response), expected, path)
    }
  })
})
