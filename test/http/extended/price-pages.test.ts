import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createSharedTestList,
  createShareTokenViaApi,
  createTestList,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  setUpSuiteSite,
  TestClient,
  type TestList
} from '../../helper.ts'

const withPlainSpaces = (text: string) => text.replace(/\s/g, ' ')
const readSum = (html: string) => withPlainSpaces(/<price-sum[^>]*>([^<]*)/.exec(html)?.[1] ?? assert.fail('no sum'))
const readRowPrices = (html: string) =>
  Array.from(html.matchAll(/<span class="price">([^<]*)/g), ([, text = '']) => withPlainSpaces(text)).sort()

/** Posts a form as the page's script does. */
async function post({ user, base }: TestList, action: string, fields: Record<string, string>) {
  await user.get(`${base}/`)
  const response = await user.postJson(`${base}/${action}`, fields)
  return { ...(response.json() as Record<string, unknown>), httpStatus: response.status } as Record<string, unknown>
}

async function getItemPath({ user, base }: TestList): Promise<string> {
  const { items } = (await user.getJson(`${base}/`)).json() as { items: { id: number }[] }
  return `artigo/${items[0]?.id}`
}

describe('prices on pages', () => {
  const site = setUpSuiteSite('sqlite', { pictures: true, household: true })

  describe('the prices of a list', () => {
    test('are not mentioned while no item has one', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite', { name: 'pão', price: 1 })
      await list.edit('pão', { price: null })
      for (const path of ['/', '/imprimir']) {
        const html = await list.getPage(path)
        assert.doesNotMatch(extractVisibleText(html), /preço|€|total/i)
        assert.doesNotMatch(html, /data-price/)
      }
    })

    test('include a shelf price, which can be edited but gives no total', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'fiambre', shelfPrice: 8.99 })
      const html = await list.getPage()
      assert.deepEqual([readRowPrices(html), readSum(html)], [['8,99 €/kg'], ''])
      assert.match(html, /data-priced/)
      assert.deepEqual(readRowPrices(await list.getPage('/imprimir')), ['(8,99 €/kg)'])
      assert.match(await list.getPage('/texto'), /fiambre 8,99 €\/kg/)
      await list.add({ name: 'pão', price: 1 })
      assert.equal(readSum(await list.getPage()), 'Cesto 0,00 € de 1,00 €, 1 sem preço')
    })

    test('show each row’s total, with the price if that buys another quantity', async () => {
      const list = await createTestList(site.users.ana)
      await list.add(
        { name: 'fiambre', quantity: 500, unit: 'g', price: 2.01 },
        { name: 'presunto', quantity: 500, unit: 'g', price: 4.5, pricePer: 500 },
        { name: 'queijo', quantity: 250, unit: 'g', price: 1.2, pricePer: 100 },
        { name: 'iogurtes', quantity: 3, price: 0.35 },
        { name: 'limões', quantity: 6, price: 1, pricePer: 3 },
        { name: 'atum', quantity: 4, unit: 'latas', price: 1.5 },
        { name: 'amostra', price: 0 }
      )
      const html = await list.getPage()
      assert.deepEqual(readRowPrices(html), [
        '0,00 €',
        '1,01 € · 2,01 €/kg',
        '1,05 € · 0,35 € cada',
        '2,00 € · 3 por 1,00 €',
        '3,00 € · 1,20 €/100 g',
        '4,50 €',
        '6,00 € · 1,50 €/lata'
      ])
      assert.equal(readSum(html), 'Cesto 0,00 € de 17,56 €')
    })

    test('count an item of two shops once, under a shop filter, in each language, in print and for guests', async t => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'azeite', shop: 'Lidl, Aldi', price: 6 }, { name: 'sal', shop: 'Aldi', price: 0.4 }, 'pão')
      const version = await list.edit('sal', { done: true })
      for (const path of ['/', '/?loja=Aldi'])
        assert.equal(readSum(await list.getPage(path)), 'Cesto 0,40 € de 6,40 €, 1 sem preço')
      const getSum = async (language: string) => readSum(await list.getPage('/', { 'accept-language': language }))
      assert.equal(await getSum('en'), 'Basket €0.40 of €6.40, 1 without a price')
      assert.equal(await getSum('es'), 'Cesta 0,40 € de 6,40 €, 1 sin precio')
      assert.match(withPlainSpaces(extractVisibleText(await list.getPage('/imprimir'))), /Total 6,00 €, 1 sem preço/)
      assert.match(await list.getPage('/texto', { accept: 'text/plain' }), /^- azeite 6,00 €$/m)
      assert.deepEqual(readRowPrices(await list.getPage(`/historico/${version}`)), ['(0,40 €)', '(6,00 €)', '(6,00 €)'])
      const guest = new TestClient(t, site.server)
      const token = await createShareTokenViaApi(list.user, list.id, {}, 'guest-links')
      assert.equal(readSum((await guest.get(`/p/${token}`)).text), 'Cesto 0,40 € de 6,40 €, 1 sem preço')
    })

    test('are summed exactly over all pages, also beyond 2^53 cents', async () => {
      const list = await createTestList(site.users.ana)
      const dearest = { quantity: 9999, price: 999_999.99, pricePer: 0.001 }
      await list.add(...Array.from({ length: 11 }, (_, n) => ({ name: `ouro ${n}`, ...dearest })))
      for (const part of 'abcde')
        await list.add(...Array.from({ length: 100 }, (_, n) => ({ name: `sal ${part}${n}`, price: 0.01 })))
      const pages = [await list.getPage('/'), await list.getPage('/?pagina=2')]
      for (const html of pages) assert.equal(readSum(html), 'Cesto 0,00 € de 109 988 998 900 115,00 €')
      assert.deepEqual(
        pages.map(html => findHtmlTagAttributes(html, 'item-list')[0]?.['data-sum-elsewhere']),
        ['0 10998899890011000 11 0 0', '0 500 500 0 0']
      )
    })
  })

  describe('the response to a typed line', () => {
    const type = async (list: TestList, entry: string) =>
      withPlainSpaces(String((await post(list, '', { entry })).message))

    test('names the price, and says if it is the last one', async () => {
      const list = await createTestList(site.users.ana)
      assert.equal(await type(list, '3 iogurtes 0,35€'), 'Adicionado: iogurtes, 3. Preço: 1,05 € · 0,35 € cada.')
      assert.match(await type(list, 'iogurtes 0,40€'), /são 4. Preço: 1,60 € · 0,40 € cada.$/)
      await list.buy('iogurtes')
      assert.equal(await type(list, 'iogurtes'), 'Adicionado: iogurtes. Último preço: 0,40 €.')
      await list.buy('iogurtes')
      assert.equal(await type(list, 'iogurtes\nsal 1€\npão'), '3 artigos adicionados. 1 ficou com o último preço.')
    })

    test('names the price in the list’s currency', async () => {
      assert.equal(await type(await createTestList(site.users.ana), 'chá £2'), 'Adicionado: chá. Preço: 2,00 £.')
    })

    test('names the new price of an item that is on the list already', async () => {
      const list = await createTestList(site.users.ana)
      for (const entry of ['3 iogurtes 0,35€', 'iogurtes 0,40€']) await list.type(entry)
      assert.match(withPlainSpaces(await list.getPage()), /já está na lista. Preço: 1,20 € · 0,40 € cada./)
    })

    test('rejects a guest’s price in another currency, and keeps the text', async t => {
      const list = await createTestList(site.users.ana)
      await list.type('sal 1€')
      const guest = new TestClient(t, site.server)
      const path = `/p/${await createShareTokenViaApi(list.user, list.id, { may: 'write' }, 'guest-links')}`
      await guest.get(path)
      const { status, text } = await guest.post(path, { entry: 'mel £3' })
      assert.deepEqual([status, findHtmlInputByName(text, 'entry')?.value], [400, 'mel £3'])
      assert.match(text, /Os preços desta lista são em EUR/)
    })

    test('offers another reading of the line that keeps its price', async () => {
      const list = await createTestList(site.users.ana)
      const { action } = (await post(list, '', { entry: 'sal e pimenta $2.50' })) as { action: Record<string, string> }
      await post(list, 'mais', { linhas: String(action.value) })
      const prices = (await list.getItems()).map(({ name, price }) => `${name} ${price}`)
      assert.deepEqual(prices.sort(), ['pimenta 2.5', 'sal null'])
    })
  })

  describe('editing a price', () => {
    const SEEN = { product_type: 'leite', quantity: '1', seen_product_type: 'leite', seen_quantity: '1' }

    test('is left alone by an editor that sends no price', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'leite', price: 2, pricePer: 3 })
      await post(list, await getItemPath(list), { ...SEEN, note: 'magro' })
      const { note, price, pricePer } = await list.getItem('leite')
      assert.deepEqual([note, price, pricePer], ['magro', 2, 3])
    })

    test('conflicts with another user’s price or its removal, unless the editor never knew the price', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('leite')
      const path = await getItemPath(ana)
      const findConflicts = async (fields: Record<string, string>) => {
        const { conflicts = [] } = await post(ana, path, { ...SEEN, ...fields })
        return (conflicts as Record<string, string>[]).map(({ name, theirs, yours, seen }) => [
          name,
          theirs,
          yours,
          seen
        ])
      }
      await rui.edit('leite', { price: 0.89 })
      assert.deepEqual(await findConflicts({ price: '1', seen_price: '' }), [['price', '0,89', '1,00', '0,89']])
      assert.deepEqual(await findConflicts({ price: '1,10' }), [])
      await rui.edit('leite', { price: null })
      assert.deepEqual(await findConflicts({ price: '1,20', seen_price: '1,10' }), [['price', '', '1,20', '']])
    })

    test('never combines one user’s price with the quantity of another’s', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add({ name: 'leite', price: 4.5, pricePer: 6 })
      const path = await getItemPath(ana)
      const findConflicts = async (price: string, per: string, seenPrice: string) => {
        const fields = { price, price_per: per, seen_price: seenPrice, seen_price_per: '6' }
        const { conflicts = [] } = await post(ana, path, { ...SEEN, ...fields })
        const item = await ana.getItem('leite')
        return [(conflicts as { name: string }[]).map(({ name }) => name).sort(), item.price, item.pricePer]
      }
      await rui.edit('leite', { price: 4.8 })
      assert.deepEqual(await findConflicts('0,90', '1', '4,50'), [['price', 'price_per'], 4.8, 6])
      await rui.edit('leite', { pricePer: 12 })
      assert.deepEqual(await findConflicts('5,00', '6', '4,80'), [['price', 'price_per'], 4.8, 12])
    })
  })
})
