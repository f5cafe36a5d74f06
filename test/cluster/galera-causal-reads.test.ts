import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createConnection, type RowDataPacket } from 'mysql2/promise'
import { startTestGaleraCluster } from '../helper/galera.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  registerTestCleanup,
  skipUnlessInCi,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

/** The read waits until the test lets the node catch up, so no timeout may end it. */
const longTimeouts = { DB_STATEMENT_MS: '60000', DB_REQUEST_MS: '60000' }

test('a read on a lagging Galera node waits for the write that another node acknowledged', async t => {
  const nodes = await startTestGaleraCluster(t)
  const skipReason = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'mariadb', { server: nodes[0] })
  const onSecondNode = { ...database.envWithPort(Number(new URL(nodes[1]).port)), ...longTimeouts }
  const [first, causal, nonCausal] = await Promise.all([
    startTestServerProcess(t, database.env),
    startTestServerProcess(t, onSecondNode),
    startTestServerProcess(t, { ...onSecondNode, CAUSAL_READS: 'off' })
  ])
  const writer = await createSignedInClient(t, first)
  const readNames = async (server: { url: string }) => {
    const reader = new TestClient(t, server)
    for (const [name, value] of writer.cookies) reader.cookies.set(name, value)
    return (await reader.items()).map(({ tipo }) => tipo).sort()
  }
  assert.equal((await writer.addItem({ tipo: 'Leite' })).status, 303)
  for (const server of [causal, nonCausal]) {
    await eventually(async () => assert.deepEqual(await readNames(server), ['Leite']))
  }

  // While it holds this lock, the second node receives writes but does not apply them.
  const admin = await createConnection(nodes[1])
  registerTestCleanup(t, () => admin.end())
  await admin.query('flush tables with read lock')
  assert.equal((await writer.addItem({ tipo: 'Sal' })).status, 303)
  assert.deepEqual(await readNames(nonCausal), ['Leite'], 'the node lags')

  let hasReturned = false
  const read = readNames(causal).finally(() => {
    hasReturned = true
  })
  const unlock = async () => {
    await eventually(async () => {
      const [waiting] = await admin.query<RowDataPacket[]>(
        `select id from information_schema.processlist where id <> connection_id() and info like '%sessions%' and time_ms > 100`
      )
      assert.ok(hasReturned || waiting.length > 0, 'the read has reached the node')
    })
    await admin.query('unlock tables')
  }
  const [names] = await Promise.all([read, unlock()])
  assert.deepEqual(names, ['Leite', 'Sal'])
})
