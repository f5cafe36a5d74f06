import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  runCliInChildProcess,
  startTestServerProcess
} from '../helper.ts'

const hasWarmedUp = (server: TestServer) => server.logs.some(line => line.includes('warmed up'))

forEachEngine('warming up', engine => {
  test('a server warms up before it listens only if another one is serving behind the balancer', async t => {
    const { env } = await createTestDatabase(t, engine)
    const first = await startTestServerProcess(t, { ...env, LOG_LEVEL: 'info' })
    await eventually(async () => assert.match((await runCliInChildProcess(['status'], env)).stdout, /^server: /m))
    const second = await startTestServerProcess(t, { ...env, LOG_LEVEL: 'info' })
    const withoutBalancer = await startTestServerProcess(t, { ...env, LOG_LEVEL: 'info', TRUST_PROXY: '' })
    assert.deepEqual([first, second, withoutBalancer].map(hasWarmedUp), [false, true, false])

    const client = await createSignedInClient(t, second)
    await client.addItem({ tipo: 'leite' })
    assert.match((await client.get('/carrinho/')).text, /leite/)
  })
})
