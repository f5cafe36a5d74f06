// What the proxy files that we ship keep private: the secrets of links, and the metrics.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { INSTALL_GUIDE_PROXY_NAMES, startComposeCaddy, startInstallGuideProxy } from '../helper/documented-proxies.ts'
import { startApacheWithLabConfig, startHaproxyWithLabConfig } from '../helper/lab-balancer.ts'
import { eventually, registerTestCleanup, sendTestRequest, setUpSuiteSite, skipWithoutProxyProgram } from '../helper.ts'

const SECRET = 'S3cret_of-a-link_0123456789'
const SECRET_PATHS = [
  `/p/${SECRET}`,
  `/p/${SECRET}/eventos`,
  `/convite/${SECRET}`,
  `/recuperar/${SECRET}`,
  `/api/v1/invitations/${SECRET}/accept`,
  `//Recuperar//${SECRET}`,
  `/login?next=${encodeURIComponent(`/convite/${SECRET}`)}`,
  `/signup?next=/convite/${SECRET}`,
  `/login/openid/callback?code=${SECRET}`,
  // Only its Referer has the secret.
  '/static/app.js'
]

interface RunningProxy {
  url: string
  plainUrl?: string
  readLogs(): Promise<string>
}

interface ShippedProxy {
  file: string
  program: Parameters<typeof skipWithoutProxyProgram>[0]
  /** Whether its logs name the path of a request that failed. */
  logsPaths: boolean
  start(t: TestContext, server: { port: number }): Promise<RunningProxy>
}

const SHIPPED_PROXIES: ShippedProxy[] = [
  ...INSTALL_GUIDE_PROXY_NAMES.map(
    (name): ShippedProxy => ({
      file: `${name} in deploy/proxies`,
      program: name,
      logsPaths: name !== 'traefik',
      start: (t, server) => startInstallGuideProxy(t, name, server)
    })
  ),
  { file: 'deploy/Caddyfile', program: 'caddy', logsPaths: true, start: startComposeCaddy },
  {
    file: "the lab's balancer.conf",
    program: 'apache',
    logsPaths: true,
    start: (t, { port }) => startApacheWithLabConfig(t, port)
  },
  ...['web.cfg', 'web-report.cfg', 'web-three.cfg'].map(
    (name): ShippedProxy => ({
      file: `the lab's ${name}`,
      program: 'haproxy',
      logsPaths: false,
      async start(t, { port }) {
        const { site, logs } = await startHaproxyWithLabConfig(t, name, port)
        return { url: site, readLogs: async () => logs.join('') }
      }
    })
  )
]

/** Starts a web server that fails as a request's `X-Fault` header says, so that the proxy logs errors. */
async function startFaultyServer(t: TestContext): Promise<{ port: number }> {
  const server = http.createServer(({ headers, socket }, response) => {
    if (headers['x-fault'] === 'no response') socket.destroy()
    else if (headers['x-fault'] === 'half a response') response.write('half', () => socket.destroy())
    else response.end('ok')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  registerTestCleanup(t, () => server.close())
  return server.address() as AddressInfo
}

describe('the proxy files', () => {
  const site = setUpSuiteSite('sqlite', { env: { TRUST_PROXY: '' } })

  for (const { file, program, logsPaths, start } of SHIPPED_PROXIES) {
    const skip = skipWithoutProxyProgram(program) ?? false

    test(`${file} does not expose /metrics`, { skip }, async t => {
      const { url } = await start(t, site.server)
      const { status, text } = await sendTestRequest(`${url}/metrics`)
      assert.equal(status, file === 'deploy/Caddyfile' ? 404 : 403, text)
    })

    test(`${file} logs no link's secret, also when a request fails`, { skip }, async t => {
      const { url, plainUrl, readLogs } = await start(t, await startFaultyServer(t))
      const sendAll = (base: string, fault: string, paths = SECRET_PATHS) => {
        const headers = { referer: `${url}/p/${SECRET}`, 'x-fault': fault, connection: 'close' }
        return Promise.allSettled(paths.map(path => sendTestRequest(base + path, { headers })))
      }
      if (plainUrl) await sendAll(plainUrl, 'none')
      for (const fault of ['none', 'half a response', 'no response']) await sendAll(url, fault)
      await sendAll(url, 'no response', ['/the-last-request'])
      if (logsPaths) await eventually(async () => assert.match(await readLogs(), /\/the-last-request/))
      const logs = await readLogs()
      assert.deepEqual(
        logs.split('\n').filter(line => line.includes(SECRET)),
        []
      )
    })
  }
})
