import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { test } from 'node:test'
import { createBurstCollector } from '../../../src/push/queue/bursts.ts'
import { computeSha256Digest } from '../../../src/shared/crypto.ts'
import { startMockHttpServer } from '../../helper/mock-http.ts'
import { setUpPushSite } from '../../helper/push-site.ts'
import {
  assertProblemResponse,
  createShareTokenViaApi,
  createTestList,
  eventually,
  extractVisibleText,
  forEachEngine,
  shareListViaApi,
  sleepMs,
  submitMemberRoleForm,
  TestClient,
  TestList
} from '../../helper.ts'

const SHOPPING = 'Rui is going shopping. Need anything?'

const announce = ({ user, apiPath }: TestList, headers = {}) =>
  user.api.post(`${apiPath}/announcements`, { kind: 'shopping' }, { headers })

forEachEngine('notifications', engine => {
  const { site, parts, createHousehold, sendAll, startSending, listQueue } = setUpPushSite(engine)

  test('a burst gives one message for each device of the others, in its language, which opens the list', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const { service } = parts
    const [pt, es] = [await service.subscribe(ana.user, 'pt-PT'), await service.subscribe(ana.user, 'es')]
    const ownDevice = await service.subscribe(rui.user)
    await rui.add('milk')
    await rui.add('eggs', 'rice', 'tea')
    await rui.type('salt')
    await sendAll()

    assert.deepEqual(device.bodies, ['Rui added milk, eggs and 3 more'])
    assert.deepEqual(pt.bodies, ['Rui adicionou milk, eggs e mais 3'])
    assert.deepEqual(es.bodies, ['Rui ha añadido milk, eggs y 3 más'])
    assert.deepEqual(ownDevice.bodies, [])
    const [first = assert.fail()] = device.messages
    assert.deepEqual([first.title, first.navigate], ['Casa', `${site.server.url}${ana.base}/`])
    assert.equal(first.tag, first.headers.topic)
    assert.equal(first.headers.urgency, 'high')
    assert.deepEqual((await ana.user.api.get('/push')).json(), { publicKey: first.publicKey })

    await rui.add('jam')
    await sendAll()
    assert.equal(device.bodies[1], 'Rui added jam')
    assert.notEqual(device.messages[1]?.tag, first.tag, 'it does not replace the earlier notification')
  })

  test('an addition waits for the delay, and servers that find it together queue it once', async t => {
    const { rui, device } = await createHousehold(t)
    await rui.add('milk')
    await createBurstCollector(parts.store, 3_600_000)()
    assert.deepEqual([await listQueue(), device.bodies], [[], []])
    await Promise.all([startSending(), startSending(), startSending()])
    await sendAll()
    assert.deepEqual(device.bodies, ['Rui added milk'])
  })

  test('a first list has the name and the URL that each recipient knows', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const ruisDevice = await parts.service.subscribe(rui.user)
    const shared = new TestList(rui.user, await shareListViaApi(ana.user, 'first', rui.user))
    await shared.add('milk')
    await new TestList(ana.user, 'first').add('eggs')
    await sendAll()
    const summarize = ({ messages }: typeof device) =>
      messages.map(m => [m.title, m.body, new URL(m.navigate).pathname])
    assert.deepEqual(summarize(device), [['My list', 'Rui added milk', '/carrinho/']])
    assert.deepEqual(summarize(ruisDevice), [['Ana Sousa’s list', 'Ana added eggs', `${shared.base}/`]])
  })

  test('what was undone, bought or only edited meanwhile is left out', async t => {
    const { ana, rui, device } = await createHousehold(t)
    await ana.add('flour', 'sugar')
    await rui.undo(await rui.add('milk'))
    await rui.undo(await rui.add({ name: 'flour', quantity: 2 }))
    await rui.edit('sugar', { note: 'brown' })
    await sendAll()
    assert.deepEqual(device.bodies, [])

    await rui.add('eggs', 'rice', 'tea')
    await rui.buy('eggs')
    await rui.edit('rice', { done: true })
    await rui.edit('tea', { name: 'green tea' })
    await sendAll()
    assert.deepEqual(device.bodies, ['Rui added green tea'])
  })

  test('items that were copied or moved in, and those of a guest, are additions', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const other = await createTestList(rui.user)
    await other.add('milk', 'eggs')
    await other.post('/copy', { to: rui.id, items: [(await other.getItem('milk')).id] })
    await other.post('/move', { to: rui.id, items: [(await other.getItem('eggs')).id] })
    const link = `/p/${await createShareTokenViaApi(ana.user, ana.id, { may: 'write' }, 'guest-links')}`
    const guest = new TestClient(t, site.server)
    await guest.get(link)
    assert.equal((await guest.post(link, { entry: 'rice' })).status, 303)
    await sendAll()
    assert.deepEqual(device.bodies, ['A guest and Rui added milk, eggs and rice'])
  })

  test('a device is not told of additions from before it subscribed', async t => {
    const { ana, rui } = await createHousehold(t)
    await rui.add('milk')
    await sleepMs(2)
    const later = await parts.service.subscribe(ana.user)
    await rui.add('eggs')
    await sendAll()
    assert.deepEqual(later.bodies, ['Rui added eggs'])
  })

  test('the longest names fit into a message', async t => {
    const { ana, rui, device } = await createHousehold(t)
    await ana.submit('/opcoes', '/nome', { name: '🥕'.repeat(60) })
    await rui.add(...['🥛', '🥚', '🍚'].map(emoji => `a${emoji.repeat(139)}`))
    await sendAll()
    assert.match(device.bodies.join(), /^Rui added a🥛{58}…, a🥚{58}… and a🍚{58}…$/u)
  })

  test('a muted list sends nothing, also later, while other lists do', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const other = new TestList(rui.user, await shareListViaApi(ana.user, 'first', rui.user))
    assert.equal((await ana.submit('/notificacoes', '/notificacoes', { muted: '1' })).status, 303)
    assert.match(await ana.getPage('/notificacoes'), /name="muted" value="0"/)
    await rui.add('milk')
    await other.add('eggs')
    assert.deepEqual((await announce(rui)).json(), { recipients: 0 })
    await sendAll()
    await ana.submit('/notificacoes', '/notificacoes', { muted: '0' })
    await rui.add('rice')
    await sendAll()
    assert.deepEqual(device.bodies, ['Rui added eggs', 'Rui added rice'])
  })

  test('“I’m going shopping” is sent at once, once for each key, and at most every ten minutes', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const ownDevice = await parts.service.subscribe(rui.user)
    const key = { 'idempotency-key': 'one' }
    const response = await announce(rui, key)
    assert.deepEqual([response.status, response.json()], [202, { recipients: 1 }])
    await device.waitForRequests(1)

    assert.equal((await announce(rui, key)).headers['idempotency-replayed'], 'true')
    const rejected = await announce(rui)
    assertProblemResponse(rejected, 429, 'rate_limited')
    assert.ok(Number(rejected.headers['retry-after']) <= 600)
    await sendAll()
    assert.deepEqual([device.bodies, ownDevice.bodies], [[SHOPPING], []])
    assert.ok(Number(device.messages[0]?.headers.ttl) <= 3600)
    assert.equal(device.messages[0]?.headers.urgency, 'high')

    assert.equal((await announce(ana)).status, 202, 'each user has a limit of their own')
    await site.database.query('update login_failures set failed_at = failed_at - 600000')
    assert.equal((await announce(rui)).status, 202)
    await sendAll()
    assert.deepEqual(device.bodies, [SHOPPING, SHOPPING])
  })

  test('the button works without scripts, and says who is told', async t => {
    const { ana, rui } = await createHousehold(t)
    const press = async () => {
      assert.equal((await ana.submit('/', '/avisar')).status, 303)
      return extractVisibleText(await ana.getPage('/', { 'accept-language': 'en' }))
    }
    for (const _ of [1, 2]) assert.match(await press(), /Nobody else has notifications on.*Share.*“Notifications”/)
    const device = await parts.service.subscribe(rui.user)
    assert.match(await press(), /Telling 1 person/)
    assert.match(await press(), /You can do so again in/)
    const asJson = await ana.user.post(`${ana.base}/avisar`, {}, { accept: 'application/json' })
    assert.deepEqual([asJson.status, JSON.parse(asJson.text).error], [429, 'rate_limited'])
    await sendAll()
    assert.deepEqual(device.bodies, ['Ana is going shopping. Need anything?'])
  })

  /** Waits until the queue's only message has failed this often and is no longer claimed. Returns its remaining wait. */
  const waitForBackoff = (tries: number, isBackingOff: (waitMs: number) => boolean) =>
    eventually(async () => {
      const [row] = await listQueue()
      assert.equal(Number(row?.tries), tries)
      assert.ok(isBackingOff(Number(row?.due_at) - Date.now()))
    })
  const makeDue = () => site.database.query('update push_messages set due_at = 0')

  test('after 429 or 5xx, a subscription’s messages wait for Retry-After, and keep their tags', async t => {
    const { rui, device } = await createHousehold(t)
    await rui.add('milk')
    for (const [index, status] of [429, 503].entries()) {
      const retryAfter = index === 0 ? '1200' : new Date(Date.now() + 1_200_000).toUTCString()
      device.respond = response => response.writeHead(status, { 'retry-after': retryAfter }).end()
      await makeDue()
      await startSending()
      await waitForBackoff(index + 1, waitMs => waitMs > 600_000)
    }
    await announce(rui)
    assert.deepEqual(await parts.store.pushQueue.listDue(parts.store.createSession(), Date.now(), 10), [])

    device.respond = response => response.writeHead(201).end()
    await makeDue()
    await sendAll()
    assert.deepEqual(device.bodies, [...Array(3).fill('Rui added milk'), SHOPPING])
    assert.equal(new Set(device.messages.map(({ tag }) => tag)).size, 2)
  })

  test('a waiting message is dropped if its recipient has left, its addition was undone, or it is too old', async t => {
    const { ana, rui } = await createHousehold(t)
    const device = await parts.service.subscribe(rui.user)
    device.respond = response => response.writeHead(503, { 'retry-after': '1200' }).end()
    const changes = [
      (version: number) => ana.undo(version),
      () => site.database.query('update push_messages set at = 0'),
      () => submitMemberRoleForm(ana.user, ana.id, rui.user, 'none')
    ]
    for (const [index, change] of changes.entries()) {
      const version = await ana.add(`item ${index}`)
      await startSending()
      await eventually(async () => assert.ok(Number((await listQueue())[0]?.due_at) > Date.now() + 600_000))
      await waitForBackoff(1, () => true)
      await change(version)
      await makeDue()
      await sendAll()
      assert.equal(device.requests.length, index + 1)
    }
  })

  test('an announcement is dropped if its sender has left, and holds its device’s queue until it expires', async t => {
    const { ana, rui, device } = await createHousehold(t)
    device.respond = response => response.writeHead(429, { 'retry-after': '86400' }).end()
    await announce(rui)
    await waitForBackoff(1, waitMs => waitMs > 600_000 && waitMs <= 3_600_000)
    await submitMemberRoleForm(ana.user, ana.id, rui.user, 'none')
    await makeDue()
    await sendAll()
    assert.equal(device.requests.length, 1)
  })

  test('a device has at most 50 waiting messages, of which only the oldest is ever due', async t => {
    const { rui, device } = await createHousehold(t)
    device.respond = response => response.writeHead(503, { 'retry-after': '1200' }).end()
    await announce(rui)
    await waitForBackoff(1, waitMs => waitMs > 600_000)
    const db = parts.store.createSession()
    const listLater = () => parts.store.pushQueue.listDue(db, Date.now() + 3_600_000, 100)
    const [oldest = assert.fail()] = await listLater()
    const later = Array.from({ length: 49 }, (_, n) => ({ ...oldest, id: `later ${n}`, at: oldest.at + 1, dueAt: 0 }))
    await parts.store.pushQueue.add(db, later)
    assert.deepEqual(await listLater(), [oldest])
    await rui.add('milk')
    await startSending()
    assert.equal((await listQueue()).length, 50)
    await site.database.query('delete from push_messages')
  })

  test('404 and 410 end a subscription; another error or a redirect drops only the message', async t => {
    const { ana, rui } = await createHousehold(t)
    const elsewhere = await startMockHttpServer(t, (_, response) => response.end())
    const target = parts.service.createDevice()
    const cases = [[404], [410], [403], [307, elsewhere.url], [308, target.endpoint]] as const
    const devices = []
    for (const [status, location = ''] of cases) {
      const device = await parts.service.subscribe(ana.user)
      device.respond = response => response.writeHead(status, { location }).end()
      devices.push(device)
    }
    for (const name of ['milk', 'eggs']) {
      await rui.add(name)
      await sendAll()
    }
    assert.deepEqual(
      devices.map(({ requests }) => requests.length),
      [1, 1, 2, 2, 2]
    )
    assert.deepEqual([elsewhere.connections, target.requests], [0, []])
  })

  test('an account whose push service hangs takes few slots, and holds up neither writes nor other accounts', async t => {
    const { ana, rui, device: first } = await createHousehold(t)
    const hanging = [first]
    while (hanging.length < 20) hanging.push(await parts.service.subscribe(ana.user))
    const held: ServerResponse[] = []
    for (const device of hanging) device.respond = response => held.push(response)
    await announce(rui)
    await eventually(() => assert.ok(held.length > 0))

    const device = await parts.service.subscribe(rui.user)
    await ana.add('milk')
    await startSending()
    await device.waitForRequests(1)
    const open = held.filter(({ closed }) => !closed)
    assert.ok(open.length <= 8, `two servers have ${open.length} requests in flight`)
    await site.database.query('delete from push_messages')
    for (const response of held) response.writeHead(201).end()
  })

  test('an account gets at most 600 messages an hour', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const subject = computeSha256Digest('usage limit', 'push', ana.user.id)
    const rows = Array.from({ length: 599 }, (_, n) => `('use ${n}', '${subject}', ${Date.now()})`)
    await site.database.query(`insert into login_failures (id, subject, failed_at) values ${rows}`)
    for (const name of ['milk', 'eggs']) {
      await rui.add(name)
      await sendAll()
    }
    assert.deepEqual(device.bodies, ['Rui added milk'])
  })
})
