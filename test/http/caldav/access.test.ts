import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  assertDavError,
  buildDavXml,
  buildTodo,
  parseMultistatus,
  TestTaskApp,
  toBasicAuthorization
} from '../../helper/caldav.ts'
import {
  createSharedTestList,
  createTestApiToken,
  createTestList,
  createTestUser,
  extractVisibleText,
  findHtmlTagAttributes,
  sendTestRequest,
  setUpSuiteSite,
  submitMemberRoleForm,
  type TestUser
} from '../../helper.ts'

const REQUESTS = [
  ['PROPFIND', '', ''],
  ['PROPFIND', 'a.ics', ''],
  ['PROPPATCH', '', buildDavXml('D:propertyupdate', '')],
  ['REPORT', '', buildDavXml('D:sync-collection', '')],
  ['REPORT', 'a.ics', buildDavXml('C:calendar-query', '')],
  ['GET', 'a.ics', ''],
  ['PUT', 'a.ics', buildTodo('a', 'SUMMARY:tea')],
  ['DELETE', 'a.ics', '']
] as const

async function submitConnectForm(user: TestUser, password = user.account.password) {
  await user.get('/conta/ligar')
  return user.post('/conta/ligar', { name: 'Cozinha', password, operation: user.hidden('operation') ?? '' })
}

describe('CalDAV: access', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  test('“Disconnect an app” lists the apps without speaking of tokens, and revokes the chosen one', async t => {
    const user = await createTestUser(t, site)
    await submitConnectForm(user)
    assert.match((await user.get('/conta/ligar')).text, /href="\/conta\/desligar"/)
    const { text } = await user.get('/conta/desligar')
    assert.doesNotMatch(extractVisibleText(text), /API/)
    const button = findHtmlTagAttributes(text, 'button').find(tag => tag['aria-label'] === 'Desligar: Cozinha')
    assert.equal((await user.post('/conta/desligar', { id: button?.value ?? '' })).headers.location, '/conta/desligar')
    const after = extractVisibleText((await user.get('/conta/desligar')).text)
    assert.match(after, /A aplicação foi desligada/)
    assert.doesNotMatch(after, /Cozinha/)
  })

  test('the account page connects an app with a write token without expiry, in the page’s language', async t => {
    const user = await createTestUser(t, site)
    assert.match((await user.get('/conta')).text, /href="\/conta\/ligar"/)
    const inputs = findHtmlTagAttributes((await submitConnectForm(user)).text, 'input')
    const [url, email, token] = ['site-url', 'user-name', 'token'].map(
      id => inputs.find(input => input.id === id)?.value
    )
    assert.deepEqual([url, email], [site.server.url, user.account.email])
    const app = new TestTaskApp(await createTestList(user), token)
    await app.create('a', 'SUMMARY:1.5 kg laranjas')
    assert.deepEqual(await app.syncSummaries(), ['1,5 kg laranjas'])

    const { tokens } = (await user.get('/conta/tokens', { accept: 'application/json' })).json() as {
      tokens: { id: string; name: string; expiresAt: unknown }[]
    }
    const created = tokens.find(({ name }) => name === 'Cozinha')
    assert.equal(created?.expiresAt, null)
    await user.get('/conta/tokens')
    await user.post('/conta/tokens/revogar', { id: created.id })
    assert.equal((await app.requestSync()).status, 401)
  })

  test('a wrong password connects no app, and keeps the name', async () => {
    const { status, text } = await submitConnectForm(site.users.rui, 'not the password')
    assert.ok(status >= 400 && status < 500)
    assert.match(text, /value="Cozinha"/)
    assert.doesNotMatch(text, /carrinho_\w{38}/)
  })

  test('the account’s password, a session cookie and another’s address get a Basic challenge', async () => {
    const { ana, rui } = site.users
    const app = new TestTaskApp(await createTestList(ana))
    const cookie = [...ana.cookies].map(pair => pair.join('=')).join('; ')
    for (const authorization of [
      '',
      'Basic !',
      toBasicAuthorization(ana.account.email, ana.account.password),
      toBasicAuthorization(rui.account.email, ana.api.token)
    ]) {
      for (const [method, path, body] of [...REQUESTS, ['PROPFIND', '/'], ['PROPFIND', '/dav/']] as const) {
        const { status, headers } = await app.send(method, path, body, { authorization, cookie })
        assert.equal(status, 401, `${method} ${path}`)
        assert.match(headers['www-authenticate'] ?? '', /^Basic realm=/)
      }
    }
    app.authorization = toBasicAuthorization(ana.account.email.toUpperCase(), ana.api.token)
    assert.equal((await app.requestSync()).status, 207)
  })

  test('a reader and a read token can read, and lack the privilege to write', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await new TestTaskApp(rui).create('a', 'SUMMARY:milk')
    assert.match((await new TestTaskApp(rui).send('PROPFIND')).text, /<d:bind\/>/)
    await submitMemberRoleForm(ana.user, ana.id, rui.user, 'reader')
    for (const app of [
      new TestTaskApp(rui),
      new TestTaskApp(ana, await createTestApiToken(site, ana.user.account.email))
    ]) {
      for (const [method, path, body] of REQUESTS) {
        const response = await app.send(method, path, body)
        if (method === 'PUT' || method === 'DELETE') assertDavError(response, 403, 'need-privileges')
        else assert.ok(response.status < 300 && !/<d:(bind|write)/.test(response.text), response.text)
      }
      assert.deepEqual(await app.syncSummaries(), ['milk'])
    }
  })

  test('a former member finds neither the list nor, through a list of their own, its items', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    const app = new TestTaskApp(rui)
    await app.create('a', 'SUMMARY:milk')
    await submitMemberRoleForm(ana.user, ana.id, rui.user, 'none')
    for (const [method, path, body] of REQUESTS) assert.equal((await app.send(method, path, body)).status, 404, method)
    assert.ok(!parseMultistatus(await app.send('PROPFIND', '/dav/')).responses.some(({ href }) => href === app.path))

    const own = await createTestList(rui.user)
    await own.add('tea')
    const { href } = await new TestTaskApp(own).find('tea')
    const forged = href.replace(/\d+\.ics$/, `${(await ana.getItem('milk')).id}.ics`)
    for (const method of ['GET', 'DELETE']) assert.equal((await app.send(method, forged)).status, 404)
  })
})

