import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { before, describe, type TestContext, test } from 'node:test'
import { createOpenIdClient } from '../../../src/accounts/openid/provider.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import { createTestSmtpServer, type TestSmtpServer } from '../../helper/mailbox.ts'
import {
  type MockOpenIdClaims,
  type NonConformingOpenIdMock,
  startNonConformingOpenIdMock
} from '../../helper/mock-openid.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createSuiteCleanupScope,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  insertLegacyAccount,
  setUpSuiteSite,
  TestClient,
  type TestDatabaseEngine,
  type TestEnvVariables,
  type TestResponse,
  type TestSite
} from '../../helper.ts'

const translate = getTranslatorForLanguage('pt')
const name = 'Escola'
const EMAIL_PAGE = '/login/openid/email'
const password = 'uma frase nova e comprida'
const passwordForm = { new_password: password, new_password_again: password }

interface MockSite extends TestSite {
  provider: NonConformingOpenIdMock
  mailbox: TestSmtpServer
}

function mockSite(engine: TestDatabaseEngine, { hasMail = true, env = {} as TestEnvVariables } = {}): MockSite {
  const scope = createSuiteCleanupScope()
  const services = {} as Pick<MockSite, 'provider' | 'mailbox'>
  before(async () => {
    services.provider = await startNonConformingOpenIdMock(scope)
    Object.assign(env, services.provider.env)
    if (!hasMail) return
    services.mailbox = await createTestSmtpServer()
    await services.mailbox.open(scope)
    Object.assign(env, services.mailbox.env)
  })
  const site = setUpSuiteSite(engine, { env }) as MockSite
  before(() => void Object.assign(site, services))
  return site
}

const newUser = () => ({ sub: randomUUID(), email: generateAccountDetails().email, email_verified: true, name: 'Ana' })

/** Signs in through the mock provider, and returns the callback's response. */
async function signInAt(
  { provider }: MockSite,
  client: TestClient,
  claims: MockOpenIdClaims,
  from = '/login/openid'
): Promise<TestResponse> {
  return client.get(provider.authorize((await client.get(from)).headers.location, claims))
}

async function readPage(client: TestClient, { headers }: TestResponse): Promise<string> {
  return extractVisibleText((await client.get(String(headers.location))).text)
}

function assertContains(text: string, part: string): void {
  assert.ok(text.includes(part), `"${part}" is not in: ${text}`)
}

const waitForLog = ({ server }: TestSite, ...parts: string[]) =>
  eventually(async () => assert.ok(server.logs.some(line => parts.every(part => line.includes(part)))))

/** Signs in through the provider client alone, with these settings. */
async function signInDirectly(mock: NonConformingOpenIdMock, clientSecret = String(mock.env.OIDC_CLIENT_SECRET)) {
  const config = { issuer: mock.issuer, clientId: String(mock.env.OIDC_CLIENT_ID), clientSecret, name, siteUrl: '' }
  const provider = createOpenIdClient(config, 'https://lista.example/login/openid/callback')
  const { url, checks } = await provider.startAuthorization(false)
  return provider.completeAuthorization(mock.authorize(url.href, { sub: 'ana' }).split('?')[1] ?? '', checks)
}

