import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createSignedInClient,
  extractVisibleText,
  forEachEngine,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

const NEW_PASSWORD = 'uma frase nova e comprida'

forEachEngine('password reset', engine => {
  const site = setUpSuiteSite(engine, { mail: true })

  /** Requests a reset link on the page that the login page links to. */
  const requestReset = async (client: TestClient, email: string, headers: Record<string, string> = {}) => {
    await client.get('/recuperar', headers)
    return client.post('/recuperar', { email }, headers)
  }
  const submitPassword = async (client: TestClient, link: string, password = NEW_PASSWORD, confirmation = password) => {
    await client.get(link)
    return client.post(link, { new_password: password, new_password_again: confirmation })
  }

  test('a mailed link sets a new password, ends all sessions and triggers a notification', async t => {
    const owner = await createSignedInClient(t, site.server)
    const { email, password } = owner.account
    const client = new TestClient(t, site.server)
    await client.get('/login')
    assert.match(client.page, /href="\/recuperar"/)
    const response = await requestReset(client, ` ${email.toUpperCase()}`)
    assert.equal(response.status, 303)
    const link = await site.mailbox.waitForResetLink(email)

    const page = await client.get(link)
    assert.equal(page.status, 200)
    assert.equal(page.headers['referrer-policy'], 'same-origin')
    assert.match(page.headers['cache-control'] ?? '', /no-store/)
    assert.match(extractVisibleText(page.text), new RegExp(email))
    const saved = await submitPassword(client, link)
    assert.equal(saved.headers.location, '/login')
    assert.match(extractVisibleText((await client.get('/login')).text), /A palavra-passe foi mudada/)

    assert.equal(await owner.isSignedIn(), false)
    assert.equal((await client.tryLogin({ email, password })).status, 401)
    await client.login({ email, password: NEW_PASSWORD })
    const [, notice] = await site.mailbox.waitForMails(email, 2)
    assert.equal(notice?.headers.get('subject'), 'A sua palavra-passe foi mudada')
  })

  test('a link works once, and using it invalidates the account’s other links', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    await requestReset(client, email)
    const first = await site.mailbox.waitForResetLink(email)
    await requestReset(client, email)
    const second = await site.mailbox.waitForResetLink(email, 2)
    assert.notEqual(first, second)
    assert.equal((await submitPassword(client, first)).status, 303)
    for (const link of [first, second]) {
      const response = await submitPassword(client, link, 'outra frase nova e comprida')
      assert.equal(response.status, 410)
      assert.match(extractVisibleText(response.text), /Já foi usado, ou a palavra-passe mudou entretanto/)
      assert.match(response.text, /href="\/recuperar"/)
    }
    await client.login({ email, password: NEW_PASSWORD })
  })

  test('only one of two concurrent submissions succeeds', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const [client, otherClient] = [new TestClient(t, site.server), new TestClient(t, site.server)]
    await requestReset(client, email)
    const link = await site.mailbox.waitForResetLink(email)
    const responses = await Promise.all([
      submitPassword(client, link),
      submitPassword(otherClient, link, 'outra frase nova e comprida')
    ])
    assert.deepEqual(responses.map(({ status }) => status).sort(), [303, 410])
  })

  test('an expired link returns 410, and a truncated one 404', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    await requestReset(client, email)
    const link = await site.mailbox.waitForResetLink(email)
    await site.database.query(`update password_resets set expires_at = ${Date.now() - 1} where closed_at is null`)
    const expired = await submitPassword(client, link)
    assert.equal(expired.status, 410)
    assert.match(extractVisibleText(expired.text), /Passou do prazo/)
    const truncated = await client.get(`${link.slice(0, -1)}`)
    assert.equal(truncated.status, 404)
    assert.match(extractVisibleText(truncated.text), /Não está completo/)
  })

  test('the password policy applies, and a rejected password does not consume the link', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    await requestReset(client, email)
    const link = await site.mailbox.waitForResetLink(email)
    for (const [password, confirmation, message] of [
      ['curta', 'curta', /É curta/],
      ['palavra-passe', 'palavra-passe', /demasiado comum/],
      [email, email, /demasiado parecida/],
      [NEW_PASSWORD, 'outra', /Não é igual/]
    ] as const) {
      const response = await submitPassword(client, link, password, confirmation)
      assert.equal(response.status, 400)
      assert.match(extractVisibleText(response.text), message)
      assert.ok(!response.text.includes(`value="${password}"`) || password === email)
    }
    assert.equal((await submitPassword(client, link)).status, 303)
  })

  test('changing the language after a rejected password returns to the reset page', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    await requestReset(client, email)
    const link = await site.mailbox.waitForResetLink(email)
    const rejected = await submitPassword(client, link, 'curta')
    assert.equal(rejected.status, 400)
    assert.equal(/name="next" value="([^"]*)"/.exec(rejected.text)?.[1], new URL(link, site.server.url).pathname)
  })

  test('an unknown e-mail address gets the same response as a known one, and no mail', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const unknownEmail = generateAccountDetails().email
    const results = []
    for (const address of [email, unknownEmail]) {
      const client = new TestClient(t, site.server)
      const startedAt = performance.now()
      const { status, headers } = await requestReset(client, address)
      assert.ok(performance.now() - startedAt >= 300)
      results.push({
        status,
        location: headers.location,
        text: extractVisibleText((await client.get(headers.location ?? '')).text)
      })
    }
    assert.deepEqual(results[0], results[1])
    await site.mailbox.waitForMails(email)
    assert.ok(!site.mailbox.mails.some(({ to }) => to === unknownEmail))
  })

  test('the sixth request for an e-mail address returns 429, from any client and whether or not the account exists', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    for (const address of [email, generateAccountDetails().email]) {
      for (let attempt = 1; attempt <= 5; attempt++)
        assert.equal((await requestReset(new TestClient(t, site.server), address)).status, 303)
      const response = await requestReset(new TestClient(t, site.server), address)
      assert.equal(response.status, 429)
      assert.ok(Number(response.headers['retry-after']) > 0)
      assert.match(extractVisibleText(response.text), /Foram pedidos demasiados links/)
    }
    await site.mailbox.waitForMails(email, 5)
  })

  test('a reset lifts the account’s login throttle', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    for (let attempt = 1; attempt <= 6; attempt++) await client.tryLogin({ email, password: 'a wrong guess' })
    await requestReset(client, email)
    assert.equal((await client.tryLogin({ email, password: 'a wrong guess' })).status, 429)
    await submitPassword(client, await site.mailbox.waitForResetLink(email))
    await client.login({ email, password: NEW_PASSWORD })
  })

  test('each step is logged, and the token appears neither in the log nor in the database', async t => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const client = new TestClient(t, site.server)
    await requestReset(client, email)
    const link = await site.mailbox.waitForResetLink(email)
    const token = link.split('/').at(-1) ?? ''
    await submitPassword(client, link, 'curta')
    await submitPassword(client, link)
    await client.get(link)
    const log = site.server.logs.join('\n')
    for (const event of ['reset.asked', 'password.reset', 'reset.refused'])
      assert.match(log, new RegExp(`"event":"${event}"`))
    assert.match(log, /"kind":"reset".*mail sent/)
    for (const secret of [token, email, NEW_PASSWORD]) assert.ok(!log.includes(secret))
    for (const table of ['mails', 'password_resets']) {
      assert.ok(!JSON.stringify(await site.database.query(`select * from ${table}`)).includes(token))
    }
  })
})

