import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import { describe, test } from 'node:test'
import mysql from 'mysql2/promise'
import pg from 'pg'
import { readLabConfigFile } from '../../lab/runner/config-files.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  assertProblemResponse,
  buildAddItemFormFields,
  buildWebHaproxyConfig,
  createSignedInClient,
  createTestApiToken,
  createTestDatabase,
  eventually,
  type FaultInjectingTcpProxy,
  forEachEngine,
  registerTestCleanup,
  scaledTimeout,
  sendTestRequest,
  skipWithoutHaproxy,
  sleepMs,
  startFaultInjectingTcpProxy,
  startTestHaproxy,
  startTestServerProcess,
  type TestApi,
  type TestCleanupScope,
  TestClient,
  type TestDatabase,
  type TestDatabaseEngine,
  waitUntilServersAlternate
} from '../helper.ts'

const WEB_CFG = readLabConfigFile('haproxy/web.cfg')

/**
 * Builds the lab's web balancer configuration for these servers. `serverTimeoutMs` is much longer than in the lab,
 * because on a busy machine a live server can be unresponsive for that long.
 */
const labBalancerConfig =
  ([first, second]: [TestServer, TestServer], serverTimeoutMs = '20000') =>
  ({ port }: { port: number }) =>
    WEB_CFG.replace(/^( *timeout server) .*$/m, `$1 ${serverTimeoutMs}ms`)
      .replace(/^( *timeout check) .*$/m, `$1 ${serverTimeoutMs}ms`)
      .replace(/^ *stats socket .*\n/m, '')
      .replace(/^listen stats\n(?: .*\n)+/m, '')
      .replace(/^ *bind \$\{VIRTUAL_IP\}:80 transparent$/m, `    bind 127.0.0.1:${port}`)
      .replace(/^ *bind \$\{OWN_IP\}:80\n/m, '')
      // The certificate is generated on the host that runs HAProxy, and HTTPS has its own tests.
      .replace(/^ *bind \S+:443 .*\n/gm, '')
      .replace(/^.* file \/var\/lib\/lab\/.*\n/gm, '')
      .replaceAll('${LAB_NET}.180:5000', `127.0.0.1:${first.port}`)
      .replaceAll('${LAB_NET}.181:5000', `127.0.0.1:${second.port}`)
      .replaceAll('${VIRTUAL_IP}', '127.0.0.1')

/** Starts two web servers behind the lab's balancer. Each reaches the shared database through its own TCP proxy. */
async function startSite(t: TestCleanupScope, engine: TestDatabaseEngine, serverTimeoutMs?: string) {
  const database = await createTestDatabase(t, engine)
  const port = Number(new URL(database.url as string).port)
  const proxies = await Promise.all([startFaultInjectingTcpProxy(t, port), startFaultInjectingTcpProxy(t, port)])
  const servers = (await Promise.all(
    proxies.map(proxy => startTestServerProcess(t, database.envWithPort(proxy.port)))
  )) as [TestServer, TestServer]
  const balancer = await startTestHaproxy(t, labBalancerConfig(servers, serverTimeoutMs))
  // Wait until the servers are peers: the balancer has checked them, and each has read the other from the database.
  await eventually(async () => {
    for (const { url } of servers)
      assert.match((await sendTestRequest(`${url}/metrics`)).text, /^carrinho_siblings\{.*\} 1$/m)
  })
  const [first, second] = servers
  return { database, proxies: proxies as [FaultInjectingTcpProxy, FaultInjectingTcpProxy], first, second, balancer }
}

const getReadiness = async ({ url }: TestServer) => {
  const { status, text } = await sendTestRequest(`${url}/health/ready`)
  return `${status} ${text}`
}

/**
 * Loads the list, adds items through the form and ticks them as the page's script does, until stopped. Every write has
 * its own idempotency key. An error response counts as a failure unless an interim response preceded it: the balancer
 * cannot retry such a request, so the page does, and so does this loop.
 */
