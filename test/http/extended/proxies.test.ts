import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  eventually,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  sendTestRequest,
  setUpSuiteSite,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess,
  TestClient
} from '../../helper.ts'

const item = { product_type: 'Peras', quantity: '3', local: 'Praça' }
type Headers = Record<string, string>

interface HaproxyCase {
  /** HAProxy's `http-request` rules. */
  rules: string[]
  /** Host and Origin as the browser sends them. */
  host: string
  origin: string
  expected?: number
  isTls?: boolean
}

forEachEngine(
  'behind a proxy',
  engine => {
    const site = setUpSuiteSite(engine, { env: { TRUST_PROXY: '127.0.0.1, 10.9.0.0/16' } })

    test('a same-origin form is accepted, however the proxy rewrites the host', async t => {
      const client = await createSignedInClient(t, site.server)
      for (const headers of [
        // The browser's Sec-Fetch-Site decides.
        { host: 'shop.example', origin: 'https://shop.example:8443', 'sec-fetch-site': 'same-origin' },
        { host: 'web01:5000', origin: 'https://shop.example', 'sec-fetch-site': 'same-origin' },
        { host: 'web01:5000', origin: 'null', 'sec-fetch-site': 'same-origin' },
        { host: 'web01:5000', origin: 'https://shop.example', 'sec-fetch-site': 'none' },
        // Default ports.
        { host: 'shop.example:443', origin: 'https://shop.example' },
        { host: 'shop.example:80', origin: 'https://shop.example' },
        { host: 'shop.example:80', origin: 'http://shop.example' },
        { host: 'shop.example', origin: 'https://shop.example:443' },
        { host: 'SHOP.example', origin: 'https://shop.example' },
        { host: 'shop.example:8443', origin: 'https://shop.example:8443' },
        { host: '[2001:db8::1]:80', origin: 'http://[2001:db8::1]' },
        { host: '[2001:db8::1]:8080', origin: 'http://[2001:db8:0::1]:8080' },
        // An internal Host, with the public one in a forwarding header.
        { host: 'web01:5000', 'x-forwarded-host': 'shop.example', origin: 'https://shop.example' },
        { host: 'web01:5000', 'x-forwarded-host': 'shop.example:443', origin: 'https://shop.example' },
        { host: 'web01:5000', 'x-forwarded-host': 'shop.example, inner:8080', origin: 'https://shop.example' },
        {
          host: 'web01:5000',
          'x-forwarded-host': 'shop.example',
          'x-forwarded-port': '8443',
          origin: 'https://shop.example:8443'
        },
        { host: 'shop.example', 'x-forwarded-port': '8443', origin: 'https://shop.example:8443' },
        { host: 'shop.example', 'x-forwarded-port': '8080', origin: 'https://shop.example' },
        { host: 'shop.example', 'x-forwarded-host': 'inner', origin: 'https://shop.example' },
        {
          host: 'web01:5000',
          forwarded: 'for=192.0.2.7;proto=http;host=shop.example',
          origin: 'https://shop.example'
        },
        {
          host: 'web01:5000',
          forwarded: 'For="[2001:db8::7]:4711"; Host="shop.example:8443" ;Proto=http, for=10.9.0.1',
          origin: 'https://shop.example:8443'
        }
      ] as Headers[]) {
        const label = JSON.stringify(headers)
        // Send no X-Forwarded-For, which would make the server ignore Forwarded.
        const response = await postViaProxy(client, headers)
        assert.equal(response.status, 303, label)
      }
    })

    test('a cross-site form is rejected', async t => {
      const client = await createSignedInClient(t, site.server)
      for (const headers of [
        { host: 'shop.example', origin: 'https://shop.example', 'sec-fetch-site': 'cross-site' },
        { host: 'shop.example', origin: 'https://shop.example', 'sec-fetch-site': 'same-site' },
        { host: 'shop.example', origin: 'https://shop.example', 'sec-fetch-site': 'whatever' },
        { host: 'shop.example', origin: 'https://shop.example:8443' },
        { host: 'shop.example:8443', origin: 'https://shop.example' },
        { host: 'shop.example', origin: 'https://evil.example' },
        { host: 'shop.example', origin: 'https://shop.example.evil.example' },
        { host: 'shop.example', origin: 'ftp://shop.example' },
        { host: 'shop.example', origin: 'chrome-extension://shop.example' },
        { host: 'shop.example', origin: 'null' },
        { host: 'shop.example', origin: '' },
        { host: 'web01', 'x-forwarded-host': 'shop.example', origin: 'https://evil.example' }
      ] as Headers[]) {
        assert.equal((await postViaProxy(client, headers)).status, 403, JSON.stringify(headers))
      }
      assert.equal((await client.items()).length, 0)
    })

    test(
      'a cross-site rejection is logged once per origin and host, and the log is throttled',
      needsOwnProcess,
      async t => {
        const server = await startTestServerProcess(t, site.database.env)
        const client = await createSignedInClient(t, server)
        const getWarnings = () =>
          server.logs.filter(line => line.includes('rejected cross-site form')).map(line => JSON.parse(line))
        for (let round = 0; round < 5; round++)
          await postViaProxy(client, { host: 'web01:5000', origin: 'https://shop.example' })
        // Logging is asynchronous, so the line may arrive after the response.
        await eventually(() => assert.equal(getWarnings().length, 1))
        const { level, origin, host } = getWarnings()[0]
        assert.deepEqual({ level, origin, host }, { level: 40, origin: 'https://shop.example', host: 'web01:5000' })
        await postViaProxy(client, { host: 'web02:5000', origin: 'https://shop.example' })
        await eventually(() => assert.equal(getWarnings().length, 2))
        await Promise.all(
          Array.from({ length: 200 }, (_, n) =>
            postViaProxy(client, { host: 'web01', origin: `https://e${n}.example` })
          )
        )
        assert.ok(getWarnings().length <= 100, `${getWarnings().length} lines`)
      }
    )

    test(
      'the scheme is taken from X-Forwarded-Proto or Forwarded, following the chain only through trusted proxies',
      needsOwnProcess,
      async t => {
        const untrusted = await startTestServerProcess(t, { ...site.database.env, TRUST_PROXY: '10.9.0.0/16' })
        for (const [headers, isTls] of [
          [{ 'x-forwarded-proto': 'https' }, true],
          [{ 'x-forwarded-proto': 'HTTPS' }, true],
          [{ 'x-forwarded-proto': 'http' }, false],
          [{ 'x-forwarded-proto': 'gopher' }, false],
          [{ 'x-forwarded-proto': '' }, false],
          [{ 'x-forwarded-proto': 'https, http' }, true],
          [{ 'x-forwarded-proto': 'https,http' }, true],
          [{ 'x-forwarded-proto': 'https, http, http' }, true],
          [{ 'x-forwarded-proto': 'http, https' }, false],
          [{ 'x-forwarded-proto': 'https, http', 'x-forwarded-for': '192.0.2.7' }, true],
          [{ 'x-forwarded-proto': 'https, http', 'x-forwarded-for': '192.0.2.7, 10.9.0.1' }, true],
          [{ 'x-forwarded-proto': 'http, https', 'x-forwarded-for': '192.0.2.7, 10.9.0.1' }, false],
          // The first entry was written by an untrusted host.
          [{ 'x-forwarded-proto': 'https, http', 'x-forwarded-for': '192.0.2.7, 192.0.2.8' }, false],
          [{ 'x-forwarded-proto': 'http, https', 'x-forwarded-for': '192.0.2.7, 192.0.2.8' }, true],
          [{ forwarded: 'proto=https' }, true],
          [{ forwarded: 'for=192.0.2.7;proto=https' }, true],
          [{ forwarded: 'for=192.0.2.7; PROTO="https"; by=10.9.0.1' }, true],
          [{ forwarded: 'for=192.0.2.7;proto=http' }, false],
          [{ forwarded: 'for=192.0.2.7;proto=https, for=10.9.0.1;proto=http' }, true],
          [{ forwarded: 'for=192.0.2.7;proto=https, for=192.0.2.8;proto=http' }, false],
          [{ forwarded: 'for="a,b;proto=https";proto=http' }, false],
          [{ forwarded: ';;,=,"' }, false],
          // A proxy that sets one kind of header passes on whatever a client put in the other.
          [{ forwarded: 'proto=https', 'x-forwarded-for': '192.0.2.7' }, false],
          [{ forwarded: 'proto=https', 'x-forwarded-proto': 'http' }, false]
        ] as [Headers, boolean][]) {
          const label = JSON.stringify(headers)
          const response = await sendTestRequest(`${site.server.url}/login`, { headers })
          assert.equal(response.status, 200, label)
          assert.equal(response.headers['strict-transport-security'] !== undefined, isTls, label)
          assert.equal(/Secure/.test(String(response.headers['set-cookie'])), isTls, label)
          const ignored = await sendTestRequest(`${untrusted.url}/login`, { headers })
          assert.equal(ignored.headers['strict-transport-security'], undefined, `not trusted: ${label}`)
        }
      }
    )

    test('the client IP address is taken from X-Forwarded-For or Forwarded, without its port', async t => {
      for (const [headers, address] of [
        [{ 'x-forwarded-for': '192.0.2.7' }, '192.0.2.7'],
        [{ 'x-forwarded-for': '192.0.2.7:51234' }, '192.0.2.7'],
        [{ 'x-forwarded-for': '[2001:db8::7]:51234' }, '2001:db8::7'],
        [{ 'x-forwarded-for': '2001:db8::7' }, '2001:db8::7'],
        [{ 'x-forwarded-for': '203.0.113.1, 192.0.2.7, 10.9.0.1' }, '192.0.2.7'],
        [{ 'x-forwarded-for': '203.0.113.1, 192.0.2.7:1, 10.9.0.1:2' }, '192.0.2.7'],
        [{ forwarded: 'for=192.0.2.7' }, '192.0.2.7'],
        [{ forwarded: 'for="192.0.2.7:51234", for="10.9.0.1:80"' }, '192.0.2.7'],
        [{ forwarded: 'for="[2001:db8::7]:51234";proto=https' }, '2001:db8::7'],
        [{ forwarded: 'for=203.0.113.1', 'x-forwarded-for': '192.0.2.7' }, '192.0.2.7']
      ] as [Headers, string][]) {
        const { account } = await createSignedInClient(t, site.server)
        const client = new TestClient(t, site.server)
        await client.login(account)
        const other = new TestClient(t, site.server)
        await other.send('GET', '/login', { headers: { 'x-forwarded-for': '', ...headers } })
        await other.send('POST', '/login', {
          headers: { 'x-forwarded-for': '', ...headers, 'content-type': 'application/x-www-form-urlencoded' },
          body: new URLSearchParams({ ...account, csrf_token: other.csrf() ?? '' }).toString()
        })
        const pageText = extractVisibleText((await client.get('/conta')).text)
        assert.ok(pageText.includes(` ${address} `), `${JSON.stringify(headers)}: ${pageText}`)
      }
    })

    test('forms and TLS detection work through a real HAProxy in common configurations', {
      skip: skipWithoutHaproxy() ?? false
    }, async t => {
      for (const { rules, host, origin, expected = 303, isTls = false } of [
        { rules: [], host: 'shop.example', origin: 'http://shop.example' },
        {
          rules: ['set-header X-Forwarded-Proto https'],
          host: 'shop.example',
          origin: 'https://shop.example',
          isTls: true
        },
        { rules: ['set-header Host %[req.hdr(host)]:80'], host: 'shop.example', origin: 'http://shop.example' },
        { rules: ['set-header Host %[req.hdr(host)]:443'], host: 'shop.example', origin: 'https://shop.example' },
        { rules: ['set-header Host web01:5000'], host: 'shop.example', origin: 'http://shop.example', expected: 403 },
        {
          rules: ['set-header X-Forwarded-Host %[req.hdr(host)]', 'set-header Host web01:5000'],
          host: 'shop.example:8080',
          origin: 'http://shop.example:8080'
        },
        {
          rules: ['set-header X-Forwarded-Port 8443', 'set-header Host %[req.hdr(host),field(1,:)]'],
          host: 'shop.example:8443',
          origin: 'https://shop.example:8443'
        },
        // An earlier proxy set the header, and this one adds its own.
        {
          rules: ['set-header X-Forwarded-Proto https', 'add-header X-Forwarded-Proto http'],
          host: 'shop.example',
          origin: 'https://shop.example',
          isTls: true
        },
        {
          rules: [
            'del-header X-Forwarded-For',
            'set-header Forwarded for=%[src];proto=https;host="%[req.hdr(host)]"',
            'set-header Host web01'
          ],
          host: 'shop.example:8443',
          origin: 'https://shop.example:8443',
          isTls: true
        }
      ] as HaproxyCase[]) {
        const label = rules.join('; ') || 'no rules'
        const addsForwardedFor = !label.includes('Forwarded for')
        const haproxy = await startTestHaproxy(
          t,
          ({ port }) => `
defaults
  mode http
  timeout connect 2s
  timeout client 10s
  timeout server 10s
  ${addsForwardedFor ? 'option forwardfor' : ''}
frontend in
  bind 127.0.0.1:${port}
  ${rules.map(rule => `http-request ${rule}`).join('\n  ')}
  default_backend web
backend web
  server web01 127.0.0.1:${site.server.port}
`
        )
        const client = new TestClient(t, haproxy)
        // Only HAProxy adds the scheme and host forwarding headers; the client sends none.
        const headers = { host, origin, 'x-forwarded-for': '192.0.2.7' }
        const page = await client.get('/signup', { host })
        assert.equal(page.headers['strict-transport-security'] !== undefined, isTls, label)
        assert.equal(/__Host-/.test(String(page.headers['set-cookie'])), isTls, label)
        const response = await client.post('/signup', { ...generateAccountDetails() }, headers)
        assert.equal(response.status, expected, label)
        if (expected !== 303) continue
        assert.equal((await client.get('/carrinho/', { host })).status, 200, label)
      }
    })

    /** Posts the add form of the client's last page, with the headers that a proxy would forward. */
    const postViaProxy = (client: TestClient, headers: Headers) =>
      client.send('POST', '/carrinho/', {
        headers: {
          'x-forwarded-for': '',
          ...headers,
          'content-type': 'application/x-www-form-urlencoded'
        },
        body: new URLSearchParams({ ...item, csrf_token: client.csrf() ?? '' }).toString()
      })
  },
  { only: ['sqlite'] }
)
