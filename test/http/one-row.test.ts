import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { fc } from '../helper/fast-check.ts'
import { describeRow, ONE_ROW_CASES } from '../helper/one-row-cases.ts'
import {
  ageTicks,
  createSharedTestList,
  createTestList,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

const describeRows = async (list: TestList) => (await list.getItems()).map(describeRow).sort()
const readContents = async (list: TestList) => (await list.getItems()).map(({ version: _, ...item }) => item)
const readPageText = async (list: TestList, language = 'en') =>
  extractVisibleText(await list.getPage('/', { 'accept-language': language })).replace(/[\u2066-\u2069]/g, '')

forEachEngine('one product, one row', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  async function createListWith(...texts: string[]): Promise<TestList> {
    const list = await createTestList(site.users.ana)
    for (const text of texts) {
      await list.type(text)
      await ageTicks(site.database, list)
    }
    return list
  }

  const addByApi = async ({ user, apiPath }: TestList, text: string, key = randomUUID()) => {
    const headers = { 'accept-language': 'pt', 'idempotency-key': key }
    const response = await user.api.post(`${apiPath}/add`, { text }, { headers })
    return response.json() as { version: number; items: { wasListed?: true; otherShop?: string }[]; doubts: unknown[] }
  }

  const paths: Record<string, (list: TestList, text: string) => Promise<unknown>> = {
    'the page': (list, text) => list.type(text),
    'the API, with a retry': async (list, text) => {
      const key = randomUUID()
      assert.deepEqual(await addByApi(list, text, key), await addByApi(list, text, key))
    },
    'a guest link': async ({ user, apiPath }, entry) => {
      const link = await user.api.post(`${apiPath}/guest-links`, { may: 'write', days: 1 })
      const { pathname } = new URL((link.json() as { url: string }).url, site.server.url)
      await user.get(pathname)
      const { status, text } = await user.post(pathname, { entry })
      assert.equal(status, 303, extractVisibleText(text))
    }
  }
  for (const [path, add] of Object.entries(paths)) {
    test(`holds for text from ${path}`, async () => {
      const list = await createListWith(ONE_ROW_CASES.map(([listed]) => listed).join('\n'))
      await add(list, ONE_ROW_CASES.map(([, typed]) => typed).join('\n'))
      // Where nobody can be asked, the larger of two further amounts counts.
      const expected = ONE_ROW_CASES.flatMap(([, , rows]) => rows).map(row =>
        path.includes('API') ? row.replace('3 latas', '2 latas') : row
      )
      assert.deepEqual(await describeRows(list), expected.sort())
    })
  }

  test('holds for the form with fields, a tile and a recipe', async () => {
    const list = await createListWith('200 g butter\n[x] 2 l milk\nonions')
    await list.submit('/novo', '/', { product_type: 'butter', quantity: '2', unit: 'pats' })
    await list.user.post(`${list.base}/habituais`, { entry: 'milk', added: '' })
    await list.type('Ingredients:\n1 large onion\n3 tbsp butter')
    assert.deepEqual(await describeRows(list), [
      '1 milk',
      '1 onions (large, + 1)',
      '200 g butter (+ 2 × pats, + 3 tbsp)'
    ])
  })

  test('holds for items, `merge`, JSON and the Flask application’s form only once the user merges the rows', async () => {
    const list = await createListWith('2 l milk')
    await list.post('/add', { items: [{ name: 'milk', unit: 'kg' }], merge: true })
    await list.post('/add', { text: '2 cups milk', merge: true })
    await list.user.postJson(`${list.base}/`, { entry: '2 pints milk' })
    await list.user.post(`${list.base}/`, { product_type: 'milk', quantity: '3', local: '' })
    await list.type('1 pint of milk')
    assert.deepEqual(await describeRows(list), ['1 kg milk', '2 cups milk', '2 l milk', '2 pints milk', '3 milk'])
    await list.user.postJson(`${list.base}/juntar`, {
      artigos: /name="artigos" value="(.*?)"/.exec(await list.getPage())?.[1]
    })
    assert.deepEqual(await describeRows(list), ['2 l milk (+ 1 kg, + 2 cups, + 2 pints, + 3)'])
  })

  test('the confirmation says what happened, in each language', async () => {
    for (const [language, listed, typed, message] of [
      ['en', '2 pints milk', 'milk', '“milk” is already on the list.'],
      ['en', '200 g butter', '3 tbsp butter', '“butter” was already on the list: now 200 g + 3 tbsp.'],
      ['en', 'lemons @Lidl', 'tea\nlemons @Market', 'Also on the list for another shop: lemons @Lidl.'],
      ['en', 'salt\n12 eggs', 'salt\n2 eggs', 'Not added: 2 eggs.'],
      ['en', '6 large eggs', 'Serves 4\n2 large eggs', '“large eggs” is already on the list: 6.'],
      ['pt', 'leite', '2 l leite', '«leite» já estava na lista: agora são 2 l.'],
      ['es', 'limones @Lidl', 'limones @Dia', 'También está en la lista para comprar en Lidl.']
    ] as const) {
      const text = await readPageText(await createListWith(listed, typed), language)
      assert.ok(text.includes(message), text)
    }
    const { items } = await addByApi(await createListWith('lemons @Lidl'), 'lemons @Market')
    assert.equal(items[0]?.otherShop, 'Lidl')
  })

  test('a row that is to buy comes before one in the basket', async () => {
    const list = await createListWith('2 l milk @Lidl\n[x] milk', 'milk')
    assert.deepEqual(
      (await list.getItems()).map(({ done }) => done),
      [false, true]
    )
  })

  test('a row that gets its amount gets the last price for that unit', async () => {
    const list = await createListWith('2 cans beans €1')
    await list.buy('beans')
    for (const text of ['beans', '3 cans beans']) await list.type(text)
    assert.deepEqual(await describeRows(list), ['3 cans beans = 3'])
  })

  test('a row that returns in another unit leaves its price for the next time', async () => {
    const list = await createListWith('[x] 500 g oats €1', '2 cups oats')
    await list.edit('oats', { done: true })
    await ageTicks(site.database, list)
    await list.type('1 kg oats')
    assert.deepEqual(await describeRows(list), ['1 kg oats = 2'])
  })

  test('a price that the count of its row multiplies is a doubt, also for a retry', async () => {
    const list = await createListWith('6 buns\n12 eggs\n6 figs')
    const key = randomUUID()
    for (const attempt of ['first', 'retry']) {
      const { doubts } = await addByApi(list, 'buns €1.50\neggs €3\nfigs €1 each', key)
      assert.deepEqual([doubts.length, JSON.stringify(doubts).includes('buns')], [1, true], attempt)
    }
  })

  test('the confirmation offers no price that comes from a sum', async () => {
    assert.doesNotMatch(await readPageText(await createListWith('500 g feta €4\nfeta €3')), /for all/)
  })

  test('Same as last time says how many products kept their amount', async () => {
    const list = await createListWith('6 bananas\ntea')
    const until = await list.buy('bananas', 'tea')
    await list.type('2 bananas')
    await list.user.post(`${list.base}/habituais/repetir`, { until: String(until) })
    assert.match(await readPageText(list), /1 was already there, and keeps its amount/)
  })

  test('an amount that does not fit is reported', async () => {
    const list = await createListWith('2 l milk\n9000 cups milk\n1000 cups milk')
    assert.match(await readPageText(list), /no room for it: 1000 cups milk/)
    assert.deepEqual(await describeRows(list), ['2 l milk (+ 9000 cups)'])
    const own = await createListWith('2 l milk', '9000 cups milk')
    const before = await readContents(own)
    assert.equal((await addByApi(own, '1000 cups milk')).items[0]?.wasListed, true)
    assert.deepEqual(await readContents(own), before)
  })

  test('adding up keeps one row after a partner has given it another unit', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    for (const text of ['milk', 'milk']) await ana.type(text)
    const page = await ana.getPage()
    await rui.type('2 l milk')
    await ana.pressMessageButton(/^Mais um$/, page)
    assert.deepEqual(await describeRows(ana), ['2 l milk (+ 1)'])
  })

  test('a tick leaves to buy a further amount that the shopper has not seen', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.type('2 pints milk\n  > whole\n3 tbsp milk')
    const page = await rui.getPage()
    await ana.type('2 l milk')
    const { path, form } = getHtmlFormByAction(page, `${rui.base}/marcar`).buildSubmission()
    await rui.user.postRaw(path, { ...(form as Record<string, string>), done: (await ana.getItem('milk')).id })
    assert.deepEqual(await describeRows(ana), ['2 l milk (whole)', '2 pints milk (whole, + 3 tbsp)'])
  })

  test('undo restores the state before any sequence of typed additions', async () => {
    const list = await createListWith('milk\n200 g butter €2\n[x] 1 kg rice\n  > + 2 cups')
    const anyLine = fc
      .tuple(fc.constantFrom('', '1', '3', '2 l', '50 g', '3 tbsp'), fc.constantFrom('milk', 'butter', 'rice', 'tea'))
      .map(parts => parts.join(' ').trim())
    const anyTexts = fc.array(fc.array(anyLine, { minLength: 1, maxLength: 4 }), { minLength: 2, maxLength: 4 })
    const property = fc.asyncProperty(anyTexts, async texts => {
      const steps = []
      for (const lines of texts)
        steps.unshift({ before: await readContents(list), ...(await addByApi(list, lines.join('\n'))) })
      const history = await list.user.api.get(`${list.apiPath}/history`)
      const { changes } = history.json() as { changes: { version: number; canUndo: boolean }[] }
      for (const { before, version } of steps) {
        if (changes.some(change => change.version === version && change.canUndo)) await list.undo(version)
        assert.deepEqual(await readContents(list), before)
      }
    })
    await fc.assert(property, { numRuns: 12 })
  })
})
