import assert from 'node:assert/strict'
import { once } from 'node:events'
import { chmod, readFile, writeFile } from 'node:fs/promises'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { test } from 'node:test'
import { LAB_DIR } from '../../lab/runner/lab.ts'
import { buildApacheArguments, buildApacheConfig } from '../helper/apache.ts'
import { startProxyProcess } from '../helper/proxy-process.ts'
import {
  createTempFolder,
  registerTestCleanup,
  reserveFreePort,
  sendTestRequest,
  skipWithoutProxyProgram
} from '../helper.ts'

test("Apache's balancer.conf forwards the methods of the API and CalDAV, blocks others, and drops proxy headers sent by the client", {
  skip: skipWithoutProxyProgram('apache') ?? false
}, async t => {
  const echoServer = http.createServer(({ method, headers }, response) =>
    response.end(JSON.stringify({ method, headers }))
  )
  echoServer.listen(0, '127.0.0.1')
  await once(echoServer, 'listening')
  registerTestCleanup(t, () => echoServer.close())
  const folder = await createTempFolder(t)
  // Apache runs as another user.
  await chmod(folder, 0o755)
  const port = await reserveFreePort()
  const site = (await readFile(join(LAB_DIR, 'config/apache/balancer.conf'), 'utf8'))
    .replace('*:80', `*:${port}`)
    .replace(/\$\{LAB_NET\}\.\d+:\d+/g, `127.0.0.1:${(echoServer.address() as AddressInfo).port}`)
    .replace('${STICKY}', 'stickysession=carrinho_session')
    .replace('${HOSTNAME}', 'apache')
  const modules = ['rewrite', 'headers', 'unique_id', 'proxy_http', 'proxy_balancer', 'lbmethod_byrequests']
  const file = join(folder, 'config')
  await writeFile(file, await buildApacheConfig({ folder, ports: [port], modules, site }))
  await startProxyProcess(t, [process.env.CARRINHO_TEST_APACHE as string, ...buildApacheArguments(file)], [port])
  for (const method of ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS', 'PROPFIND', 'PROPPATCH', 'REPORT']) {
    const response = await sendTestRequest(`http://127.0.0.1:${port}/`, {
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
    assert.equal((await sendTestRequest(`http://127.0.0.1:${port}/`, { method })).status, 403, method)
})
