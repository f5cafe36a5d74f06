import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { waitForHints } from '../helper/event-stream.ts'
import { skipWithoutNetworkNamespaces, startTestServerInNamespace } from '../helper/network-namespace.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  readTestMetric,
  registerTestCleanup,
  reserveFreePort,
  runCliInChildProcess,
  skipUnlessInCi,
  startTestServerProcess,
  type TestDatabase,
  type TestEnvVariables,
  type TestServer
} from '../helper.ts'

const findWarnings = ({ logs }: TestServer) => logs.filter(line => line.includes('PEER_ADDRESS'))
const readStatus = async ({ env }: TestDatabase) => (await runCliInChildProcess(['status'], env)).stdout

/** Waits until a server has written three more heartbeats, and so has compared two reads of its peers. */
async function waitForHeartbeats(database: TestDatabase, { name }: TestServer): Promise<void> {
  const times = new Set<unknown>()
  const assertEnough = async () => {
    const [row] = await database.query(`select seen_at from servers where name = '${name}' and address <> ''`)
    if (row) times.add(row.seen_at)
    assert.ok(times.size > 3)
  }
  await eventually(assertEnough, { intervalMs: 250 })
}

forEachEngine(
  'peer addresses',
  engine => {
    describe('in bridged containers', { skip: skipUnlessInCi(skipWithoutNetworkNamespaces()) ?? false }, () => {
      const startContainers = async (t: TestContext, getEnv: (publishedPort: number) => TestEnvVariables) => {
        const database = await createTestDatabase(t, engine)
        const ports = [await reserveFreePort(), await reserveFreePort()] as const
        const reachablePorts = [Number(new URL(database.url ?? '').port), ...ports]
        const start = (SERVER_NAME: string, publishedPort: number) =>
          startTestServerInNamespace(
            t,
            { ...database.env, SERVER_NAME, ...getEnv(publishedPort) },
            { publishedPort, reachablePorts }
          )
        return { database, servers: await Promise.all([start('web01', ports[0]), start('web02', ports[1])]) }
      }

      test('servers with the same address warn once, and status names them and the remedy', async t => {
        const { database, servers } = await startContainers(t, () => ({}))
        for (const server of servers) await eventually(() => assert.notDeepEqual(findWarnings(server), []))
        const [first] = servers
        const [status] = await Promise.all([readStatus(database), waitForHeartbeats(database, first)])
        assert.match(status, /^.* the same address, 127\.0\.0\.1:5000: web01, web02 \(set PEER_ADDRESS /m)
        const warnings = findWarnings(first).map(line => JSON.parse(line))
        assert.deepEqual(
          warnings.map(({ level, address, peer }) => ({ level, address, peer })),
          [{ level: 40, address: '127.0.0.1:5000', peer: 'web02' }]
        )
      })

      test('servers with PEER_ADDRESS find each other and exchange hints', async t => {
        const { database, servers } = await startContainers(t, port => ({ PEER_ADDRESS: `localhost:${port}` }))
        const [first, second] = servers
        for (const server of servers) {
          await eventually(async () => assert.equal(await readTestMetric(server, 'siblings'), 1))
        }
        await waitForHints(await createSignedInClient(t, first), second)
        const status = await readStatus(database)
        assert.match(status, new RegExp(`^server: web02, .* at localhost:${second.port},`, 'm'))
        assert.doesNotMatch(status, /PEER_ADDRESS/)
        assert.deepEqual(servers.flatMap(findWarnings), [])
      })
    })

    const startSuccessor = async (t: TestContext, stopPredecessor: (server: TestServer) => Promise<void>) => {
      const database = await createTestDatabase(t, engine)
      const predecessor = await startTestServerProcess(t, { ...database.env, SERVER_NAME: 'old' })
      await eventually(async () =>
        assert.equal((await database.query(`select id from servers where address <> ''`)).length, 1)
      )
      await stopPredecessor(predecessor)
      const env = { ...database.env, SERVER_NAME: 'new', PORT: String(predecessor.port) }
      return { database, predecessor, successor: await startTestServerProcess(t, env) }
    }

    test('the successor of a killed server reuses its address without a warning', async t => {
      const { database, successor } = await startSuccessor(t, server => server.kill())
      const heartbeats = waitForHeartbeats(database, successor)
      await eventually(async () =>
        assert.equal((await database.query(`select id from servers where address <> ''`)).length, 2)
      )
      const [status] = await Promise.all([readStatus(database), heartbeats])
      assert.doesNotMatch(status, /PEER_ADDRESS/)
      assert.deepEqual(findWarnings(successor), [])
    })

    test('a server that finishes its requests leaves its address to its successor without a warning', async t => {
      const { database, predecessor, successor } = await startSuccessor(t, async server => {
        // A request whose body never arrives keeps the server running after it has closed its port.
        const socket = connect(server.port, '127.0.0.1').on('error', () => {})
        registerTestCleanup(t, () => socket.destroy())
        socket.write(
          'POST /login HTTP/1.1\r\nHost: a\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n'
        )
        await once(socket, 'data')
        server.process.kill('SIGTERM')
        await eventually(() => assert.rejects(readTestMetric(server, 'ready'), { code: 'ECONNREFUSED' }))
      })
      await waitForHeartbeats(database, successor)
      assert.deepEqual([predecessor, successor].flatMap(findWarnings), [])
    })
  },
  { only: ['mariadb'] }
)
