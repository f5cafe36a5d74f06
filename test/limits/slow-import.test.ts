import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { MAX_ITEMS_PER_LIST } from '../../src/model/limits.ts'
import { IDLE_TRANSACTION_TIMEOUT_SECONDS } from '../../src/store/drivers/base-connection.ts'
import {
  createTestDatabase,
  createTestUser,
  eventually,
  forEachEngine,
  openTestStore,
  scaledTimeout,
  sleepMs,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  type TestEnvVariables
} from '../helper.ts'

/** Enough for a statement between each two stalls. largest-export.test.ts imports full lists. */
const ITEM_COUNT = 2500
const ITEMS_INSERT = /insert into .compras./
const CHANGE_INSERT = /insert into .changes./
const PAUSE_MS = IDLE_TRANSACTION_TIMEOUT_SECONDS * 1000 + 500

const buildFile = (count: number): Buffer =>
  Buffer.from(Array.from({ length: count }, (_, n) => `artigo x${n.toString(36)}x`).join('\n'))

forEachEngine(
  'a large import',
  engine => {
    /** Starts a server whose data passes through `onData` on its way to the database. */
    async function startSite(
      t: TestContext,
      onData: Parameters<typeof startFaultInjectingTcpProxy>[2],
      env: TestEnvVariables
    ) {
      const database = await createTestDatabase(t, engine)
      const port = Number(new URL(database.url as string).port)
      const proxy = await startFaultInjectingTcpProxy(t, port, onData)
      const server = await startTestServerProcess(t, { ...database.envWithPort(proxy.port), ...env })
      const { api } = await createTestUser(t, { database, server })
      const count = async (rows: string) => Number((await database.query(`select count(*) as n from ${rows}`))[0]?.n)
      return {
        server,
        send: (query: string, raw: Buffer) =>
          api.post(`/import${query}`, undefined, {
            raw,
            headers: { 'content-type': 'text/plain', 'idempotency-key': 'the-import' }
          }),
        countRows: async () => ({
          items: await count('compras'),
          newLists: await count('lists where first_of is null'),
          changes: await count('changes')
        })
      }
    }

    for (const [target, query, newLists] of [
      ['a new list', '', 1],
      ['an existing list', '?to=first', 0]
    ] as const) {
      test(`into ${target} succeeds although the web server stalls beyond the usual timeouts`, async t => {
        const requestMs = Number(scaledTimeout(3000))
        let stallsLeft = Math.ceil(requestMs / PAUSE_MS)
        let isStalled = false
        const connections = new Set<object>()
        const stall = async () => {
          stallsLeft--
          isStalled = true
          site.server.process.kill('SIGSTOP')
          await sleepMs(PAUSE_MS)
          site.server.process.kill('SIGCONT')
          isStalled = false
        }
        const site = await startSite(
          t,
          (chunk, connection) => {
            if (ITEMS_INSERT.test(String(chunk))) connections.add(connection)
            if (connections.has(connection) && stallsLeft > 0 && !isStalled) void stall()
            return undefined
          },
          { DB_REQUEST_MS: String(requestMs) }
        )
        const response = await site.send(query, buildFile(ITEM_COUNT))
        assert.equal(response.status, 201, site.server.logs.slice(-10).join('\n'))
        assert.deepEqual([stallsLeft, connections.size], [0, 1], 'the first attempt survives all stalls')
        assert.deepEqual(await site.countRows(), { items: ITEM_COUNT, newLists, changes: 1 + newLists })
      })

      test(`into ${target} leaves nothing if it fails, and its retries import once`, async t => {
        let isFailing = true
        const failAfterItems = (chunk: Buffer) => (isFailing && CHANGE_INSERT.test(String(chunk)) ? 'lose' : undefined)
        const site = await startSite(t, failAfterItems, { DB_REQUEST_MS: scaledTimeout(1000) })
        const file = buildFile(1000)
        assert.equal((await site.send(query, file)).status, 503)
        assert.deepEqual(await site.countRows(), { items: 0, newLists: 0, changes: 0 })
        isFailing = false
        await eventually(async () => assert.equal((await site.send(query, file)).status, 201))
        assert.equal((await site.send(query, file)).headers['idempotency-replayed'], 'true')
        assert.deepEqual(await site.countRows(), { items: 1000, newLists, changes: 1 + newLists })
      })
    }

    test('leaves its connection with the usual timeouts', async t => {
      const database = await createTestDatabase(t, engine)
      const store = await openTestStore(t, { ...database.env, DB_POOL: '1' })
      const sql =
        engine === 'mariadb'
          ? 'select connection_id(), @@idle_transaction_timeout, @@max_statement_time'
          : `select pg_backend_pid(), current_setting('idle_in_transaction_session_timeout'), current_setting('statement_timeout')`
      const readTimeouts = (rowCount: number) =>
        store.createJobSession('test').transaction(async tx => {
          await tx.expectRows(rowCount)
          return (await tx.runRaw({ sql, params: [] }, true)).rows[0] as unknown[]
        })
      const [, ...usual] = await readTimeouts(1)
      await eventually(async () => {
        const [connection, ...extended] = await readTimeouts(MAX_ITEMS_PER_LIST)
        assert.notDeepEqual(extended, usual)
        assert.deepEqual(await readTimeouts(1), [connection, ...usual])
      })
    })
  },
  { only: ['mariadb', 'postgres'] }
)
