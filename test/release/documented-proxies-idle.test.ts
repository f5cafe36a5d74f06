// If carrinho closes an idle connection just as a proxy sends a POST on it, the user gets a 502. Some proxies close an
// expired connection only when they next need one, so these tests check which connections are reused.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { before, describe, type TestContext, test } from 'node:test'
import { INSTALL_GUIDE_PROXY_NAMES, startComposeCaddy, startInstallGuideProxy } from '../helper/documented-proxies.ts'
import {
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  registerTestCleanup,
  sendTestRequest,
  skipWithoutProxyProgram,
  sleepMs,
  startTestServerProcess
} from '../helper.ts'

/** How much earlier than carrinho a proxy must stop using a connection. */
const MARGIN_MS = 5000
/** More than a proxy's health checks keep in use. */
const CONNECTIONS = 8
/** Makes concurrent requests overlap, so that each needs a connection of its own. */
const POST_DELAY_MS = 1000

/** Starts a web server that never closes a connection, and records how long each was idle before a request. */
async function startRecordingServer(t: TestContext) {
  const idleSince = new WeakMap<Socket, number>()
  const idleTimesMs: number[] = []
  const server = createServer({ keepAliveTimeout: 0 }, ({ method, socket }, response) => {
    const since = idleSince.get(socket)
    if (since !== undefined) idleTimesMs.push(performance.now() - since)
    response.on('finish', () => idleSince.set(socket, performance.now()))
    setTimeout(() => response.end(), method === 'POST' ? POST_DELAY_MS : 0)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  registerTestCleanup(t, () => server.close().closeAllConnections())
  return { port: (server.address() as AddressInfo).port, idleTimesMs }
}

/** Retries, because on a busy machine a proxy's health check can time out. */
const sendConcurrentPosts = (url: string) =>
  eventually(async () => {
    const requests = Array.from({ length: CONNECTIONS }, () => sendTestRequest(url, { method: 'POST' }))
    for (const { status } of await Promise.all(requests)) assert.equal(status, 200)
  })

describe('a connection that carrinho is about to close as idle', { concurrency: true }, () => {
  const scope = createSuiteCleanupScope()
  let maxIdleMs: number

  before(async () => {
    const server = await startTestServerProcess(scope, (await createTestDatabase(scope, 'sqlite')).env)
    const { headers } = await sendTestRequest(`${server.url}/health/live`)
    const seconds = /timeout=(\d+)/.exec(String(headers['keep-alive']))?.[1] ?? assert.fail('no Keep-Alive header')
    maxIdleMs = 1000 * Number(seconds) - MARGIN_MS
  })

  async function assertNoLateReuse(url: string, idleTimesMs: number[]): Promise<void> {
    await sendConcurrentPosts(url)
    await sleepMs(maxIdleMs)
    await sendConcurrentPosts(url)
    assert.deepEqual(
      idleTimesMs.filter(ms => ms >= maxIdleMs),
      []
    )
  }

  for (const name of INSTALL_GUIDE_PROXY_NAMES) {
    test(`is not reused by ${name}`, { skip: skipWithoutProxyProgram(name) ?? false }, async t => {
      const server = await startRecordingServer(t)
      const proxy = await startInstallGuideProxy(t, name, server)
      await assertNoLateReuse(proxy.url, server.idleTimesMs)
    })
  }

  test("is not reused by the compose file's Caddy", { skip: skipWithoutProxyProgram('caddy') ?? false }, async t => {
    const server = await startRecordingServer(t)
    const proxy = await startComposeCaddy(t, server)
    await assertNoLateReuse(proxy.url, server.idleTimesMs)
  })
})