function startShopping(client: TestClient) {
  const failures: string[] = []
  let longestMs = 0
  let added = 1
  let isStopping = false
  const started = (async () => {
    assert.equal((await client.addItem({ tipo: 'to tick' })).status, 303)
    return (await client.items()).map(({ id }) => id)
  })()
  const done = (async () => {
    const ids = await started
    for (let n = 0; !isStopping; n++) {
      const startedAt = performance.now()
      const operation = `${n}`.padStart(16, 'k')
      const ticks = n % 2 === 0 ? { done: ids, open: [] } : { done: [], open: ids }
      const send = () =>
        n % 3 === 0
          ? client.addItem({ tipo: `item ${n}` }, { operation })
          : n % 3 === 1
            ? client.postJson('/carrinho/marcar', { ...ticks, operation })
            : client.get('/carrinho/')
      let reply = await send()
      while (reply.status >= 500 && reply.interim.length > 0) reply = await send()
      longestMs = Math.max(longestMs, performance.now() - startedAt)
      if (reply.status === 303) added++
      else if (reply.status !== 200) failures.push(`${reply.status} from ${reply.headers['x-served-by']}`)
      await sleepMs(20)
    }
  })()
  return {
    started,
    async stop() {
      isStopping = true
      await done
      return { added, failures, longestMs }
    }
  }
}

/** Returns the first status line received, which some HTTP clients mistake for the final response. */
async function readFirstStatusLine(port: number, lines: string[]): Promise<string> {
  const socket = net.connect(port, '127.0.0.1')
  socket.write(`${lines.join('\r\n')}\r\nconnection: close\r\n\r\n`)
  const [chunk] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  return chunk.toString().split('\r\n', 1)[0] ?? ''
}

/** Locks the items table, so that reads block. Returns a function that releases the lock. */
async function lockItems(t: TestCleanupScope, { engine, url = '' }: TestDatabase): Promise<() => Promise<unknown>> {
  if (engine === 'mariadb') {
    const connection = await mysql.createConnection(url)
    registerTestCleanup(t, () => connection.end())
    await connection.query('lock tables compras write')
    return () => connection.query('unlock tables')
  }
  const connection = new pg.Client({ connectionString: url })
  await connection.connect()
  registerTestCleanup(t, () => connection.end())
  await connection.query('begin')
  await connection.query('lock table compras in access exclusive mode')
  return () => connection.query('rollback')
}

const cookieHeader = (client: TestClient) => [...client.cookies].map(([name, value]) => `${name}=${value}`).join('; ')

/**
 * Sends the headers of a form that asks for interim responses. `finish` sends the body, and returns the status and the
 * peer that the response names.
 */
function startSlowPost(server: TestServer, client: TestClient, headers: Record<string, string> = {}) {
  const request = http.request(`${server.url}/carrinho/`, {
    method: 'POST',
    agent: false,
    headers: {
      ...headers,
      'content-type': 'application/x-www-form-urlencoded',
      'x-carrinho-interim': '102',
      cookie: cookieHeader(client)
    }
  })
  const responsePromise = once(request, 'response') as Promise<[http.IncomingMessage]>
  request.flushHeaders()
  const finish = async () => {
    request.end(new URLSearchParams(buildAddItemFormFields(client, { tipo: 'Cerejas' })).toString())
    const [response] = await responsePromise
    response.resume()
    return [response.statusCode, response.headers['x-carrinho-elsewhere']]
  }
  return { request, finish }
}

