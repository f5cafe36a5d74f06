import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import { startApacheWithLabConfig } from '../helper/lab-balancer.ts'
import { registerTestCleanup, sendTestRequest, skipWithoutProxyProgram } from '../helper.ts'

test("Apache's balancer.conf forwards the methods of the API and CalDAV, blocks others, and drops proxy headers sent by the client", {
  skip: skipWithoutProxyProgram('apache') ?? false
}, async t => {
  const echoServer = http.createServer(({ method, headers }, response) =>
    response.end(JSON.stringify({ method, headers }))
  )
  echoServer.listen(0, '127.0.0.1')
  await once(echoServer, 'listening')
  registerTestCleanup(t, () => echoServer.close())
  const { url } = await startApacheWithLabConfig(t, (echoServer.address() as AddressInfo).port)
  for (const method of ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS', 'PROPFIND', 'PROPPATCH', 'REPORT']) {
    const response = await sendTestRequest(url, {
      method,
      headers: { 'x-forwarded-for': '203.0.113.7', 'x-carrinho-interim': '102', 'content-length': '0' }
    })
    assert.equal(response.status, 200, method)
    const forwarded = response.json() as { method: string; headers: Record<string, string> }
    assert.equal(forwarded.method, method)
    assert.equal(forwarded.headers['x-forwarded-for'], '127.0.0.1')
    assert.equal(forwarded.headers['x-carrinho-interim'], undefined)
  }
  for (const method of ['MKCALENDAR', 'MKCOL', 'MOVE', 'COPY', 'LOCK'])
    assert.equal((await sendTestRequest(url, { method })).status, 403, method)
})
