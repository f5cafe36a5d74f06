import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MAX_LAST_PRICES_PER_LIST } from '../../src/model/limits.ts'
import {
  assertProblemResponse,
  createSharedTestList,
  createTestList,
  extractVisibleText,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  parseListResponse,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

async function getPrice(list: TestList, name: string) {
  const { price, pricePer, total } = await list.getItem(name)
  return [price, pricePer, total]
}
const getCurrency = async ({ user, apiPath }: TestList) => parseListResponse(await user.api.get(apiPath)).currency
const patchList = ({ user, apiPath }: TestList, body: object) => user.api.patch(apiPath, body, IF_MATCH_ANY_OPTIONS)
const inLocale = (locale: string) => ({ headers: { 'accept-language': locale } })

forEachEngine('prices', engine => {
  const site = setUpSuiteSite(engine, { pictures: true, household: true })

  describe('of an item', () => {
    test('give a total, by default for a kilogram of grams', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'fiambre', quantity: 500, unit: 'g', price: 2.01 }, 'sal')
      await list.type('3 iogurtes 0,35€\n500 g presunto 4,50€\n250 g queijo 8,99 €/kg')
      assert.deepEqual(await getPrice(list, 'fiambre'), [2.01, 1000, 1.01])
      assert.deepEqual(await getPrice(list, 'sal'), [null, 1, null])
      assert.deepEqual(await getPrice(list, 'iogurtes'), [0.35, 1, 1.05])
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 500, 4.5])
      assert.deepEqual(await getPrice(list, 'queijo'), [8.99, 1000, 2.25])
    })

    test('keep their meaning when the unit changes, and return with an undo', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'presunto', quantity: 500, unit: 'g', price: 4.5, pricePer: 500 })
      await list.edit('presunto', { quantity: 1, unit: 'kg' })
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 0.5, 9])
      const version = await list.edit('presunto', { quantity: 2, unit: 'cuvetes' })
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 1, 9])
      await list.post(`/changes/${version}/undo`)
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 0.5, 9])
    })

    test('stay when an addition without one is merged in, and yield to a newer one', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('500 g presunto 4,50€')
      await list.type('500 g presunto')
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 500, 4.5])
      await list.type('500 g presunto 10€/kg')
      assert.deepEqual(await getPrice(list, 'presunto'), [10, 1000, 5])
    })

    test('that are invalid are a field error that keeps the text', async () => {
      const list = await createTestList(site.users.ana)
      for (const entry of ['leite -1€', 'leite 1,299€', 'leite 1000001€']) {
        const { status, text } = await list.submit('/', '/', { entry })
        assert.equal(status, 400, entry)
        assert.ok(text.includes(entry) && text.includes('duas casas decimais'), entry)
      }
      assert.deepEqual(await list.getItems(), [])
    })
  })

  describe('from the last time', () => {
    test('are given to the same name, unit and shop, for every member', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add({ name: 'Iogurtes', shop: 'Lidl', price: 0.35 }, { name: 'Iogurtes', shop: 'Aldi', price: 0.4 })
      await ana.edit('Iogurtes', { price: 0.45 })
      for (const { id } of await ana.getItems()) await ana.user.api.delete(`${ana.apiPath}/items/${id}`)
      await rui.type('2 iogurte @aldi\niogurte @Feira\niogurtes @Lidl')
      await rui.add({ name: 'iogurte', unit: 'kg', shop: 'Aldi' })
      assert.deepEqual(
        (await ana.getItems()).map(({ price }) => price),
        [null, 0.45, null, 0.35]
      )
      const other = await createTestList(site.users.ana)
      await other.type('sal 1€\niogurtes @Lidl')
      assert.equal((await other.getItem('iogurtes')).price, null)
    })

    test('survive clearing, with the quantity that they buy, and reach the item form', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('500 g presunto 4,50€')
      await list.buy('presunto')
      await list.submit('/novo', '/', { product_type: 'presunto', quantity: '250', unit: 'g' })
      assert.deepEqual(await getPrice(list, 'presunto'), [4.5, 500, 2.25])
    })

    test('come from an item on the list before an older purchase, unless the client sends null', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'leite', price: 0.8 })
      await list.buy('leite')
      await list.add({ name: 'leite', price: 0.9 })
      await list.add('leite', { name: 'leite', price: null })
      assert.deepEqual(
        (await list.getItems()).map(({ price }) => price),
        [null, 0.9, 0.9]
      )
    })

    test('do not include an undone price, nor a deleted one', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'leite', price: 0.8 })
      await list.buy('leite')
      await list.post(`/changes/${await list.add({ name: 'leite', price: 80 })}/undo`)
      await list.type('leite')
      assert.equal((await list.getItem('leite')).price, 0.8)
      await list.edit('leite', { price: null })
      await list.buy('leite')
      await list.type('leite')
      assert.equal((await list.getItem('leite')).price, null)
    })

    test('serve related units, the newest first', async () => {
      const list = await createTestList(site.users.ana)
      for (const [text, total] of [
        ['1 kg ham 10€/kg', 10],
        ['250 g ham', 2.5],
        ['250 g ham 20€/kg', 5],
        ['2 kg ham', 40],
        ['2 pounds of ham', 18.14],
        ['1 l ham', null]
      ] as const) {
        await list.type(text)
        assert.equal((await list.getItem('ham')).total, total, text)
        await list.buy('ham')
      }
    })

    test('include a shelf price, which gives a total once a weight is typed', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('fiambre 8,99 €/kg')
      await list.buy('fiambre')
      await list.type('fiambre')
      assert.deepEqual(await getPrice(list, 'fiambre'), [null, 1, null])
      assert.match(extractVisibleText(await list.getPage()), /Último preço: 8,99\s€\/kg/)
      await list.type('250 g fiambre')
      assert.deepEqual(await getPrice(list, 'fiambre'), [8.99, 1000, 2.25])
      await list.type('fiambre 10 €/kg')
      assert.deepEqual(
        (await list.getItems()).map(({ total }) => total),
        [2.5]
      )
    })

    test('win over those of a template, which fill the gaps', async () => {
      const [template, list] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
      await template.type('leite 0,50€\n1 kg arroz 1€\nsal 0,20€')
      await list.type('leite 0,90€\n500 g arroz 1€')
      await list.buy('leite')
      await list.post('/fill', { from: template.id })
      const totals = (await list.getItems()).map(({ name, total }) => [name, total])
      assert.deepEqual(Object.fromEntries(totals), { leite: 0.9, arroz: 3, sal: 0.2 })
    })

    test('return when the removal that replaced them is undone', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'leite', price: 0.8 })
      await list.buy('leite')
      const added = await list.add({ name: 'leite', price: 80 })
      const cleared = await list.buy('leite')
      for (const version of [cleared, cleared - 1, added]) await list.undo(version)
      await list.type('leite')
      assert.equal((await list.getItem('leite')).price, 0.8)
    })

    for (const [label, otherName] of [
      ['', 'sal'],
      [' beside a name with a line break', 'sal\ngrosso']
    ]) {
      test(`are found under the same and another spelling${label}`, async () => {
        const list = await createTestList(site.users.ana)
        await list.add({ name: 'laranjas', price: 2 }, { name: 'leite', price: 0.8 })
        await list.buy('laranjas', 'leite')
        await site.database.query(
          `insert into last_prices (list_id, item_key, name, unit, shop, price, version)
           values (${list.id}, 'k', '${otherName}', '', '', 1, 1)`
        )
        await list.type('Laranja\nleite')
        assert.deepEqual([(await list.getItem('Laranja')).price, (await list.getItem('leite')).price], [2, 0.8])
      })
    }

    test('are limited in number, and the oldest go first', async () => {
      const list = await createTestList(site.users.ana)
      const rows = Array.from(
        { length: MAX_LAST_PRICES_PER_LIST },
        (_, n) => `(${list.id}, 'k${n}', 'a', '', '', 1, ${-n})`
      )
      await site.database.query(
        `insert into last_prices (list_id, item_key, name, unit, shop, price, version) values ${rows}`
      )
      await list.add({ name: 'leite', price: 0.8 })
      await list.buy('leite')
      const [stored] = await site.database.query(
        `select count(*) as n, min(version) as oldest from last_prices where list_id = ${list.id}`
      )
      assert.deepEqual(
        [Number(stored?.n), Number(stored?.oldest)],
        [MAX_LAST_PRICES_PER_LIST, 2 - MAX_LAST_PRICES_PER_LIST]
      )
    })
  })

  describe('for each or for all', () => {
    async function buyAndType(list: TestList, name: string, text: string) {
      await list.buy(name)
      await list.type(text)
      return (await list.getItem(name)).total
    }

    test('are switched with one tap, which the list remembers for the product and kind of unit', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.type('4 iogurtes 2€')
      await ana.pressMessageButton(/2,00\s€ no total/)
      assert.deepEqual(await getPrice(ana, 'iogurtes'), [2, 4, 2])
      assert.equal(await buyAndType(rui, 'iogurtes', '8 iogurtes'), 4)
      assert.equal(await buyAndType(rui, 'iogurtes', '6 iogurtes 0,50€ cada'), 3)
      assert.equal(await buyAndType(rui, 'iogurtes', '2 packs iogurtes 2€'), 4)
      assert.equal(await buyAndType(rui, 'iogurtes', '6 iogurtes 2,50€'), 2.5)
      await rui.add({ name: 'iogurte', quantity: 6, price: 1 })
      assert.equal((await rui.getItem('iogurte')).total, 6)
    })

    test('are for all of the eggs, also next week, until the list chooses each', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('12 eggs £2.80')
      assert.equal(await buyAndType(list, 'eggs', '12 eggs'), 2.8)
      assert.equal(await buyAndType(list, 'eggs', '6 eggs £0.30\nmilk £1'), 0.3)
      await list.pressMessageButton(/eggs.* cada/)
      assert.equal(await buyAndType(list, 'eggs', '10 eggs £0.25'), 2.5)
    })

    test('apply to the listed amount if the line has none', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('12 eggs\n3 limes')
      await list.type('eggs £2.80\nlimes £0.30')
      assert.deepEqual(
        (await list.getItems()).map(({ total }) => total),
        [2.8, 0.9]
      )
    })

    test('make an item without a count one pack, if its product is priced for all', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('eggs £2.80\nlime £0.30\n6 cola £4')
      await list.pressMessageButton(/cola.*no total/)
      for (const [name, text, total] of [
        ['eggs', '12 eggs', 2.8],
        ['eggs', 'eggs', 2.8],
        ['eggs', '12 eggs\neggs £3', 3],
        ['eggs', '6 eggs £0.25 each', 1.5],
        ['eggs', '12 eggs', 3],
        ['lime', '4 lime', 1.2],
        ['cola', 'cola £5', 5],
        ['cola', '6 cola', 5],
        ['cola', 'cola\n7up\n', 5]
      ] as const)
        assert.equal(await buyAndType(list, name, text), total, text)
      await list.type('12 pack 7up £6')
      assert.equal((await list.getItem('12 pack 7up')).total, 6)
    })

    test('are offered once a clash of amounts is settled, and preselected on the item’s page', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('6 cola')
      await list.type('12 cola 4€')
      const page = await list.getPage()
      assert.doesNotMatch(extractVisibleText(page), /€ no total/)
      await list.pressMessageButton(/^Passar a 12$/, page)
      await list.pressMessageButton(/no total/)
      assert.deepEqual(await getPrice(list, 'cola'), [4, 12, 4])
      await buyAndType(list, 'cola', '6 cola @Aldi')
      const path = `/artigo/${(await list.getItem('cola')).id}`
      await list.submit(path, path, { price: '5' })
      assert.deepEqual(await getPrice(list, 'cola'), [5, 6, 5])
    })

    test('are switched and remembered for a weight', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('2 kg laranjas 1,50€')
      await list.pressMessageButton(/1,50\s€\/kg/)
      assert.equal(await buyAndType(list, 'laranjas', '3 kg laranjas 2€'), 6)
    })

    test('are not remembered after an undo', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('4 iogurtes 2€')
      await list.pressMessageButton(/no total/)
      await list.pressMessageButton(/^Anular$/)
      assert.equal(await buyAndType(list, 'iogurtes', '3 iogurtes 0,35€'), 1.05)
    })
  })

  describe('and the list’s currency', () => {
    test('which leaves with the undo of its first price, also a member’s, and returns with the redo', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      const undone = await rui.undo(await rui.post('/add', { text: 'milk $1' }))
      await rui.undo(await rui.post('/add', { text: 'tea £1' }))
      const redone = await rui.undo(undone)
      assert.equal(await getCurrency(ana), 'USD')
      const undoneAgain = await rui.undo(redone)
      await ana.type('tea £2')
      assert.equal((await rui.user.api.post(`${rui.apiPath}/changes/${undoneAgain}/undo`)).status, 409)
      assert.equal(await getCurrency(ana), 'GBP')
    })

    test('which stays after that undo while another price needs it, or if the owner chose it', async () => {
      const list = await createTestList(site.users.ana)
      const [first, second] = [await list.post('/add', { text: 'milk $1' }), await list.add({ name: 'tea', price: 2 })]
      await list.undo(first)
      assert.equal(await getCurrency(list), 'USD')
      await patchList(list, { currency: 'CAD' })
      await list.undo(second)
      assert.equal(await getCurrency(list), 'CAD')
    })

    test('which comes from the first typed price, or else from the locale of the first price', async () => {
      const [typed, pesos, edited] = [
        await createTestList(site.users.ana),
        await createTestList(site.users.ana),
        await createTestList(site.users.ana)
      ]
      await typed.type('milk $1.29')
      await pesos.user.api.post(`${pesos.apiPath}/add`, { text: 'leche $25' }, inLocale('es-MX'))
      await edited.add('milk')
      const { headers } = inLocale('en-GB')
      const path = `${edited.apiPath}/items/${(await edited.getItem('milk')).id}`
      await edited.user.api.patch(path, { price: 1 }, { headers: { ...headers, 'if-match': '*' } })
      assert.deepEqual(await Promise.all([typed, pesos, edited].map(getCurrency)), ['USD', 'MXN', 'GBP'])
    })

    test('which a price in another currency does not change: that is a field error', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('leite 1€')
      const { status, text } = await list.submit('/', '/', { entry: 'bread £2' })
      assert.equal(status, 400)
      assert.ok(text.includes('bread £2') && text.includes('estão em EUR'))
      assertProblemResponse(
        await list.user.api.post(`${list.apiPath}/add`, { text: 'tea 2 USD' }),
        409,
        'other_currency'
      )
      assert.deepEqual([await getCurrency(list), (await list.getItems()).length], ['EUR', 1])
    })

    test('which the options offer once there is a price, and change without converting', async () => {
      const list = await createTestList(site.users.ana)
      assert.doesNotMatch(await list.getPage('/opcoes'), /moeda/i)
      await list.type('leite 1,29€')
      assert.equal((await list.submit('/opcoes', '/moeda', { currency: 'BRL' })).status, 303)
      assert.match(extractVisibleText(await list.getPage()), /agora em BRL\. Os valores não foram convertidos/)
      assert.deepEqual([await getCurrency(list), (await list.getItem('leite')).price], ['BRL', 1.29])
      assert.match(extractVisibleText(await list.getPage('/historico')), /Mudou a moeda para BRL/)
      await list.post('/changes/3/undo')
      assert.equal(await getCurrency(list), 'EUR')
    })

    test('which only the owner sets, to a known code', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      assertProblemResponse(await patchList(rui, { currency: 'USD' }), 403, 'not_allowed')
      for (const currency of ['usd', 'ABC', ''])
        assertProblemResponse(await patchList(ana, { currency }), 400, 'invalid')
      assert.equal(parseListResponse(await patchList(ana, { currency: 'USD' })).currency, 'USD')
    })

    test('which goes with moved and copied prices to a list that has none', async () => {
      const [source, moved, copied, filled] = [
        await createTestList(site.users.ana),
        await createTestList(site.users.ana),
        await createTestList(site.users.ana),
        await createTestList(site.users.ana)
      ]
      await source.type('500 g ham £4.50')
      const items = [(await source.getItem('ham')).id]
      await source.post('/copy', { items, to: copied.id })
      await filled.post('/fill', { from: source.id })
      await source.post('/move', { items, to: moved.id })
      for (const list of [moved, copied, filled])
        assert.deepEqual([await getCurrency(list), await getPrice(list, 'ham')], ['GBP', [4.5, 500, 4.5]])
    })
  })
})
