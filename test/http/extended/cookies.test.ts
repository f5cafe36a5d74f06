import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { describe, test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  findHtmlTagAttributes,
  needsOwnProcess,
  SESSION_COOKIE_NAME,
  sendTestRequest,
  setUpSuiteSite,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestResponse
} from '../../helper.ts'

const tlsHeaders = { 'x-forwarded-proto': 'https' }
const secret = 'the secret of these servers 1234'
const getSetCookies = (response: TestResponse) => response.headers['set-cookie'] ?? []

/** A client behind a proxy that terminates TLS. */
class TlsClient extends TestClient {
  override send(method: string, path: string, options: Parameters<TestClient['send']>[2] = {}): Promise<TestResponse> {
    return super.send(method, path, { ...options, headers: { ...tlsHeaders, ...options.headers } })
  }
}

async function signedInOverTls(t: TestCleanupScope, server: { url: string }): Promise<TlsClient> {
  const client = new TlsClient(t, server)
  await client.signup()
  await client.get('/carrinho/')
  return client
}

/** Finds out whose list this `Cookie` header gets. `firstItem` names the list's first item, and is undefined on 401. */
async function identifyList(url: string, cookie: string, headers: Record<string, string> = {}) {
  const response = await sendTestRequest(`${url}/carrinho/`, {
    headers: { accept: 'application/json', cookie, ...headers }
  })
  assert.ok([200, 401].includes(response.status), `status ${response.status}`)
  const items = response.status === 200 ? (response.json() as { items: { tipo: string }[] }).items : []
  return { response, firstItem: response.status === 200 ? (items[0]?.tipo ?? 'empty') : undefined }
}

