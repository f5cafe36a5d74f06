import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { readConfig } from '../../src/config/config.ts'
import { createWebServer } from '../../src/server.ts'
import { DEFAULT_TEST_SERVER_ENV } from '../helper/processes.ts'
import { createTestDatabase, registerTestCleanup } from '../helper.ts'

/** Returns a function that requests /metrics from any IP address, which a real connection in a test cannot have. */
async function createScraper(t: TestContext, env: Record<string, string> = {}) {
  const database = await createTestDatabase(t, 'sqlite')
  const config = readConfig({ ...DEFAULT_TEST_SERVER_ENV, ...database.env, ...env })
  const { app, close } = await createWebServer(config, { write() {} })
  registerTestCleanup(t, close)
  return async (remoteAddress: string, headers: Record<string, string> = {}) =>
    (await app.inject({ url: '/metrics', remoteAddress, headers })).statusCode
}

test('without a token, /metrics admits only loopback and private addresses', async t => {
  const scrape = await createScraper(t)
  for (const address of ['127.0.0.1', '::1', '10.1.2.3', '172.30.1.9', '::ffff:192.168.1.7', 'fd6b::2', 'fe80::1%eth0'])
    assert.equal(await scrape(address), 200, address)
  for (const address of ['203.0.113.7', '::ffff:203.0.113.7', '172.32.0.1', '100.64.0.1', '2001:db8::1'])
    assert.equal(await scrape(address), 403, address)
})

test('without a token, /metrics refuses a forwarded request, whether or not the proxy is trusted', async t => {
  const scrape = await createScraper(t, { TRUST_PROXY: '10.0.0.1', PUBLIC_URL: 'https://shop.example' })
  for (const proxy of ['10.0.0.1', '10.0.0.2']) {
    assert.equal(await scrape(proxy, { host: 'shop.example:5000' }), 200)
    for (const [name, value] of Object.entries({
      'x-forwarded-for': '192.168.1.7',
      'x-forwarded-proto': 'http',
      'x-forwarded-host': 'other.example',
      'x-real-ip': '127.0.0.1',
      forwarded: 'for=127.0.0.1',
      via: '1.1 proxy',
      host: 'shop.example'
    }))
      assert.equal(await scrape(proxy, { [name]: value }), 403, `${name} from ${proxy}`)
  }
})

test('with the token, /metrics admits any address and any proxy', async t => {
  const token = 'a-token-of-many-letters'
  const scrape = await createScraper(t, { METRICS_TOKEN: token })
  assert.equal(await scrape('203.0.113.7', { authorization: `Bearer ${token}`, via: '1.1 proxy' }), 200)
  assert.equal(await scrape('127.0.0.1'), 401)
})
