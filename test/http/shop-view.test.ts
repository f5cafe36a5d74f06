import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { extractVisibleText } from '../helper/html.ts'
import {
  ageTicks,
  createSharedTestList,
  createTestList,
  eventually,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

const LIDL = '/?loja=Lidl'

const typeAtLidl = (list: TestList, entry: string) => list.submit(LIDL, '/', { entry })
const readText = async (list: TestList, path = LIDL) =>
  extractVisibleText(await list.getPage(path, { 'accept-language': 'en' }))
const expectShops = async (list: TestList, expected: string[]) =>
  assert.deepEqual((await list.getItems()).map(({ name, shop }) => `${name}@${shop}`).sort(), expected)

forEachEngine('a shop’s view', engine => {
  const site = setUpSuiteSite(engine, { household: true })
  const createList = () => createTestList(site.users.ana)

  test('gives two partners in two shops one row', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    assert.equal((await typeAtLidl(ana, 'lemons')).headers.location, ana.base + LIDL)
    await rui.submit('/?loja=Market', '/', { entry: 'lemons' })
    assert.match(await readText(rui), /already on the list/)
    await expectShops(ana, ['lemons@'])
  })

  test('gives no usual shop to a text, its other reading or separate fields', async () => {
    const list = await createList()
    const names = ['figs', 'coffee', 'kiwis']
    await list.add(...names.map(name => ({ name, shop: 'Market' })))
    await list.buy(...names)
    await eventually(async () => assert.match((await list.user.api.get('/suggestions?q=kiwis')).text, /Market/))
    await typeAtLidl(list, 'figs')
    await typeAtLidl(list, 'coffee and cake')
    await list.pressMessageButton(/2 artigos/, await list.getPage(LIDL))
    const { headers } = await list.submit('/novo?loja=Lidl&entry=kiwis', '/')
    assert.equal(headers.location, list.base + LIDL)
    await expectShops(list, ['cake@', 'coffee@', 'figs@', 'kiwis@'])
  })

  test('names a shop once in a message, however its items spell it', async () => {
    const list = await createList()
    await list.add({ name: 'tea', shop: 'aldi' }, { name: 'ham', shop: 'Aldi' })
    await typeAtLidl(list, 'tea\nham')
    assert.match(await readText(list), /2 were for \W*Aldi\W*, and are now for any shop/)
  })

  test('keeps the shop of what is repeated from the last trip', async () => {
    const list = await createList()
    await list.add({ name: 'figs', shop: 'Market' })
    await list.buy('figs')
    const { headers } = await list.submit('/habituais?loja=Lidl', '/habituais/repetir')
    assert.equal(headers.location, list.base + LIDL)
    await expectShops(list, ['figs@Market'])
  })

  for (const [title, rows, entry, expected] of [
    ['shows a product that was for another shop', [{ shop: 'Aldi' }], 'tea', ['tea@']],
    ['keeps the shops of a product that it shows', [{ shop: 'Aldi @LIDL' }], 'tea', ['tea@Aldi, LIDL']],
    ['prefers the row that it shows', [{ shop: 'Lidl' }, { shop: 'Aldi' }], 'tea', ['tea@Aldi', 'tea@Lidl']],
    ['takes a row from another shop’s basket', [{ shop: 'Aldi', done: true }], 'tea', ['tea@']],
    ['takes a row from its own basket for any shop', [{ shop: 'Lidl', done: true }], 'tea', ['tea@']],
    ['keeps a typed shop', [{}], 'tea @Aldi\ntea\nham @Lidl', ['ham@Lidl', 'tea@Aldi']]
  ] as const) {
    test(title, async () => {
      const list = await createList()
      for (const row of rows)
        await list.type(`${'done' in row ? '[x] ' : ''}tea${'shop' in row ? ` @${row.shop}` : ''}`)
      await ageTicks(site.database, list)
      await typeAtLidl(list, entry)
      await expectShops(list, [...expected])
    })
  }

  test('reports a removed shop, which One more does not bring back', async () => {
    const list = await createList()
    await list.add({ name: 'tea', shop: 'Aldi' })
    await typeAtLidl(list, 'tea')
    const page = await list.getPage(LIDL, { 'accept-language': 'en' })
    assert.match(extractVisibleText(page), /It was for Aldi; now it is for any shop/)
    await list.pressMessageButton(/One more/, page)
    await expectShops(list, ['tea@'])
    assert.equal((await list.getItem('tea')).quantity, 2)
  })

  test('gives an addition the last price of that shop', async () => {
    const list = await createList()
    await list.add({ name: 'oil', shop: 'Lidl', price: 6 })
    await list.buy('oil')
    await typeAtLidl(list, 'oil')
    assert.equal((await list.getItem('oil')).price, 6)
  })

  test('offers Only here, which keeps a later shop, can be retried and can be undone', async () => {
    const list = await createList()
    await typeAtLidl(list, 'ham\njam\ntea @Aldi')
    const page = await list.getPage(LIDL)
    await list.edit('jam', { shop: 'Spar' })
    for (let attempt = 0; attempt < 2; attempt++) await list.pressMessageButton(/Só aqui/, page)
    await expectShops(list, ['ham@Lidl', 'jam@Spar', 'tea@Aldi'])
    await list.pressMessageButton(/Anular/)
    await expectShops(list, ['ham@', 'jam@Spar', 'tea@Aldi'])
    for (const aqui of ['', 'x:Lidl', '1: ', '1:a,b', '1:a\u0001', '1:a\t2:b', `1:${'a'.repeat(141)}`])
      assert.equal((await list.user.postJson(`${list.base}/so-aqui`, { aqui })).status, 400, aqui)
  })

  test('tags for a request without vista, and replays that request with it', async () => {
    const list = await createList()
    await list.getPage()
    const form = { entry: 'ham', loja: 'Lidl', operation: randomUUID() }
    for (const fields of [form, { ...form, vista: 'Lidl' }])
      assert.equal((await list.user.post(`${list.base}/`, fields)).status, 303)
    await list.user.post(`${list.base}/habituais`, { entry: 'jam', loja: 'Lidl', added: '' })
    await expectShops(list, ['ham@Lidl', 'jam@Lidl'])
  })

  test('sums what it shows, with the user’s own part, also for a price entered after the tick', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add({ name: 'cod', shop: 'Market', price: 7.5 }, { name: 'oil', shop: 'Lidl', price: 6 }, 'jam')
    await ana.edit('oil', { done: true })
    for (const name of ['cod', 'jam']) await rui.edit(name, { done: true })
    assert.match(await readText(ana), /Basket €6.00 of €6.00, 1 without/)
    await ana.edit('jam', { price: 2 })
    assert.match(await readText(ana), /Basket €8.00 of €8.00, your part €6.00/)
    assert.match(await readText(rui, '/'), /Basket €15.50 of €15.50, your part €9.50/)
  })

  test('calls only an empty list empty', async () => {
    const list = await createList()
    assert.match(await readText(list), /Your list is empty/)
    await list.add({ name: 'cod', shop: 'Market', price: 7.5 })
    assert.match(await readText(list), /Nothing to buy here. 1 item for another shop/)
    assert.doesNotMatch(await readText(list), /is empty|Basket/)
  })

  test('offers to clear its basket once the last tick in it is over a day old', async () => {
    const list = await createList()
    await list.type('[x] old rice @Lidl\n[x] cod @Market\nsalt')
    assert.doesNotMatch(await readText(list), /a day old/)
    await site.database.query(`update compras set done_at = done_at - ${DAY_MS + 1} where tipo = 'old rice'`)
    assert.match(await readText(list), /a day old/)
    for (const path of ['/', '/?loja=Aldi']) assert.doesNotMatch(await readText(list, path), /a day old/)
  })
})
