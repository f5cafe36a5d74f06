import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createTestDatabase,
  eventually,
  forEachEngine,
  runCliInChildProcess,
  startTestServerProcess
} from '../helper.ts'

forEachEngine('web servers that share a database', engine => {
  test('are listed by `carrinho status` until they shut down', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, { ...database.env, SERVER_NAME: 'web07' })
    const getStatus = async () => (await runCliInChildProcess(['status'], database.env)).stdout
    await eventually(async () =>
      assert.match(await getStatus(), /^server: web07, release \d+\.\d+\.\d+, .* seen \d+ s ago$/m)
    )
    await server.stop()
    assert.doesNotMatch(await getStatus(), /^server:/m)
  })
})
