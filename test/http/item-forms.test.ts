import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import {
  createTestList,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  TestClient,
  type TestList
} from '../helper.ts'

/** Returns the shops' checkboxes, a checked one in brackets. */
const readShopButtons = (html: string): string[] =>
  Array.from(html.matchAll(/name="shops" value="([^"]*)"( checked)?/g), ([, name = '', checked]) =>
    checked ? `[${name}]` : name
  )

const readTypedShop = (html: string) => findHtmlTagAttributes(html, 'input').find(({ id }) => id === 'f-local')?.value

const hasOpenDetails = (html: string): boolean => html.includes('<details class="item-details" open>')

/** Returns what a page's form submits with exactly these shops checked. */
function buildBody(html: string, action: string, shops: string[], values: Record<string, string> = {}) {
  const { shops: _, ...form } = getHtmlFormByAction(html, action).buildSubmission(values).form
  return [...Object.entries(form), ...shops.map(shop => ['shops', shop])] as [string, string][]
}

forEachEngine('the pages with an item’s fields', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  /** Creates a list with items of Aldi and Lidl, and opens the page of a further item. */
  async function openItemPage(item: object) {
    const list = await createTestList(site.users.ana)
    await list.add({ name: 'queijo', ...item })
    const path = `${list.base}/artigo/${/data-item="(\d+)"/.exec(await list.getPage())?.[1]}`
    await list.add({ name: 'sal', shop: 'Aldi, Lidl' })
    const html = (await list.user.get(path)).text
    const save = (shops: string[], values = {}) => list.user.postRaw(path, buildBody(html, path, shops, values))
    return { list, path, html, save }
  }

  const readShop = async (list: TestList, name = 'queijo') => (await list.getItem(name)).shop

  test('fold the shop, the price and the aisle behind a summary of their values', async () => {
    const { html } = await openItemPage({ shop: 'Lidl', price: 2.5, unit: 'g', aisle: 'deli' })
    const [main = '', details = ''] = html.split('<details class="item-details">')
    const findIds = (part: string) => Array.from(part.matchAll(/ id="f-(\w+)"/g), ([, name]) => name)
    assert.deepEqual(findIds(main), ['product_type', 'quantity', 'unit', 'note'])
    assert.deepEqual(findIds(details), ['local', 'price', 'aisle', 'until'])
    assert.match(extractVisibleText(details), /Detalhes\s+Lidl · 2,50\s€ por kg · Charcutaria/)
    assert.deepEqual(readShopButtons(html), ['Aldi', '[Lidl]'])
  })

  for (const [title, shops, local, expected] of [
    ['save several shops and a new one', ['Aldi', 'Lidl'], 'Mercado, lidl', 'Aldi, Lidl, Mercado'],
    ['save any shop if none is checked', [], '', ''],
    ['keep the order of unchanged shops', ['Aldi', 'Lidl'], '', 'Lidl,Aldi']
  ] as const) {
    test(title, async () => {
      const { list, save } = await openItemPage({ shop: 'Lidl,Aldi' })
      await save([...shops], { local, note: 'curado' })
      assert.equal(await readShop(list), expected)
    })
  }

  test('keep the shops on a release that does not know the checkboxes', async () => {
    const { list, path, html } = await openItemPage({ shop: 'Lidl' })
    const body = buildBody(html, path, [], { note: 'curado' }).filter(([name]) => name !== 'seen_shops')
    assert.equal((await list.user.postRaw(path, body)).status, 303)
    assert.equal(await readShop(list), 'Lidl')
  })

  test('keep a partner’s change of the shop, and open the details if it conflicts', async () => {
    const { list, save } = await openItemPage({ shop: 'Lidl' })
    await save(['Aldi'])
    assert.equal((await save(['Lidl'], { note: 'curado' })).status, 303)
    assert.equal(await readShop(list), 'Aldi')
    const { status, text } = await save(['Lidl'], { local: 'Mercado' })
    assert.deepEqual([status, hasOpenDetails(text)], [409, true])
    assert.deepEqual([readShopButtons(text), readTypedShop(text)], [['Aldi', '[Lidl]'], 'Mercado'])
  })

  test('open the details only for an error in them, show it once, and keep the chosen shops', async () => {
    const { save } = await openItemPage({})
    assert.equal(hasOpenDetails((await save(['Aldi'], { quantity: '0' })).text), false)
    const local = 'x'.repeat(140)
    const { status, text } = await save(['Aldi'], { local })
    assert.deepEqual([status, hasOpenDetails(text)], [400, true])
    assert.equal(text.match(/demasiado comprido/g)?.length, 1)
    assert.deepEqual([readShopButtons(text), readTypedShop(text)], [['[Aldi]', 'Lidl'], local])
  })

  test('reject a shop field that is far too long, and keep it whole with the chosen shops', async () => {
    const { save } = await openItemPage({})
    const local = 'Mercado, '.repeat(200).trim()
    const { status, text } = await save(['Aldi'], { local })
    assert.deepEqual([status, readShopButtons(text), readTypedShop(text)], [400, ['Aldi', 'Lidl'], `Aldi, ${local}`])
    assert.match(text, /demasiado comprido/)
  })

  test('add an item with the checked shops', async () => {
    const { list } = await openItemPage({})
    const html = await list.getPage(`/novo?${new URLSearchParams({ entry: 'mel @lidl @Feira' })}`)
    assert.deepEqual([readShopButtons(html), readTypedShop(html)], [['Aldi', '[Lidl]'], 'Feira'])
    await list.user.postRaw(`${list.base}/`, buildBody(html, `${list.base}/`, ['Lidl']))
    assert.equal(await readShop(list, 'mel'), 'Lidl, Feira')
  })

  test('carry the checked shops through a login', async t => {
    const { list, path, html } = await openItemPage({ shop: 'Lidl' })
    const signedOut = new TestClient(t, site.server)
    const newItemHtml = await list.getPage('/novo?entry=mel')
    for (const [page, action] of [
      [html, path],
      [newItemHtml, `${list.base}/`]
    ] as const) {
      const { headers } = await signedOut.postRaw(action, buildBody(page, action, ['Aldi'], { local: 'Feira' }))
      const { text } = await list.user.get(
        new URL(String(headers.location), site.server.url).searchParams.get('next') ?? ''
      )
      assert.deepEqual([readShopButtons(text), readTypedShop(text)], [['[Aldi]', 'Lidl'], 'Feira'])
    }
  })

  test('offer the shops that the list had before, and none of another list', async () => {
    const [list, other] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
    await other.add({ name: 'anel', shop: 'Ourivesaria' })
    await list.add({ name: 'figos', shop: 'Mercado' })
    await list.buy('figos')
    assert.doesNotMatch(await list.getPage(), /data-item=/)
    await eventually(async () => assert.deepEqual(readShopButtons(await list.getPage('/novo')), ['Mercado']))
  })
})
