import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { before, describe, type TestContext, test } from 'node:test'
import { inflateRawSync } from 'node:zlib'
import { getHtmlFormByAction } from '../../../lab/workload/forms.ts'
import { createOpenIdFlowCookieStore } from '../../../src/features/openid/flow-cookie.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import { createTestSmtpServer, type TestSmtpServer } from '../../helper/mailbox.ts'
import { startTestOpenIdProvider, submitLoginAtTestProvider, type TestOpenIdProvider } from '../../helper/openid.ts'
import type { TestServer } from '../../helper/test-server.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createSuiteCleanupScope,
  createTestApiToken,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  insertLegacyAccount,
  isQuickTestRun,
  reserveFreePort,
  setUpSuiteSite,
  startTestServer,
  TEST_SESSION_SECRET,
  TestClient,
  type TestDatabaseEngine,
  type TestEnvVariables,
  type TestSite
} from '../../helper.ts'

const translate = getTranslatorForLanguage('pt')
const name = 'Escola'
const COOKIE = 'carrinho_openid'

const findPendingCookie = ({ cookies }: TestClient) => [...cookies].find(([cookie]) => cookie.startsWith(COOKIE))

interface OpenIdSite extends TestSite {
  provider: TestOpenIdProvider
  mailbox: TestSmtpServer
  /** A second server of the same site, which handles the provider's callbacks. */
  other: TestServer
}

function openIdSite(engine: TestDatabaseEngine, settings: TestEnvVariables = {}): OpenIdSite {
  const env: TestEnvVariables = { SESSION_SECRET: TEST_SESSION_SECRET, ...settings }
  const scope = createSuiteCleanupScope()
  let provider: TestOpenIdProvider
  let mailbox: TestSmtpServer
  before(async () => {
    provider = await startTestOpenIdProvider(scope)
    mailbox = await createTestSmtpServer()
    await mailbox.open(scope)
    Object.assign(env, mailbox.env, provider.env)
  })
  const site = setUpSuiteSite(engine, { env }) as OpenIdSite
  before(async () => {
    Object.assign(site, { provider, mailbox })
    site.other = await startTestServer(scope, { ...site.database.env, ...env })
  })
  return site
}

/** Runs the whole flow: starts at the first server, signs in at the provider, and returns to the second server. */
async function signInViaProvider(
  t: TestContext,
  { server, other, provider }: OpenIdSite,
  client: TestClient,
  login: string,
  { from = '/login/openid', cancels = false } = {}
) {
  client.moveTo(server)
  const { status, headers } = await client.get(from)
  assert.equal(status, 302)
  const path = await submitLoginAtTestProvider(
    t,
    provider,
    String(headers.location),
    cancels ? { cancel: '1' } : { login }
  )
  client.moveTo(other)
  return { path, response: await client.get(path) }
}

/** Adds a user with a verified e-mail address to the provider. */
const addVerifiedUser = ({ provider }: OpenIdSite, email = generateAccountDetails().email) => ({
  email,
  login: provider.add(email, { email, email_verified: true, name: 'Ana da Escola' })
})

/**
 * Asserts a redirect to the login page, which shows `text` and the password form, and that the client is signed out.
 */
async function assertLoginPageShows(client: TestClient, location: string | undefined, text: string) {
  assert.match(String(location), /^\/login(\?|$)/)
  const { status } = await client.get(String(location))
  assert.equal(status, 200)
  assert.ok(extractVisibleText(client.page).includes(text), extractVisibleText(client.page))
  assert.ok(client.hidden('password') !== undefined, 'with the password form')
  assert.equal(await client.isSignedIn(), false)
}

