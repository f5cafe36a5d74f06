import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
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

  test('adds the whole trip for a request of release 1.2', async t => {
    const { trip, repeat, getOpenNames } = await createListAfterTrip(t)
    await repeat({ until: trip })
    assert.deepEqual(await getOpenNames(), ['arroz', 'leite', 'velas'])
  })
})