describe('password reset: limit per network', () => {
  const site = setUpSuiteSite('sqlite', { mail: true, env: { LOGIN_LIMIT: '3' } })

  test('too many requests from one network return 429, and other networks are unaffected', async t => {
    const requestReset = async (client: TestClient) => {
      await client.get('/recuperar')
      return (await client.post('/recuperar', { email: generateAccountDetails().email })).status
    }
    const client = new TestClient(t, site.server)
    const statuses = []
    for (let attempt = 1; attempt <= 4; attempt++) statuses.push(await requestReset(client))
    assert.deepEqual(statuses, [303, 303, 303, 429])
    assert.equal(await requestReset(new TestClient(t, site.server)), 303)
  })
})

for (const [contact, html] of Object.entries({
  'ana@example.org': '<a href="mailto:ana@example.org">ana@example.org</a>',
  'https://example.org/ajuda': '<a href="https://example.org/ajuda">https://example.org/ajuda</a>',
  'Ana <912 345 678>': 'Ana &lt;912 345 678&gt;'
})) {
  describe(`password reset: no mail, and SUPPORT_CONTACT=${contact}`, () => {
    const site = setUpSuiteSite('sqlite', { env: { SUPPORT_CONTACT: contact } })

    test('the login and forgotten-password pages show the contact', async t => {
      const client = new TestClient(t, site.server)
      for (const path of ['/login', '/recuperar'])
        assert.ok((await client.get(path)).text.includes(`<bdi translate="no">${html}</bdi>`), path)
    })
  })
}

describe('password reset: mail not configured', () => {
  const site = setUpSuiteSite('sqlite')

  test('the pages refer the user to the operator, and POST returns 405', async t => {
    const client = new TestClient(t, site.server)
    assert.match(extractVisibleText((await client.get('/login')).text), /Peça uma nova a quem gere este site/)
    assert.match(extractVisibleText((await client.get('/recuperar')).text), /Peça a quem gere este site um link/)
    assert.equal((await client.post('/recuperar', { email: generateAccountDetails().email })).status, 405)
  })
})
