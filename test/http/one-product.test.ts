// Whatever shares a row shares what the list remembers about it, and whatever had two rows is offered as two.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { IF_MATCH_ANY_OPTIONS } from '../helper/api-responses.ts'
import { describeRows, ENGLISH, postSubmission, readListText, readText } from '../helper/recipes.ts'
import { readTiles, waitForSuggestions } from '../helper/tiles.ts'
import { createSharedTestList, createTestList, createTestUser, setUpSuiteSite, type TestList } from '../helper.ts'

async function buyAll(list: TestList) {
  for (const { id } of await list.getItems())
    await list.user.api.patch(`${list.apiPath}/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
  await list.buy()
}

async function repeatTrip(list: TestList, query = '') {
  const form = getHtmlFormByAction(await list.getPage(`/habituais${query}`), `${list.base}/habituais/repetir`)
  assert.equal((await postSubmission(list.user, form.buildSubmission())).status, 303)
}

describe('one product', () => {
  const site = setUpSuiteSite('sqlite', { household: true })

  for (const [language, first, second] of [
    ['de', 'Zwiebeln', 'Zwiebel'],
    ['de', 'rote Zwiebel', 'rote Zwiebeln'],
    ['de', 'Möhren', 'Karotte'],
    ['de', 'Ei', 'Eier'],
    ['en', 'scallions', 'spring onion'],
    ['en', 'butter, unsalted', 'unsalted butter'],
    ['en', 'loo roll', 'toilet rolls']
  ] as const) {
    test(`${first} and ${second} have one price, aisle, usual shop and tile, and one search finds both`, async t => {
      const list = await createTestList(await createTestUser(t, site))
      const headers = { 'accept-language': language }
      const call = (path: string, body: object) => list.user.api.post(list.apiPath + path, body, { headers })
      const { items } = (await call('/add', { items: [{ name: first, shop: 'Lidl', price: 1.5 }] })).json() as {
        items: { id: string }[]
      }
      await list.user.api.patch(
        `${list.apiPath}/items/${items[0]?.id}`,
        { aisle: 'pets' },
        { headers: { ...headers, 'if-match': '*' } }
      )
      assert.ok(
        readText((await list.user.get(`/procurar?q=${encodeURIComponent(second)}`, headers)).text).includes(first)
      )
      await buyAll(list)
      await waitForSuggestions(list)
      await call('/add', { text: second })
      const [item] = await list.getItems()
      assert.deepEqual([item?.name, item?.total, item?.aisle, item?.shop], [second, 1.5, 'pets', 'Lidl'])
      await buyAll(list)
      await waitForSuggestions(list)
      const tiles = readTiles(await list.getPage('/habituais', headers)).filter(({ section }) => section === 'regulars')
      assert.deepEqual(
        tiles.map(({ name }) => name),
        [second]
      )
    })
  }

  for (const isShared of [false, true]) {
    test(`that had two rows is offered as two on a ${isShared ? 'shared' : 'private'} list`, async t => {
      const list = isShared
        ? (await createSharedTestList(site.users)).ana
        : await createTestList(await createTestUser(t, site))
      await list.type('6 tomatoes\n2 tins tomatoes\nlemons @Lidl\nlemons @Market')
      const rows = await describeRows(list)
      await buyAll(list)
      await waitForSuggestions(list)
      const readRegulars = async () =>
        readTiles(await list.getPage('/habituais', ENGLISH)).filter(({ section }) => section === 'regulars')
      const tiles = await readRegulars()
      assert.deepEqual(tiles.map(({ details }) => details).sort(), ['2 tins', '6', 'Lidl', 'Market'])
      assert.equal(new Set(tiles.map(({ id }) => id)).size, 4)
      const { suggestions } = (await list.user.api.get(`/suggestions?q=tom&list=${list.id}`)).json() as {
        suggestions: unknown[]
      }
      assert.equal(suggestions.length, 2)

      for (const [index, { action = `${list.base}/habituais`, entry }] of tiles.entries()) {
        await list.user.post(action, { entry, added: '' })
        await waitForSuggestions(list)
        assert.equal((await readRegulars()).filter(({ isMarked }) => isMarked).length, index + 1)
      }
      assert.deepEqual(await describeRows(list), rows)
      await buyAll(list)
      await repeatTrip(list)
      assert.deepEqual(await describeRows(list), rows)
    })
  }

  test('that had rows for two shops is offered as two, although each shop was cleared by itself', async () => {
    const { ana: list } = await createSharedTestList(site.users)
    await list.type('lemons @Lidl')
    await list.type('lemons @Market')
    for (const _ of ['Market', 'Lidl']) await list.buy('lemons')
    await list.type('limes @Lidl\nlimes @Market')
    for (const _ of ['Lidl', 'Market']) await list.buy('limes')
    await repeatTrip(list)
    assert.deepEqual((await list.getItems()).map(({ shop }) => shop).sort(), ['Lidl', 'Lidl', 'Market', 'Market'])
  })

  test('keeps its shop when a shop’s view repeats the last trip, which says how many went elsewhere', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('milk @Lidl\nsalmon @Market\naspirin @Boots\ntea')
    await buyAll(list)
    await repeatTrip(list, '?loja=Lidl')
    assert.match(await readListText(list, '/?loja=Lidl'), /4 items added to the list\. 2 are for other shops\./)
    assert.deepEqual((await list.getItems()).map(({ shop }) => shop).sort(), ['', 'Boots', 'Lidl', 'Market'])
  })
})