describe('cookies', () => {
  const site = setUpSuiteSite('sqlite', { env: { SESSION_SECRET: secret } })

  test('behind TLS, all cookies have the __Host- prefix, Secure, HttpOnly and SameSite=Lax', async t => {
    const client = new TlsClient(t, site.server)
    const linesByName = new Map<string, string>()
    const record = (response: TestResponse) => {
      for (const line of getSetCookies(response)) linesByName.set(line.slice(0, line.indexOf('=')), line)
      return response
    }
    record(await client.get('/signup'))
    record(await client.post('/idioma', { lang: 'en', next: '/' }))
    record(
      await client.post('/signup', {
        email: `${randomBytes(6).toString('hex')}@example.org`,
        name: 'Ana',
        password: 'palavra passe comprida'
      })
    )
    assert.deepEqual(
      [...linesByName.keys()].filter(name => !name.startsWith('__Host-')),
      []
    )
    for (const name of ['session', 'csrf', 'flash', 'lang']) assert.ok(linesByName.has(`__Host-carrinho_${name}`), name)
    for (const line of linesByName.values()) {
      assert.match(line, /; *Secure/, line)
      assert.match(line, /; *Path=\/(;|$)/, line)
      assert.match(line, /; *HttpOnly/, line)
      assert.match(line, /; *SameSite=Lax/, line)
      assert.doesNotMatch(line, /Domain/i, line)
    }
    assert.ok(await client.isSignedIn())
    assert.match((await client.get('/conta')).text, /<html lang="en/)
    assert.match((await client.get('/carrinho/')).text, /<html lang="en/)
  })

  test('without TLS, cookies have no prefix and no Secure attribute, or browsers would drop them', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    const response = await client.post('/idioma', { lang: 'es', next: '/' })
    for (const line of getSetCookies(response)) assert.doesNotMatch(line, /__Host-|Secure/)
    assert.ok(client.cookies.has('carrinho_csrf') && client.cookies.has('carrinho_lang'))
  })

  test('behind TLS, an unprefixed session cookie planted by another host of the domain is ignored', async t => {
    const user = await signedInOverTls(t, site.server)
    await user.addItem({ tipo: 'mine' })
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'theirs' })
    const otherTls = await signedInOverTls(t, site.server)
    await otherTls.addItem({ tipo: 'theirs' })
    const userCookie = `__Host-${SESSION_COOKIE_NAME}=${user.cookies.get(`__Host-${SESSION_COOKIE_NAME}`)}`
    for (const value of [
      other.cookies.get(SESSION_COOKIE_NAME),
      otherTls.cookies.get(`__Host-${SESSION_COOKIE_NAME}`),
      'junk',
      ''
    ]) {
      const planted = `${SESSION_COOKIE_NAME}=${value}`
      for (const cookie of [
        `${planted}; ${userCookie}`,
        `${userCookie}; ${planted}`,
        `${planted}; ${planted}; ${userCookie}`
      ]) {
        assert.equal((await identifyList(site.server.url, cookie, tlsHeaders)).firstItem, 'mine', cookie)
      }
      assert.equal(
        (await identifyList(site.server.url, planted, tlsHeaders)).firstItem,
        undefined,
        'the planted cookie alone signs no one in'
      )
    }
  })

  test('without TLS, a duplicate session cookie neither signs the user out nor into another account', async t => {
    const user = await createSignedInClient(t, site.server)
    await user.addItem({ tipo: 'mine' })
    const secondSession = new TestClient(t, site.server)
    await secondSession.login(user.account)
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'theirs' })
    const toCookie = (value: string | undefined) => `${SESSION_COOKIE_NAME}=${value}`
    const userCookie = toCookie(user.cookies.get(SESSION_COOKIE_NAME))
    const ended = await createSignedInClient(t, site.server)
    const endedCookie = toCookie(ended.cookies.get(SESSION_COOKIE_NAME))
    await ended.get('/carrinho/')
    await ended.logout()
    for (const planted of [
      toCookie('junk'),
      toCookie(''),
      toCookie(`${'a'.repeat(32)}~${'b'.repeat(43)}`),
      toCookie('"quoted"'),
      toCookie(user.cookies.get(SESSION_COOKIE_NAME)?.slice(0, -1)),
      endedCookie,
      toCookie(secondSession.cookies.get(SESSION_COOKIE_NAME)),
      Array.from({ length: 50 }, (_, n) => toCookie(`junk${n}`)).join('; ')
    ]) {
      for (const cookie of [`${planted}; ${userCookie}`, `${userCookie}; ${planted}`]) {
        const { firstItem, response } = await identifyList(site.server.url, cookie)
        assert.equal(firstItem, 'mine', cookie)
        assert.ok(
          !getSetCookies(response).some(line => line.startsWith(SESSION_COOKIE_NAME)),
          'no session cookie is cleared'
        )
      }
    }
    const otherCookie = toCookie(other.cookies.get(SESSION_COOKIE_NAME))
    for (const cookie of [`${otherCookie}; ${userCookie}`, `${userCookie}; ${otherCookie}`]) {
      assert.equal(
        (await identifyList(site.server.url, cookie)).firstItem,
        undefined,
        'valid sessions of two accounts authenticate neither'
      )
    }
  })

  test('another installation on the same host does not clear the session cookie', needsOwnProcess, async t => {
    const otherSecret = 'the secret of another carrinho 1'
    for (const SESSION_SECRET of [otherSecret, secret]) {
      const database = await createTestDatabase(t, 'sqlite')
      const otherServer = await startTestServerProcess(t, { ...database.env, SESSION_SECRET })
      const client = await createSignedInClient(t, site.server)
      await client.addItem()
      const before = new Map(client.cookies)
      client.moveTo(otherServer)
      for (const path of ['/', '/login', '/carrinho/', '/nowhere', '/servidor']) {
        const lines = getSetCookies(await client.get(path))
        assert.ok(!lines.some(line => line.startsWith(`${SESSION_COOKIE_NAME}=`)), `${path}: ${lines}`)
        if (SESSION_SECRET === otherSecret)
          assert.ok(!lines.some(line => line.includes('Max-Age=0')), `${path}: ${lines}`)
      }
      client.moveTo(site.server)
      assert.equal(client.cookies.get(SESSION_COOKIE_NAME), before.get(SESSION_COOKIE_NAME))
      assert.ok(await client.isSignedIn())
      if (SESSION_SECRET === otherSecret) assert.match(client.page, /class="note/, 'the flash message survived too')
    }
  })

  test('a session signature is not valid for a flash cookie, nor vice versa', async t => {
    const client = await createSignedInClient(t, site.server)
    const session = client.cookies.get(SESSION_COOKIE_NAME) ?? ''
    const [id, signature] = session.split('~')
    for (const flash of [`${id}.${signature}`, session, 'a', '.', 'e30.x']) {
      const lines = getSetCookies(await client.get('/servidor', { cookie: `carrinho_flash=${flash}` }))
      assert.ok(!lines.some(line => line.startsWith('carrinho_flash')), flash)
    }
    await client.addItem()
    const [text = '', flashSignature] = (client.cookies.get('carrinho_flash') ?? '').split('.')
    for (const forged of [`${text.slice(0, 32)}~${flashSignature}`, `${text}.${flashSignature}`]) {
      assert.equal((await identifyList(site.server.url, `${SESSION_COOKIE_NAME}=${forged}`)).firstItem, undefined)
    }
  })
})

