import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { startHaproxyWithLabConfig } from '../helper/lab-balancer.ts'
import { setUpSuiteRecipeSite } from '../helper/recipe-site.ts'
import {
  assertProblemResponse,
  createTestUser,
  setUpSuiteSite,
  skipWithoutHaproxy,
  TestClient,
  type TestEnvVariables
} from '../helper.ts'

describe('web.cfg: a recipe’s site that does not respond', { skip: skipWithoutHaproxy(), concurrency: true }, () => {
  // Longer than `timeout server`, and shorter than the 9 s that the balancer waits for a live server.
  const env: TestEnvVariables = { DB_REQUEST_MS: '5000' }
  const recipeSite = setUpSuiteRecipeSite(env)
  const site = setUpSuiteSite('sqlite', { env })

  for (const [client, headers] of Object.entries({
    'an API client with an idempotency key': {},
    'an API client without one': { 'idempotency-key': undefined },
    'a client that calls fetch': { 'sec-fetch-mode': 'cors' }
  })) {
    test(`is requested once, and ${client} gets the 504 of carrinho`, async t => {
      const balancer = await startHaproxyWithLabConfig(t, 'web.cfg', site.server.port)
      const { token } = (await createTestUser(t, site)).api
      const { api } = new TestClient(t, { url: balancer.site }, token)
      let requestCount = 0
      const url = recipeSite.handle(() => requestCount++)
      assertProblemResponse(await api.post('/recipes/read', { url }, { headers }), 504, 'site_timeout')
      assert.equal(requestCount, 1)
    })
  }
})
