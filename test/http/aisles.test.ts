import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { AISLES } from '../../src/model/aisles/aisle.ts'
import { MAX_PRODUCT_CHOICES_PER_LIST } from '../../src/model/limits.ts'
import {
  assertProblemResponse,
  createSharedTestList,
  createShareTokenViaApi,
  createTestList,
  createTestUser,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  setUpSuiteSite,
  TestClient,
  TestList
} from '../helper.ts'

const FIVE_ITEMS = ['detergente', 'leite', 'bananas', 'pão', 'maçãs']
const USUAL_ORDER = ['produce', 'bakery', 'dairy', 'household']

const getHeadings = (page: string) => findHtmlTagAttributes(page, 'h3').flatMap(tag => tag['data-aisle'] ?? [])
const getRowNames = (page: string) => [...page.matchAll(/<span class="i">([^<]*)</g)].map(([, name]) => name)
const getAisles = async (list: TestList) =>
  Object.fromEntries((await list.getItems()).map(({ name, aisle }) => [name, aisle]))

/** Returns the aisle that a new item of this name gets. */
const addAndGetAisle = async ({ user, apiPath }: TestList, name: string, language = 'pt') =>
  parseItemResponse(await user.api.post(`${apiPath}/items`, { name }, { headers: { 'accept-language': language } }))
    .aisle