forEachEngine('OpenID Connect sign-in: accounts', engine => {
  const site = openIdSite(engine)

  test('creates an account for a new user, and finds it again after the provider’s e-mail address changes', async t => {
    const { email, login } = addVerifiedUser(site)
    const client = new TestClient(t, site.server)
    const first = await signInViaProvider(t, site, client, login, { from: '/login/openid?next=%2Flistas%2F' })
    assert.equal(first.response.headers.location, '/listas/')
    await client.get('/listas/')
    assert.ok(extractVisibleText(client.page).includes(translate('flash.signedUp', { name: 'Ana da Escola' })))
    await client.addItem({ tipo: 'Maçãs' })

    const phone = new TestClient(t, site.server)
    site.provider.add(login, { email: `nova-${email}`, email_verified: true })
    const second = await signInViaProvider(t, site, phone, login)
    assert.equal(second.response.headers.location, '/carrinho/')
    assert.equal((await phone.items())[0]?.tipo, 'Maçãs')
    await phone.logout()
    assert.equal(await phone.isSignedIn(), false)
  })

  test('finds the account if the server crashed between creating and linking it', async t => {
    const { login } = addVerifiedUser(site)
    const client = new TestClient(t, site.server)
    await signInViaProvider(t, site, client, login)
    await client.addItem({ tipo: 'Figos' })
    await site.database.query(`delete from openid_logins where subject = '${login}'`)
    const secondClient = new TestClient(t, site.server)
    assert.equal((await signInViaProvider(t, site, secondClient, login)).response.headers.location, '/carrinho/')
    assert.equal((await secondClient.items())[0]?.tipo, 'Figos')
  })

  test('asks once for the password to link an existing account with the same e-mail address', async t => {
    const ana = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'Peras' })
    const { login } = addVerifiedUser(site, ana.account.email.toUpperCase())
    const client = new TestClient(t, site.server)
    const { response } = await signInViaProvider(t, site, client, login, { from: '/login/openid?next=%2Flistas%2F' })
    assert.equal(response.headers.location, '/login/openid/join')
    assert.equal(await client.isSignedIn(), false)

    client.moveTo(site.server)
    await client.get('/login/openid/join')
    const rejected = await client.post('/login/openid/join', { password: 'another one' })
    assert.equal(rejected.status, 401)
    assert.equal(await client.isSignedIn(), false)
    await client.get('/login/openid/join')
    const accepted = await client.post('/login/openid/join', { password: ana.account.password })
    assert.equal(accepted.headers.location, '/listas/')
    assert.equal((await client.items())[0]?.tipo, 'Peras')

    const phone = new TestClient(t, site.server)
    assert.equal((await signInViaProvider(t, site, phone, login)).response.headers.location, '/carrinho/')
    assert.equal((await phone.items())[0]?.tipo, 'Peras')
    const exported = (await phone.get('/conta/copia.json')).json() as { openIdLogins: Record<string, unknown>[] }
    assert.deepEqual(
      exported.openIdLogins.map(({ issuer, subject }) => ({ issuer, subject })),
      [{ issuer: site.provider.issuer, subject: login }]
    )
  })

  test('unlinking the provider requires the password, and so does linking it again', async t => {
    const ana = await createSignedInClient(t, site.server)
    const { login } = addVerifiedUser(site, ana.account.email)
    await signInViaProvider(t, site, ana, login, { from: '/conta/openid/entrar' })
    await ana.get('/login/openid/join')
    await ana.post('/login/openid/join', { password: ana.account.password })
    await ana.get('/conta/openid')
    assert.ok(extractVisibleText(ana.page).includes(translate('openid.joined', { name })))
    assert.equal((await ana.post('/conta/openid', { password: 'another one' })).status, 400)
    assert.equal((await ana.post('/conta/openid', { password: ana.account.password })).status, 303)
    await ana.get('/conta/openid')
    assert.ok(extractVisibleText(ana.page).includes(translate('openid.apart', { name })))
    const phone = new TestClient(t, site.server)
    assert.equal((await signInViaProvider(t, site, phone, login)).response.headers.location, '/login/openid/join')
  })

  for (const isKept of [false, true]) {
    test(`a password change ${isKept ? 'keeps the provider if its box is cleared' : 'unlinks the provider'}`, async t => {
      const ana = await createSignedInClient(t, site.server)
      const { password, email } = ana.account
      const { login } = addVerifiedUser(site, email)
      await signInViaProvider(t, site, ana, login, { from: '/conta/openid/entrar' })
      await ana.get('/login/openid/join')
      await ana.post('/login/openid/join', { password })
      const { path, form } = getHtmlFormByAction((await ana.get('/conta')).text, '/conta/password').buildSubmission()
      const { unlink_openid, ...cleared } = form as Record<string, string>
      assert.equal(unlink_openid, '1')
      const next = 'uma frase nova e comprida'
      const passwords = { password, new_password: next, new_password_again: next }
      await ana.post(path, { ...cleared, ...(!isKept && { unlink_openid }), ...passwords })
      const message = extractVisibleText((await ana.get('/conta')).text)
      assert.equal(message.includes(translate('flash.openidParted', { name })), !isKept)
      const phone = new TestClient(t, site.server)
      await signInViaProvider(t, site, phone, login)
      assert.equal(await phone.isSignedIn(), isKept)
    })
  }

  test('a first password revokes the tokens that its page names, and keeps the provider', async t => {
    const { email, login } = addVerifiedUser(site)
    const ana = new TestClient(t, site.server)
    await signInViaProvider(t, site, ana, login)
    ana.api.token = await createTestApiToken(site, email)
    await signInViaProvider(t, site, ana, login, { from: '/conta/openid/entrar' })
    const { text } = await ana.get('/conta/openid')
    assert.ok(extractVisibleText(text).includes(`${translate('tokens.revokeAll.hint')} test`))
    const { path, form } = getHtmlFormByAction(text, '/conta/openid/palavra-passe').buildSubmission()
    const next = 'uma frase nova e comprida'
    await ana.post(path, { ...(form as Record<string, string>), new_password: next, new_password_again: next })
    assert.equal((await new TestClient(t, site.server, ana.api.token).api.get('/lists')).status, 401)
    assert.ok(extractVisibleText((await ana.get('/conta/openid')).text).includes(translate('openid.joined', { name })))
  })

  test('a password reset by mail unlinks the provider', async t => {
    const { email } = generateAccountDetails()
    const login = site.provider.add(`not ${email}`, { email, name: 'Somebody else' })
    const otherClient = new TestClient(t, site.server)
    await signInViaProvider(t, site, otherClient, login)
    assert.equal(await otherClient.isSignedIn(), true, 'the e-mail address was unused')

    const owner = new TestClient(t, site.server)
    await owner.get('/recuperar')
    await owner.post('/recuperar', { email })
    const link = await site.mailbox.waitForResetLink(email)
    await owner.get(link)
    assert.ok(extractVisibleText(owner.page).includes(translate('openid.choose.reconnect', { name })))
    const password = 'uma frase nova e comprida'
    assert.equal((await owner.post(link, { new_password: password, new_password_again: password })).status, 303)
    await owner.login({ email, password })
    assert.equal(await otherClient.isSignedIn(), false)
    const { response } = await signInViaProvider(t, site, otherClient, login)
    await assertLoginPageShows(otherClient, response.headers.location, translate('openid.unverified', { name }))
  })

  test('an account without a password must set one before deletion, which also removes the provider link', async t => {
    const { email, login } = addVerifiedUser(site)
    const ana = new TestClient(t, site.server)
    await signInViaProvider(t, site, ana, login)
    for (const path of ['/conta', '/conta/apagar', '/conta/ligar', '/conta/tokens']) {
      await ana.get(path)
      assert.ok(extractVisibleText(ana.page).includes(translate('openid.noPassword')), path)
      assert.equal(ana.hidden('password'), undefined, path)
      assert.ok(findHtmlTagAttributes(ana.page, 'a').some(({ href }) => href === '/conta/openid'))
    }
    const newPassword = 'uma frase nova e comprida'
    const form = { new_password: newPassword, new_password_again: newPassword }
    await ana.get('/conta/openid')
    await ana.post('/conta/openid/palavra-passe', form)
    await ana.get('/conta/openid')
    assert.ok(
      extractVisibleText(ana.page).includes(translate('openid.choose.first', { name })),
      'requires signing in at the provider again'
    )

    const { response } = await signInViaProvider(t, site, ana, login, { from: '/conta/openid/entrar' })
    assert.equal(response.headers.location, '/conta/openid')
    await ana.get('/conta/openid')
    assert.equal((await ana.post('/conta/openid/palavra-passe', { ...form, new_password_again: 'x' })).status, 400)
    assert.equal((await ana.post('/conta/openid/palavra-passe', form)).status, 303)
    await new TestClient(t, site.server).login({ email, password: newPassword })

    await ana.get('/conta/apagar')
    assert.equal((await ana.post('/conta/apagar', { password: newPassword })).headers.location, '/')
    const secondClient = new TestClient(t, site.server)
    await signInViaProvider(t, site, secondClient, login)
    assert.deepEqual(await secondClient.items(), [], 'a new account was created')
  })
})

