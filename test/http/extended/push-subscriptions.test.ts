import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { pruneExpiredData } from '../../../src/pruning.ts'
import { subscribeSession } from '../../helper/push-service.ts'
import { setUpPushSite } from '../../helper/push-site.ts'
import {
  assertProblemResponse,
  createSharedTestList,
  createTestApiToken,
  createTestUser,
  deleteAccountViaForm,
  forEachEngine,
  sendTestRequest,
  setUpSuiteSite,
  type TestUser,
  testResponseCoverage
} from '../../helper.ts'

forEachEngine('push subscriptions', engine => {
  const { site, parts, createHousehold, sendAll } = setUpPushSite(engine)
  const countStored = async ({ id }: TestUser) =>
    (await site.database.query(`select id from push_subscriptions where account_id = ${id}`)).length

  test('requests that need the first key together all get the same one', async t => {
    const user = await createTestUser(t, site)
    const responses = await Promise.all([
      user.api.get('/push'),
      user.api.get('/push'),
      user.getJson('/notificacoes/chave')
    ])
    assert.equal(new Set(responses.map(({ text }) => text)).size, 1)
    assert.match(responses[0].text, /^\{"publicKey":"B[\w-]{86}"\}$/)
  })

  test('an endpoint or key that could not be used is rejected, with its field', async t => {
    const user = await createTestUser(t, site)
    const valid = parts.service.createDevice().toJSON()
    const offCurve = Buffer.alloc(65, 4).toString('base64url')
    const cases = [
      ['/endpoint', { endpoint: 'not a URL' }],
      ['/endpoint', { endpoint: site.server.url }],
      ['/endpoint', { endpoint: valid.endpoint.replace('//', '//ana:secret@') }],
      ['/endpoint', { endpoint: `${valid.endpoint}/${'é'.repeat(400)}` }],
      ['/keys/p256dh', { keys: { ...valid.keys, p256dh: offCurve } }],
      ['/keys/auth', { keys: { ...valid.keys, auth: 'short' } }]
    ] as const
    for (const [pointer, change] of cases) {
      const response = await user.api.post('/push/subscriptions', { ...valid, ...change })
      assert.equal(assertProblemResponse(response, 400, 'invalid').errors?.[0]?.pointer, pointer)
    }
    await user.get('/conta')
    const fields = { ...valid.keys, endpoint: site.server.url }
    assert.equal((await user.post('/notificacoes/ligar', fields, { accept: 'application/json' })).status, 409)
    assert.equal(await countStored(user), 0)
  })

  test('posting an endpoint again updates its subscription, with the origin that it links to', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const headers = { 'accept-language': 'es', origin: 'https://lista.example' }
    assert.deepEqual((await ana.user.api.post('/push/subscriptions', device, { headers })).json(), { id: device.id })
    await rui.add('milk')
    await sendAll()
    assert.deepEqual(
      device.messages.map(({ body, navigate, contact }) => [body, navigate, contact]),
      [['Rui ha añadido milk', `https://lista.example${ana.base}/`, 'https://lista.example']]
    )
  })

  test('only its account can delete a subscription, and a retry is a replay', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const path = `/push/subscriptions/${device.id}`
    assertProblemResponse(await rui.user.api.delete(path), 404, 'not_found')
    const options = { headers: { 'idempotency-key': 'one' } }
    assert.equal((await ana.user.api.delete(path, options)).status, 204)
    assert.equal((await ana.user.api.delete(path, options)).headers['idempotency-replayed'], 'true')
    assertProblemResponse(await ana.user.api.delete(path), 404, 'not_found')
    await rui.add('milk')
    await sendAll()
    assert.deepEqual(device.bodies, [])
  })

  test('a session has one subscription, which it can turn off', async t => {
    const { ana, rui } = await createHousehold(t)
    const [old, current] = [parts.service.createDevice(), parts.service.createDevice()]
    for (const device of [old, current]) await subscribeSession(ana.user, device, { 'accept-language': 'en' })
    await rui.add('milk')
    await sendAll()
    await ana.user.post('/notificacoes/desligar')
    await rui.add('eggs')
    await sendAll()
    assert.deepEqual([old.bodies, current.bodies], [[], ['Rui added milk']])
  })

  test('a subscription ends with its session or token, and pruning deletes it', async t => {
    const endings = [
      ['session', (user: TestUser) => user.logout()],
      [
        'session',
        ({ id }: TestUser) => site.database.query(`update sessions set expires_at = 1 where customer_id = ${id}`)
      ],
      ['token', ({ id }: TestUser) => site.database.query(`update tokens set revoked_at = 1 where account_id = ${id}`)],
      ['token', ({ id }: TestUser) => site.database.query(`update tokens set expires_at = 1 where account_id = ${id}`)]
    ] as const
    for (const [ended, end] of endings) {
      const { ana, rui, device: token } = await createHousehold(t)
      const session = parts.service.createDevice()
      assert.equal((await subscribeSession(ana.user, session)).status, 200)
      await rui.add('milk')
      await end(ana.user)
      await sendAll()
      assert.deepEqual([session.bodies.length, token.bodies.length], ended === 'session' ? [0, 1] : [1, 0])
      await pruneExpiredData(parts.store)
      assert.equal(await countStored(ana.user), 1)
    }
  })

  test('an account’s export has no endpoint or key, and its deletion removes the subscription', async t => {
    const { ana, device } = await createHousehold(t)
    const { text } = await ana.user.get('/conta/copia.json')
    const { endpoint, keys } = device.toJSON()
    assert.ok(text.includes(device.id))
    for (const secret of [endpoint, keys.p256dh, keys.auth]) assert.ok(!text.includes(secret))
    await deleteAccountViaForm(ana.user)
    assert.equal(await countStored(ana.user), 0)
  })

  test('an account has at most 20 subscriptions, not counting those that have ended', async t => {
    const user = await createTestUser(t, site)
    const first = await parts.service.subscribe(user)
    const post = (device = parts.service.createDevice()) => user.api.post('/push/subscriptions', device)
    const responses = await Promise.all(Array.from({ length: 21 }, () => post()))
    assert.equal(responses.filter(({ status }) => status === 201).length, 19)
    assertProblemResponse(await post(), 409, 'subscriptions_full')
    const rejected = await subscribeSession(user, parts.service.createDevice(), { 'accept-language': 'en' })
    assert.match(rejected.text, /on 20 devices/)
    assert.equal((await subscribeSession(user, first)).status, 200, 'an existing one can be updated')

    await site.database.query(`update tokens set revoked_at = 1 where account_id = ${user.id}`)
    user.api.token = await createTestApiToken(site, user.account.email, 'write')
    assert.equal((await post()).status, 201)
    assert.equal(await countStored(user), 2)
  })

  test('a session on a shared computer cannot subscribe', async t => {
    const user = await createTestUser(t, site)
    await user.logout()
    await user.get('/login')
    await user.post('/login', { ...user.account, shared: '1' })
    assert.equal((await subscribeSession(user, parts.service.createDevice())).status, 409)
  })

  test('a stranger cannot announce anything on a list', async t => {
    const { ana, device } = await createHousehold(t)
    const { api } = await createTestUser(t, site)
    assertProblemResponse(await api.post(`${ana.apiPath}/announcements`, { kind: 'shopping' }), 404, 'not_found')
    await sendAll()
    assert.deepEqual(device.bodies, [])
  })

  testResponseCoverage(site, 'push')
})

describe('PUSH=off', () => {
  const site = setUpSuiteSite('sqlite', { env: { PUSH: 'off' }, household: true })

  test('removes the routes, their documentation, and the offers on pages', async () => {
    const { ana } = await createSharedTestList(site.users)
    const headers = { authorization: `Bearer ${ana.user.api.token}`, 'idempotency-key': 'one' }
    for (const route of ['GET /push', 'POST /push/subscriptions', `POST ${ana.apiPath}/announcements`]) {
      const [method, path] = route.split(' ')
      assert.equal((await sendTestRequest(`${site.server.url}/api/v1${path}`, { method, headers })).status, 404, route)
    }
    assert.equal((await ana.user.get(`${ana.base}/notificacoes`)).status, 404)
    for (const path of [`${ana.base}/`, '/conta', '/api/v1/openapi.json']) {
      assert.doesNotMatch((await ana.user.get(path)).text, /notificacoes|avisar|push\.\w+\.js|\/push\b/, path)
    }
  })
})