describe('with a mock provider', () => {
  const site = mockSite('sqlite')

  describe('OpenID client authentication', () => {
    test('a provider that does not decode Basic credentials accepts an id and a secret with - . _ ~', async t => {
      const client = new TestClient(t, site.server)
      assert.equal((await signInAt(site, client, newUser())).headers.location, '/carrinho/')
    })

    test('reserved characters in a client secret are form-encoded', async () => {
      await assert.rejects(signInDirectly(site.provider, "a:b+c d%é!*'()"), /invalid_client/)
      assert.equal(site.provider.credentials.split(':')[1], 'a%3Ab%2Bc+d%25%C3%A9%21%2A%27%28%29')
    })
  })

  describe('the first password of an OpenID account', () => {
    const siteWithoutMail = mockSite('sqlite', { hasMail: false })

    /** Signs up, then signs in again from the account page, and opens the page that this leads to. */
    async function reauthenticate(t: TestContext, targetSite: MockSite, claims: MockOpenIdClaims = {}) {
      const [client, user] = [new TestClient(t, targetSite.server), newUser()]
      await signInAt(targetSite, client, user)
      const text = await readPage(
        client,
        await signInAt(targetSite, client, { ...user, ...claims }, '/conta/openid/entrar')
      )
      return { client, user, text }
    }

    for (const [title, claims] of [
      ['without auth_time', {}],
      ['with an old auth_time', { auth_time: Math.floor(Date.now() / 1000) - 3600 }]
    ] as const) {
      test(`cannot be set after a token ${title}, and a reset link is offered`, async t => {
        const { client, user, text } = await reauthenticate(t, site, claims)
        await client.post('/conta/openid/palavra-passe', passwordForm)
        assert.equal((await new TestClient(t, site.server).tryLogin({ ...user, password })).status, 401)
        assertContains(text, translate('openid.choose.byLink', { name }))
      })
    }

    test('is set by the mailed link, after which the password reconnects the provider', async t => {
      const { client, user } = await reauthenticate(t, site)
      assert.ok(findHtmlTagAttributes(client.page, 'form').some(({ action }) => action === '/recuperar'))
      await client.post('/recuperar', { email: String(client.hidden('email')) })
      const link = await site.mailbox.waitForResetLink(user.email)
      await client.get(link)
      assert.equal((await client.post(link, passwordForm)).status, 303)
      await readPage(client, await signInAt(site, client, user))
      assert.equal((await client.post('/login/openid/join', { password })).headers.location, '/carrinho/')
    })

    test('needs a link from the operator where the site sends no mail', async t => {
      const { client, text } = await reauthenticate(t, siteWithoutMail)
      assertContains(text, translate('forgotten.ask'))
      assert.ok(!findHtmlTagAttributes(client.page, 'form').some(({ action }) => action === '/recuperar'))
    })
  })

  describe('OpenID sign-ins in several tabs', () => {
    const start = async (client: TestClient, next: string) =>
      (await client.get(`/login/openid?next=${encodeURIComponent(next)}`)).headers.location

    for (const [title, order] of [
      ['in order', [0, 1]],
      ['in reverse order', [1, 0]]
    ] as const) {
      test(`both succeed when they finish ${title}, each at its own page`, async t => {
        const [client, user] = [new TestClient(t, site.server), newUser()]
        const pages = ['/listas/', '/conta']
        const urls = await Promise.all(pages.map(page => start(client, page)))
        for (const tab of order) {
          assert.equal((await client.get(site.provider.authorize(urls[tab], user))).headers.location, pages[tab])
        }
        assert.deepEqual(
          [...client.cookies.keys()].filter(cookie => cookie.includes('openid')),
          []
        )
      })
    }

    test('the second leaves the forms of the first tab valid', async t => {
      const [client, user] = [new TestClient(t, site.server), newUser()]
      const [first, second] = [await start(client, '/carrinho/'), await start(client, '/carrinho/')]
      await readPage(client, await client.get(site.provider.authorize(first, user)))
      await client.get(site.provider.authorize(second, user))
      assert.equal((await client.addItem()).status, 303)
    })

    test('a callback with an unknown state does not end a sign-in in progress', async t => {
      const client = new TestClient(t, site.server)
      const url = await start(client, '/listas/')
      await client.get('/login/openid/callback?state=unknown&code=unknown')
      assert.equal((await client.get(site.provider.authorize(url, newUser()))).headers.location, '/listas/')
    })

    test('abandoned sign-ins are evicted before their cookies exceed the 8 KB that proxies accept', async t => {
      const client = new TestClient(t, site.server)
      const urls = []
      for (let count = 0; count < 40; count++) urls.push(await start(client, '/listas/'))
      assert.ok([...client.cookies].join().length < 6000)
      assert.equal((await client.get(site.provider.authorize(urls.at(-2), newUser()))).headers.location, '/listas/')
    })
  })

  describe('an OpenID sign-in on a shared computer', () => {
    const from = '/login/openid?shared=1'

    function assertShared({ headers }: TestResponse): void {
      const cookies = headers['set-cookie'] ?? []
      assert.ok(cookies.some(line => line.startsWith('carrinho_session=')))
      assert.deepEqual(
        cookies.filter(line => /Max-Age=[1-9]/.test(line)),
        []
      )
    }

    test('sets no persistent cookie for a new or a known user, or with a first password', async t => {
      const [client, user] = [new TestClient(t, site.server), newUser()]
      assertShared(await signInAt(site, new TestClient(t, site.server), user, from))
      assertShared(await signInAt(site, client, user, from))
      await readPage(
        client,
        await signInAt(site, client, { ...user, auth_time: Date.now() / 1000 }, '/conta/openid/entrar')
      )
      assertShared(await client.post('/conta/openid/palavra-passe', passwordForm))
    })

    test('keeps the choice through the pages for an e-mail address and for a password', async t => {
      const { account } = await createSignedInClient(t, site.server)
      for (const [claims, form] of [
        [{ sub: randomUUID() }, { email: generateAccountDetails().email }],
        [{ ...newUser(), email: account.email }, { password: account.password }]
      ] as const) {
        const client = new TestClient(t, site.server)
        const response = await signInAt(site, client, claims, from)
        assert.doesNotMatch(String(response.headers['set-cookie']), /Max-Age=[1-9]/)
        await readPage(client, response)
        assertShared(await client.post(String(response.headers.location), form))
      }
    })

    test('keeps the choice when the user connects the provider from the account page', async t => {
      const [client, account] = [new TestClient(t, site.server), generateAccountDetails()]
      await client.get('/signup')
      await client.post('/signup', { ...account, shared: '1' })
      await readPage(client, await signInAt(site, client, newUser(), '/conta/openid/entrar'))
      assertShared(await client.post('/login/openid/join', { password: account.password }))
    })

    test('replaces a persistent session that another tab has started', async t => {
      const [client, user] = [new TestClient(t, site.server), newUser()]
      const { headers } = await client.get(from)
      await signInAt(site, client, user)
      assertShared(await client.get(site.provider.authorize(headers.location, user)))
    })

    test('returns to a login page with the box ticked if it fails', async t => {
      const client = new TestClient(t, site.server)
      await readPage(client, await signInAt(site, client, { ...newUser(), aud: 'another client' }, from))
      assert.match(client.page, /name="shared"[^>]* checked/)
    })
  })
})

