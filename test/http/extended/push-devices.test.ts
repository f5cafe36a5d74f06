import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { pruneExpiredData } from '../../../src/pruning.ts'
import { computeSha256Digest } from '../../../src/shared/crypto.ts'
import { resolveFromPackageRoot } from '../../../src/shared/release.ts'
import { subscribeSession, type TestPushDevice } from '../../helper/push-service.ts'
import { setUpPushSite } from '../../helper/push-site.ts'
import {
  assertProblemResponse,
  createTestUser,
  eventually,
  forEachEngine,
  parseSuccessJson,
  type TestList,
  type TestUser
} from '../../helper.ts'

const ENGLISH = { 'accept-language': 'en' }

const subscribeToken = ({ api }: TestUser, device: object) =>
  api.post('/push/subscriptions', device, { headers: ENGLISH })
const subscribePage = (user: TestUser, device: TestPushDevice) => subscribeSession(user, device, ENGLISH)

/** Announces a trip, and returns the number of recipients. */
async function announce({ user, apiPath }: TestList): Promise<number> {
  const response = await user.api.post(`${apiPath}/announcements`, { kind: 'shopping' })
  return (response.json() as { recipients: number }).recipients
}

forEachEngine('the owner of a push endpoint', engine => {
  const { site, parts, createHousehold, sendAll, startSending, listQueue } = setUpPushSite(engine)

  const listSubscribers = async ({ endpoint }: TestPushDevice) => {
    const rows = await site.database.query(
      `select account_id from push_subscriptions where endpoint = '${endpoint}' order by account_id`
    )
    return rows.map(row => Number(row.account_id))
  }

  /** Stores a subscription as release 1.2 does, which leaves those of other accounts. */
  async function subscribeOnOldRelease(user: TestUser, device: TestPushDevice) {
    const { id } = await parts.service.subscribe(user)
    const { endpoint, keys } = device.toJSON()
    await site.database.query(
      `update push_subscriptions set id = '${computeSha256Digest(user.id, endpoint).slice(0, id.length)}',
        endpoint = '${endpoint}', p256dh = '${keys.p256dh}', auth = '${keys.auth}' where id = '${id}'`
    )
  }

  test('is the last account that subscribed it, by a page or by the API', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const turns = [
      [rui, subscribeToken],
      [ana, subscribePage],
      [rui, subscribePage],
      [ana, subscribeToken]
    ] as const
    for (const [n, [{ user }, subscribe]] of turns.entries()) {
      parseSuccessJson(await subscribe(user, device))
      await ana.add({ name: `milk${n}` })
      await rui.add({ name: `eggs${n}` })
      await sendAll()
    }
    assert.deepEqual(device.bodies, ['Ana added milk0', 'Rui added eggs1', 'Ana added milk2', 'Rui added eggs3'])
  })

  test('does not get the messages that were queued for the previous account', async t => {
    const { rui, device } = await createHousehold(t)
    device.respond = response => response.writeHead(503, { 'retry-after': '1200' }).end()
    await rui.add('milk')
    await startSending()
    await eventually(async () => assert.ok(Number((await listQueue())[0]?.due_at) > Date.now() + 600_000))
    device.respond = response => response.writeHead(201).end()
    await subscribeToken(await createTestUser(t, site), device)
    await site.database.query('update push_messages set due_at = 0')
    await sendAll()
    assert.equal(device.requests.length, 1)
  })

  test('does not change for an account that lacks the endpoint or one of the keys', async t => {
    const { rui, device } = await createHousehold(t)
    const eva = await createTestUser(t, site)
    const [{ endpoint, keys }, other] = [device.toJSON(), parts.service.createDevice().toJSON()]
    for (const guess of [
      { endpoint, keys: { ...keys, auth: other.keys.auth } },
      { endpoint, keys: { ...keys, p256dh: other.keys.p256dh } },
      { endpoint: other.endpoint, keys }
    ])
      assert.equal((await subscribeToken(eva, guess)).status, 201)
    await pruneExpiredData(parts.store)
    await rui.add('milk')
    await sendAll()
    assert.deepEqual(device.bodies, ['Rui added milk'])
  })

  test('is one of two accounts that subscribe it at once', async t => {
    const { ana, rui } = await createHousehold(t)
    const device = parts.service.createDevice()
    for (const response of await Promise.all([ana, rui].map(({ user }) => subscribeToken(user, device))))
      assert.equal(response.status, 201)
    await announce(ana)
    await announce(rui)
    await sendAll()
    assert.equal(device.requests.length, 1)
  })

  test('is the later of two accounts whose subscriptions are both stored', async t => {
    const { ana, rui, device } = await createHousehold(t)
    await subscribeOnOldRelease(rui.user, device)
    assert.deepEqual([await announce(rui), await announce(ana)], [0, 1])
    await sendAll()
    assert.deepEqual(device.bodies, ['Ana is going shopping. Need anything?'])
    await pruneExpiredData(parts.store)
    assert.deepEqual(await listSubscribers(device), [rui.user.id])
  })

  test('is whichever of two accounts from release 1.2 subscribes it again', async t => {
    for (const name of ['ana', 'rui'] as const) {
      const { device, ...lists } = await createHousehold(t)
      await subscribeOnOldRelease(lists.rui.user, device)
      await subscribeToken(lists[name].user, device)
      assert.deepEqual(await listSubscribers(device), [lists[name].user.id])
    }
  })

  test('is the only one of release 1.2’s subscribers with its keys that the migration keeps', async t => {
    const { rui, device } = await createHousehold(t)
    await subscribeOnOldRelease(rui.user, device)
    const eva = await createTestUser(t, site)
    await subscribeToken(eva, { ...parts.service.createDevice().toJSON(), endpoint: device.endpoint })
    const folder = engine === 'mariadb' ? 'mysql' : engine
    const migration = readFileSync(resolveFromPackageRoot(`migrations/${folder}/0026-push-devices.sql`), 'utf8')
    await site.database.query(/^delete [^;]+/m.exec(migration)?.[0] ?? assert.fail())
    assert.deepEqual(await listSubscribers(device), [rui.user.id, eva.id])
  })
})

