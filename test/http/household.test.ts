import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { describeRow } from '../helper/one-row-cases.ts'
import { cookNew } from '../helper/recipes.ts'
import { buildTickedItemsFormFields, submitRowForm } from '../helper/row-forms.ts'
import { readTiles } from '../helper/tiles.ts'
import {
  assertProblemResponse,
  createSharedTestList,
  createShareTokenViaApi,
  createTestList,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  pluckNames,
  setUpSuiteSite,
  TestClient,
  type TestList
} from '../helper.ts'

interface Suggestions {
  suggestions: { name: string }[]
  completions: string[]
}

const complete = async ({ user, base }: TestList, text: string, language = 'pt') =>
  (
    await user.get(`${base}/sugestoes?q=${text}`, { accept: 'application/json', 'accept-language': language })
  ).json() as Suggestions
const getSuggestedNames = async (list: TestList, text = '') => pluckNames((await complete(list, text)).suggestions)

const describeItems = async (list: TestList) =>
  (await list.getItems())
    .map(({ name, quantity, unit, done }) => `${quantity}${unit} ${name}${done ? ' ✓' : ''}`)
    .sort()

/** Returns the id by which pages refer to an item. */
const getRowId = async ({ user, base }: TestList, name: string) => {
  const { items } = (await user.getJson(`${base}/`)).json() as { items: { id: number; tipo: string }[] }
  return String(items.find(({ tipo }) => tipo === name)?.id)
}

