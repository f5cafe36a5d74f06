import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { MAX_SHOPS_WITH_SORT_ORDER } from '../../src/model/limits.ts'
import { MAX_ITEM_NAMES_PER_SHOP_ORDER } from '../../src/model/shops/item-order-from-trips.ts'
import {
  buildQuickEntryFormFields,
  createSharedTestList,
  createTestHousehold,
  createTestUser,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  shareListViaApi,
  type TestClient,
  TestList
} from '../helper.ts'

const PAGE = '/carrinho/corredores'

const getOverview = async ({ api }: TestClient) =>
  (await api.get('/shops')).json() as { shops: string[]; learns: boolean }
const getShopOrder = async (client: TestClient) => (await getOverview(client)).shops
const getItemOrder = async ({ api }: TestClient, shop: string) =>
  ((await api.get(`/shops/items?${new URLSearchParams({ shop })}`)).json() as { items: string[] }).items

/** Finds the form with a button of this `aria-label`, and returns what pressing that button submits. */
function findFormByButton(page: string, label: string): { action: string; fields: Record<string, string> } {
  for (const form of page.split('<form').slice(1)) {
    const html = form.split('</form')[0] ?? ''
    const button = findHtmlTagAttributes(html, 'button').find(tag => tag['aria-label'] === label)
    // An aisle may have the same name as a shop.
    if (!button || !html.includes('/lojas/')) continue
    const inputs = findHtmlTagAttributes(html, 'input').map(({ name = '', value = '' }) => [name, value] as const)
    const action = /action="([^"]*)"/.exec(html)?.[1] ?? ''
    return { action, fields: { ...Object.fromEntries(inputs), [button.name ?? '']: button.value ?? '' } }
  }
  throw new Error(`no button “${label}”`)
}

