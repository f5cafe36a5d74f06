import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { describeRow } from '../helper/one-row-cases.ts'
import { cookNew, ENGLISH, readMessage, readText, takeOff } from '../helper/recipes.ts'
import { shareListViaApi } from '../helper/sharing.ts'
import { readTiles } from '../helper/tiles.ts'
import {
  createSharedTestList,
  createTestList,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  TestList
} from '../helper.ts'

const assertRows = async (list: TestList, rows: string[]) =>
  assert.deepEqual((await list.getItems()).map(item => `${item.done ? '✓ ' : ''}${describeRow(item)}`).sort(), rows)

/** Returns the lines of the page of purchases that have left the basket, without their times. */
const readPurchases = async (list: TestList) =>
  Array.from((await list.getPage('/compras', ENGLISH)).matchAll(/<p>\s*<bdi.*?<\/p>/gs), ([line]) =>
    readText(line.replace(/<time.*?<\/time>/s, '')).trim()
  ).filter(line => !line.endsWith('in the basket'))

const readPurchaseIds = async (list: TestList) =>
  findHtmlTagAttributes(await list.getPage('/compras'), 'button').flatMap(({ name, value = '' }) =>
    name === 'purchase' ? value : []
  )

const readRegulars = async (list: TestList) =>
  readTiles(await list.getPage('/habituais')).flatMap(({ section, name }) => (section === 'regulars' ? name : []))

async function untick(list: TestList): Promise<void> {
  const { id = '' } = (await list.getItems()).find(({ done }) => done) ?? {}
  await list.getPage()
  assert.equal((await list.user.post(`${list.base}/marcar`, { open: id })).status, 303)
}