describe('behind the lab’s HAProxy', { skip: skipWithoutHaproxy() ?? false }, () => {
  forEachEngine(
    'a web server that is cut off from the database while its peer is not',
    engine => {
      test('reports not ready, and the peer serves its requests, applying each write once', async t => {
        const { proxies, first, second, balancer } = await startSite(t, engine)
        const clients: TestClient[] = []
        while (clients.length < 6) clients.push(await createSignedInClient(t, balancer))
        const directClient = await createSignedInClient(t, first)
        const shoppers = clients.map(startShopping)
        await Promise.all(shoppers.map(({ started }) => started))
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        assert.match(await getReadiness(second), /^200 /)
        const { status, headers } = await directClient.get('/carrinho/')
        assert.deepEqual([status, headers['x-carrinho-elsewhere']], [504, second.name])
        await sleepMs(1_000)
        await proxies[0].restore()
        await eventually(async () => assert.match(await getReadiness(first), /^200 /))
        const outcomes = await Promise.all(shoppers.map(shopper => shopper.stop()))
        assert.deepEqual(
          outcomes.flatMap(({ failures }) => failures),
          []
        )
        t.diagnostic(`the longest pause was ${Math.round(Math.max(...outcomes.map(({ longestMs }) => longestMs)))} ms`)
        for (const [index, client] of clients.entries()) {
          assert.equal(
            (await client.items()).length,
            outcomes[index]?.added,
            'every acknowledged item exists exactly once'
          )
        }
      })

      test('reports not ready when only full-size packets are dropped, in either direction', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const client = await createSignedInClient(t, first)
        for (const direction of ['responses', 'requests'] as const) {
          proxies[0].dropLargePackets(direction)
          await eventually(async () =>
            assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
          )
          assert.equal((await client.get('/carrinho/')).headers['x-carrinho-elsewhere'], second.name)
          await proxies[0].restore()
          await eventually(async () => assert.match(await getReadiness(first), /^200 /))
        }
      })

      test('still finds its peer after that peer had a long database outage', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const readHeartbeat = async ({ name }: TestServer) => {
          const [row] = await database.query(`select seen_at from servers where name = '${name}'`)
          return Number(row?.seen_at)
        }
        proxies[1].freeze()
        await eventually(async () => assert.match(await getReadiness(second), /^503 /))
        // Simulate a minute without heartbeats, then let the first server refresh its peers twice.
        await database.query(`update servers set seen_at = seen_at - 60000 where name = '${second.name}'`)
        // Also simulate a dead server with the same address, whose clock was ahead.
        await database.query(
          `insert into servers (id, name, address, release_version, seen_at)
             select 'died', 'died', address, release_version, seen_at + 120000 from servers where name = '${second.name}'`
        )
        for (let beats = 0; beats < 2; beats++) {
          const before = await readHeartbeat(first)
          await eventually(async () => assert.notEqual(await readHeartbeat(first), before))
        }
        await proxies[1].restore()
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
      })

      test('lets a request wait that had an interim response, because the balancer can no longer retry it', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const client = await createSignedInClient(t, first)
        const unlock = await lockItems(t, database)
        const pageRequest = http.get(`${first.url}/carrinho/`, {
          agent: false,
          headers: { cookie: cookieHeader(client), 'x-carrinho-interim': '102' }
        })
        const responsePromise = once(pageRequest, 'response') as Promise<[http.IncomingMessage]>
        // The request waits on the lock while the database is still reachable. Then the connection is cut.
        await once(pageRequest, 'information')
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        await unlock()
        await proxies[0].restore()
        const [response] = await responsePromise
        response.resume()
        assert.equal(response.statusCode, 200)
      })

      test('sends no interim response to a request that the peer must serve, so that it can be retried', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const client = await createSignedInClient(t, first)
        await client.get('/carrinho/')
        const control = startSlowPost(first, client)
        await once(control.request, 'information')
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        const slowPost = startSlowPost(first, client)
        // The control has had an interim response, so it gets more. By its third, one was due for the other request too.
        for (let count = 0; count < 3; count++) await once(control.request, 'information')
        assert.deepEqual(await slowPost.finish(), [504, second.name])
        await proxies[0].restore()
        await control.finish()
      })

      test('returns 503, not 504, after an interim response, because the balancer would replace the page', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const client = await createSignedInClient(t, first)
        await client.get('/carrinho/')
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        const slowPost = startSlowPost(first, client, { expect: '100-continue' })
        // The request is aborted when it arrives. Its interim responses begin once the database is back.
        await once(slowPost.request, 'continue')
        const processing = new Promise<void>(resolve =>
          slowPost.request.on('information', ({ statusCode }) => statusCode === 102 && resolve())
        )
        await proxies[0].restore()
        await processing
        assert.deepEqual(await slowPost.finish(), [503, second.name])
      })

      test('returns 504 database_elsewhere to API clients, and the peer applies the retry idempotently', async t => {
        const { database, proxies, first, second, balancer } = await startSite(t, engine)
        const { account } = await createSignedInClient(t, balancer)
        const token = await createTestApiToken({ database }, account.email, 'write')
        const [direct, balanced] = [new TestClient(t, first, token).api, new TestClient(t, balancer, token).api]
        assert.equal((await direct.get('/account')).status, 200)
        proxies[0].freeze()
        await eventually(async () => assert.match(await getReadiness(first), /^503 /))
        const add = (api: TestApi) =>
          api.post('/lists/first/items', { name: 'Cerejas' }, { headers: { 'idempotency-key': 'cherries' } })
        for (const reply of [await direct.get('/account'), await direct.get('/lists/first/items'), await add(direct)]) {
          assertProblemResponse(reply, 504, 'database_elsewhere')
          assert.equal(reply.headers['x-carrinho-elsewhere'], second.name)
          assert.ok(Number(reply.headers['retry-after']) > 0, reply.headers['retry-after'])
        }
        assert.equal((await balanced.get('/account')).status, 200)
        const added = await add(balanced)
        assert.equal(added.status, 201, added.text)
        assert.deepEqual((await add(balanced)).json(), added.json())
        await proxies[0].restore()
        // On a busy machine the server may briefly report the database as unreachable again.
        await eventually(async () => assert.deepEqual((await add(direct)).json(), added.json()))
      })

      test('does not let the balancer retry a write without an idempotency key, and the page keeps the input', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const singleServerBalancer = await startTestHaproxy(t, labBalancerConfig([first, first]))
        const client = await createSignedInClient(t, singleServerBalancer)
        await client.get('/carrinho/')
        proxies[0].freeze()
        await eventually(async () => assert.match(await getReadiness(first), /^503 /))
        const reply = await client.addItem({ tipo: 'Cerejas' }, { operation: '' })
        assert.equal(reply.status, 503)
        assert.equal(reply.headers['x-carrinho-elsewhere'], second.name)
        assert.match(reply.text, /Cerejas/)
      })
    },
    { only: ['mariadb', 'postgres'] }
  )

  forEachEngine(
    'a web server whose full-size packets do not reach the balancer',
    engine => {
      test('is taken out of rotation although its small responses get through', async t => {
        const { env } = await createTestDatabase(t, engine)
        const [first, second] = await Promise.all([startTestServerProcess(t, env), startTestServerProcess(t, env)])
        const proxy = await startFaultInjectingTcpProxy(t, first.port)
        const balancer = await startTestHaproxy(t, buildWebHaproxyConfig([{ name: 'first', port: proxy.port }, second]))
        await waitUntilServersAlternate(balancer)
        proxy.dropLargePackets('responses')
        await eventually(async () => {
          for (let n = 0; n < 4; n++) {
            const { headers } = await sendTestRequest(`${balancer.url}/whoami`)
            assert.equal(headers['x-served-by'], second.name)
          }
        })
        await proxy.restore()
        await waitUntilServersAlternate(balancer)
      })
    },
    { only: ['sqlite'] }
  )

  forEachEngine(
    'a database outage that affects all web servers',
    engine => {
      test('both servers stay ready, requests wait, and only browsers get interim responses', async t => {
        const { proxies, first, second, balancer } = await startSite(t, engine, scaledTimeout(1600))
        const client = await createSignedInClient(t, balancer)
        const cookie = `cookie: ${cookieHeader(client)}`
        for (const proxy of proxies) proxy.freeze()
        const page = client.get('/carrinho/')
        const statusFor = (accept: string) =>
          readFirstStatusLine(balancer.port, ['GET /carrinho/ HTTP/1.1', 'host: x', `accept: ${accept}`, cookie])
        const apiStatuses = Promise.all([statusFor('*/*'), statusFor('application/json')])
        const browserStatus = statusFor('text/html')
        const directStatus = readFirstStatusLine(first.port, ['GET /carrinho/ HTTP/1.1', 'host: x', cookie])
        await Promise.all([sleepMs(3_000), browserStatus])
        for (const server of [first, second]) assert.match(await getReadiness(server), /^200 /)
        for (const proxy of proxies) await proxy.restore()
        assert.equal((await page).status, 200)
        assert.deepEqual(await apiStatuses, ['HTTP/1.1 200 OK', 'HTTP/1.1 200 OK'])
        assert.equal(await directStatus, 'HTTP/1.1 200 OK')
        assert.equal(await browserStatus, 'HTTP/1.1 102 Processing', 'a browser request gets an interim response')
      })

      test('when the peer recovers first, a request waiting on the other server is still served there', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const client = await createSignedInClient(t, first)
        for (const proxy of proxies) proxy.freeze()
        const page = client.get('/carrinho/', { 'x-carrinho-interim': '102' })
        // The first server sends 102 once it knows that both have lost the database. The request above has then had its
        // 102 too.
        const requestLines = [
          'GET /carrinho/ HTTP/1.1',
          'host: x',
          'x-carrinho-interim: 102',
          `cookie: ${cookieHeader(client)}`
        ]
        assert.equal(await readFirstStatusLine(first.port, requestLines), 'HTTP/1.1 102 Processing')
        await proxies[1].restore()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        await proxies[0].restore()
        assert.equal((await page).status, 200)
        assert.ok((await page).interim.length > 0, database.engine)
      })
    },
    { only: ['mariadb', 'postgres'] }
  )
})