forEachEngine('the page of shops and aisles', engine => {
  const site = setUpSuiteSite(engine)

  const pressButton = async (client: TestClient, page: string, label: string) => {
    const { action, fields } = findFormByButton((await client.get(page)).text, label)
    const response = await client.postRaw(action, fields)
    assert.equal(response.status, 303, extractVisibleText(response.text))
    return { action, fields, location: response.headers.location ?? '' }
  }

  async function createListWithReader(t: TestContext) {
    const users = { ...(await createTestHousehold(t, site)), eva: await createTestUser(t, site) }
    const { ana, rui } = await createSharedTestList(users)
    return { ana, rui, eva: new TestList(users.eva, await shareListViaApi(users.ana, ana.id, users.eva, 'reader')) }
  }

  test('shows every member the shops in which only another member has bought', async t => {
    const { ana, rui, eva } = await createListWithReader(t)
    await rui.user.addItem({ tipo: 'Xarope', local: 'Clínica' })
    await rui.add({ name: 'pão', shop: 'Aldi' }, { name: 'leite', shop: 'Tesco' })
    await rui.buy('pão', 'leite')
    for (const member of [ana, rui, eva]) {
      await eventually(async () =>
        assert.match(
          extractVisibleText(await member.getPage('/corredores')),
          /Todas as lojas Aldi Tesco .*Ordem das lojas.* Aldi .* Tesco/
        )
      )
      assert.doesNotMatch(member.user.page, /Clínica/)
      assert.equal(member.user.page.includes('name="aisles"'), member === ana)
    }
  })

  test('a reader orders the list’s shops and products for their own account only', async t => {
    const { ana, eva } = await createListWithReader(t)
    await ana.add({ name: 'sal', shop: 'Aldi' }, { name: 'arroz', shop: 'Tesco' }, { name: 'massa', shop: 'Tesco' })
    const page = `${eva.base}/corredores?loja=Tesco`
    assert.equal((await pressButton(eva.user, page, 'Subir: Tesco')).location, `${page}&abrir=shops#shops-1`)
    assert.equal((await pressButton(eva.user, page, 'Subir: massa')).location, `${page}&abrir=products#products-0`)
    assert.match(await eva.getPage(), /data-shop="Tesco".*massa.*arroz.*data-shop="Aldi"/s)
    assert.match(await ana.getPage(), /data-shop="Aldi".*data-shop="Tesco"/s)
  })

  test('a move keeps the places of other lists’ shops, and does not count them', async t => {
    const { rui } = await createSharedTestList(await createTestHousehold(t, site))
    await rui.user.addItem({ tipo: 'Xarope', local: 'Clínica' })
    await pressButton(rui.user, PAGE, 'Subir: Clínica')
    await rui.add({ name: 'pão', shop: 'Aldi' })
    assert.match((await pressButton(rui.user, `${rui.base}/corredores`, 'Subir: Aldi')).location, /#shops-0$/)
    assert.deepEqual(await getShopOrder(rui.user), ['Clínica', 'Aldi', ''])
  })

  test('shows an error when the limit of stored shop orders is reached', async t => {
    const client = await createTestUser(t, site)
    const [account] = await site.database.query(
      `select id_cliente from clientes where email = '${client.account.email}'`
    )
    const shops = ['', ...Array.from({ length: MAX_SHOPS_WITH_SORT_ORDER }, (_, n) => `loja ${n}`)]
    const rows = shops.map(shop => `(${account?.id_cliente}, '${shop}', '${shop}', '[]', 1, '[]', 1, 1)`)
    await site.database.query(
      `insert into shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version) values ${rows.join()}`
    )
    await client.addItem({ tipo: 'Pão', local: 'Lidl' })
    const move = { shop: 'Lidl', name: 'Pão', end: '1' }
    const rejected = await client.postJson('/carrinho/lojas/mover', move)
    assert.equal(rejected.status, 409)
    const { headers } = await client.post('/carrinho/lojas/mover', move)
    const page = (await client.get(String(headers.location))).text
    assert.ok(extractVisibleText(page).includes((rejected.json() as { message: string }).message))
  })

  test('moves shops up and down without JavaScript, and announces the new position', async t => {
    const client = await createTestUser(t, site)
    for (const local of ['Aldi', 'Lidl', 'Talho']) await client.addItem({ tipo: 'Sal', local })
    assert.deepEqual(await getShopOrder(client), ['Aldi', 'Lidl', 'Talho'])
    const { location, action, fields } = await pressButton(client, PAGE, 'Subir: Talho')
    assert.equal(location, `${PAGE}?abrir=shops#shops-2`)
    assert.ok(extractVisibleText((await client.get(location)).text).includes('«Talho» está agora em 3.º lugar.'))
    assert.match(client.page, /id="shops" open/)
    assert.deepEqual(await getShopOrder(client), ['', 'Aldi', 'Talho', 'Lidl'])
    // The browser resubmits the form.
    await client.postRaw(action, fields)
    assert.deepEqual(await getShopOrder(client), ['', 'Aldi', 'Talho', 'Lidl'])
    await pressButton(client, PAGE, 'Descer: Aldi')
    await pressButton(client, PAGE, 'Descer: Aldi')
    assert.deepEqual(await getShopOrder(client), ['', 'Talho', 'Lidl', 'Aldi'])
  })

  test('every move of a shop or an item gives the order that it reports', async t => {
    const client = await createTestUser(t, site)
    for (const local of ['', 'Aldi', 'Lidl']) await client.addItem({ tipo: `Sal ${local}`, local })
    for (const tipo of ['Chá', 'Ovos']) await client.addItem({ tipo, local: 'Lidl' })
    const [account] = await site.database.query(
      `select id_cliente from clientes where email = '${client.account.email}'`
    )
    for (const shop of ['', 'Lidl']) {
      const getOrder = () => (shop === '' ? getShopOrder(client) : getItemOrder(client, shop))
      const names = await getOrder()
      const moves = names.flatMap(name =>
        [...names.filter(other => other !== name), undefined].map(before => ({ name, before }))
      )
      for (const first of moves) {
        await site.database.query(`delete from shop_orders where account_id = ${account?.id_cliente}`)
        let expected = names
        for (const { name, before } of [first, ...moves.filter(move => move.before === first.name)]) {
          expected = expected.filter(other => other !== name)
          const index = before === undefined ? expected.length : expected.indexOf(before)
          expected.splice(index, 0, name)
          const response = await client.post('/carrinho/lojas/mover', {
            shop,
            name,
            ...(before === undefined ? { end: '1' } : { before })
          })
          assert.match(String(response.headers.location), new RegExp(`^${PAGE}.*-${index}$`))
          assert.deepEqual(await getOrder(), expected, JSON.stringify({ first, name, before }))
        }
      }
    }
  })

  test('rejects a move beyond the places that an order holds, instead of reporting it as done', async t => {
    const client = await createTestUser(t, site)
    const letters = (n: number) => String(n).replace(/\d/g, digit => 'bcdfghjkmn'.charAt(Number(digit)))
    const lines = Array.from({ length: MAX_ITEM_NAMES_PER_SHOP_ORDER + 1 }, (_, n) => `artigo ${letters(n)} @Lidl`)
    while (lines.length > 0) {
      await client.get('/carrinho/')
      await client.post('/carrinho/', buildQuickEntryFormFields(client, lines.splice(0, 100).join('\n')))
    }
    const names = await getItemOrder(client, 'Lidl')
    const rejected = await client.postJson('/carrinho/lojas/mover', { shop: 'Lidl', name: names[0], end: '1' })
    assert.deepEqual([rejected.status, (rejected.json() as { error: string }).error], [409, 'order_full'])
    assert.deepEqual(await getItemOrder(client, 'Lidl'), names)
  })

  test('the shop order also applies to past versions of the list', async t => {
    const client = await createTestUser(t, site)
    for (const local of ['Aldi', 'Lidl', 'Talho']) await client.addItem({ tipo: 'Sal', local })
    await pressButton(client, PAGE, 'Subir: Talho')
    await pressButton(client, PAGE, 'Subir: Talho')
    const text = extractVisibleText((await client.get('/carrinho/historico/3')).text)
    const positions = ['Talho', 'Aldi', 'Lidl'].map(shop => text.lastIndexOf(shop))
    assert.ok(positions.every(position => position > 0))
    assert.deepEqual(
      positions,
      positions.toSorted((a, b) => a - b),
      text
    )
  })

  test('reorders a shop’s items and resets their positions, also with special characters in names', async t => {
    const client = await createTestUser(t, site)
    const local = `Mercado "Zé" & <b>filhos</b> +1/2%`
    for (const tipo of ['Água', 'Bolo <i>', "D'ouro & prata"]) await client.addItem({ tipo, local })
    const page = `${PAGE}?loja=${encodeURIComponent(local)}`
    assert.ok(findHtmlTagAttributes((await client.get(PAGE)).text, 'a').some(({ href }) => href === page))
    assert.ok((await client.get(page)).text.includes('&lt;b&gt;filhos'))
    const { location } = await pressButton(client, page, "Subir: D'ouro & prata")
    assert.equal(new URL(location, 'http://x').searchParams.get('loja'), local)
    assert.deepEqual(await getItemOrder(client, local), ['Água', "D'ouro & prata", 'Bolo <i>'])
    await pressButton(client, page, 'Esquecer o lugar de Água')
    assert.deepEqual(await getItemOrder(client, local), ["D'ouro & prata", 'Água', 'Bolo <i>'])
    const { fields } = findFormByButton((await client.get(page)).text, 'Subir: Água')
    assert.equal(
      (await client.postRaw('/carrinho/lojas/esquecer', { csrf_token: fields.csrf_token ?? '', shop: local })).status,
      303
    )
    assert.deepEqual(await getItemOrder(client, local), ['Água', 'Bolo <i>', "D'ouro & prata"])
  })

  test('order learning can be turned off and on', async t => {
    const client = await createTestUser(t, site)
    const isLearning = async () => (await getOverview(client)).learns
    assert.equal(await isLearning(), true)
    for (const enabled of [false, true]) {
      await client.get(PAGE)
      const button = findHtmlTagAttributes(client.page, 'button').find(({ name }) => name === 'learns')
      assert.equal(button?.value, enabled ? '1' : '0')
      await client.post('/carrinho/lojas/aprender', { learns: button?.value ?? '' })
      assert.equal(await isLearning(), enabled)
    }
  })

  test('accepts moves as JSON, and returns the new order', async t => {
    const client = await createTestUser(t, site)
    for (const tipo of ['a', 'b']) await client.addItem({ tipo, local: 'Lidl, Aldi' })
    await client.get(PAGE)
    const moved = await client.postJson('/carrinho/lojas/mover', { shop: 'lidl', name: 'B', before: 'a' })
    assert.deepEqual(moved.json(), { order: ['b'] })
    assert.deepEqual(await getItemOrder(client, 'Lidl'), ['b', 'a'])
    assert.deepEqual(await getItemOrder(client, 'Aldi'), ['a', 'b'])
    assert.deepEqual((await client.postJson('/carrinho/lojas/mover', { shop: '', name: 'Lidl', end: '1' })).json(), {
      order: ['', 'Aldi', 'Lidl']
    })
  })

  test('the list follows the shop order, learns item order from ticking and clearing, and can be filtered by shop', async t => {
    const client = await createTestUser(t, site)
    const getSections = async (path = '/carrinho/') => {
      const { text } = await client.get(path)
      return text
        .split('<section data-shop="')
        .slice(1)
        .map(part => [
          part.split('"')[0],
          ...findHtmlTagAttributes(part.split('</section')[0] ?? '', 'input').map(
            tag => tag['aria-label']?.split(',')[0]
          )
        ])
    }
    const addItems = async () => {
      for (const [tipo, local] of [
        ['Sal', 'Lidl'],
        ['Leite', 'Lidl, Aldi'],
        ['Pão', 'Lidl']
      ] as const) {
        await client.addItem({ tipo, local })
      }
    }
    await addItems()
    assert.deepEqual(await getSections(), [
      ['Aldi', 'Leite'],
      ['Lidl', 'Pão', 'Leite', 'Sal']
    ])
    assert.deepEqual(await getSections('/carrinho/?loja=aldi'), [['Aldi', 'Leite']])
    // Items without a shop join those of the filtered shop, and stay visible once ticked.
    await client.get('/carrinho/')
    await client.addItem({ tipo: 'Velas', local: '' })
    const [candles] = await client.items()
    const anywhere = ['', 'Velas']
    assert.deepEqual(await getSections('/carrinho/?loja=aldi'), [['Aldi', 'Leite', 'Velas']])
    assert.deepEqual(await getSections('/carrinho/?loja='), [anywhere])
    await client.postJson('/carrinho/marcar', { done: [candles?.id], open: [] })
    assert.match((await client.get('/carrinho/?loja=aldi')).text, /class="basket"[\s\S]*Velas/)
    await client.postJson('/apagar_artigo', { id: candles?.id })
    await pressButton(client, PAGE, 'Subir: Lidl')

    for (const tipo of ['Mel', 'Chá']) await client.addItem({ tipo, local: 'Lidl' })
    const trip = ['Leite', 'Sal', 'Pão', 'Mel', 'Chá']
    const idsByName = new Map((await client.items()).map(({ id, tipo }) => [tipo, id]))
    const done: [string, string][] = []
    for (const name of trip) {
      await client.get('/carrinho/')
      done.push(['done', String(idsByName.get(name))])
      const fields = ['csrf_token', 'operation', 'boxes', 'was'].map(
        field => [field, client.hidden(field) ?? ''] as [string, string]
      )
      assert.equal((await client.postRaw('/carrinho/marcar', [...fields, ...done])).status, 303)
    }
    assert.deepEqual(await getSections(), [])
    await client.get('/carrinho/')
    const fields = ['csrf_token', 'operation', 'boxes', 'was'].map(
      field => [field, client.hidden(field) ?? ''] as [string, string]
    )
    assert.equal((await client.postRaw('/carrinho/limpar', [...fields, ...done])).status, 303)
    assert.deepEqual(await client.items(), [])
    await eventually(async () => assert.deepEqual(await getItemOrder(client, 'Lidl'), trip))

    await addItems()
    assert.deepEqual(await getSections(), [
      ['Lidl', 'Leite', 'Sal', 'Pão'],
      ['Aldi', 'Leite']
    ])
  })

  test('another account’s shops can be neither seen nor changed', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    for (const tipo of ['a', 'b']) await ana.addItem({ tipo, local: 'Clínica' })
    await rui.get(PAGE)
    assert.ok(!rui.page.includes('Clínica'))
    const move = { shop: 'Clínica', name: 'b', before: 'a' }
    assert.equal((await rui.postJson('/carrinho/lojas/mover', move)).status, 404)
    assert.deepEqual((await rui.postJson('/carrinho/lojas/esquecer', { shop: 'Clínica' })).json(), { forgotten: false })
    assert.deepEqual(await getItemOrder(ana, 'Clínica'), ['a', 'b'])
  })

  test('rejects malformed, forged and anonymous requests, and changes nothing', async t => {
    const client = await createTestUser(t, site)
    for (const tipo of ['a', 'b']) await client.addItem({ tipo, local: 'Lidl' })
    await client.get(PAGE)
    const long = 'x'.repeat(141)
    const invalidBodies: unknown[] = [
      {},
      { shop: 'Lidl' },
      { shop: 'Lidl', name: 'b' },
      { shop: 'Lidl', name: '', before: 'a' },
      { shop: 'Lidl', name: 'b', before: '' },
      { shop: 'Lidl', name: 'b', before: 'a', end: '1' },
      { shop: 'Lidl', name: long, end: '1' },
      { shop: long, name: 'b', end: '1' },
      { shop: ['Lidl'], name: 'b', end: '1' },
      { shop: 'Lidl', name: { b: 1 }, end: '1' },
      { shop: '\u200b', name: 'b', end: '1' }
    ]
    for (const body of invalidBodies)
      assert.equal((await client.postJson('/carrinho/lojas/mover', body)).status, 400, JSON.stringify(body))
    for (const learns of ['', '2', 'true', 1])
      assert.equal((await client.postJson('/carrinho/lojas/aprender', { learns })).status, 400)
    for (const body of [{}, { shop: '' }, { shop: 'Lidl', name: '' }]) {
      assert.equal((await client.postJson('/carrinho/lojas/esquecer', body)).status, 400)
    }
    assert.equal(
      (
        await client.send('POST', '/carrinho/lojas/mover', {
          headers: { 'content-type': 'application/json' },
          body: '{"shop":"","name":"Lidl","end":"1"}'
        })
      ).status,
      403
    )
    assert.deepEqual(await getItemOrder(client, 'Lidl'), ['a', 'b'])
    await client.logout()
    assert.equal((await client.getJson(PAGE)).status, 401)
  })

  test('shows the first 1,000 of more shops, and says so', async t => {
    const client = await createTestUser(t, site)
    for (let item = 0; item < 51; item++) {
      const local = Array.from({ length: 20 }, (_, index) => `s${20 * item + index}`).join()
      await client.postJson('/carrinho/', { product_type: 'Leite', quantity: '1', local })
    }
    const { text } = await client.get(PAGE)
    assert.equal(text.match(/<li id="shops-/g)?.length, 1000)
    assert.match(text, /Só são mostrados os primeiros/)
  })
})