forEachEngine('a household', engine => {
  const site = setUpSuiteSite(engine, { pictures: true, household: true })

  describe('suggestions on a shared list', () => {
    test('are what anybody bought on it, most bought first, and nothing from a private list', async () => {
      for (const user of [site.users.ana, site.users.rui]) {
        const privateList = await createTestList(user)
        await privateList.add('anel de noivado')
        await privateList.buy('anel de noivado')
        await eventually(async () => assert.deepEqual(await getSuggestedNames(privateList, 'an'), ['anel de noivado']))
      }
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('ananás', 'arroz agulha', 'azeite')
      await ana.buy('ananás', 'arroz agulha')
      await rui.add('arroz agulha')
      await rui.edit('arroz agulha', { done: true })
      for (const list of [ana, rui]) {
        assert.deepEqual(await getSuggestedNames(list), ['arroz agulha', 'ananás'])
        assert.deepEqual(await getSuggestedNames(list, 'an'), ['ananás'])
        assert.deepEqual(await getSuggestedNames(list, 'agu'), ['arroz agulha'])
        const viaApi = (await list.user.api.get(`/suggestions?q=an&list=${list.id}`)).json() as Suggestions
        assert.deepEqual(pluckNames(viaApi.suggestions), ['ananás'])
        const page = await list.getPage('/habituais')
        assert.match(page, /ananás/)
        assert.doesNotMatch(page, /noivado/)
      }
    })

    test('share one read of the purchases with the last trip', async () => {
      const { ana } = await createSharedTestList(site.users)
      await ana.add('arroz')
      await ana.buy('arroz')
      const countRoundTrips = async (path: string) => {
        const { headers } = await ana.user.get(ana.base + path)
        return Number(/(\d+) round trips/.exec(String(headers['server-timing']))?.[1] ?? assert.fail('no count'))
      }
      await countRoundTrips('/habituais')
      const [tiles, suggestions] = [await countRoundTrips('/habituais'), await countRoundTrips('/sugestoes')]
      // Pick also reads the recipes, the cupboard, the usual shops, and this week's purchases with their cursor.
      assert.ok(tiles <= suggestions + 5, `${tiles} and ${suggestions}`)
    })

    test('are not found by anybody else', async () => {
      const list = await createTestList(site.users.ana)
      for (const id of [list.id, '999999', 'x'])
        assertProblemResponse(await site.users.rui.api.get(`/suggestions?list=${id}`), 404, 'not_found')
    })

    test('leave out a purchase that was undone', async () => {
      const { ana } = await createSharedTestList(site.users)
      const since = await ana.add('arroz')
      await ana.buy('arroz')
      await ana.post('/undo', { since })
      assert.deepEqual(await getSuggestedNames(ana), [])
    })

    test('survive the gap in versions that follows the restore of a backup', async () => {
      const { ana } = await createSharedTestList(site.users)
      await ana.add('arroz')
      await ana.buy('arroz')
      await site.database.query(`update lists set version = version + 1000000 where id = ${ana.id}`)
      assert.deepEqual(await getSuggestedNames(ana), ['arroz'])
    })

    test('can be hidden for everybody, until the name is bought again', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('arroz', 'limões')
      await ana.buy('arroz', 'limões')
      await rui.getPage('/habituais')
      const client = rui.user
      const form = { entry: 'limões', seen: client.hidden('seen') ?? '' }
      const hide = async () => assert.equal((await client.post(`${rui.base}/habituais/esquecer`, form)).status, 303)
      await hide()
      await hide()
      assert.deepEqual(await getSuggestedNames(ana), ['arroz'])
      await ana.add('limão')
      await ana.buy('limão')
      // The page was loaded before this purchase.
      await hide()
      assert.deepEqual(await getSuggestedNames(ana), ['limão', 'arroz'])
    })

    test('keep pepper and peppers apart, unless release 1.1 hid them together', async () => {
      const { ana } = await createSharedTestList(site.users)
      await ana.add('pepper', 'peppers')
      await ana.buy('pepper', 'peppers')
      await ana.add('pepper')
      const tiles = readTiles(await ana.getPage('/habituais')).filter(({ section }) => section === 'regulars')
      assert.deepEqual(tiles.map(({ name, isMarked }) => `${name} ${isMarked}`).sort(), [
        'pepper true',
        'peppers false'
      ])
      await ana.user.post(`${ana.base}/habituais/esquecer`, { entry: 'peppers', seen: ana.user.hidden('seen') ?? '' })
      assert.deepEqual(await getSuggestedNames(ana), ['pepper'])
      await site.database.query(`update hidden_suggestions set stem = 'pepper' where list_id = ${ana.id}`)
      assert.deepEqual(await getSuggestedNames(ana), [])
    })
  })

  describe('an account’s own suggestions', () => {
    const getOwnNames = async ({ user }: TestList, text: string) =>
      pluckNames(((await user.api.get(`/suggestions?q=${text}`)).json() as Suggestions).suggestions)

    test('include what it bought, although somebody else had added it', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await rui.add('tangerinas')
      await ana.buy('tangerinas')
      await eventually(async () => assert.deepEqual(await getOwnNames(ana, 'tang'), ['tangerinas']))
    })

    test('have a renamed item under its new name only, as the list’s do', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('café')
      await ana.edit('café', { name: 'café descafeinado' })
      await ana.buy('café descafeinado')
      await eventually(async () => assert.deepEqual(await getOwnNames(ana, 'caf'), ['café descafeinado']))
      assert.deepEqual(await getSuggestedNames(rui, 'caf'), ['café descafeinado'])
    })
  })

  test('the lexicon completes names in the user’s language, except those that are suggested', async () => {
    const { ana } = await createSharedTestList(site.users)
    assert.ok((await complete(ana, 'farin')).completions.includes('farinha'))
    assert.ok((await complete(ana, 'flo', 'en')).completions.includes('flour'))
    assert.deepEqual((await complete(ana, 'f')).completions, [])
    await ana.add('Farinhas')
    await ana.buy('Farinhas')
    const { suggestions, completions } = await complete(ana, 'farin')
    assert.deepEqual([pluckNames(suggestions), completions.includes('farinha')], [['Farinhas'], false])
  })

  test('“same as last time” adds the latest trip, once', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add('velas')
    const lastWeek = await ana.buy('velas')
    const isLastWeek = `list_id = ${ana.id} and version = ${lastWeek}`
    const [change] = await site.database.query(`select detail from changes where ${isLastWeek}`)
    const detail = String(change?.detail).replace(/(?<="doneAt":)\d+/, at => String(Number(at) - 7 * 86_400_000))
    await site.database.query(`update changes set detail = '${detail}' where ${isLastWeek}`)
    await ana.add({ name: 'arroz', quantity: 2, unit: 'kg' }, 'leite')
    await ana.buy('arroz')
    await rui.buy('leite')
    const page = await rui.getPage('/habituais')
    assert.match(page, /O mesmo da última vez \(2\)/)
    const { path, form } = getHtmlFormByAction(page, `${rui.base}/habituais/repetir`).buildSubmission()
    const repeat = (fields = {}) => rui.user.postRaw(path, { ...(form as Record<string, string>), ...fields })
    assert.equal((await repeat()).status, 303)
    assert.deepEqual(await describeItems(ana), ['1 leite', '2kg arroz'])
    await ana.buy('leite')
    assert.equal((await repeat()).status, 303)
    assert.deepEqual(await describeItems(ana), ['2kg arroz'])
    assert.equal((await repeat({ trip: 'x' })).status, 400)
  })

  test('“same as last time” offers a product once, at its last shop, and takes no shop from a private list', async () => {
    const privateList = await createTestList(site.users.rui)
    await privateList.add({ name: 'gaze', shop: 'Farmácia' })
    await eventually(async () => assert.deepEqual(await getSuggestedNames(privateList, 'gaze'), ['gaze']))
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add('gaze', { name: 'leite', shop: 'Lidl' })
    await ana.buy('gaze', 'leite')
    await ana.add({ name: 'leite', shop: 'Aldi' })
    await ana.buy('leite')
    await rui.submit('/habituais', '/habituais/repetir', {})
    const rows = (await ana.getItems()).map(({ name, shop }) => `${name} @${shop}`)
    assert.deepEqual(rows.sort(), ['gaze @', 'leite @Aldi'])
  })

  test('a singular meets its plural on the list, typed or merged by the API', async () => {
    const list = await createTestList(site.users.ana)
    await list.add('bananas', 'limão')
    await list.type('banana')
    assert.match(extractVisibleText(await list.getPage()), /bananas.{0,20} já est/)
    await list.type('limões\ntomate\ntomates')
    assert.deepEqual(await describeItems(list), ['1 bananas', '1 limão', '2 tomate'])
    await list.post('/add', { items: [{ name: 'banana' }], merge: true })
    assert.deepEqual(await describeItems(list), ['1 limão', '2 bananas', '2 tomate'])
  })

  describe('a tick of an item whose quantity went up', () => {
    test('leaves the rest to buy, without scripts', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      const client = rui.user
      await ana.add('arroz', { name: 'leite', quantity: 3 })
      const form = await buildTickedItemsFormFields(client, `${rui.base}/`, 'arroz', 'leite')
      await ana.edit('arroz', { quantity: 3 })
      await ana.edit('leite', { quantity: 2 })
      await submitRowForm(client, `${rui.base}/marcar`, form)
      const page = await rui.getPage()
      assert.match(extractVisibleText(page), /mais «arroz» entretanto. Falta comprar: 2/)
      assert.match(page, /class="note success"/, 'clients read any other kind of message as not saved')
      assert.deepEqual(await describeItems(ana), ['1 arroz ✓', '2 arroz', '2 leite ✓'])
    })

    test('offers to tick the rest of several items with one button', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      const client = rui.user
      await ana.add({ name: 'arroz', unit: 'kg' }, 'leite')
      const form = await buildTickedItemsFormFields(client, `${rui.base}/`, 'arroz', 'leite')
      await ana.edit('arroz', { quantity: 1.5 })
      await ana.edit('leite', { quantity: 6 })
      await submitRowForm(client, `${rui.base}/marcar`, form)
      await rui.getPage()
      assert.deepEqual(await describeItems(ana), ['0.5kg arroz', '1 leite ✓', '1kg arroz ✓', '5 leite'])
      await rui.pressMessageButton(/^Também comprei isso$/, client.page)
      assert.deepEqual(await describeItems(ana), ['1.5kg arroz ✓', '6 leite ✓'])
    })

    test('leaves what was bought in the basket with its price, as the shopper’s, until one undo joins both rows', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.type('3 iogurtes 0,49 €\nfarinha 1,20 €')
      const form = await buildTickedItemsFormFields(rui.user, `${rui.base}/`, 'iogurtes', 'farinha')
      await ana.edit('iogurtes', { quantity: 4 })
      await cookNew(ana, 'Bolo', '500 g farinha')
      const whole = await ana.getItems()
      await submitRowForm(rui.user, `${rui.base}/marcar`, form)

      const totals = (await ana.getItems()).map(row => `${describeRow(row)}${row.done ? ' ✓' : ''}`)
      assert.deepEqual(totals.sort(), [
        '1 farinha = 1.2 ✓',
        '1 iogurtes = 0.49',
        '3 iogurtes = 1.47 ✓',
        '500 g farinha = 1.2'
      ])
      assert.match(extractVisibleText(await ana.getPage()), /iogurtes[^✓]*Rui/)

      const { version } = (await rui.user.api.get(rui.apiPath)).json() as { version: number }
      await rui.undo(version)
      assert.deepEqual((await ana.getItems()).map(describeRow), whole.map(describeRow))
    })

    test('tells the script, also on a retry', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add({ name: 'arroz', quantity: 3, unit: 'kg' })
      await rui.getPage()
      const done = [await getRowId(rui, 'arroz')]
      const tick = async (saw: string, operation: string = randomUUID()) => {
        const response = await rui.user.postJson(`${rui.base}/marcar`, { done, saw, operation })
        assert.equal(response.status, 200, response.text)
        return response.json() as { quantityRaised?: true; message: string }
      }
      for (const saw of ['3000 kg', '4000 kg', '1000 l', 'nonsense']) {
        assert.equal((await tick(saw)).quantityRaised, undefined, saw)
        await ana.edit('arroz', { done: false })
      }
      for (const attempt of ['first', 'retry']) {
        const { quantityRaised, message } = await tick('1000 kg', 'raised')
        assert.equal(quantityRaised, true, attempt)
        assert.match(message, /Falta comprar: 2\skg/)
      }
    })
  })

  test('a page that names the version it has seen learns who changed which item since', async t => {
    const { ana, rui } = await createSharedTestList(site.users)
    const getAuthors = async (seen?: number | string) => {
      const page = await ana.getPage('/', seen === undefined ? {} : { 'x-seen-version': String(seen) })
      const json = findHtmlTagAttributes(page, 'div').find(({ id }) => id === 'authors')?.['data-json']
      return json && (JSON.parse(json) as unknown)
    }
    const seen = await ana.add('arroz', 'leite', 'pão')
    const [rice, milk, bread] = [await getRowId(ana, 'arroz'), await getRowId(ana, 'leite'), await getRowId(ana, 'pão')]
    await rui.edit('arroz', { note: 'agulha' })
    await ana.edit('arroz', { quantity: 2 })
    await rui.edit('leite', { done: true })
    await rui.user.api.delete(`${rui.apiPath}/items/${(await rui.getItem('pão')).id}`)
    const guest = new TestClient(t, site.server)
    const path = `/p/${await createShareTokenViaApi(ana.user, ana.id, { may: 'write' }, 'guest-links')}`
    await guest.get(path)
    await guest.post(path, { entry: 'natas' })
    assert.deepEqual(await getAuthors(seen), [
      { id: await getRowId(ana, 'natas'), kind: 'added', version: seen + 5, who: 'Um convidado' },
      { id: bread, kind: 'removed', version: seen + 4, who: 'Rui' },
      { id: milk, kind: 'ticked', version: seen + 3, who: 'Rui' },
      { id: rice, kind: 'edited', version: seen + 2, who: '' }
    ])
    for (const version of [undefined, seen + 5, 'x']) assert.equal(await getAuthors(version), undefined)
    assert.doesNotMatch((await guest.get(path, { 'x-seen-version': String(seen) })).text, /Rui/)
  })
})