describe('CalDAV: rate limits', () => {
  const site = setUpSuiteSite('sqlite', { env: { WRITE_LIMIT: '3', API_LIMIT: '6' }, server: 'in-process' })

  test('writes share the account’s limit, and all requests count towards the token’s', async t => {
    const user = await createTestUser(t, site)
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
    const app = new TestTaskApp(await createTestList(user))
    const responses = []
    for (const uid of 'abc') responses.push(await app.send('PUT', uid, buildTodo(uid, 'SUMMARY:milk')))
    while (responses.length < 7) responses.push(await app.requestSync())
    assert.deepEqual(
      responses.map(({ status }) => status),
      [201, 201, 429, 207, 207, 207, 429]
    )
    assert.ok(responses[2]?.headers['retry-after'] && responses[6]?.headers['retry-after'])
  })
})

describe('CALDAV=off', () => {
  const site = setUpSuiteSite('sqlite', { env: { CALDAV: 'off' } })

  test('removes the routes and the page', async t => {
    const user = await createTestUser(t, site)
    const app = new TestTaskApp(await createTestList(user))
    for (const [method, path, body] of REQUESTS) assert.equal((await app.send(method, path, body)).status, 404, method)
    assert.equal((await app.send('PROPFIND', '/')).status, 405)
    assert.equal((await sendTestRequest(`${user.url}/.well-known/caldav`)).status, 404)
    assert.equal((await user.get('/conta/ligar')).status, 404)
    assert.doesNotMatch((await user.get('/conta')).text, /\/conta\/ligar/)
  })
})