forEachEngine('purchases', engine => {
  const site = setUpSuiteSite(engine, { household: true, env: { API_LIMIT: '100000', WRITE_LIMIT: '100000' } })

  async function setUp(tickedAgoMs = 0) {
    const lists = await createSharedTestList(site.users)
    await lists.rui.type('500 g butter £4 @Lidl')
    await lists.rui.edit('butter', { done: true })
    await site.database.query(`update compras set done_at = done_at - ${tickedAgoMs} where list_id = ${lists.ana.id}`)
    return lists
  }

  const ADDITIONS: Record<string, (list: TestList) => Promise<unknown>> = {
    typing: list => list.type('50 g butter'),
    'a tile': list => list.user.post(`${list.base}/habituais`, { entry: '50 g butter' }),
    'a recipe': list => cookNew(list, 'Cake', '50 g butter'),
    'a voice command': list => list.post('/add', { text: '50 g butter' }),
    async 'a template'(list) {
      const template = await createTestList(list.user)
      await template.type('50 g butter')
      await list.post('/fill', { from: template.id })
    }
  }

  for (const [way, add] of Object.entries(ADDITIONS)) {
    test(`${way} leaves a recent purchase in the basket, and unticking joins both rows`, async () => {
      const { ana, rui } = await setUp(DAY_MS / 2 - 60_000)
      await add(ana)
      await assertRows(ana, ['50 g butter = 0.4', '✓ 500 g butter = 4'])
      await untick(rui)
      await assertRows(ana, ['550 g butter = 4.4'])
      assert.deepEqual(await readPurchases(ana), [])
    })

    test(`${way} returns an older purchase to the list, and keeps it on record`, async () => {
      const { ana } = await setUp(DAY_MS / 2)
      await add(ana)
      await assertRows(ana, ['50 g butter = 0.4'])
      assert.deepEqual(await readPurchases(ana), ['butter (500 g) · £4.00'])
    })
  }

  test('a dish that is taken off leaves the purchase, and an old one still counts as a regular', async () => {
    for (const age of [0, DAY_MS]) {
      const { ana } = await setUp(age)
      await takeOff(ana, await cookNew(ana, 'Cake', '50 g butter', '2 eggs'))
      await assertRows(ana, age ? [] : ['✓ 500 g butter = 4'])
      assert.deepEqual(await readRegulars(ana), ['butter'])
    }
  })

  test('a message does not call a row that has returned from the basket added up', async () => {
    const { ana } = await setUp(DAY_MS)
    await ana.type('butter\neggs')
    assert.match(readMessage(await ana.getPage('/', ENGLISH)), /^2 items added. 1 item is back on the list/)
  })

  test('rows that were apart before a tick stay apart, and the undo of a tick joins a later one', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.add('tea', 'tea', { name: 'milk', quantity: 2 })
    await site.database.query(`update changes set at = at - 1000 where list_id = ${ana.id}`)
    await ana.getPage()
    for (const done of [true, false]) await ana.edit('tea', { done })
    const version = String(await ana.edit('milk', { done: true }))
    await rui.type('3 milk')
    await ana.user.post(`${ana.base}/anular`, { version })
    await assertRows(ana, ['1 tea', '1 tea', '5 milk'])
  })

  test('an old purchase stays on record when it is unticked, and is offered again without a clear', async () => {
    const { ana } = await setUp(DAY_MS)
    assert.match(await ana.getPage('/habituais'), /name="picked"/)
    await ana.submit('/habituais', '/habituais/repetir')
    await assertRows(ana, ['500 g butter = 4'])
    await ana.edit('butter', { done: true })
    await site.database.query(`update compras set done_at = done_at - ${DAY_MS / 2} where list_id = ${ana.id}`)
    await untick(ana)
    assert.equal((await readPurchases(ana)).length, 2)
  })

  test('the record follows an undo, a redo and a restored version', async () => {
    const { ana } = await setUp()
    const cleared = await ana.buy()
    await ana.type('tea')
    await ana.buy('tea')
    assert.equal((await readPurchases(ana)).length, 2)
    const undo = await ana.undo(cleared)
    assert.deepEqual(await readPurchases(ana), ['tea'])
    await ana.undo(undo)
    assert.deepEqual(await readRegulars(ana), ['butter', 'tea'])
    await ana.submit(`/historico/${cleared - 2}`, `/historico/${cleared - 2}/repor`)
    assert.deepEqual([await readPurchases(ana), await readRegulars(ana)], [[], []])
  })

  test('the record is stored, and does not need the changes afterwards', async () => {
    const { ana } = await setUp()
    await ana.buy()
    await readRegulars(ana)
    await site.database.query(`delete from changes where list_id = ${ana.id} and kind = 'clear'`)
    assert.deepEqual(await readPurchases(ana), ['butter (500 g) · £4.00'])
  })

  test('a deleted purchase stays deleted, until that is undone', async () => {
    const { ana, rui } = await setUp()
    const early = await ana.add('salt')
    await ana.buy()
    assert.deepEqual(await readRegulars(rui), ['butter'])
    const [purchase = ''] = await readPurchaseIds(ana)
    await ana.user.post(`${ana.base}/compras/apagar`, { purchase })
    const page = await ana.getPage('/compras')
    // This makes the record read the clear again.
    await rui.undo(early)
    assert.deepEqual([await readPurchases(rui), await readRegulars(rui)], [[], []])
    assert.match(await rui.getPage('/historico', ENGLISH), /Deleted a purchase/)
    await ana.pressMessageButton(/Anular|Undo/, page)
    assert.deepEqual(await readRegulars(rui), ['butter'])
  })

  test('a member neither sees nor deletes what was bought before they joined', async () => {
    const ana = await createTestList(site.users.ana)
    await ana.add('pregnancy test')
    await ana.buy('pregnancy test')
    const [purchase = ''] = await readPurchaseIds(ana)
    const rui = new TestList(site.users.rui, await shareListViaApi(ana.user, ana.id, site.users.rui))
    assert.deepEqual(await readRegulars(ana), ['pregnancy test'])
    assert.deepEqual([await readPurchases(rui), await readRegulars(rui)], [[], []])
    await rui.user.post(`${rui.base}/compras/apagar`, { purchase })
    assert.deepEqual(await readPurchases(ana), ['pregnancy test'])
  })

  test('a dish’s amount beside an open need is not shown as the amount that was bought', async () => {
    const list = await createTestList(site.users.ana)
    await list.type('olive oil')
    await cookNew(list, 'Salad', '2 tbsp olive oil')
    await list.buy('olive oil')
    assert.deepEqual(await readPurchases(list), ['olive oil (+ 2 tbsp)'])
  })
})
