import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startInProcessServerWithNewDb } from '../helper/in-process.ts'
import { sendTestRequest } from '../helper.ts'

const HOUR_MS = 3_600_000

test('a server starts even if a plugin takes longer than the 10 s that Fastify allows by default', async t => {
  const { url } = await startInProcessServerWithNewDb(t, app => {
    // Fastify starts a plugin's timer before it calls the plugin, so an earlier plugin installs the fake clock.
    app.register(async () => t.mock.timers.enable({ apis: ['setTimeout'] }))
    app.register(async () => {
      t.mock.timers.tick(HOUR_MS)
      t.mock.timers.reset()
    })
  })
  assert.equal((await sendTestRequest(`${url}/health/ready`)).status, 200)
})
