import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  needsOwnProcess,
  sendTestRequest,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

forEachEngine('health, metrics and server identity', engine => {
  const site = setUpSuiteSite(engine)

  test('every response has X-Served-By and a unique X-Request-Id', async t => {
    const client = await createSignedInClient(t, site.server)
    const requestIds = new Set<string>()
    for (const path of [
      '/',
      '/login',
      '/carrinho/',
      '/servidor',
      '/whoami',
      '/health/live',
      '/health/ready',
      '/metrics',
      '/nowhere'
    ]) {
      const { headers } = await client.get(path)
      assert.equal(headers['x-served-by'], site.server.name, path)
      const id = String(headers['x-request-id'] ?? '')
      assert.ok(id.length > 0, path)
      assert.ok(!requestIds.has(id), 'no two requests share an id')
      requestIds.add(id)
    }
  })

  test('responses that read the database have X-Database-Node and Server-Timing', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const response of [
      await client.get('/carrinho/'),
      await client.getJson('/carrinho/'),
      await client.get('/conta')
    ]) {
      assert.ok(response.headers['x-database-node'])
      assert.match(String(response.headers['server-timing']), /db[^,]*;dur=[\d.]+/)
    }
    const { headers } = await client.get('/health/live')
    assert.equal(headers['x-database-node'], undefined)
  })

  test('an incoming X-Request-Id is kept only from a trusted proxy', needsOwnProcess, async t => {
    const headers = { 'x-request-id': 'balancer-42' }
    const trusted = await sendTestRequest(site.server.url, { headers })
    assert.equal(trusted.headers['x-request-id'], 'balancer-42')
    const untrusting = await startTestServerProcess(t, { ...site.database.env, TRUST_PROXY: '' })
    const other = await sendTestRequest(untrusting.url, { headers })
    assert.ok(other.headers['x-request-id'])
    assert.notEqual(other.headers['x-request-id'], 'balancer-42')
  })

  test('an X-Request-Id with markup is not echoed', async () => {
    const response = await sendTestRequest(site.server.url, { headers: { 'x-request-id': '<b>1</b>' } })
    assert.ok(!String(response.headers['x-request-id']).includes('<'))
  })

  test('/whoami reports the server, client IP address, time, version and database', async () => {
    const response = await sendTestRequest(`${site.server.url}/whoami`)
    assert.equal(response.status, 200)
    const whoami = response.json() as Record<string, unknown>
    assert.equal(whoami.server, site.server.name)
    assert.match(String(whoami.address), /127\.0\.0\.1/)
    assert.ok(Math.abs(Date.parse(String(whoami.time)) - Date.now()) < 10 * 60_000, `time: ${whoami.time}`)
    assert.match(String(whoami.version), /^\d+\.\d+\.\d+/)
    assert.equal(typeof whoami.uptimeSeconds, 'number')
    const database = whoami.database as Record<string, unknown>
    const names = { sqlite: 'sqlite', mariadb: 'mysql', postgres: 'postgres' }
    const engineNames = engine === 'mariadb' ? ['mysql', 'mariadb'] : [names[engine]]
    assert.ok(engineNames.includes(String(database.engine).toLowerCase()), `engine: ${database.engine}`)
    assert.ok(database.node)
    assert.ok(database.role)
  })

  test('/servidor shows the server name, client IP address and time as a page', async () => {
    const response = await sendTestRequest(`${site.server.url}/servidor`, { headers: { accept: 'text/html' } })
    assert.equal(response.status, 200)
    const text = extractVisibleText(response.text)
    assert.ok(text.includes(site.server.name))
    assert.ok(text.includes('127.0.0.1'))
    assert.match(text, /\d\d:\d\d/)
  })

  test('/health/live, /health/ready and /health return 200 with a JSON status', async () => {
    for (const path of ['/health/live', '/health/ready', '/health']) {
      const response = await sendTestRequest(`${site.server.url}${path}`)
      assert.equal(response.status, 200, path)
      assert.match(response.headers['content-type'] ?? '', /application\/json/)
      assert.ok((response.json() as { status: string }).status, path)
    }
  })

  test('/metrics is in Prometheus format, and contains no user data', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Batatas' })
    await client.get('/carrinho/?before=12345')
    const response = await sendTestRequest(`${site.server.url}/metrics`)
    assert.equal(response.status, 200)
    assert.match(response.headers['content-type'] ?? '', /text\/plain/)
    assert.match(response.text, /^# TYPE \w+ (counter|gauge|histogram)/m)
    // Strip the sample values, which may contain any digits.
    const withoutValues = response.text.replace(/^([^#\n].*) \S+$/gm, '$1')
    assert.match(withoutValues, /^process_cpu_seconds_total(\{[^}]*\})?$/m)
    for (const secret of [client.account.email, 'Batatas', '12345']) assert.ok(!withoutValues.includes(secret), secret)
  })

  test('with METRICS_TOKEN, /metrics requires that bearer token', needsOwnProcess, async t => {
    const token = 'a-token-of-many-letters'
    const server = await startTestServerProcess(t, { ...site.database.env, METRICS_TOKEN: token })
    const get = (authorization?: string) =>
      sendTestRequest(`${server.url}/metrics?token=${token}`, {
        headers: authorization === undefined ? {} : { authorization }
      })
    for (const invalid of [
      undefined,
      '',
      token,
      'Bearer',
      'Bearer ',
      `Bearer ${token.slice(0, -1)}`,
      `Bearer ${token}x`,
      `Bearer ${token} ${token}`,
      `Basic ${token}`,
      `Basic ${Buffer.from(`metrics:${token}`).toString('base64')}`
    ]) {
      const response = await get(invalid)
      assert.equal(response.status, 401, invalid)
      assert.match(response.headers['www-authenticate'] ?? '', /^Bearer/)
      assert.equal(response.headers['cache-control'], 'no-store')
      assert.ok(!response.text.includes('carrinho_ready'), invalid)
    }
    for (const valid of [`Bearer ${token}`, `bearer ${token}`]) {
      const response = await get(valid)
      assert.equal(response.status, 200, valid)
      assert.match(response.text, /^carrinho_ready/m)
      assert.equal(response.headers['cache-control'], 'no-store')
    }
    assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200, 'health checks need no token')
    assert.ok(!server.logs.join('\n').includes(token))
  })

  test('the log contains no password and no cookie value', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.tryLogin({ email: client.account.email, password: 'a very secret guess' })
    const log = site.server.logs.join('\n')
    assert.ok(!log.includes(client.account.password))
    assert.ok(!log.includes('a very secret guess'))
    for (const [name, value] of client.cookies) assert.ok(!log.includes(value), `the cookie ${name} is in the log`)
  })
})

