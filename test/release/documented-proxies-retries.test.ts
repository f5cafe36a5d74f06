// CalDAV has no idempotency keys, so a resent PUT or DELETE could overwrite a change that was made in between.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { describe, type TestContext, test } from 'node:test'
import { INSTALL_GUIDE_PROXY_NAMES, startComposeCaddy, startInstallGuideProxy } from '../helper/documented-proxies.ts'
import { eventually, registerTestCleanup, sendTestRequest, skipWithoutProxyProgram } from '../helper.ts'

const TODO_PATH = '/dav/1/a%20b.ics'
const DROPPED_PATH = '/dav/1/dropped.ics'
/** nginx treats a body that arrives with the headers differently from one that it has to wait for. */
const WRITES = [
  ['a small PUT', 'PUT', 'SUMMARY:a'],
  ['a large PUT', 'PUT', 'a'.repeat(60_000)],
  ['a DELETE', 'DELETE', '']
] as const

/** Starts a web server that echoes requests. For DROPPED_PATH, it reads the request and closes the connection. */
async function startEchoServer(t: TestContext, keepsConnections = true) {
  const paths: string[] = []
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    const body = await text(request).catch(() => '')
    paths.push(request.url ?? '')
    response.shouldKeepAlive &&= keepsConnections
    if (request.url === DROPPED_PATH) request.socket.destroy()
    else response.end(`${request.method} ${request.url} ${body}`)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const stop = () => server.close().closeAllConnections()
  registerTestCleanup(t, stop)
  return { port: (server.address() as AddressInfo).port, paths, stop }
}

/** Sends enough requests for a proxy to choose each of its servers. */
async function assertWritesPass(url: string, method: string, body: string): Promise<void> {
  for (let count = 0; count < 6; count++) {
    const response = await sendTestRequest(url + TODO_PATH, { method, body })
    assert.equal(response.status, 200)
    assert.equal(response.text, `${method} ${TODO_PATH} ${body}`)
  }
}

type ServerPair = [{ port: number }, { port: number }]

/** Each test starts its own proxy, because one that has marked a server as down has nowhere to resend to. */
function testNoResend(startProxy: (t: TestContext, ...servers: ServerPair) => Promise<{ url: string }>): void {
  for (const [write, method, body] of WRITES) {
    for (const connection of ['new', 'reused']) {
      test(`does not resend ${write} after a ${connection} connection is dropped`, async t => {
        const isReused = connection === 'reused'
        const servers = [await startEchoServer(t, isReused), await startEchoServer(t, isReused)] as const
        const { url } = await startProxy(t, ...servers)
        await assertWritesPass(url, method, body)
        // HAProxy and Apache may close the client's connection too, without a response.
        const { status } = await sendTestRequest(url + DROPPED_PATH, { method, body }).catch(() => ({ status: 502 }))
        const attempts = servers.flatMap(({ paths }) => paths).filter(path => path === DROPPED_PATH).length
        assert.deepEqual([status, attempts], [502, 1])
      })
    }
  }
}

for (const name of INSTALL_GUIDE_PROXY_NAMES) {
  describe(`CalDAV behind ${name}`, { skip: skipWithoutProxyProgram(name) ?? false }, () => {
    testNoResend((t, ...servers) => startInstallGuideProxy(t, name, ...servers))

    for (const [write, method, body] of WRITES) {
      test(`sends ${write} to the other server if one refuses the connection`, async t => {
        const [dead, alive] = [await startEchoServer(t, false), await startEchoServer(t)]
        const { url } = await startInstallGuideProxy(t, name, dead, alive)
        dead.stop()
        // Before 2.11.2, Caddy loses the body when a connection fails, so only its health check avoids a dead server.
        if (name === 'caddy' && body) await eventually(() => assertWritesPass(url, method, body))
        else await assertWritesPass(url, method, body)
      })
    }
  })
}

describe("CalDAV behind the compose file's Caddy", { skip: skipWithoutProxyProgram('caddy') ?? false }, () =>
  testNoResend(startComposeCaddy)
)