describe('OpenID Connect sign-in: flow', () => {
  const site = openIdSite('sqlite')

  test('the login and sign-up pages link to the flow at the public URL, preserving next', async t => {
    const client = new TestClient(t, site.server)
    for (const path of ['/login', '/signup']) {
      await client.get(`${path}?next=%2Flistas%2F`)
      const link = findHtmlTagAttributes(client.page, 'a').find(({ href }) => href?.includes('openid'))
      assert.equal(link?.href, 'https://lista.example/login/openid?next=%2Flistas%2F')
    }
  })

  test('a cross-site request does not start the flow', async t => {
    const client = new TestClient(t, site.server)
    const response = await client.get('/login/openid?next=%2Flistas%2F', { 'sec-fetch-site': 'cross-site' })
    assert.equal(response.headers.location, '/login?next=%2Flistas%2F')
    assert.equal(findPendingCookie(client), undefined)
  })

  test('ignores a next URL on another site', async t => {
    const client = new TestClient(t, site.server)
    const from = `/login/openid?next=${encodeURIComponent('//evil.example')}`
    const { response } = await signInViaProvider(t, site, client, addVerifiedUser(site).login, { from })
    assert.equal(response.headers.location, '/carrinho/')
  })

  test('preserves the query of next, and only its path if it does not fit in a cookie', async t => {
    const withInput = `/carrinho/novo?note=${'ma%C3%A7%C3%A3s+'.repeat(200)}`
    const random = randomBytes(2900).toString('base64url')
    for (const [next, expected] of [
      [withInput, withInput],
      [`/carrinho/novo?note=${random}`, '/carrinho/novo']
    ] as const) {
      const from = `/login/openid?next=${encodeURIComponent(next)}`
      const client = new TestClient(t, site.server)
      const { response } = await signInViaProvider(t, site, client, addVerifiedUser(site).login, { from })
      assert.equal(response.headers.location, expected)
    }
  })

  test('does not link an account by an unverified e-mail address, and explains why', async t => {
    const ana = await createSignedInClient(t, site.server)
    const { email } = ana.account
    for (const email_verified of [false, undefined]) {
      const login = site.provider.add(`${email} ${email_verified}`, { email, email_verified })
      const client = new TestClient(t, site.server)
      const { response } = await signInViaProvider(t, site, client, login)
      await assertLoginPageShows(client, response.headers.location, translate('openid.unverified', { name }))
    }
  })

  test('prompts for an e-mail address if the provider sends none', async t => {
    const client = new TestClient(t, site.server)
    const { response } = await signInViaProvider(t, site, client, site.provider.add('nobody', { name: 'Rui' }))
    assert.equal(response.headers.location, '/login/openid/email')
    assert.equal(await client.isSignedIn(), false)
  })

  test('cancelling at the provider returns to the login page with a message', async t => {
    const client = new TestClient(t, site.server)
    const { response } = await signInViaProvider(t, site, client, addVerifiedUser(site).login, { cancels: true })
    await assertLoginPageShows(client, response.headers.location, translate('openid.cancelled', { name }))
  })

  test('a callback is valid once, only in the browser that started the flow, and expires', async t => {
    const { login } = addVerifiedUser(site)
    const staleMessage = translate('openid.stale', { name })
    const client = new TestClient(t, site.server)
    const { headers } = await client.get('/login/openid')
    const pendingCookie = findPendingCookie(client) ?? assert.fail('no cookie was set')
    const path = await submitLoginAtTestProvider(t, site.provider, String(headers.location), { login })

    const otherClient = new TestClient(t, site.server)
    await assertLoginPageShows(otherClient, (await otherClient.get(path)).headers.location, staleMessage)
    await otherClient.get('/login/openid')
    await assertLoginPageShows(otherClient, (await otherClient.get(path)).headers.location, staleMessage)

    assert.equal((await client.get(path)).headers.location, '/carrinho/')
    assert.equal(
      (await client.get(path)).headers.location,
      '/carrinho/',
      'reloading the callback keeps the user signed in'
    )
    const thief = new TestClient(t, site.server)
    thief.cookies.set(...pendingCookie)
    await assertLoginPageShows(thief, (await thief.get(path)).headers.location, staleMessage)

    const lateClient = new TestClient(t, site.server)
    const redirect = await lateClient.get('/login/openid')
    const [cookie, value] = findPendingCookie(lateClient) ?? assert.fail('no cookie was set')
    const pending = JSON.parse(inflateRawSync(Buffer.from(value.replace(/\..*/, ''), 'base64url')).toString()).kept
    lateClient.cookies.set(
      cookie,
      createOpenIdFlowCookieStore([TEST_SESSION_SECRET]).encode(pending, Date.now() - 15 * 60_000)
    )
    const callbackPath = await submitLoginAtTestProvider(t, site.provider, String(redirect.headers.location), { login })
    await assertLoginPageShows(lateClient, (await lateClient.get(callbackPath)).headers.location, staleMessage)
  })

  test('wrong passwords while linking count towards the login throttle', async t => {
    const ana = await createSignedInClient(t, site.server)
    const client = new TestClient(t, site.server)
    await signInViaProvider(t, site, client, addVerifiedUser(site, ana.account.email).login)
    await client.get('/login/openid/join')
    const statuses = []
    for (let guess = 0; guess < 6; guess++) {
      statuses.push((await client.post('/login/openid/join', { password: `guess ${guess}` })).status)
    }
    assert.deepEqual(statuses, [401, 401, 401, 401, 401, 429])
    assert.equal((await new TestClient(t, site.server).tryLogin(ana.account)).status, 429)
  })

  test('a provider identity that belongs to another account cannot be linked', async t => {
    const { login } = addVerifiedUser(site)
    await signInViaProvider(t, site, new TestClient(t, site.server), login)
    const ana = await createSignedInClient(t, site.server)
    const { response } = await signInViaProvider(t, site, ana, login, { from: '/conta/openid/entrar' })
    assert.equal(response.headers.location, '/conta/openid')
    await ana.get('/conta/openid')
    assert.ok(extractVisibleText(ana.page).includes(translate('openid.others', { name })))
  })

  test('does not link an account other than the one that started the flow', async t => {
    const ana = await createSignedInClient(t, site.server)
    const { headers } = await ana.get('/conta/openid/entrar')
    const path = await submitLoginAtTestProvider(t, site.provider, String(headers.location), {
      login: addVerifiedUser(site).login
    })
    await ana.logout()
    const rui = await ana.signup()
    assert.equal((await ana.get(path)).headers.location, '/login?next=%2Fconta%2Fopenid')
    await ana.get('/login/openid/join')
    assert.ok(!extractVisibleText(ana.page).includes(rui.email))
  })

  test('the log contains no e-mail address, authorization code or client secret', async t => {
    const logOffset = site.other.logs.length
    const { email, login } = addVerifiedUser(site)
    const client = new TestClient(t, site.server)
    const { path } = await signInViaProvider(t, site, client, login)
    const code = new URL(path, site.server.url).searchParams.get('code') ?? ''
    const lines = site.other.logs.slice(logOffset)
    assert.ok(lines.some(line => line.includes('"event":"signup"') && line.includes('"by":"openid"')))
    for (const secret of [email, code, String(site.provider.env.OIDC_CLIENT_SECRET)]) {
      assert.ok(secret.length > 10)
      assert.deepEqual(
        lines.filter(line => line.includes(secret)),
        []
      )
    }
  })
})