describe('an OpenID issuer mismatch', () => {
  const site = mockSite('sqlite', { hasMail: false })
  const other = 'https://id.example/realms/other'

  test('in the discovery document is logged with both URLs', async t => {
    site.provider.metadata = { issuer: other }
    await new TestClient(t, site.server).get('/login/openid')
    site.provider.metadata = {}
    await waitForLog(site, 'openid.failed', `expected issuer ${site.provider.issuer}/, got ${other}`)
  })

  test('in the callback is logged with both URLs', async t => {
    const client = new TestClient(t, site.server)
    const callback = site.provider.authorize((await client.get('/login/openid')).headers.location, newUser())
    await client.get(`${callback}&iss=${other}-callback`)
    await waitForLog(site, 'openid.failed', `expected issuer ${site.provider.issuer}, got ${other}-callback`)
  })

  test('in the ID token is logged with both URLs, and without other claims', async t => {
    const user = newUser()
    await signInAt(site, new TestClient(t, site.server), { ...user, iss: `${other}-token` })
    await waitForLog(site, 'openid.failed', `expected issuer ${site.provider.issuer}, got ${other}-token`)
    assert.ok(!site.server.logs.join().includes(user.email))
  })
})

forEachEngine('an OpenID user without an email claim', engine => {
  const site = mockSite(engine, { hasMail: false })

  async function openEmailPage(t: TestContext, sub: string = randomUUID()): Promise<TestClient> {
    const client = new TestClient(t, site.server)
    const response = await signInAt(
      site,
      client,
      { sub, name: 'Rui', email_verified: true },
      '/login/openid?next=/conta'
    )
    assert.equal(response.headers.location, EMAIL_PAGE)
    await client.get(EMAIL_PAGE)
    return client
  }

  test('enters an e-mail address once and gets an account, and the missing claim is logged', async t => {
    const [sub, { email }] = [randomUUID(), generateAccountDetails()]
    const client = await openEmailPage(t, sub)
    assertContains(await readPage(client, await client.post(EMAIL_PAGE, { email })), `Rui · ${email}`)
    await waitForLog(site, '"claim":"email"')
    const phone = new TestClient(t, site.server)
    assertContains(await readPage(phone, await signInAt(site, phone, { sub }, '/login/openid?next=/conta')), email)
  })

  test('is never linked to an existing account through the entered e-mail address', async t => {
    const { account } = await createSignedInClient(t, site.server)
    const openIdUser = newUser()
    await signInAt(site, new TestClient(t, site.server), openIdUser)
    const client = await openEmailPage(t)
    for (const email of [account.email.toUpperCase(), openIdUser.email]) {
      const response = await client.post(EMAIL_PAGE, { email })
      assert.equal(response.status, 400)
      assertContains(extractVisibleText(response.text), translate('openid.email.taken', { name }))
    }
    await client.post('/login/openid/join', { password: account.password })
    assert.equal(await client.isSignedIn(), false)
  })

  test('gets an invalid or mistyped e-mail address back with an error', async t => {
    const client = await openEmailPage(t)
    for (const [email, error] of [
      ['rui', translate('field.email')],
      ['rui@gmial.com', translate('email.meant', { email: 'rui@gmail.com' })]
    ] as const) {
      const response = await client.post(EMAIL_PAGE, { email, ask: '1' })
      assert.equal(response.status, 400)
      assertContains(extractVisibleText(response.text), error)
      assert.equal(client.hidden('email'), email)
    }
    const response = await client.post(EMAIL_PAGE, { email: 'rui@gmial.com', sure: 'rui@gmail.com' })
    assertContains(await readPage(client, response), 'rui@gmail.com')
  })

  test('cannot sign in, or create a second account, with a copy of the cookie of that step', async t => {
    const client = await openEmailPage(t)
    const copy = new Map(client.cookies)
    const [{ email }, other] = [generateAccountDetails(), generateAccountDetails()]
    await client.post(EMAIL_PAGE, { email })
    for (const enteredEmail of [email, other.email]) {
      const thief = new TestClient(t, site.server)
      for (const [cookie, value] of copy) thief.cookies.set(cookie, value)
      await thief.get(EMAIL_PAGE)
      await thief.post(EMAIL_PAGE, { email: enteredEmail })
      assert.equal(await thief.isSignedIn(), false)
    }
    await new TestClient(t, site.server).signup(other)
  })
})

