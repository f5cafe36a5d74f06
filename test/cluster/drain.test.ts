import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { describe, test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  addItemDuringShutdown,
  buildWebHaproxyConfig,
  createSignedInClient,
  createTestDatabase,
  eventually,
  extractVisibleText,
  forEachEngine,
  scaledTimeout,
  sendTestRequest,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess,
  TestClient,
  waitUntilServersAlternate
} from '../helper.ts'

/**
 * Returns the status expected from any server, as all share one database. A redirect to the login page is a failure
 * too.
 */
const expectedStatus = (path: string) => (path === 'add' ? 303 : 200)

/** Sends requests continuously over keep-alive connections until stopped. */
function startLoad(client: TestClient, paths: string[]) {
  const responses: { status: number; server: string; path: string }[] = []
  const failures: string[] = []
  let isStopping = false
  const done = (async () => {
    for (let n = 0; !isStopping; n++) {
      const path = paths[n % paths.length] ?? '/'
      try {
        const reply = path === 'add' ? await client.addItem({ tipo: `item ${n}` }) : await client.get(path)
        responses.push({ status: reply.status, server: String(reply.headers['x-served-by']), path })
        if (reply.status !== expectedStatus(path)) {
          failures.push(
            `${path} returned ${reply.status} (${reply.headers['x-served-by'] ?? 'HAProxy'}): ${extractVisibleText(reply.text)}`
          )
        }
      } catch (error) {
        failures.push(`${path}: ${(error as Error).message}`)
      }
    }
  })()
  return {
    responses,
    failures,
    stop() {
      isStopping = true
      return done
    }
  }
}

forEachEngine(
  'graceful shutdown',
  engine => {
    test('after SIGTERM the server reports not ready at once, keeps serving for DRAIN_MS and exits with 0', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '60000' })
      const client = await createSignedInClient(t, server)
      server.process.kill('SIGTERM')
      await eventually(async () => {
        const ready = await sendTestRequest(`${server.url}/health/ready`)
        assert.equal(ready.status, 503)
        assert.match(ready.text, /drain/i)
      })
      assert.equal(
        (await sendTestRequest(`${server.url}/health/live`)).status,
        200,
        'the server stays live while draining'
      )
      assert.ok(await client.isSignedIn())
      assert.equal((await client.addItem()).status, 303)

      const shortDrainServer = await startTestServerProcess(t, { ...env, DRAIN_MS: '1500' })
      const startedAt = performance.now()
      assert.equal(await shortDrainServer.stop(), 0)
      const endedMs = performance.now() - startedAt
      assert.ok(endedMs >= 1400, `ended after ${endedMs} ms`)
    })

    test('a request in flight when the listener closes is completed', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '100' })
      const client = await createSignedInClient(t, server)
      assert.equal(await addItemDuringShutdown(client, server.url, () => server.process.kill('SIGTERM')), 303)
      assert.equal(await server.exited, 0)
      const next = await startTestServerProcess(t, env)
      client.moveTo(next)
      assert.deepEqual(
        (await client.items()).map(item => item.tipo),
        ['Sent slowly']
      )
    })

    test('idle connections do not delay shutdown', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '0' })
      const client = new TestClient(t, server)
      await client.get('/')
      // A server that does not exit by itself is killed and has no exit code.
      assert.equal(await server.stop(), 0)
    })

    test('a connection that has sent nothing, as browsers open in advance, does not delay shutdown', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '0' })
      const socket = connect(server.port, '127.0.0.1').on('error', () => {})
      t.after(() => socket.destroy())
      await once(socket, 'connect')
      // The server accepts connections in order, so it has accepted the unused one when it responds to this one.
      await new TestClient(t, server).get('/')
      assert.equal(await server.stop(), 0)
    })

    test('a second signal is ignored within one second, and forces an exit after that', async t => {
      const { env } = await createTestDatabase(t, engine)
      for (const [first, second] of [
        ['SIGTERM', 'SIGTERM'],
        ['SIGINT', 'SIGINT'],
        ['SIGHUP', 'SIGTERM'],
        ['SIGINT', 'SIGHUP']
      ] as const) {
        const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '60000' })
        const startedAt = performance.now()
        server.process.kill(first)
        await eventually(async () => assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 503))
        await eventually(() => {
          server.process.kill(second)
          assert.ok(server.process.exitCode !== null, 'the process is still running')
        })
        assert.notEqual(await server.exited, 0)
        const endedMs = performance.now() - startedAt
        assert.ok(endedMs >= 1000, `${first} and ${second} ended it after ${endedMs} ms`)
      }
    })

    test('a signal during start-up stops the server', async t => {
      const { env } = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...env, DRAIN_MS: '0' }, { waitFor: 'none' })
      await server.stop()
      assert.notEqual(server.process.signalCode, 'SIGKILL', 'the server exited without being killed')
    })
  },
  { only: ['sqlite'] }
)