describe('OpenID Connect sign-in with SIGNUP=closed', () => {
  const site = openIdSite('sqlite', { SIGNUP: 'closed' })

  test('creates an account only with an invitation', async t => {
    const { login } = addVerifiedUser(site)
    const client = new TestClient(t, site.server)
    const { response } = await signInViaProvider(t, site, client, login)
    await assertLoginPageShows(client, response.headers.location, translate('openid.closed'))

    const owner = new TestClient(t, site.server)
    await owner.login(await insertLegacyAccount(site.database))
    const link = await createInvitationLinkViaForm(owner)
    const from = `/login/openid?next=${encodeURIComponent(link)}`
    assert.equal((await signInViaProvider(t, site, client, login, { from })).response.headers.location, link)
    assert.equal(await client.isSignedIn(), true)

    const second = new TestClient(t, site.server)
    await signInViaProvider(t, site, second, addVerifiedUser(site).login, { from })
    assert.equal(await second.isSignedIn(), false, 'a link for one person creates one account')
  })
})

describe('an unreachable or unresponsive OpenID provider', () => {
  let port = 0
  const env: TestEnvVariables = {
    PUBLIC_URL: 'https://lista.example',
    OIDC_CLIENT_ID: 'a',
    OIDC_CLIENT_SECRET: 'b',
    OIDC_NAME: name
  }
  before(async () => {
    port = await reserveFreePort()
    env.OIDC_ISSUER = `http://127.0.0.1:${port}`
  })
  const site = setUpSuiteSite('sqlite', { env })

  test('is reported on the login page, and does not block password logins', async t => {
    const ana = await createSignedInClient(t, site.server)
    const client = new TestClient(t, site.server)
    const unavailableMessage = translate('openid.away', { name })
    await assertLoginPageShows(client, (await client.get('/login/openid')).headers.location, unavailableMessage)

    const unresponsive = createServer()
    const connected = once(unresponsive, 'connection')
    await new Promise<void>(resolve => unresponsive.listen(port, '127.0.0.1', resolve))
    t.after(() => unresponsive.close())
    let hasResponded = false
    const pending = client.get('/login/openid').finally(() => {
      hasResponded = true
    })
    const [socket] = await connected
    await new TestClient(t, site.server).login(ana.account)
    assert.equal(hasResponded, false)
    // Otherwise the server waits until its timeout.
    if (isQuickTestRun) socket.destroy()
    await assertLoginPageShows(client, (await pending).headers.location, unavailableMessage)
  })
})