describe('with SIGNUP=closed, an OpenID user without an email claim', () => {
  const site = mockSite('sqlite', { hasMail: false, env: { SIGNUP: 'closed' } })

  test('is prompted for an e-mail address only with an invitation that is still valid', async t => {
    const client = new TestClient(t, site.server)
    assertContains(await readPage(client, await signInAt(site, client, { sub: 'rui' })), translate('openid.closed'))

    const owner = new TestClient(t, site.server)
    await owner.login(await insertLegacyAccount(site.database))
    const from = `/login/openid?next=${await createInvitationLinkViaForm(owner)}`
    assert.equal((await signInAt(site, client, { sub: 'rui' }, from)).headers.location, EMAIL_PAGE)
    await client.get(EMAIL_PAGE)
    await site.database.query('delete from invitations')
    const response = await client.post(EMAIL_PAGE, { email: generateAccountDetails().email })
    assertContains(await readPage(client, response), translate('openid.closed'))
  })
})

describe('an OpenID provider without a UserInfo endpoint', () => {
  test('signs in a user whose ID token has no email claim', async t => {
    const mock = await startNonConformingOpenIdMock(t)
    mock.metadata = { userinfo_endpoint: undefined }
    assert.equal((await signInDirectly(mock)).subject, 'ana')
  })
})
