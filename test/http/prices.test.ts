import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MAX_LAST_PRICES_PER_LIST } from '../../src/lists/limits.ts'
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
      await rui.type('2 iogurte @aldi\n1 kg iogurte @Aldi\niogurte @Feira\niogurtes @Lidl')
      assert.deepEqual(
        (await ana.getItems()).map(({ price }) => price),
        [0.45, null, null, 0.35]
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

  describe('and the list’s currency', () => {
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

    test('which is not converted by a copy to a list with another, and the page says so', async () => {
      const [source, target] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
      await source.type('ham £4.50')
      await target.type('sal 1€')
      const { id } = await source.getItem('ham')
      await source.submit('/mover', '/mover', { id, to: target.id, do: 'copiar' })
      assert.match(extractVisibleText(await source.getPage()), /não foram convertidos de GBP para EUR/)
      assert.deepEqual([await getCurrency(target), (await target.getItem('ham')).price], ['EUR', 4.5])
    })
  })
})
