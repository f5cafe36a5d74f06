import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, sendTestRequest, setUpSuiteSite, TestClient, type TestResponse } from '../helper.ts'

type Headers = Record<string, string>
type Treatment = 'plain' | 'secure cookies' | 'secure cookies and HSTS'

async function findTreatment({ url }: { url: string }, headers: Headers): Promise<Treatment> {
  const response = await sendTestRequest(`${url}/login`, { headers })
  const hasHsts = response.headers['strict-transport-security'] !== undefined
  if (/^__Host-.*; Secure/.test(String(response.headers['set-cookie'])))
    return hasHsts ? 'secure cookies and HSTS' : 'secure cookies'
  assert.ok(!hasHsts, 'HSTS without secure cookies')
  return 'plain'
}

const FORWARDED = { 'x-forwarded-for': '203.0.113.7' }

const CASES: { env: Record<string, string>; requests: [Headers, Treatment][] }[] = [
  {
    env: { PUBLIC_URL: 'https://shop.example', TRUST_PROXY: '' },
    requests: [
      [{ host: 'shop.example' }, 'secure cookies and HSTS'],
      [{ host: 'SHOP.example:443' }, 'secure cookies and HSTS'],
      [{ host: 'shop.example', 'x-forwarded-proto': 'http' }, 'secure cookies and HSTS'],
      [{ host: 'web01:5000', 'x-forwarded-host': 'shop.example' }, 'secure cookies and HSTS'],
      [{ host: 'web01:5000', 'x-forwarded-proto': 'https' }, 'secure cookies and HSTS'],
      [{ host: 'web01:5000', forwarded: 'for=203.0.113.7;host=shop.example' }, 'secure cookies and HSTS'],
      [{ host: 'shop.example:5000' }, 'plain'],
      [{ host: 'shop.example:5000', ...FORWARDED }, 'plain'],
      [{ host: 'localhost' }, 'plain'],
      [{ host: 'localhost:5000' }, 'plain'],
      [{ host: '192.168.1.7:5000' }, 'plain'],
      [{ host: 'shop.example.org' }, 'plain']
    ]
  },
  {
    env: { PUBLIC_URL: 'https://shop.example:8443', TRUST_PROXY: '' },
    requests: [
      [{ host: 'shop.example:8443' }, 'secure cookies'],
      [{ host: 'shop.example', ...FORWARDED }, 'secure cookies'],
      [{ host: 'shop.example' }, 'plain'],
      [{ host: 'shop.example:5000' }, 'plain']
    ]
  },
  {
    env: { PUBLIC_URL: 'https://localhost', TRUST_PROXY: '' },
    requests: [
      [{ host: 'localhost' }, 'secure cookies'],
      [{ host: 'localhost:5000' }, 'plain']
    ]
  },
  {
    env: { PUBLIC_URL: 'https://shop.example:8443', TRUST_PROXY: 'loopback' },
    requests: [
      [{ host: 'shop.example:8443', ...FORWARDED }, 'secure cookies'],
      [{ host: 'shop.example', 'x-forwarded-proto': 'https' }, 'secure cookies and HSTS'],
      [{ host: 'shop.example', 'x-forwarded-proto': 'http' }, 'plain']
    ]
  },
  {
    env: { PUBLIC_URL: 'http://shop.example', TRUST_PROXY: '' },
    requests: [[{ host: 'shop.example', 'x-forwarded-proto': 'https' }, 'plain']]
  }
]

for (const { env, requests } of CASES) {
  describe(`PUBLIC_URL=${env.PUBLIC_URL} with TRUST_PROXY=${env.TRUST_PROXY}`, () => {
    const site = setUpSuiteSite('sqlite', { env })

    test('decides which requests count as HTTPS', async () => {
      for (const [headers, expected] of requests)
        assert.equal(await findTreatment(site.server, headers), expected, JSON.stringify(headers))
    })
  })
}

/** An old browser, which sends no `Sec-Fetch-Site`, behind a proxy that replaces `Host`. */
class ProxiedClient extends TestClient {
  override send(method: string, path: string, options: Parameters<TestClient['send']>[2] = {}): Promise<TestResponse> {
    const headers = { 'x-forwarded-proto': 'https', origin: 'https://shop.example', ...options.headers }
    return super.send(method, path, { ...options, headers })
  }
}

describe('an https PUBLIC_URL without TRUST_PROXY', () => {
  const site = setUpSuiteSite('sqlite', { env: { PUBLIC_URL: 'https://shop.example', TRUST_PROXY: '' } })

  test('accepts forms from that origin only, although the proxy replaces Host', async t => {
    const client = new ProxiedClient(t, site.server)
    await client.signup()
    assert.ok(client.cookies.has('__Host-carrinho_session'))
    assert.equal((await client.addItem()).status, 303)
    for (const origin of ['https://evil.example', 'https://shop.example:8443', 'http://shop.example'])
      assert.equal((await client.post('/logout', {}, { origin })).status, 403, origin)
  })

  test('keeps a session of the plain port apart, and does not report it as revoked over HTTPS', async t => {
    const client = await createSignedInClient(t, site.server)
    const { status, headers } = await client.get('/carrinho/', { host: 'shop.example' })
    assert.deepEqual([status, headers['x-carrinho-session']], [302, undefined])
    assert.equal((await client.get('/carrinho/', { host: 'shop.example:5000' })).status, 200)
  })

  test('warns that all clients share one limit of failed logins', () => {
    assert.ok(site.server.logs.some(line => line.includes('TRUST_PROXY is not set')))
  })
})