describe('SESSION_SECRET rotation', () => {
  test(
    'servers with both secrets accept each other’s cookies and tokens, until the old secret is removed',
    needsOwnProcess,
    async t => {
      const oldSecret = 'the old secret of these servers 1234'
      const newSecret = 'the new secret of these servers 5678'
      const database = await createTestDatabase(t, 'sqlite')
      const start = (SESSION_SECRET: string) => startTestServerProcess(t, { ...database.env, SESSION_SECRET })
      // The steps of a rotation: all servers verify the new secret, then they sign with it, then the old one is
      // removed.
      const oldServer = await start(`${oldSecret},${newSecret}`)
      const rotatedServer = await start(`${newSecret},${oldSecret}`)
      const finalServer = await start(newSecret)
      for (const [from, to] of [
        [oldServer, rotatedServer],
        [rotatedServer, oldServer],
        [rotatedServer, finalServer]
      ] as const) {
        for (const ClientClass of [TestClient, TlsClient]) {
          const client = new ClientClass(t, from)
          await client.get('/signup')
          const form = {
            email: `${randomBytes(6).toString('hex')}@example.org`,
            name: 'Ana',
            password: 'uma frase comprida'
          }
          client.moveTo(to)
          assert.equal((await client.post('/signup', form)).status, 303, 'an anonymous form')
          client.moveTo(from)
          assert.equal((await client.get('/carrinho/')).status, 200, 'a session')
          client.moveTo(to)
          assert.equal((await client.addItem()).status, 303, 'an authenticated form')
          client.moveTo(from)
          assert.match((await client.get('/carrinho/')).text, /class="note/, 'a flash message')
          await client.post('/idioma', { lang: 'en', next: '/' })
          client.moveTo(to)
          assert.match((await client.get('/carrinho/')).text, /<html lang="en/, 'a language')
        }
      }
      for (const ClientClass of [TestClient, TlsClient]) {
        const client = new ClientClass(t, oldServer)
        await client.signup()
        await client.get('/carrinho/')
        const { page } = client
        client.moveTo(finalServer)
        assert.equal(await client.isSignedIn(), false)
        client.page = page
        assert.equal((await client.post('/login', { email: 'a@b', password: 'x' })).status, 403)
      }
    }
  )
})

describe('security headers', () => {
  const site = setUpSuiteSite('sqlite')

  test(
    'Strict-Transport-Security is sent only over TLS, for a year, as configured by HSTS',
    needsOwnProcess,
    async t => {
      for (const [HSTS, expected] of [
        ['', 'max-age=31536000'],
        ['on', 'max-age=31536000'],
        ['subdomains', 'max-age=31536000; includeSubDomains'],
        ['off', undefined]
      ] as const) {
        const server = HSTS === '' ? site.server : await startTestServerProcess(t, { ...site.database.env, HSTS })
        for (const path of ['/', '/health/live', '/nowhere', '/static/none.css']) {
          const secure = await sendTestRequest(`${server.url}${path}`, { headers: tlsHeaders })
          assert.equal(secure.headers['strict-transport-security'], expected, `${HSTS} ${path}`)
          const plain = await sendTestRequest(`${server.url}${path}`)
          assert.equal(plain.headers['strict-transport-security'], undefined, 'browsers ignore it without TLS')
        }
      }
    }
  )

  test('Cross-Origin-Opener-Policy is same-origin, and Permissions-Policy denies camera and geolocation', async () => {
    for (const path of ['/', '/login', '/nowhere', '/health/live', '/%ff']) {
      const { headers } = await sendTestRequest(`${site.server.url}${path}`, { headers: { accept: 'text/html' } })
      assert.equal(headers['cross-origin-opener-policy'], 'same-origin', path)
      assert.match(String(headers['permissions-policy']), /camera=\(\).*geolocation=\(\)/, path)
    }
  })

  test('logout sends Clear-Site-Data for storage only, so the flash and language cookies survive', async t => {
    for (const client of [await createSignedInClient(t, site.server), await signedInOverTls(t, site.server)]) {
      await client.post('/idioma', { lang: 'en', next: '/' })
      await client.get('/logout')
      const response = await client.post('/logout')
      assert.equal(response.headers['clear-site-data'], '"storage"')
      const { text } = await client.get(String(response.headers.location))
      assert.match(text, /class="note/)
      assert.equal(findHtmlTagAttributes(text, 'html')[0]?.lang?.slice(0, 2), 'en')
      assert.equal((await client.get('/login')).headers['clear-site-data'], undefined)
    }
  })

  test('logout and account deletion omit Clear-Site-Data if the form reports unsent changes', async t => {
    for (const kept of ['', '1']) {
      const client = await createSignedInClient(t, site.server)
      await client.get('/logout')
      const loggedOut = await client.post('/logout', { kept })
      assert.equal(loggedOut.status, 303)
      await client.login(client.account)
      await client.get('/conta/apagar')
      const deleted = await client.post('/conta/apagar', { kept, password: client.account.password })
      assert.equal(deleted.status, 303)
      for (const { headers } of [loggedOut, deleted])
        assert.equal(headers['clear-site-data'], kept === '' ? '"storage"' : undefined)
    }
  })
})