forEachEngine('aisles', engine => {
  const site = setUpSuiteSite(engine, { pictures: true, household: true })

  const createGuestPath = async ({ user, id }: TestList) =>
    `/p/${await createShareTokenViaApi(user, id, { may: 'write' }, 'guest-links')}`

  const importFile = async (raw: string, language = 'pt') => {
    const headers = { 'content-type': 'text/plain', 'accept-language': language }
    const response = await site.users.ana.api.post('/import', undefined, { raw, headers })
    return new TestList(site.users.ana, (response.json() as { lists: [{ id: string }] }).lists[0].id)
  }

  describe('of added items', () => {
    test('are guessed and stored for the form, quick entry, a guest and the API', async t => {
      const list = await createTestList(site.users.ana)
      await list.submit('/novo', '/', { product_type: 'pão' })
      await list.type('2 kg bananas\nxyzzy')
      await list.add('leite')
      const [guest, path] = [new TestClient(t, site.server), await createGuestPath(list)]
      await guest.get(path)
      await guest.post(path, { entry: 'detergente' })
      const rows = await site.database.query(`select tipo, aisle from compras where list_id = ${list.id}`)
      assert.deepEqual(Object.fromEntries(rows.map(({ tipo, aisle }) => [tipo, aisle])), {
        pão: 'bakery',
        bananas: 'produce',
        xyzzy: 'other',
        leite: 'dairy',
        detergente: 'household'
      })
    })

    test('are the pantry for what comes in a tin, also after a rename', async () => {
      const list = await createTestList(site.users.ana)
      await list.type('2 tins tomatoes\n3 latas de sardinhas\n6 latas de cerveja\n2 caixas de morangos')
      const expected = { sardinhas: 'pantry', cerveja: 'drinks', morangos: 'produce' }
      assert.deepEqual(await getAisles(list), { tomatoes: 'pantry', ...expected })
      await list.edit('tomatoes', { name: 'peaches' })
      assert.equal((await list.getItem('peaches')).aisle, 'pantry')
      await list.edit('peaches', { name: 'cola' })
      assert.equal((await list.getItem('cola')).aisle, 'drinks')
    })

    test('follow the writer’s language, and are the same for every reader', async t => {
      const { ana, rui } = await createSharedTestList(site.users)
      assert.equal(await addAndGetAisle(ana, 'salsa', 'pt-PT'), 'produce')
      assert.equal(await addAndGetAisle(ana, 'salsa', 'es'), 'pantry')
      const [guest, path] = [new TestClient(t, site.server), await createGuestPath(ana)]
      await guest.get(path)
      await guest.post(path, { entry: 'pan' }, { 'accept-language': 'es' })
      const rows = findHtmlTagAttributes(await rui.getPage('/', { 'accept-language': 'en' }), 'li')
      assert.deepEqual(
        rows.flatMap(row => row['data-aisle'] ?? []),
        ['bakery', 'pantry', 'produce']
      )
    })

    test('can be sent with the item, which is no correction', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'bananas', aisle: 'frozen' })
      assert.deepEqual(await getAisles(list), { bananas: 'frozen' })
      assert.equal(await addAndGetAisle(list, 'bananas'), 'produce')
    })

    test('are guessed in the importer’s language for a file without categories', async () => {
      assert.deepEqual(await getAisles(await importFile('name,quantity\nsalsa,1\nleche,2\n', 'es')), {
        salsa: 'pantry',
        leche: 'dairy'
      })
    })

    test('come from an imported Category column, whose unknown values become notes', async () => {
      const list = await importFile('Name,Category\nbananas,Frozen Food\nleite,Breakfast\npão,\n')
      assert.deepEqual((await list.getItems()).map(({ name, aisle, note }) => [name, aisle, note]).sort(), [
        ['bananas', 'frozen', ''],
        ['leite', 'dairy', 'Category: Breakfast'],
        ['pão', 'bakery', '']
      ])
    })

    test('come from a template, unless the list has a correction or the item already', async () => {
      const [template, list] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
      await template.add({ name: 'bananas', aisle: 'frozen' }, 'leite', 'pão')
      await list.add('leite', { name: 'pão', aisle: 'frozen' })
      await list.edit('leite', { aisle: 'drinks' })
      await list.buy('leite')
      await list.post('/fill', { from: template.id })
      assert.deepEqual(await getAisles(list), { bananas: 'frozen', leite: 'drinks', pão: 'frozen' })
    })

    test('are guessed alike for every reader if a row was written without one', async () => {
      const list = await createTestList(site.users.ana)
      await site.database.query(
        `insert into compras (id_cliente, tipo, quantidade, local, list_id) values (${site.users.ana.id}, 'salsa', 1, '', ${list.id})`
      )
      for (const language of ['pt', 'es']) {
        const headers = { 'accept-language': language }
        assert.match((await site.users.ana.api.get(`${list.apiPath}/items`, { headers })).text, /"aisle":"produce"/)
        assert.match(await list.getPage('/', headers), /<li [^>]*data-aisle="produce"/)
      }
      await list.post(`/changes/${await list.edit('salsa', { aisle: 'frozen' })}/undo`)
      assert.deepEqual(await getAisles(list), { salsa: 'produce' })
    })
  })

  test('an unknown key is a 400 that lists the keys', async () => {
    const list = await createTestList(site.users.ana)
    await list.add({ id: 'milk', name: 'leite' })
    const { api } = list.user
    for (const aisle of ['garden', '']) {
      for (const response of [
        await api.post(`${list.apiPath}/items`, { name: 'pão', aisle }),
        await api.post(`${list.apiPath}/add`, { items: [{ name: 'pão', aisle }] }),
        await api.patch(`${list.apiPath}/items/milk`, { aisle }, IF_MATCH_ANY_OPTIONS)
      ]) {
        const detail = assertProblemResponse(response, 400, 'invalid').errors?.[0]?.detail ?? ''
        for (const key of AISLES) assert.ok(detail.includes(key), detail)
      }
    }
    const rejected = await list.submit('/novo', '/', { product_type: 'pão', aisle: 'garden' })
    assert.equal(rejected.status, 400)
    assert.ok(extractVisibleText(rejected.text).includes(AISLES.join(', ')))
    assert.deepEqual(await getAisles(list), { leite: 'dairy' })
  })

  describe('corrections', () => {
    test('apply to every member and to the plural, on that list only', async () => {
      const { ana, rui } = await createSharedTestList(site.users)
      await ana.add('Limão')
      const page = `/artigo/${findHtmlTagAttributes(await ana.getPage(), 'li').find(row => row['data-item'])?.['data-item']}`
      assert.equal((await ana.submit(page, page, { aisle: 'drinks' })).status, 303)
      assert.match(extractVisibleText(await ana.getPage()), /«Limão» passou para Bebidas\..*Anular/)
      await ana.buy('Limão')
      await rui.type('limoes')
      assert.deepEqual(await getAisles(rui), { limoes: 'drinks' })
      assert.equal(await addAndGetAisle(await createTestList(site.users.ana), 'limão'), 'produce')
    })

    test('are found whatever ends the name', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite-')
      await list.edit('leite-', { aisle: 'drinks' })
      assert.equal(await addAndGetAisle(list, 'leite'), 'drinks')
    })

    test('are reverted by undo, and return with redo', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ id: 'milk', name: 'leite' })
      await list.edit('leite', { aisle: 'drinks' })
      const undo = await list.post(`/changes/${await list.edit('leite', { aisle: 'baby' })}/undo`)
      assert.equal((await list.getItem('leite')).aisle, 'drinks')
      assert.equal(await addAndGetAisle(list, 'Leite'), 'drinks')
      await list.post(`/changes/${undo}/undo`)
      assert.equal((await list.getItem('leite')).aisle, 'baby')
      assert.equal(await addAndGetAisle(list, 'Leite'), 'baby')
    })

    test('survive the undo of an earlier correction of the same name', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite', 'Leite')
      const earlier = await list.edit('leite', { aisle: 'drinks' })
      await list.edit('Leite', { aisle: 'baby' })
      await list.post(`/changes/${earlier}/undo`)
      assert.equal(await addAndGetAisle(list, 'LEITE'), 'baby')
    })

    test('are reverted by restoring a version, and return when that is undone', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite', 'pão')
      const since = await list.edit('pão', { aisle: 'frozen' })
      for (const aisle of ['drinks', 'baby']) await list.edit('leite', { aisle })
      const restore = await list.post('/undo', { since })
      assert.deepEqual(await getAisles(list), { leite: 'dairy', pão: 'frozen' })
      assert.deepEqual([await addAndGetAisle(list, 'Leite'), await addAndGetAisle(list, 'Pão')], ['dairy', 'frozen'])
      await list.post(`/changes/${restore}/undo`)
      assert.equal(await addAndGetAisle(list, 'Leite'), 'baby')
    })

    test('are limited for each list, and the oldest gives way', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite', 'pão')
      const oldest = await list.edit('leite', { aisle: 'drinks' })
      const rows = Array.from(
        { length: MAX_PRODUCT_CHOICES_PER_LIST - 1 },
        (_, n) => `(${list.id}, 'name ${n}', 'pets', ${oldest + 1})`
      )
      await site.database.query(`insert into aisle_corrections (list_id, stem, aisle, version) values ${rows.join()}`)
      assert.equal(await addAndGetAisle(list, 'Leite'), 'drinks')
      await list.edit('pão', { aisle: 'frozen' })
      assert.deepEqual([await addAndGetAisle(list, 'Leite'), await addAndGetAisle(list, 'Pão')], ['dairy', 'frozen'])
      const [row] = await site.database.query(`select count(*) as n from aisle_corrections where list_id = ${list.id}`)
      assert.equal(Number(row?.n), MAX_PRODUCT_CHOICES_PER_LIST)
    })
  })

  describe('of renamed items', () => {
    test('are guessed again, also if the first guess was in another language', async () => {
      const list = await createTestList(site.users.ana)
      await list.add('leite')
      await addAndGetAisle(list, 'salsa', 'es')
      await list.edit('salsa', { name: 'bananas' })
      const rename = await list.edit('leite', { name: 'pão' })
      assert.deepEqual(await getAisles(list), { pão: 'bakery', bananas: 'produce' })
      await list.post(`/changes/${rename}/undo`)
      assert.deepEqual(await getAisles(list), { leite: 'dairy', bananas: 'produce' })
    })

    test('stay if they were chosen, unless the new name has a correction', async () => {
      const list = await createTestList(site.users.ana)
      await list.add({ name: 'bananas', aisle: 'frozen' }, 'salsa', 'leite')
      // This is also the Spanish guess.
      await list.edit('salsa', { aisle: 'pantry' })
      await list.edit('leite', { aisle: 'drinks' })
      await list.edit('bananas', { name: 'morangos' })
      await list.edit('salsa', { name: 'coentros' })
      assert.deepEqual(await getAisles(list), { morangos: 'frozen', coentros: 'pantry', leite: 'drinks' })
      await list.edit('morangos', { name: 'Leite' })
      assert.equal((await list.getItem('Leite')).aisle, 'drinks')
    })
  })

  describe('as headings', () => {
    test('appear from five items on, ticked ones included, in the usual order', async () => {
      const list = await createTestList(site.users.ana)
      await list.add(...FIVE_ITEMS.slice(0, 4))
      assert.deepEqual(getHeadings(await list.getPage()), [])
      await list.add(...FIVE_ITEMS.slice(4))
      const page = await list.getPage()
      assert.deepEqual(getHeadings(page), USUAL_ORDER)
      assert.deepEqual(getRowNames(page), ['maçãs', 'bananas', 'pão', 'leite', 'detergente'])
      await list.edit('pão', { done: true })
      assert.deepEqual(getHeadings(await list.getPage()), ['produce', 'dairy', 'household'])
    })

    test('appear within each shop on the guest page and in print, in the reader’s language', async t => {
      const list = await createTestList(site.users.ana)
      await list.add(...FIVE_ITEMS, { name: 'peras', shop: 'Praça' })
      const headers = { 'accept-language': 'en' }
      const guestPage = (await new TestClient(t, site.server).get(await createGuestPath(list), headers)).text
      for (const page of [guestPage, await list.getPage('/imprimir', headers)]) {
        assert.deepEqual(getHeadings(page), [...USUAL_ORDER, 'produce'])
        assert.match(extractVisibleText(page), /Bakery pão Dairy and eggs leite .* Praça Fruit and veg peras/)
      }
    })

    test('can be switched off on the page of shops and aisles, with undo', async () => {
      const list = await createTestList(site.users.ana)
      await list.add(...FIVE_ITEMS)
      assert.match(await list.getPage('/corredores'), /name="aisles" value="0"/)
      assert.equal((await list.user.post(`${list.base}/corredores`, { aisles: 'no' })).status, 400)
      await list.getPage('/corredores')
      assert.equal((await list.user.post(`${list.base}/corredores`, { aisles: '0' })).status, 303)
      const page = await list.getPage()
      assert.deepEqual(getHeadings(page), [])
      assert.deepEqual(getRowNames(page), FIVE_ITEMS.toReversed())
      assert.deepEqual(getHeadings(await list.getPage('/imprimir')), [])
      assert.match(await list.getPage('/corredores'), /name="aisles" value="1"/)
      assert.doesNotMatch(await list.getPage('/corredores'), /aisle-order/)
      assert.match(await list.getPage('/historico'), /Deixou de agrupar por corredor/)
      await list.post('/changes/3/undo')
      assert.match(await list.getPage('/historico'), /Anulou: Deixou de agrupar por corredor/)
      assert.deepEqual(getHeadings(await list.getPage()), USUAL_ORDER)
    })

    test('can be switched off through the API, while items still get their aisles', async t => {
      const list = await createTestList(site.users.ana)
      const setAisles = async (hasAisles: boolean) =>
        parseListResponse(await list.user.api.patch(list.apiPath, { hasAisles }, IF_MATCH_ANY_OPTIONS)).hasAisles
      assert.equal(await setAisles(false), false)
      await list.add(...FIVE_ITEMS)
      assert.deepEqual(getHeadings(await list.getPage()), [])
      const guestPage = await new TestClient(t, site.server).get(await createGuestPath(list))
      assert.match(guestPage.text, /<guest-list [^>]*data-no-aisles/)
      assert.equal(await setAisles(true), true)
      assert.deepEqual(getHeadings(await list.getPage()), USUAL_ORDER)
    })

    test('follow a shop’s stored order, and stay in place while items are ticked', async t => {
      const list = await createTestList(await createTestUser(t, site))
      // The median place of fruit is before the milk. That of the fruit that is left after two ticks is not.
      const order = ['detergente', 'bananas', 'peras', 'leite', 'maçãs']
      await list.user.api.put('/shops/items?shop=Lidl', { items: order }, IF_MATCH_ANY_OPTIONS)
      await list.add(...[...order, 'arroz', 'pão', 'uvas'].map(name => ({ name, shop: 'Lidl' })))
      const page = await list.getPage()
      assert.deepEqual(getHeadings(page), ['household', 'produce', 'dairy', 'bakery', 'pantry'])
      assert.deepEqual(getRowNames(page), ['detergente', 'bananas', 'peras', 'maçãs', 'uvas', 'leite', 'pão', 'arroz'])
      for (const name of ['bananas', 'peras']) await list.edit(name, { done: true })
      assert.deepEqual(getHeadings(await list.getPage()), getHeadings(page))
    })

    test('follow the order that items without a shop learn from a trip, until it is reset', async t => {
      const list = await createTestList(await createTestUser(t, site))
      const client = list.user
      await list.add(...FIVE_ITEMS)
      await list.buy(...FIVE_ITEMS)
      await list.add(...FIVE_ITEMS.toSorted())
      await eventually(async () =>
        assert.deepEqual(getHeadings(await list.getPage()), ['household', 'dairy', 'produce', 'bakery'])
      )
      await eventually(async () =>
        assert.match(
          extractVisibleText(await list.getPage('/corredores')),
          /Ordem dos produtos.*detergente.*leite.*bananas/
        )
      )
      await client.post(`${list.base}/lojas/mover`, {
        shop: client.hidden('shop') ?? '',
        name: 'pão',
        before: 'detergente'
      })
      assert.equal(getHeadings(await list.getPage())[0], 'household', "the list's own order comes first")
      await list.submit('/corredores', '/corredores/esquecer')
      assert.equal(getHeadings(await list.getPage())[0], 'bakery')
      await client.post(`${list.base}/lojas/esquecer`, { shop: ',' })
      assert.deepEqual(getHeadings(await list.getPage()), USUAL_ORDER)
    })
  })
})
