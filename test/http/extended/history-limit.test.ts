import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createListViaApi,
  createShareTokenViaApi,
  createTestUser,
  extractVisibleText,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  setUpSuiteSite,
  shareListViaApi,
  TestClient,
  type TestResponse,
  type TestUser
} from '../../helper.ts'

const DAY_MS = 86_400_000
const NOTE = 'n'.repeat(500)

forEachEngine('the daily history quota', engine => {
  const site = setUpSuiteSite(engine, { pictures: true, env: { HISTORY_LIMIT_MB: '1' } })

  /** Adds about 65 KB of history. */
  const addMany = ({ api }: TestUser, list: string, key?: string) =>
    api.post(
      `/lists/${list}/add`,
      { items: Array.from({ length: 100 }, (_, n) => ({ name: `item ${n}`, note: NOTE })) },
      key ? { headers: { 'idempotency-key': key } } : {}
    )
  const undo = ({ api }: TestUser, list: string, version: number) => api.post(`/lists/${list}/changes/${version}/undo`)

  /** Repeats a write until it is rejected. Returns that response and the number of writes before it. */
  const repeatUntilRejected = async (
    write: () => Promise<TestResponse>,
    maxWrites: number
  ): Promise<[TestResponse, number]> => {
    for (let count = 0; count < maxWrites; count++) {
      const response = await write()
      if (response.status >= 400) return [response, count]
    }
    assert.fail('no write was rejected')
  }

  test('stops an undo/redo loop for 24 hours, for that account only', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    let version = getChangeVersionFromResponse(await addMany(rui, list))
    const [rejected, count] = await repeatUntilRejected(async () => {
      const response = await undo(rui, list, version)
      if (response.status === 200) version = getChangeVersionFromResponse(response)
      return response
    }, 25)
    assertProblemResponse(rejected, 429, 'history_limit')
    assert.ok(count >= 15, `${count} changes of 65 KB`)
    assert.ok(Number(rejected.headers['retry-after']) > 23 * 3600)
    getChangeVersionFromResponse(await addMany(ana, list))
    await site.database.query(`update history_usage set at = at - ${DAY_MS} where account_id = ${rui.id}`)
    getChangeVersionFromResponse(await addMany(rui, list))
  })

  test('rejects even small additions and preserves the input, but allows a retry, a tick, one list deletion and an undo', async t => {
    const ana = await createTestUser(t, site)
    const list = await createListViaApi(ana)
    const first = getChangeVersionFromResponse(await addMany(ana, list, 'first'))
    const [, count] = await repeatUntilRejected(() => addMany(ana, list), 25)
    const addOne = () => ana.api.post(`/lists/${list}/items`, { name: 'one', note: NOTE })
    const [rejected, smallCount] = await repeatUntilRejected(addOne, 200)
    assertProblemResponse(rejected, 429, 'history_limit')
    await ana.get(`/listas/${list}/`)
    const page = await ana.post(`/listas/${list}/`, {
      entry: `azeite ${'x'.repeat(130)}
vinagre
sal
alho
louro
pimenta`
    })
    assert.equal(page.status, 429)
    assert.match(extractVisibleText(page.text), /daqui a 24 horas/)
    assert.match(page.text, /azeite/)
    assert.equal(parseListResponse(await ana.api.get(`/lists/${list}`)).open, 100 * (count + 1) + smallCount)
    const allItems = await ana.api.getItems(list)

    assert.equal(getChangeVersionFromResponse(await addMany(ana, list, 'first')), first)
    parseItemResponse(
      await ana.api.patch(`/lists/${list}/items/${allItems[0]?.id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    )
    getChangeVersionFromResponse(await ana.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS))
    getChangeVersionFromResponse(await ana.api.post(`/lists/${list}/restore`))
    assertProblemResponse(await ana.api.delete(`/lists/${list}`, IF_MATCH_ANY_OPTIONS), 429, 'history_limit')
    getChangeVersionFromResponse(await undo(ana, list, first))
  })

  test('counts guests’ changes separately from the owner’s', async t => {
    const ana = await createTestUser(t, site)
    const list = await createListViaApi(ana)
    const path = `/p/${await createShareTokenViaApi(ana, list, { may: 'write' }, 'guest-links')}`
    const guest = new TestClient(t, site.server)
    await guest.get(path)
    await site.database.query(`insert into history_usage values (${ana.id}, 'used', 1, ${1024 * 1024}, ${Date.now()})`)
    let serial = 0
    const buildEntryText = () => Array.from({ length: 200 }, () => `${'x'.repeat(100)}${++serial}`).join('\n')
    const [rejected] = await repeatUntilRejected(() => guest.post(path, { entry: buildEntryText() }), 10)
    assert.equal(rejected.status, 429)
    for (let n = 0; n < 4; n++) getChangeVersionFromResponse(await addMany(ana, list))
  })
})
