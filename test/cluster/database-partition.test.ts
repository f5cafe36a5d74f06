import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import { describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import mysql from 'mysql2/promise'
import pg from 'pg'
import {
  ApiClient,
  assertProblem,
  type Client,
  createApiToken,
  createTestDatabase,
  defer,
  type Engine,
  eventually,
  forEachEngine,
  request,
  type Scope,
  scaledTimeout,
  signedIn,
  skipWithoutHaproxy,
  startHaproxy,
  startServer,
  startTcpProxy,
  type TcpProxy,
  type TestDatabase,
  type TestServer,
  wait,
  waitForRoundRobin,
  webBalancerConfig
} from '../helper.ts'

const WEB_CFG = readFileSync(fileURLToPath(new URL('../../lab/config/haproxy/web.cfg', import.meta.url)), 'utf8')

/**
 * The lab's own configuration of the web balancers, before these servers. A server may be silent for as long as said, much longer
 * than in the lab: on a machine with much else to do it is, and is not dead.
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
      // Its certificate is made where it runs; HTTPS has tests of its own.
      .replace(/^ *bind \S+:443 .*\n/gm, '')
      .replace(/^.* file \/var\/lib\/lab\/.*\n/gm, '')
      .replaceAll('${LAB_NET}.180:5000', `127.0.0.1:${first.port}`)
      .replaceAll('${LAB_NET}.181:5000', `127.0.0.1:${second.port}`)
      .replaceAll('${VIRTUAL_IP}', '127.0.0.1')
      .replaceAll('${HOSTNAME}', 'haproxy')

/** Two web servers on one database, each on a way of its own, behind the lab's balancer. */
async function startSite(t: Scope, engine: Engine, serverTimeoutMs?: string) {
  const database = await createTestDatabase(t, engine)
  const port = Number(new URL(database.url as string).port)
  const proxies = await Promise.all([startTcpProxy(t, port), startTcpProxy(t, port)])
  const servers = (await Promise.all(proxies.map(proxy => startServer(t, database.envWithPort(proxy.port))))) as [
    TestServer,
    TestServer
  ]
  const balancer = await startHaproxy(t, labBalancerConfig(servers, serverTimeoutMs))
  // They know of each other: the balancer came by, and the database told of it.
  await eventually(async () => {
    for (const { url } of servers) assert.match((await request(`${url}/metrics`)).text, /^carrinho_siblings\{.*\} 1$/m)
  })
  const [first, second] = servers
  return { database, proxies: proxies as [TcpProxy, TcpProxy], first, second, balancer }
}

const getReadiness = async ({ url }: TestServer) => {
  const { status, text } = await request(`${url}/health/ready`)
  return `${status} ${text}`
}

/**
 * Looks, adds by the page's form and ticks as its scripts do, without pause and each write under its key, until told to stop. What
 * was not answered well counts as a failure, but for requests that took so long that their server told the balancer of it: those
 * can be sent elsewhere by nobody but the page, which does so.
 */
function startShopping(client: Client) {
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
      await wait(20)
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

/** The first status line that comes, which some programs take for the answer. */
async function readFirstStatusLine(port: number, lines: string[]): Promise<string> {
  const socket = net.connect(port, '127.0.0.1')
  socket.write(`${lines.join('\r\n')}\r\nconnection: close\r\n\r\n`)
  const [chunk] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  return chunk.toString().split('\r\n', 1)[0] ?? ''
}

/** Whoever reads the items waits, until the test is over. */
async function lockItems(t: Scope, { engine, url = '' }: TestDatabase): Promise<void> {
  if (engine === 'mariadb') {
    const connection = await mysql.createConnection(url)
    defer(t, () => connection.end())
    await connection.query('lock tables compras write')
  } else {
    const connection = new pg.Client({ connectionString: url })
    await connection.connect()
    defer(t, () => connection.end())
    await connection.query('begin')
    await connection.query('lock table compras in access exclusive mode')
  }
}

const cookieHeader = (client: Client) => [...client.cookies].map(([name, value]) => `${name}=${value}`).join('; ')

describe('behind the lab’s HAProxy', { skip: skipWithoutHaproxy() ?? false }, () => {
  forEachEngine(
    'a web server that alone is cut off from the database',
    engine => {
      test('says so, and whoever asks it is served by the other one, writes once', async t => {
        const { proxies, first, second, balancer } = await startSite(t, engine)
        const clients: Client[] = []
        while (clients.length < 6) clients.push(await signedIn(t, balancer))
        const directClient = await signedIn(t, first)
        const shoppers = clients.map(startShopping)
        await Promise.all(shoppers.map(({ started }) => started))
        proxies[0].freeze()
        await eventually(async () =>
          assert.match(await getReadiness(first), new RegExp(`^503 .*no database here, ${second.name} has one`))
        )
        assert.match(await getReadiness(second), /^200 /)
        const { status, headers } = await directClient.get('/carrinho/')
        assert.deepEqual([status, headers['x-carrinho-elsewhere']], [504, second.name])
        await wait(1_000)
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

      test('says so also where only packets of full size are lost, on the way back or on the way there', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const client = await signedIn(t, first)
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

      test('knows the other one also after that was without a database for long', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const readHeartbeat = async ({ name }: TestServer) => {
          const [row] = await database.query(`select seen_at from servers where name = '${name}'`)
          return Number(row?.seen_at)
        }
        proxies[1].freeze()
        await eventually(async () => assert.match(await getReadiness(second), /^503 /))
        // As if a minute had gone by, after which the first looks twice who is there.
        await database.query(`update servers set seen_at = seen_at - 60000 where name = '${second.name}'`)
        // And as if one had died where it is, whose clock was ahead.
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

      test('answers in words of its own who was told that it lives: no balancer sends that elsewhere any more', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const client = await signedIn(t, first)
        await lockItems(t, database)
        const pageRequest = http.get(`${first.url}/carrinho/`, {
          agent: false,
          headers: { cookie: cookieHeader(client), 'x-carrinho-interim': '102' }
        })
        const responsePromise = once(pageRequest, 'response') as Promise<[http.IncomingMessage]>
        // It waits for a database that answers, until there is none.
        await once(pageRequest, 'information')
        proxies[0].freeze()
        const [response] = await responsePromise
        response.resume()
        assert.deepEqual([response.statusCode, response.headers['x-carrinho-elsewhere']], [503, second.name])
      })

      test('sends programs to the other one, which does under its key what they sent', async t => {
        const { database, proxies, first, second, balancer } = await startSite(t, engine)
        const { account } = await signedIn(t, balancer)
        const token = await createApiToken({ database }, account.email, 'write')
        const [direct, balanced] = [new ApiClient(first, token), new ApiClient(balancer, token)]
        assert.equal((await direct.get('/account')).status, 200)
        proxies[0].freeze()
        await eventually(async () => assert.match(await getReadiness(first), /^503 /))
        const add = (apiClient: ApiClient) =>
          apiClient.post('/lists/first/items', { name: 'Cerejas' }, { headers: { 'idempotency-key': 'cherries' } })
        for (const reply of [await direct.get('/account'), await direct.get('/lists/first/items'), await add(direct)]) {
          assertProblem(reply, 504, 'database_elsewhere')
          assert.equal(reply.headers['x-carrinho-elsewhere'], second.name)
          assert.ok(Number(reply.headers['retry-after']) > 0, reply.headers['retry-after'])
        }
        assert.equal((await balanced.get('/account')).status, 200)
        const added = await add(balanced)
        assert.equal(added.status, 201, added.text)
        assert.deepEqual((await add(balanced)).json(), added.json())
        await proxies[0].restore()
        // On a busy machine it may take the database for lost once more, and say so.
        await eventually(async () => assert.deepEqual((await add(direct)).json(), added.json()))
      })

      test('does not have a write without a key sent again: its page keeps what was typed', async t => {
        const { proxies, first, second } = await startSite(t, engine)
        const singleServerBalancer = await startHaproxy(t, labBalancerConfig([first, first]))
        const client = await signedIn(t, singleServerBalancer)
        await client.get('/carrinho/')
        proxies[0].freeze()
        await eventually(async () => assert.match(await getReadiness(first), /^503 /))
        const reply = await client.addItem({ tipo: 'Cerejas' }, { operation: '' })
        assert.equal(reply.status, 503)
        assert.equal(reply.headers['x-carrinho-elsewhere'], second.name)
        assert.match(reply.text, /Cerejas/)
      })
    },
    ['mariadb', 'postgres']
  )

  forEachEngine(
    'a web server whose packets of full size do not reach the balancer',
    engine => {
      test('gets no requests, though its small answers come through', async t => {
        const { env } = await createTestDatabase(t, engine)
        const [first, second] = await Promise.all([startServer(t, env), startServer(t, env)])
        const proxy = await startTcpProxy(t, first.port)
        const balancer = await startHaproxy(t, webBalancerConfig([{ name: 'first', port: proxy.port }, second]))
        await waitForRoundRobin(balancer)
        proxy.dropLargePackets('responses')
        await eventually(async () => {
          for (let n = 0; n < 4; n++) {
            const { headers } = await request(`${balancer.url}/whoami`)
            assert.equal(headers['x-served-by'], second.name)
          }
        })
        await proxy.restore()
        await waitForRoundRobin(balancer)
      })
    },
    ['sqlite']
  )

  forEachEngine(
    'an outage of the whole database',
    engine => {
      test('is no server’s own: both stay ready, pages wait for it, programs hear nothing but the answer', async t => {
        const { proxies, first, second, balancer } = await startSite(t, engine, scaledTimeout(1600))
        const client = await signedIn(t, balancer)
        const cookie = `cookie: ${cookieHeader(client)}`
        for (const proxy of proxies) proxy.freeze()
        const page = client.get('/carrinho/')
        const statusFor = (accept: string) =>
          readFirstStatusLine(balancer.port, ['GET /carrinho/ HTTP/1.1', 'host: x', `accept: ${accept}`, cookie])
        const apiStatuses = Promise.all([statusFor('*/*'), statusFor('application/json')])
        const browserStatus = statusFor('text/html')
        const directStatus = readFirstStatusLine(first.port, ['GET /carrinho/ HTTP/1.1', 'host: x', cookie])
        await Promise.all([wait(3_000), browserStatus])
        for (const server of [first, second]) assert.match(await getReadiness(server), /^200 /)
        for (const proxy of proxies) await proxy.restore()
        assert.equal((await page).status, 200)
        assert.deepEqual(await apiStatuses, ['HTTP/1.1 200 OK', 'HTTP/1.1 200 OK'])
        assert.equal(await directStatus, 'HTTP/1.1 200 OK')
        assert.equal(await browserStatus, 'HTTP/1.1 102 Processing', 'a browser request gets an interim response')
      })

      test('ends for one server after the other: who waits for the later one is answered by it', async t => {
        const { database, proxies, first, second } = await startSite(t, engine)
        const client = await signedIn(t, first)
        for (const proxy of proxies) proxy.freeze()
        const page = client.get('/carrinho/', { 'x-carrinho-interim': '102' })
        // The first knows that both have lost it once it tells who waits to go on waiting; the page above was told, too.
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
    ['mariadb', 'postgres']
  )
})
