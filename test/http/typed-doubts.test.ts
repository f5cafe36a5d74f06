import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createTestList,
  eventually,
  extractVisibleText,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  setUpSuiteSite,
  TestClient,
  type TestList
} from '../helper.ts'

const translate = getTranslatorForLanguage('pt')

const describeItems = async (list: TestList) =>
  (await list.getItems()).map(({ name, shop, note }) => [name, shop, note].join('|')).sort()

const assertShows = (html: string, text: string) =>
  assert.ok(extractVisibleText(html).includes(text), extractVisibleText(html))

forEachEngine('text that is added without a preview', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  test('reports unknown headings, and one button makes them shops, which can be undone', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('Tesco:\nalho\n  > roxo\nsal @Aldi\nZé:\nmel')
    const labelled = ['alho||roxo\nTesco', 'mel||Zé', 'sal|Aldi|Tesco']
    assert.deepEqual(await describeItems(list), labelled)
    const page = await list.getPage()
    assertShows(page, 'Reveja «Tesco')
    for (let attempt = 0; attempt < 2; attempt++) await list.pressMessageButton(/loja/, page)
    assert.deepEqual(await describeItems(list), ['alho|Tesco|roxo', 'mel|Zé|', 'sal|Aldi|Tesco'])
    await list.pressMessageButton(/^Anular$/)
    assert.deepEqual(await describeItems(list), labelled)
  })

  test('offers the shop beside a dropped quantity, and leaves an item whose note has changed', async () => {
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'ovos', quantity: 1 })
    await list.type('Quitanda:\n6 ovos')
    const page = await list.getPage()
    assertShows(page, translate('offer.quantity', { amount: '6' }))
    await list.edit('ovos', { note: 'grandes' })
    await list.pressMessageButton(/loja/, page)
    assertShows(await list.getPage(), translate('flash.noLabels'))
    assert.deepEqual(await describeItems(list), ['ovos||grandes'])
  })

  test('offers the shop for 199 items', async () => {
    const list = await createTestList(site.users.ana)
    await list.type(['Makro:', ...Array.from({ length: 199 }, (_, n) => `artigo n${n}a`)].join('\n'))
    await list.pressMessageButton(/loja/)
    assertShows(await list.getPage(), translate('flash.madeShop', { count: 199, shops: 'Makro' }))
  })

  test('keeps the confirmation of many long headings within a cookie', async () => {
    const list = await createTestList(site.users.ana)
    const entry = Array.from({ length: 20 }, (_, n) => `${'店'.repeat(100 + n)}:\nartigo n${n}a`).join('\n')
    const { headers } = await list.submit('/', '/', { entry })
    assert.ok(String(headers['set-cookie']).length < 3500)
    assertShows(await list.getPage(), 'Reveja «店')
  })

  test('reports a table whose layout is not recognised', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('arroz\tfeijão\tmassa\nleite\tovos\tmel')
    assertShows(await list.getPage(), translate('import.layout'))
  })

  test('has its doubts in the API’s response', async () => {
    const { user, apiPath } = await createTestList(site.users.ana)
    const addText = async (text: string) =>
      (await user.api.post(`${apiPath}/add`, { text })).json() as { doubts: { line: number }[] }
    assert.deepEqual(
      (await addText('kiwis\nLemon drizzle:\n2 lemons')).doubts.map(({ line }) => line),
      [2]
    )
    assert.deepEqual((await addText('peras')).doubts, [])
  })

  test('by a guest knows only the list’s shops, and reports its doubts', async t => {
    await (await createTestList(site.users.ana)).add({ name: 'anel', shop: 'Goldy' })
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'chá', shop: 'Spar' })
    const link = await list.user.api.post(`${list.apiPath}/guest-links`, { may: 'write', days: 1 })
    const { pathname } = new URL((link.json() as { url: string }).url, site.server.url)
    const guest = new TestClient(t, site.server)
    await guest.get(pathname)
    await guest.post(pathname, { entry: 'Spar:\nfigos\nGoldy:\nbrincos' })
    assertShows((await guest.get(pathname)).text, 'Reveja «Goldy')
    assert.deepEqual(await describeItems(list), ['brincos||Goldy', 'chá|Spar|', 'figos|Spar|'])
  })

  test('reads a price in the list’s currency, or else in the locale’s', async () => {
    const [byList, byLocale] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
    const { api } = site.users.ana
    await api.patch(byList.apiPath, { currency: 'CLP' }, IF_MATCH_ANY_OPTIONS)
    await byList.type('pan $1.990')
    await api.post(`${byLocale.apiPath}/add`, { text: 'pan $1.990' }, { headers: { 'accept-language': 'es-CL' } })
    for (const list of [byList, byLocale]) assert.equal((await list.getItem('pan')).price, 1990)
  })

  test('reads the price field of an item’s forms in the list’s currency', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('pan 500 CLP')
    const submit = async (page: string, action: string, values: Record<string, string>) => {
      const { text } = await list.user.get(page)
      const form = getHtmlFormByAction(text, action).buildSubmission().form as Record<string, string>
      assert.equal((await list.user.postRaw(action, { ...form, ...values })).status, 303)
    }
    const { items } = JSON.parse((await list.user.getJson(`${list.base}/`)).text)
    const editPath = `${list.base}/artigo/${items[0].id}`
    await submit(editPath, editPath, { price: '1.990' })
    await submit(`${list.base}/novo`, `${list.base}/`, { product_type: 'sal', price: '$1.990' })
    for (const name of ['pan', 'sal']) assert.equal((await list.getItem(name)).price, 1990)
  })

  test('gives a listed item the lines of the note that it lacks, and says so', async () => {
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'cebola', note: 'picada' })
    await list.type('cebola\n  > picada\n  > Sopa')
    assertShows(await list.getPage(), translate('flash.note', { note: 'picada · Sopa' }))
    assert.deepEqual(await describeItems(list), ['cebola||picada\nSopa'])
  })

  test('keeps its note when the filled-in shop is removed', async () => {
    await (await createTestList(site.users.ana)).type('tomilho @Horta')
    await eventually(async () => assert.match((await site.users.ana.api.get('/suggestions?q=tomilho')).text, /Horta/))
    const list = await createTestList(site.users.ana)
    await list.type('tomilho\n  > fresco')
    await list.pressMessageButton(/^Em qualquer loja$/)
    assert.deepEqual(await describeItems(list), ['tomilho||fresco'])
  })
})
