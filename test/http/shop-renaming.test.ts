import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../src/shared/text.ts'
import { ENGLISH, readListText } from '../helper/recipes.ts'
import {
  createSharedTestList,
  createTestList,
  eventually,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

const rename = (list: TestList, from: string, to: string) =>
  list.submit(`/corredores?loja=${from}`, '/corredores/loja', { shop_name: to })

const getJson = async <T>({ user, apiPath }: TestList, path: string) => (await user.api.get(apiPath + path)).json() as T
const getVersion = async (list: TestList) => (await getJson<{ version: number }>(list, '')).version
const readRows = async (list: TestList) => (await list.getItems()).map(({ name, shop }) => `${name} @${shop}`).sort()
const readFirstAisle = async (list: TestList, shop: string) =>
  (await getJson<{ aisles: { id: string }[] }>(list, `/aisles?shop=${shop}`)).aisles[0]?.id
const readTripShops = async (list: TestList) =>
  (await getJson<{ trips: { shop: string }[] }>(list, '/trips')).trips.map(({ shop }) => shop)

forEachEngine('renaming a shop', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  const waitForUsualShop = (name: string, shop: string) =>
    eventually(async () => {
      const rows = await site.database.query(`select shop from remembered where folded = '${name}'`)
      assert.equal(rows[0]?.shop, shop)
    })

  test('takes along its items, orders, prices and purchases on this list, and so does the undo', async () => {
    const [list, other] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
    await other.add({ name: 'milk', shop: 'Adli' })
    await list.type('coffee £4 @Adli')
    await list.buy('coffee')
    await list.type('milk @Adli\ntea @Lidl @adli\nsalt')
    await list.user.api.put(`${list.apiPath}/aisles/order?shop=Adli`, { aisles: ['pets'] })
    await list.user.post(`${list.base}/lojas/mover`, { shop: 'Adli', name: 'tea', before: 'milk' })
    await waitForUsualShop('coffee', 'Adli')
    const before = await readRows(list)

    assert.match(String((await rename(list, 'Adli', 'Aldi')).headers.location), /loja=Aldi$/)
    const version = await getVersion(list)
    assert.deepEqual(await readRows(list), ['milk @Aldi', 'salt @', 'tea @Lidl, Aldi'])
    assert.deepEqual(await readRows(other), ['milk @Adli'])
    assert.equal(await readFirstAisle(list, 'Aldi'), 'pets')
    assert.deepEqual(await readTripShops(list), ['Aldi'])
    const page = await list.getPage('/corredores?loja=Aldi')
    assert.match(page.slice(page.indexOf('id="products"')), /tea.*milk/s)
    for (const path of ['/', '/corredores']) assert.doesNotMatch(await list.getPage(path), /Adli/i, path)
    // The sheet also carries earlier uses, such as that of the other list. The latest decides.
    const sheet = await list.getPage('/habituais')
    const [attribute = '', uses = ''] = /data-usual-shops="([^"]*)"/.exec(sheet) ?? []
    assert.doesNotMatch(sheet.replace(attribute, ''), /Adli/i)
    const { milk, coffee } = Object.fromEntries(JSON.parse(uses.replaceAll('&quot;', '"')))
    assert.deepEqual([milk, coffee], ['Aldi', 'Aldi'])
    assert.match(await readListText(list, '/historico'), /Renamed the shop “.?Adli.?” to “.?Aldi.?”\./)
    await list.type('coffee')
    const { shop, price } = await list.getItem('coffee')
    assert.deepEqual([shop, price], ['Aldi', 4])

    await list.undo(version + 1)
    await list.undo(version)
    assert.deepEqual(await readRows(list), before)
    assert.equal(await readFirstAisle(list, 'Adli'), 'pets')
    assert.deepEqual(await readTripShops(list), ['Adli'])
    assert.match(await readListText(list, '/historico'), /Undid: Renamed the shop/)
    await list.type('coffee @Adli')
    assert.equal((await list.getItem('coffee')).price, 4)
  })

  test('joins two shops, which an undo divides again', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('jam @Corner\nrice @Lidl\noil @Corner @Lidl')
    await waitForUsualShop('jam', 'Corner')
    const before = await readRows(list)
    await rename(list, 'Corner', 'Lidl')
    assert.deepEqual(await readRows(list), ['jam @Lidl', 'oil @Lidl', 'rice @Lidl'])
    await waitForUsualShop('jam', 'Lidl')
    await list.pressMessageButton(/^Undo$/, await list.getPage('/corredores?loja=Lidl', ENGLISH))
    assert.deepEqual(await readRows(list), before)
    await waitForUsualShop('jam', 'Corner')
    await waitForUsualShop('rice', 'Lidl')
  })

  test('a partner’s edit from before keeps the new name, and their addition the name that they saw', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.type('eggs @Old')
    const editorPath = `/artigo/${(await ana.getItem('eggs')).id}`
    const { path, form } = getHtmlFormByAction(await rui.getPage(editorPath), rui.base + editorPath).buildSubmission()
    await rename(ana, 'Old', 'New')
    await rui.user.postRaw(path, { ...(form as Record<string, string>), note: 'large' })
    await rui.type('ham @Old')
    assert.equal((await ana.getItem('eggs')).note, 'large')
    assert.deepEqual(await readRows(ana), ['eggs @New', 'ham @Old'])
  })

  test('a name that is empty, names two shops or does not fit is rejected, and stays in its field', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('figs @Market @Lidl')
    for (const [name, status] of [
      ['', 400],
      ['A, B', 400],
      ['x'.repeat(MAX_TEXT_FIELD_LENGTH), 409]
    ] as const) {
      const response = await rename(list, 'Market', name)
      assert.equal(response.status, status, name)
      const input = findHtmlTagAttributes(response.text, 'input').find(input => input.name === 'shop_name')
      assert.deepEqual([input?.value ?? '', input?.['aria-invalid']], [name, 'true'])
    }
    assert.deepEqual(await readRows(list), ['figs @Market, Lidl'])
  })
})
