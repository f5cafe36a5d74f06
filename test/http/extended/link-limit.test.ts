import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  extractVisibleText,
  needsManyRows,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

describe('rate limits of public links, per IP address', () => {
  const site = setUpSuiteSite('sqlite', { server: 'in-process' })

  /** All requests of the `network` client come from one IP address. */
  const setUp = async (t: TestContext) => {
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
    return { owner: await createSignedInClient(t, site.server), network: new TestClient(t, site.server) }
  }
  const assertStatus = async (client: TestClient, path: string, times: number, status: number) => {
    for (let n = 1; n <= times; n++) assert.equal((await client.get(path)).status, status, `request ${n}`)
  }

  test('30 guest pages can poll for a minute, and each tick an item', async t => {
    const { owner, network } = await setUp(t)
    await owner.addItem()
    const done = String((await owner.items())[0]?.id)
    const link = await createInvitationLinkViaForm(owner, { guest: '1', role: 'writer' })
    for (let page = 0; page < 30; page++) {
      await assertStatus(network, link, 12, 200)
      assert.equal((await network.postJson(`${link}/marcar`, { done })).status, 200)
    }
  })

  test('an invitation can be opened more than 300 times a minute', needsManyRows, async t => {
    const { owner, network } = await setUp(t)
    await assertStatus(network, await createInvitationLinkViaForm(owner, { many: '1' }), 301, 200)
  })

  test('300 unknown tokens block further guesses for the minute, but not a link that is in use', async t => {
    const { owner, network } = await setUp(t)
    const [used, unused] = [
      await createInvitationLinkViaForm(owner, { guest: '1' }),
      await createInvitationLinkViaForm(owner, { guest: '1' })
    ]
    await assertStatus(network, used, 1, 200)
    t.mock.timers.tick(60_000)
    for (let n = 0; n < 300; n++) await assertStatus(network, `/p/guess-${n % 200}`, 1, 404)
    await assertStatus(network, '/p/another-guess', 1, 429)
    assert.ok(extractVisibleText(network.page).includes(getTranslatorForLanguage('pt')('tooManyRequests.title')))
    await assertStatus(network, used, 1, 200)
    // Another network has its own limit, and its use of a link does not unlock that link here.
    await assertStatus(new TestClient(t, site.server), unused, 1, 200)
    t.mock.timers.tick(59_999)
    await assertStatus(network, unused, 1, 429)
    t.mock.timers.tick(2)
    await assertStatus(network, unused, 1, 200)
  })

  test('a valid link allows 3,000 requests a minute', needsManyRows, async t => {
    const { owner, network } = await setUp(t)
    const link = await createInvitationLinkViaForm(owner, { guest: '1' })
    // The first request is counted as a guess.
    await assertStatus(network, link, 1 + 3000, 200)
    await assertStatus(network, link, 1, 429)
  })
})
