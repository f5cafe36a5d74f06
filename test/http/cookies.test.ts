import assert from 'node:assert/strict'
import { createHash, createHmac, randomBytes } from 'node:crypto'
import { describe, test } from 'node:test'
import { Tokens } from '@fastify/csrf'
import {
  Client,
  createTestDatabase,
  findTags,
  needsOwnProcess,
  request,
  type Scope,
  SESSION_COOKIE_NAME,
  sharedSite,
  signedIn,
  startServer,
  type TestResponse
} from '../helper.ts'

const item = { product_type: 'Peras', quantity: '3', local: 'Praça' }
const tlsHeaders = { 'x-forwarded-proto': 'https' }
const secret = 'the secret of these servers 1234'
const getSetCookies = (response: TestResponse) => response.headers['set-cookie'] ?? []

/** A browser that comes over TLS, which ends before the server. */
class TlsClient extends Client {
  override send(method: string, path: string, options: Parameters<Client['send']>[2] = {}): Promise<TestResponse> {
    return super.send(method, path, { ...options, headers: { ...tlsHeaders, ...options.headers } })
  }
}

async function signedInOverTls(t: Scope, server: { url: string }): Promise<TlsClient> {
  const client = new TlsClient(t, server)
  await client.signup()
  await client.get('/carrinho/')
  return client
}

/** Whose list a request with this `Cookie` header gets: the first item on it, or undefined for a login. */
async function identifyList(url: string, cookie: string, headers: Record<string, string> = {}) {
  const response = await request(`${url}/carrinho/`, { headers: { accept: 'application/json', cookie, ...headers } })
  assert.ok([200, 401].includes(response.status), `status ${response.status}`)
  const items = response.status === 200 ? (response.json() as { items: { tipo: string }[] }).items : []
  return { response, firstItem: response.status === 200 ? (items[0]?.tipo ?? 'empty') : undefined }
}

/** As releases signed before each thing had a key of its own. */
function toLegacyCookie(cookie: string, signingSecret = secret): string {
  const [, start, route = ''] = /^([\w-]{32})~[\w-]{43}((?:\.[\w-]+)?)$/.exec(cookie) ?? []
  return `${start}~${createHmac('sha256', signingSecret).update(`${start}${route}`).digest('base64url')}${route}`
}

