import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  assertItemsAddedOnce,
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  type LegacyJsonItem,
  legacyAddForm,
  startTestServerProcess,
  type TestClient
} from '../helper.ts'

/** Adds items continuously until the server dies, appending each acknowledged name to `acknowledged`. */
async function writeUntilKilled(client: TestClient, label: string, acknowledged: string[]): Promise<void> {
  for (let n = 1; n <= 10_000; n++) {
    const tipo = `${label} item ${n}`
    const form = {
      ...legacyAddForm(client, { tipo, quantidade: 1 }),
      operation: randomBytes(16).toString('base64url')
    }
    try {
      const reply = await client.postRaw('/carrinho/', form, { accept: 'application/json' })
      assert.equal(reply.status, 201, reply.text)
    } catch (error) {
      if (error instanceof assert.AssertionError) throw error
      return
    }
    acknowledged.push(tipo)
  }
}

async function killWhileWriting(server: TestServer, client: TestClient, round: number, acknowledged: string[]) {
  const before = acknowledged.length
  client.moveTo(server)
  const writers = [1, 2, 3].map(writer => writeUntilKilled(client, `round ${round} writer ${writer}`, acknowledged))
  const target = before + 5 + (round % 7) * 3
  let haveWritersStopped = false
  const writersStopped = Promise.all(writers).finally(() => {
    haveWritersStopped = true
  })
  writersStopped.catch(() => {})
  await eventually(
    () => assert.ok(haveWritersStopped || acknowledged.length >= target, 'too few writes were acknowledged'),
    {
      intervalMs: 1
    }
  )
  await server.kill()
  await writersStopped
  assert.ok(acknowledged.length >= target)
}

function assertNothingLost(items: LegacyJsonItem[], acknowledged: string[]) {
  const names = new Set(items.map(({ tipo }) => tipo))
  assert.deepEqual(
    acknowledged.filter(name => !names.has(name)),
    [],
    'acknowledged items were lost'
  )
  assertItemsAddedOnce(items, 1)
}

forEachEngine(
  'SIGKILL during writes',
  engine => {
    test('loses no acknowledged write and does not block the next start, in 20 rounds', async t => {
      const { env } = await createTestDatabase(t, engine)
      const acknowledged: string[] = []
      let server = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, server)
      for (let round = 1; round <= 20; round++) {
        await killWhileWriting(server, client, round, acknowledged)
        server = await startTestServerProcess(t, env)
        client.moveTo(server)
        assertNothingLost(await client.items(), acknowledged)
      }
      assert.equal(await server.stop(), 0)
    })

    test('does not affect a second server with the same DATA_DIR', async t => {
      const { env } = await createTestDatabase(t, engine)
      const acknowledged: string[] = []
      const survivor = await startTestServerProcess(t, env)
      const client = await createSignedInClient(t, survivor)
      for (let round = 1; round <= 3; round++) {
        const victim = await startTestServerProcess(t, env)
        await killWhileWriting(victim, client, round, acknowledged)
        client.moveTo(survivor)
        assertNothingLost(await client.items(), acknowledged)
        assert.equal((await client.addItem({ tipo: `survivor ${round}`, quantidade: 1 })).status, 303)
      }
    })
  },
  { only: ['sqlite'] }
)
