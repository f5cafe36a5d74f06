import assert from 'node:assert/strict'
import type { RequestListener } from 'node:http'
import { describe, type TestContext, test } from 'node:test'
import { createOutboundClient } from '../../../src/outbound/client.ts'
import { deliver } from '../../../src/push/queue/delivery.ts'
import { startMockHttpServer } from '../../helper/mock-http.ts'

const REQUEST = { body: Buffer.of(1), headers: { authorization: 'vapid t=eyJ0eXAiOiJKV1QifQ.eyJhdWQiOiJ4In0.c2ln' } }
const { signal } = new AbortController()

async function deliverTo(t: TestContext, handle: RequestListener) {
  const { url, host } = await startMockHttpServer(t, handle)
  return deliver(createOutboundClient([host]), `${url}/send/device7?token=ab%2Bcdef`, REQUEST, signal)
}

describe('delivery to a push service', () => {
  test('is retried after 406, with which Microsoft throttles, and after 408', async t => {
    for (const [status, reason] of [
      [406, 'throttled'],
      [408, 'unavailable']
    ] as const) {
      const failure = await deliverTo(t, (_, response) => response.writeHead(status, { 'retry-after': '60' }).end())
      assert.deepEqual(failure, { reason, detail: status, retryAfterMs: 60_000 })
    }
  })

  test('ends a subscription at .invalid without looking it up', async () => {
    const client = createOutboundClient([], async () => [])
    assert.equal((await deliver(client, 'https://push.invalid/a', REQUEST, signal))?.reason, 'gone')
  })

  test('reports the reason in the body or the headers of a rejection', async t => {
    const cases = [
      ['{"reason":"VapidPublicKeyMismatch"}', {}, 'VapidPublicKeyMismatch'],
      ['{"errno":109,"error":"Unauthorized","message":"Invalid bearer token"}', {}, 'Invalid bearer token'],
      ['{"error":{"code":403,"message":"Wrong key"}}', {}, 'Wrong key'],
      ['<h1>invalid\u0007JWT</h1>\r\nprovided\n', {}, 'invalid JWT provided'],
      ['', { 'x-wns-error-description': 'Token expired' }, 'Token expired'],
      ['no '.repeat(100_000), {}, `${'no '.repeat(66)}n…`]
    ] as const
    for (const [body, headers, expected] of cases) {
      const failure = await deliverTo(t, (_, response) => response.writeHead(403, headers).end(body))
      assert.equal(failure?.serviceReason, expected)
    }
  })

  test('reports neither the endpoint nor the token if the service repeats them', async t => {
    const failure = await deliverTo(t, ({ url, headers }, response) =>
      response.writeHead(400).end(`Bad ${url} (device7, ab+cdef) at ${headers.host} with ${headers.authorization}`)
    )
    assert.equal(failure?.serviceReason, 'Bad … (…, …) at … with vapid …')
  })

  test('goes by the status if the body is cut off or never ends', async t => {
    for (const isCutOff of [true, false]) {
      const failure = await deliverTo(t, (_, response) =>
        response.writeHead(410).write('a', () => isCutOff && response.socket?.end())
      )
      assert.equal(failure?.reason, 'gone')
    }
  })
})