describe('cookies', () => {
  const site = sharedSite('sqlite', { SESSION_SECRET: secret })

  test('have names behind TLS that no other host can set, and are never sent without', async t => {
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
    assert.match((await client.get('/')).text, /<html lang="en/)
    assert.match((await client.get('/carrinho/')).text, /<html lang="en/)
  })

  test('without TLS have plain names, and are not Secure, or browsers would drop them', async t => {
    const client = new Client(t, site.server)
    await client.get('/signup')
    const response = await client.post('/idioma', { lang: 'es', next: '/' })
    for (const line of getSetCookies(response)) assert.doesNotMatch(line, /__Host-|Secure/)
    assert.ok(client.cookies.has('carrinho_csrf') && client.cookies.has('carrinho_lang'))
  })

  test('of a plain name, planted by another host of the domain, change nothing behind TLS', async t => {
    const user = await signedInOverTls(t, site.server)
    await user.addItem({ tipo: 'mine' })
    const other = await signedIn(t, site.server)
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

  test('of one name twice sign nobody out, nor in as somebody else, without TLS either', async t => {
    const user = await signedIn(t, site.server)
    await user.addItem({ tipo: 'mine' })
    const secondSession = new Client(t, site.server)
    await secondSession.login(user.account)
    const other = await signedIn(t, site.server)
    await other.addItem({ tipo: 'theirs' })
    const toCookie = (value: string | undefined) => `${SESSION_COOKIE_NAME}=${value}`
    const userCookie = toCookie(user.cookies.get(SESSION_COOKIE_NAME))
    const ended = await signedIn(t, site.server)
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

  test('that are not ours to judge are left alone', needsOwnProcess, async t => {
    const otherSecret = 'the secret of another carrinho 1'
    for (const SESSION_SECRET of [otherSecret, secret]) {
      const database = await createTestDatabase(t, 'sqlite')
      const otherServer = await startServer(t, { ...database.env, SESSION_SECRET })
      const client = await signedIn(t, site.server)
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

  test('of the release before go on, behind TLS under the new name as well', async t => {
    const client = await signedInOverTls(t, site.server)
    await client.addItem({ tipo: 'mine' })
    const currentCookie = client.cookies.get(`__Host-${SESSION_COOKIE_NAME}`) ?? ''
    const legacyCookie = toLegacyCookie(currentCookie)
    client.cookies.clear()
    client.cookies.set(SESSION_COOKIE_NAME, legacyCookie)
    const response = await client.get('/carrinho/')
    assert.equal(response.status, 200)
    assert.equal(client.cookies.get(`__Host-${SESSION_COOKIE_NAME}`), currentCookie)
    assert.equal(client.cookies.get(SESSION_COOKIE_NAME), legacyCookie, 'the legacy cookie is kept for older servers')
    assert.match(getSetCookies(response).find(line => line.includes(SESSION_COOKIE_NAME)) ?? '', /Max-Age=51\d{5}/)
    await client.logout()
    assert.ok(
      ![...client.cookies.keys()].some(name => name.includes(SESSION_COOKIE_NAME)),
      'logout clears both cookies'
    )
    client.cookies.set(SESSION_COOKIE_NAME, legacyCookie)
    assert.equal(await client.isSignedIn(), false)

    const plain = await signedIn(t, site.server)
    plain.cookies.set(SESSION_COOKIE_NAME, toLegacyCookie(plain.cookies.get(SESSION_COOKIE_NAME) ?? ''))
    const plainResponse = await plain.get('/carrinho/')
    assert.equal(plainResponse.status, 200)
    assert.ok(
      !getSetCookies(plainResponse).some(line => line.startsWith(SESSION_COOKIE_NAME)),
      'the cookie is not reissued, as an older server would reject the new one'
    )
  })

  test('and forms of the release before are still good', async t => {
    const legacyTokens = Tokens({ hmacKey: createHash('sha256').update(`csrf ${secret}`).digest('base64url') })
    for (const client of [await signedIn(t, site.server), await signedInOverTls(t, site.server)]) {
      const cookie =
        client.cookies.get(SESSION_COOKIE_NAME) ?? client.cookies.get(`__Host-${SESSION_COOKIE_NAME}`) ?? ''
      const id = cookie.replace(/~[\w-]{43}/, '')
      const formSecret = legacyTokens.secretSync()
      const csrf_token = legacyTokens.create(`${formSecret}.${createHash('sha256').update(id).digest('base64url')}`)
      assert.equal((await client.postRaw('/carrinho/', { ...item, csrf_token })).status, 403)
      client.cookies.set('carrinho_csrf', formSecret)
      assert.equal((await client.postRaw('/carrinho/', { ...item, csrf_token })).status, 303)
    }
  })

  test('signed for one thing are worth nothing for another', async t => {
    const client = await signedIn(t, site.server)
    const session = client.cookies.get(SESSION_COOKIE_NAME) ?? ''
    const [id, signature] = session.split('~')
    for (const flash of [
      `${id}.${signature}`,
      session,
      `${id}.${toLegacyCookie(session).split('~')[1]}`,
      'a',
      '.',
      'e30.x'
    ]) {
      const lines = getSetCookies(await client.get('/', { cookie: `carrinho_flash=${flash}` }))
      assert.ok(!lines.some(line => line.startsWith('carrinho_flash')), flash)
    }
    await client.addItem()
    const [text = '', flashSignature] = (client.cookies.get('carrinho_flash') ?? '').split('.')
    for (const forged of [`${text.slice(0, 32)}~${flashSignature}`, `${text}.${flashSignature}`]) {
      assert.equal((await identifyList(site.server.url, `${SESSION_COOKIE_NAME}=${forged}`)).firstItem, undefined)
    }
  })
})

describe('a secret in rotation', () => {
  test(
    'verifies all that it signed, on servers that sign with either, and nothing once it is gone',
    needsOwnProcess,
    async t => {
      const oldSecret = 'the old secret of these servers 1234'
      const newSecret = 'the new secret of these servers 5678'
      const database = await createTestDatabase(t, 'sqlite')
      const start = (SESSION_SECRET: string) => startServer(t, { ...database.env, SESSION_SECRET })
      // As a rotation goes: first all verify the new one, then it signs, then the old one goes.
      const oldServer = await start(`${oldSecret},${newSecret}`)
      const rotatedServer = await start(`${newSecret},${oldSecret}`)
      const finalServer = await start(newSecret)
      for (const [from, to] of [
        [oldServer, rotatedServer],
        [rotatedServer, oldServer],
        [rotatedServer, finalServer]
      ] as const) {
        for (const ClientClass of [Client, TlsClient]) {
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
      for (const ClientClass of [Client, TlsClient]) {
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

describe('headers of answers', () => {
  const site = sharedSite('sqlite')

  test(
    'tell browsers to come over TLS only, for a year, and on subdomains where that is asked for',
    needsOwnProcess,
    async t => {
      for (const [HSTS, expected] of [
        ['', 'max-age=31536000'],
        ['on', 'max-age=31536000'],
        ['subdomains', 'max-age=31536000; includeSubDomains'],
        ['off', undefined]
      ] as const) {
        const server = HSTS === '' ? site.server : await startServer(t, { ...site.database.env, HSTS })
        for (const path of ['/', '/health/live', '/nowhere', '/static/none.css']) {
          const secure = await request(`${server.url}${path}`, { headers: tlsHeaders })
          assert.equal(secure.headers['strict-transport-security'], expected, `${HSTS} ${path}`)
          const plain = await request(`${server.url}${path}`)
          assert.equal(plain.headers['strict-transport-security'], undefined, 'browsers ignore it without TLS')
        }
      }
    }
  )

  test('keep other windows away, and ask for no camera', async () => {
    for (const path of ['/', '/login', '/nowhere', '/health/live', '/%ff']) {
      const { headers } = await request(`${site.server.url}${path}`, { headers: { accept: 'text/html' } })
      assert.equal(headers['cross-origin-opener-policy'], 'same-origin', path)
      assert.match(String(headers['permissions-policy']), /camera=\(\).*geolocation=\(\)/, path)
    }
  })

  test('of logging out clear what scripts kept, and nothing that the next page needs', async t => {
    for (const client of [await signedIn(t, site.server), await signedInOverTls(t, site.server)]) {
      await client.post('/idioma', { lang: 'en', next: '/' })
      await client.get('/logout')
      const response = await client.post('/logout')
      assert.equal(response.headers['clear-site-data'], '"storage"')
      const { text } = await client.get(String(response.headers.location))
      assert.match(text, /class="note/)
      assert.equal(findTags(text, 'html')[0]?.lang?.slice(0, 2), 'en')
      assert.equal((await client.get('/login')).headers['clear-site-data'], undefined)
    }
  })

  test('of logging out, and of leaving for good, clear nothing where the page says that taps wait in its tab', async t => {
    for (const kept of ['', '1']) {
      const client = await signedIn(t, site.server)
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
