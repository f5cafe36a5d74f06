import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { describe, type TestContext, test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { cookNew, describeRows } from '../helper/recipes.ts'
import { createTestList, createTestUser, findHtmlTagAttributes, pluckNames, setUpSuiteSite } from '../helper.ts'

describe('POST /habituais/repetir', () => {
  const site = setUpSuiteSite('sqlite')

  async function createListAfterTrip(t: TestContext) {
    const list = await createTestList(await createTestUser(t, site))
    await list.add('velas', 'arroz', 'leite')
    const firstClear = await list.buy('velas')
    await list.buy('arroz')
    const trip = String(await list.buy('leite'))
    const inputs = findHtmlTagAttributes(await list.getPage('/habituais'), 'input')
    const [, rice = '', milk = ''] = inputs.filter(({ name }) => name === 'picked').map(({ value }) => value)
    const repeat = async (fields: Record<string, string>) =>
      (await list.user.post(`${list.base}/habituais/repetir`, { operation: 'one-page', ...fields })).status
    const getOpenNames = async () => pluckNames((await list.getItems()).filter(({ done }) => !done)).sort()
    return { list, firstClear, trip, rice, milk, repeat, getOpenNames }
  }

  test('adds only what was picked, replays a retry, and accepts another choice from the same page', async t => {
    const { list, trip, rice, milk, repeat, getOpenNames } = await createListAfterTrip(t)
    await repeat({ trip, picked: rice })
    assert.deepEqual(await getOpenNames(), ['arroz'])
    await list.buy('arroz')
    for (const picked of [rice, milk]) assert.equal(await repeat({ trip, picked }), 303)
    assert.deepEqual(await getOpenNames(), ['leite'])
  })

  test('adds nothing without a valid choice', async t => {
    const { trip, repeat, getOpenNames } = await createListAfterTrip(t)
    assert.equal(await repeat({ trip }), 400)
    for (const picked of ['', ',', '0']) assert.equal(await repeat({ trip, picked }), 400)
    assert.deepEqual(await getOpenNames(), [])
  })

  test('adds the picked item although the trip has changed since the preview', async t => {
    const { list, firstClear, trip, rice, repeat, getOpenNames } = await createListAfterTrip(t)
    await list.undo(firstClear)
    await repeat({ trip, picked: rice })
    assert.deepEqual(await getOpenNames(), ['arroz'])
  })

  test('covers a Saturday morning up to Friday evening, with the household’s largest share of each product, and nothing of a recipe', async t => {
    const list = await createTestList(await createTestUser(t, site))
    const start = Date.now() - 8 * DAY_MS
    const buyAll = async (day: number) => {
      const names = pluckNames(await list.getItems())
      for (const name of names) await list.edit(name, { done: true })
      await site.database.query(`update compras set done_at = ${start + day * DAY_MS} where list_id = ${list.id}`)
      await list.buy()
    }
    await list.type('candles')
    await buyAll(0)
    await list.type('12 eggs\n2 l milk\npotatoes\n1 cabbage')
    await cookNew(list, 'Soup', '2 eggs', '300 g potatoes, peeled', '25 g butter', '200 g cabbage')
    await buyAll(0.625)
    await list.type('500 ml milk\neggs\nbread')
    await buyAll(7)
    await list.submit('/habituais', '/habituais/repetir')
    assert.deepEqual(await describeRows(list), ['1 bread', '1 cabbage', '1 potatoes', '12 eggs', '2 l milk'])
    await cookNew(list, 'Slaw', '1 cabbage', '2 potatoes')
    assert.deepEqual((await describeRows(list)).slice(1, 4), ['1 potatoes (+ 2)', '12 eggs', '2 cabbage'])
  })

  test('adds what a sheet of release 1.3 showed, by that sheet’s ids', async t => {
    const { trip, repeat, getOpenNames } = await createListAfterTrip(t)
    await repeat({ trip, picked: hash('sha256', '["arroz","",""]', 'base64url').slice(0, 8) })
    assert.deepEqual(await getOpenNames(), ['arroz'])
  })

  test('adds the whole trip for a request of release 1.2', async t => {
    const { trip, repeat, getOpenNames } = await createListAfterTrip(t)
    await repeat({ until: trip })
    assert.deepEqual(await getOpenNames(), ['arroz', 'leite', 'velas'])
  })
})