forEachEngine('a dead push subscription', engine => {
  const { site, parts, createHousehold, sendAll } = setUpPushSite(engine)

  test('is rejected after 404 or 410, from any account, until its record is pruned', async t => {
    for (const status of [404, 410]) {
      const { ana, rui, device } = await createHousehold(t)
      device.respond = response => response.writeHead(status).end()
      await announce(rui)
      await sendAll()
      await pruneExpiredData(parts.store)
      const problem = assertProblemResponse(await subscribeToken(ana.user, device), 400, 'invalid')
      assert.equal(problem.errors?.[0]?.pointer, '/endpoint')
      assert.match((await subscribePage(rui.user, device)).text, /"error":"subscription_gone"/)

      await site.database.query('update gone_push_subscriptions set gone_at = 1')
      await pruneExpiredData(parts.store)
      assert.equal((await subscribeToken(ana.user, device)).status, 201)
    }
  })

  test('is rejected if it has the endpoint with which Edge marks one', async t => {
    const user = await createTestUser(t, site)
    const device = Object.assign(parts.service.createDevice(), {
      endpoint: 'https://permanently-removed.invalid/fcm/send/a'
    })
    assertProblemResponse(await subscribeToken(user, device), 400, 'invalid')
    assert.match((await subscribePage(user, device)).text, /"error":"subscription_gone"/)
  })

  test('is no recipient if its stored endpoint ends in .invalid', async t => {
    const { ana, device } = await createHousehold(t)
    const { store } = parts
    const cases = [
      ['https://permanently-removed.invalid/a', 0],
      ['https://push.invalid.:80/a', 0],
      [`${device.endpoint}.invalid/`, 1]
    ] as const
    for (const [endpoint, count] of cases) {
      await site.database.query(`update push_subscriptions set endpoint = '${endpoint}' where id = '${device.id}'`)
      const recipients = await store.pushSubscriptions.listRecipients(
        store.createSession(),
        Number(ana.id),
        [ana.user.id],
        Date.now()
      )
      assert.equal(recipients.length, count, endpoint)
    }
  })
})