forEachEngine(
  'pages',
  engine => {
    const site = setUpSuiteSite(engine)
    const pages = [
      '/',
      '/login',
      '/signup',
      '/carrinho/',
      '/conta',
      '/conta/apagar',
      '/logout',
      '/servidor',
      '/cluster',
      '/nowhere'
    ]

    test('pages reference no other host, have no inline code, and send a strict CSP', async t => {
      const client = await createSignedInClient(t, site.server)
      for (const path of pages) {
        const { text, headers } = await client.get(path)
        for (const tag of ['script', 'link', 'img', 'form', 'a', 'iframe', 'use']) {
          for (const { src, href, action } of findHtmlTagAttributes(text, tag)) {
            for (const url of [src, href, action]) assert.doesNotMatch(url ?? '', /^(\w+:)?\/\//, `${path}: ${url}`)
          }
        }
        assert.match(String(headers['content-security-policy']), /default-src 'self'|default-src 'none'/)
        assert.doesNotMatch(String(headers['content-security-policy']), /unsafe|upgrade-insecure-requests/)
        assert.equal(headers['x-content-type-options'], 'nosniff')
        assert.ok(!text.includes('<style'), `${path} has inline styles`)
        assert.doesNotMatch(text, /\sstyle=|\son\w+=/, `${path} has inline styles or handlers`)
        assert.doesNotMatch(
          text,
          /<script(?! type="application\/json")(?![^>]*\bsrc=)[^>]*>/,
          `${path} has an inline script`
        )
      }
    })

    test('pages are not cached, and styles and scripts are immutable for a year', async t => {
      const client = await createSignedInClient(t, site.server)
      for (const path of pages) {
        const { status, headers } = await client.get(path)
        if (status !== 302) assert.match(String(headers['cache-control']), /no-store|no-cache/, path)
      }
      const { text } = await client.get('/carrinho/')
      const files = [
        ...findHtmlTagAttributes(text, 'link').map(link => link.href),
        ...findHtmlTagAttributes(text, 'script').map(script => script.src)
      ]
      const assets = files.filter(file => /\.(css|js)$/.test(file ?? ''))
      assert.ok(assets.length >= 2, `found ${files}`)
      for (const file of assets) {
        const { status, headers } = await client.get(String(file))
        assert.equal(status, 200, file)
        assert.match(String(headers['cache-control']), /max-age=31536000/, file)
        assert.match(String(headers['cache-control']), /immutable/, file)
      }
    })

    test('a first visit transfers less than 60 KB compressed', async t => {
      const client = await createSignedInClient(t, site.server)
      for (const encoding of ['gzip', 'br']) {
        const page = await client.get('/carrinho/', { 'accept-encoding': encoding })
        const plain = (await client.get('/carrinho/')).text
        const files = new Set(
          [
            ...findHtmlTagAttributes(plain, 'link').map(link => link.href),
            ...findHtmlTagAttributes(plain, 'script').map(script => script.src)
          ].filter(file => file?.startsWith('/'))
        )
        let bytes = page.bytes
        for (const file of files) {
          const response = await client.get(String(file), { 'accept-encoding': encoding })
          assert.equal(response.status, 200, file)
          bytes += response.bytes
          if (/\.(css|js)$/.test(String(file))) assert.equal(response.headers['content-encoding'], encoding, file)
        }
        assert.ok(bytes < 60_000, `${encoding}: ${bytes} bytes`)
      }
    })

    test('the language follows Accept-Language until the user chooses one', async t => {
      const getLang = (html: string) => findHtmlTagAttributes(html, 'html')[0]?.lang ?? ''
      for (const [accept, expected] of [
        ['pt-PT,pt;q=0.9', /^pt/],
        ['en-US,en;q=0.5', /^en/],
        ['es', /^es/],
        ['tlh,es;q=0.8,en;q=0.5', /^es/],
        ['tlh', /^en/]
      ] as const) {
        const client = new TestClient(t, site.server)
        const { text } = await client.get('/login', { 'accept-language': accept })
        assert.match(getLang(text), expected, accept)
      }
      const client = new TestClient(t, site.server)
      await client.get('/login', { 'accept-language': 'pt' })
      const response = await client.post('/idioma', { lang: 'en', next: '/login' })
      assert.equal(response.status, 303)
      assert.equal(response.headers.location, '/login')
      assert.match(getLang((await client.get('/login', { 'accept-language': 'pt' })).text), /^en/)
    })

    test('POST /idioma never redirects to another site, and tolerates unknown languages', async t => {
      const client = new TestClient(t, site.server)
      for (const [lang, next] of [
        ['en', 'https://evil.example/'],
        ['en', '//evil.example'],
        ['en', '/.//evil.example'],
        ['en', '/x/..//evil.example'],
        ['en', '/%2e//evil.example'],
        ['xx', '/'],
        ['', ''],
        ['__proto__', '/']
      ] as const) {
        await client.get('/login')
        const response = await client.post('/idioma', { lang, next })
        assert.ok([303, 400].includes(response.status), `${lang} ${next} returned ${response.status}`)
        if (response.status === 303) {
          assert.equal(new URL(response.headers.location ?? '', site.server.url).origin, site.server.url)
        }
        assert.equal((await client.get('/')).status, 200)
      }
    })

    test('a flash message is shown once, after the redirect', async t => {
      const client = await createSignedInClient(t, site.server)
      await client.addItem({ tipo: 'Alfarroba' })
      const flashPattern = /class="note/
      assert.match((await client.get('/carrinho/')).text, flashPattern)
      assert.doesNotMatch((await client.get('/carrinho/')).text, flashPattern)
    })

    test('HEAD returns a page’s headers without a body', async () => {
      const response = await sendTestRequest(site.server.url, { method: 'HEAD' })
      assert.equal(response.status, 200)
      assert.equal(response.bytes, 0)
      assert.equal(response.headers['x-served-by'], site.server.name)
    })
  },
  { only: ['sqlite'] }
)