describe('behind HAProxy', { skip: skipWithoutHaproxy() ?? false }, () => {
  forEachEngine(
    'two web servers',
    engine => {
      test('are used round robin and share a session', async t => {
        const { env } = await createTestDatabase(t, engine)
        const servers = await Promise.all([startTestServerProcess(t, env), startTestServerProcess(t, env)])
        const proxy = await startTestHaproxy(t, buildWebHaproxyConfig(servers))
        await waitUntilServersAlternate(proxy)
        const client = await createSignedInClient(t, proxy)
        const servedBy: string[] = []
        for (let n = 0; n < 10; n++) {
          const reply = await client.get('/carrinho/')
          assert.equal(reply.status, 200)
          servedBy.push(String(reply.headers['x-served-by']))
        }
        for (let n = 1; n < servedBy.length; n++) assert.notEqual(servedBy[n], servedBy[n - 1], servedBy.join(' '))
      })

      test('a rolling restart causes no failed request under continuous load', async t => {
        const { env } = await createTestDatabase(t, engine)
        const options = { ...env, DRAIN_MS: scaledTimeout(1000) }
        let servers: TestServer[] = await Promise.all([
          startTestServerProcess(t, options),
          startTestServerProcess(t, options)
        ])
        const proxy = await startTestHaproxy(t, buildWebHaproxyConfig(servers))
        await waitUntilServersAlternate(proxy)
        const clients = await Promise.all([1, 2, 3].map(() => createSignedInClient(t, proxy)))
        const loads = clients.map(client => startLoad(client, ['/carrinho/', 'add', '/conta']))
        const countResponses = () => loads.reduce((sum, load) => sum + load.responses.length, 0)
        const waitForTraffic = async (mark: number) =>
          eventually(() => assert.ok(countResponses() > mark + 30, 'the load continues'))

        for (const [index, server] of servers.entries()) {
          await waitForTraffic(countResponses())
          assert.equal(await server.stop(), 0)
          await waitForTraffic(countResponses())
          const restarted = await startTestServerProcess(t, {
            ...options,
            PORT: String(server.port),
            SERVER_NAME: server.name
          })
          servers = servers.with(index, restarted)
          const marks = loads.map(load => load.responses.length)
          await eventually(() => {
            const recent = loads.flatMap((load, n) => load.responses.slice(marks[n]))
            assert.ok(
              recent.some(({ server }) => server === restarted.name),
              'the restarted server is used again'
            )
          })
        }
        await Promise.all(loads.map(load => load.stop()))
        for (const { name, process } of servers) assert.equal(process.exitCode, null, `${name} is still running`)
        assert.deepEqual(
          loads.flatMap(load => load.failures),
          []
        )
        for (const [index, client] of clients.entries()) {
          const added = loads[index]?.responses.filter(({ path }) => path === 'add').length
          assert.equal((await client.items()).length, added, 'every acknowledged item exists exactly once')
        }
      })
    },
    { only: ['mariadb'] }
  )
})
