import assert from 'node:assert/strict'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import {
  createSignedInClient,
  findHtmlInputByName,
  forEachEngine,
  generateAccountDetails,
  SESSION_COOKIE_NAME,
  sendTestRequest,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

const acceptJson = { accept: 'application/json' }
const item = { product_type: 'Peras', quantity: '3', local: 'Praça' }

forEachEngine('invalid requests', engine => {
  const site = setUpSuiteSite(engine)

  test('a missing or wrong CSRF token gets 403, with the input preserved or as a JSON error', async t => {
    const client = await createSignedInClient(t, site.server)
    const other = await createSignedInClient(t, site.server)
    const operation = client.hidden('operation') ?? ''
    for (const token of [undefined, '', 'x', other.csrf(), `${client.csrf()}x`, '🍊', 'a'.repeat(5000)]) {
      const form = { ...item, operation, ...(token === undefined ? {} : { csrf_token: token }) }
      const response = await client.postRaw('/carrinho/', form)
      assert.equal(response.status, 403, String(token).slice(0, 20))
      for (const [name, value] of Object.entries(item))
        assert.equal(findHtmlInputByName(response.text, name)?.value, value)
      const asJson = await client.postRaw('/carrinho/', form, acceptJson)
      assert.equal(asJson.status, 403)
      assert.equal((asJson.json() as { error: string }).error, 'csrf')
    }
    assert.deepEqual(await client.items(), [])
  })

  test('the form shown after a CSRF failure can be resubmitted', async t => {
    const client = await createSignedInClient(t, site.server)
    const operation = client.hidden('operation') ?? ''
    const rejected = await client.postRaw('/carrinho/', { ...item, operation, csrf_token: 'old' })
    assert.equal(rejected.status, 403)
    const response = await client.post('/carrinho/', { ...item, operation: client.hidden('operation') ?? '' })
    assert.equal(response.status, 303)
    assert.equal((await client.items()).length, 1)
  })

  test('a cross-origin form gets 403, even with a valid CSRF token', async t => {
    const client = await createSignedInClient(t, site.server)
    const crossSiteHeaders: Record<string, string>[] = [
      { origin: 'https://evil.example' },
      { origin: 'null' },
      { origin: `${site.server.url}.evil.example` },
      { 'sec-fetch-site': 'cross-site' }
    ]
    for (const headers of crossSiteHeaders) {
      const response = await client.post('/carrinho/', item, headers)
      assert.equal(response.status, 403, JSON.stringify(headers))
      await client.get('/carrinho/')
    }
    assert.deepEqual(await client.items(), [])
  })

  test('every state-changing form requires the CSRF token', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    const [added] = await client.items()
    for (const [path, form] of [
      ['/apagar_artigo', { id: String(added?.id) }],
      ['/logout', {}],
      [
        '/conta/password',
        { password: client.account.password, new_password: 'x'.repeat(12), new_password_again: 'x'.repeat(12) }
      ],
      ['/conta/sessoes', {}],
      [
        '/conta/identidade',
        { name: 'Outra', email: generateAccountDetails().email, password: client.account.password }
      ],
      ['/conta/apagar', { password: client.account.password }],
      ['/carrinho/', item]
    ] as const) {
      assert.equal((await client.postRaw(path, { ...form })).status, 403, path)
    }
    const response = await client.postJson('/apagar_artigo', { id: added?.id }, { 'x-csrf-token': 'wrong' })
    assert.equal(response.status, 403)
    assert.equal((response.json() as { error: string }).error, 'csrf')
    assert.equal((await client.items()).length, 1)
    const anonymous = new TestClient(t, site.server)
    for (const path of ['/login', '/signup']) {
      assert.equal((await anonymous.postRaw(path, { ...generateAccountDetails() })).status, 403, path)
    }
  })

  test('a rejected login form preserves the e-mail address and never echoes the password', async t => {
    const client = new TestClient(t, site.server)
    const account = generateAccountDetails()
    const response = await client.postRaw('/login', {
      email: account.email,
      password: account.password,
      csrf_token: 'x'
    })
    assert.equal(response.status, 403)
    assert.ok(response.text.includes(account.email))
    assert.ok(!response.text.includes(account.password))
  })

  test('a CSRF token issued before login is invalid afterwards', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const client = new TestClient(t, site.server)
    await client.get('/login')
    const oldToken = client.csrf() ?? ''
    await client.login(account)
    assert.equal((await client.postRaw('/carrinho/', { ...item, csrf_token: oldToken })).status, 403)
  })

  test('a body over 64 KiB gets 413', async t => {
    const client = await createSignedInClient(t, site.server)
    const big = 'x'.repeat(66_000)
    const form = await client.post('/carrinho/', { ...item, product_type: big })
    assert.equal(form.status, 413)
    assert.match(form.headers['content-type'] ?? '', /text\/html/)
    await client.get('/carrinho/')
    const asJson = await client.postJson('/apagar_artigo', { id: big })
    assert.equal(asJson.status, 413)
    assert.ok((asJson.json() as { error: string }).error)
    await client.get('/login')
    assert.ok(await client.isSignedIn())
  })

  test('a body with Content-Encoding gets 415, whether or not it is really compressed', async t => {
    const client = await createSignedInClient(t, site.server)
    const form = `product_type=Leite&quantity=1&local=x&csrf_token=${encodeURIComponent(client.csrf() ?? '')}`
    const send = (coding: string, body: string | Buffer, headers = {}) =>
      client.send('POST', '/carrinho/', {
        headers: { 'content-type': 'application/x-www-form-urlencoded', 'content-encoding': coding, ...headers },
        body
      })
    for (const coding of ['gzip', 'br', 'identity, gzip', 'x']) {
      for (const body of [form, gzipSync(form)]) {
        const response = await send(coding, body, acceptJson)
        assert.equal(response.status, 415, coding)
        assert.equal((response.json() as { error: string }).error, 'unsupported_media_type')
        assert.equal(response.headers['accept-encoding'], 'identity')
      }
    }
    const page = await send('gzip', gzipSync(form))
    assert.equal(page.status, 415)
    assert.match(page.headers['content-type'] ?? '', /text\/html/)
    assert.deepEqual(await client.items(), [])
    assert.equal((await send('identity', form)).status, 303)
    const read = await client.send('GET', '/carrinho/', { headers: { 'content-encoding': 'gzip' } })
    assert.equal(read.status, 200, 'a request without a body is accepted')
  })

  test('an unsupported content type gets 415', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const type of [
      'text/plain',
      'application/xml',
      'multipart/form-data; boundary=x',
      'nonsense',
      'text/json; {}'
    ]) {
      for (const path of ['/carrinho/', '/apagar_artigo', '/login']) {
        const response = await client.send('POST', path, {
          headers: { 'content-type': type, ...acceptJson },
          body: 'a=b'
        })
        assert.equal(response.status, 415, `${type} on ${path}`)
        assert.ok((response.json() as { error: string }).error)
      }
    }
    const page = await client.send('POST', '/carrinho/', { headers: { 'content-type': 'text/plain' }, body: 'a=b' })
    assert.equal(page.status, 415)
    assert.match(page.headers['content-type'] ?? '', /text\/html/)
  })

  test('malformed JSON gets 400', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const body of [
      '{',
      '',
      '{"id": 7',
      '{"id": 07}',
      'undefined',
      '\u0000',
      '{"id": "\\ud800"',
      "{'id': 7}",
      '[1,2'
    ]) {
      const response = await client.postJson('/apagar_artigo', body)
      assert.equal(response.status, 400, JSON.stringify(body))
      assert.ok((response.json() as { error: string }).error)
    }
    for (const body of ['7', '"7"', 'null', '[]', '[{"id": 7}]', 'true']) {
      const response = await client.postJson('/apagar_artigo', body)
      assert.ok([200, 400].includes(response.status), `${body} returned ${response.status}`)
    }
  })

  test('prototype-polluting keys get 400', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const body of [
      '{"id": 7, "__proto__": {"admin": true}}',
      '{"id": 7, "constructor": {"prototype": {"admin": true}}}',
      '{"__proto__": {"id": 7}}'
    ]) {
      assert.equal((await client.postJson('/apagar_artigo', body)).status, 400, body)
    }
    for (const key of ['__proto__', 'constructor', 'prototype']) {
      const response = await client.post('/carrinho/', { ...item, [key]: 'x' })
      assert.equal(response.status, 400, key)
    }
    assert.deepEqual(await client.items(), [])
  })

  test('names of Object.prototype members are treated like any other unknown field, parameter or header value', async t => {
    const client = await createSignedInClient(t, site.server)
    const anonymous = new TestClient(t, site.server)
    const names = [...Object.getOwnPropertyNames(Object.prototype), 'length', 'then', 'toJSON', 'csrf_token.x']
    let added = 0
    for (const name of names.filter(candidate => !['__proto__', 'constructor'].includes(candidate))) {
      await client.get('/carrinho/')
      const response = await client.post('/carrinho/', { ...item, [name]: 'x' })
      assert.equal(response.status, 303, name)
      added += 1
      const asJson = await client.postJson('/carrinho/', JSON.stringify({ ...item, [name]: 'x' }))
      assert.equal(asJson.status, 201, `${name} as JSON`)
      added += 1
    }
    assert.equal((await client.items()).length, added)
    for (const name of names) {
      // A rejected form is rendered again, which looks up the labels of its fields.
      for (const form of [{ ...item, [name]: 'x', csrf_token: 'old' }, { [name]: 'x' }]) {
        const { status } = await client.postRaw('/carrinho/', form)
        assert.ok([400, 403].includes(status), `${name} returned ${status}`)
      }
      for (const path of ['/', '/carrinho/', '/login', '/nowhere']) {
        const pairs = `${name}=x&next=${name}&product_type=${name}`
        for (const sender of [client, anonymous]) {
          const { status } = await sender.get(`${path}?${pairs}`, { cookie: `${name}=x; carrinho_lang=${name}` })
          assert.ok(status < 500, `${path}?${pairs} returned ${status}`)
        }
      }
      await anonymous.get('/login')
      for (const form of [
        { lang: name, next: '/' },
        { lang: 'pt', next: name }
      ]) {
        const { status } = await anonymous.post('/idioma', form)
        assert.ok([303, 400].includes(status), `${JSON.stringify(form)} returned ${status}`)
      }
      for (const header of ['accept-language', 'accept', 'accept-encoding']) {
        const { status } = await anonymous.get('/login', { [header]: name })
        assert.equal(status, 200, `${header}: ${name}`)
      }
      const { status } = await anonymous.postRaw('/login', {
        email: name,
        password: name,
        [name]: 'x',
        csrf_token: 'x'
      })
      assert.ok([400, 403].includes(status), `${name} at login returned ${status}`)
      const missing = await sendTestRequest(`${site.server.url}/static/${name}`, { headers: acceptJson })
      assert.equal(missing.status, 404, `/static/${name}`)
    }
    assert.ok(!site.server.logs.some(line => line.includes('"request failed"')), 'no internal error was logged')
  })

  test('a duplicate form field gets 400', async t => {
    const client = await createSignedInClient(t, site.server)
    const csrf_token = client.csrf() ?? ''
    for (const name of Object.keys(item)) {
      const pairs: [string, string][] = [...Object.entries({ ...item, csrf_token }), [name, 'again']]
      const response = await client.postRaw('/carrinho/', pairs)
      assert.equal(response.status, 400, name)
    }
    for (const name of ['csrf_token', 'operation']) {
      const pairs: [string, string][] = [...Object.entries({ ...item, csrf_token, operation: 'abc' }), [name, 'again']]
      const response = await client.postRaw('/carrinho/', pairs)
      assert.ok([400, 403].includes(response.status), `${name} returned ${response.status}`)
    }
    const duplicateId = await client.postRaw('/apagar_artigo', [
      ['csrf_token', csrf_token],
      ['id', '1'],
      ['id', '2']
    ])
    assert.equal(duplicateId.status, 400)
    const login = new TestClient(t, site.server)
    await login.get('/login')
    const response = await login.postRaw('/login', [
      ['csrf_token', login.csrf() ?? ''],
      ['email', client.account.email],
      ['email', 'other@example.org'],
      ['password', client.account.password]
    ])
    assert.equal(response.status, 400)
    assert.deepEqual(await client.items(), [])
  })

  test('malformed form bodies never cause a 5xx', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const body of [
      '%',
      '%zz=%',
      'product_type=%ff%fe&quantity=1&local=%c0%af',
      '&&&===',
      'a[b][c]=1&a[b]=2',
      '\u0000'
    ]) {
      const response = await client.send('POST', '/carrinho/', {
        headers: { 'content-type': 'application/x-www-form-urlencoded' },
        body: `${body}&csrf_token=${encodeURIComponent(client.csrf() ?? '')}`
      })
      assert.ok(response.status >= 300 && response.status < 500, `${JSON.stringify(body)} returned ${response.status}`)
      await client.get('/carrinho/')
    }
    const manyFields = Array.from({ length: 5000 }, (_, n): [string, string] => [`f${n}`, '1'])
    const response = await client.postRaw('/carrinho/', manyFields)
    assert.ok(response.status >= 300 && response.status < 500, `5000 fields returned ${response.status}`)
  })

  test('an unknown path gets a 404 page, or JSON', async () => {
    for (const path of [
      '/nowhere',
      '/carrinho/7',
      '/static/../package.json',
      '/%',
      '/%ff',
      '/..%2f..%2fetc%2fpasswd',
      '/.env',
      '/__proto__'
    ]) {
      const page = await sendTestRequest(`${site.server.url}${path}`, { headers: { accept: 'text/html' } })
      assert.ok([400, 404].includes(page.status), `${path} returned ${page.status}`)
      assert.match(page.headers['content-type'] ?? '', /text\/html/, path)
    }
    const jsonResponse = await sendTestRequest(`${site.server.url}/nowhere`, { headers: acceptJson })
    assert.equal(jsonResponse.status, 404)
    assert.equal((jsonResponse.json() as { error: string }).error, 'not_found')
  })

  test('an unsupported method gets 405 with Allow, as a page or as JSON', async () => {
    for (const [method, path, allowed] of [
      ['DELETE', '/login', 'POST'],
      ['PUT', '/carrinho/', 'GET'],
      ['PATCH', '/carrinho/', 'POST'],
      ['GET', '/apagar_artigo', 'POST'],
      ['POST', '/', 'GET'],
      ['POST', '/whoami', 'GET'],
      ['POST', '/servidor', 'GET'],
      ['GET', '/conta/password', 'POST'],
      ['GET', '/conta/identidade', 'POST'],
      ['PUT', '/conta/apagar', 'GET'],
      ['POST', '/conta/copia.json', 'GET'],
      ['DELETE', '/health/live', 'GET'],
      ['GET', '/listas/5/marcar', 'POST'],
      ['PUT', '/convite/abc', 'GET']
    ] as const) {
      const page = await sendTestRequest(`${site.server.url}${path}`, { method, headers: { accept: 'text/html' } })
      assert.equal(page.status, 405, `${method} ${path}`)
      assert.ok(page.headers.allow?.split(/, */).includes(allowed), `${method} ${path}: Allow: ${page.headers.allow}`)
      assert.match(page.headers['content-type'] ?? '', /text\/html/, path)
      const jsonResponse = await sendTestRequest(`${site.server.url}${path}`, { method, headers: acceptJson })
      assert.equal(jsonResponse.status, 405)
      assert.equal((jsonResponse.json() as { error: string }).error, 'method_not_allowed')
    }
  })

  test('28 KB of other applications’ cookies are accepted, and 36 KB get a 431 that mentions cookies', async t => {
    const client = await createSignedInClient(t, site.server)
    for (let n = 1; n <= 7; n++) client.cookies.set(`other_${n}`, 'x'.repeat(4000))
    assert.equal((await client.get('/carrinho/')).status, 200)
    assert.equal((await client.addItem()).status, 303)
    for (const n of [8, 9]) client.cookies.set(`other_${n}`, 'x'.repeat(4000))
    const response = await client.get('/carrinho/')
    assert.equal(response.status, 431)
    assert.match(response.text, /"headers_too_large".*cookies/)
  })

  test('malformed or unusual headers never cause a 5xx', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const headers of [
      { accept: '' },
      { accept: 'text/html;q=abc, */*' },
      { 'accept-language': '*;q=0, xx-@@, '.repeat(50) },
      { 'accept-encoding': 'nonsense' },
      { 'user-agent': '' },
      { 'user-agent': 'x'.repeat(6000) },
      { 'user-agent': "'; drop table sessions; -- <script>" },
      { 'x-forwarded-for': 'not an address, 999.999.999.999' },
      { 'x-forwarded-proto': 'gopher' },
      { 'x-request-id': 'x'.repeat(3000) },
      { cookie: '=;;;=a; carrinho_flash=%%%; lang=../../etc' },
      { 'if-none-match': '*' },
      { range: 'bytes=0-1' }
    ] as Record<string, string>[]) {
      const response = await client.get('/carrinho/', headers)
      assert.ok(response.status < 500, `${JSON.stringify(headers).slice(0, 80)} returned ${response.status}`)
      const login = new TestClient(t, site.server)
      const { status } = await login.get('/login', headers)
      assert.ok(status < 500, `${JSON.stringify(headers).slice(0, 80)} returned ${status}`)
      await login.get('/login')
      const loginResponse = await login.post('/login', { ...client.account }, headers)
      assert.ok(loginResponse.status < 500, `${JSON.stringify(headers).slice(0, 80)} returned ${loginResponse.status}`)
      if (loginResponse.status === 303 && headers.cookie === undefined) {
        assert.ok(login.cookies.has(SESSION_COOKIE_NAME), JSON.stringify(headers).slice(0, 80))
      }
    }
  })
})
