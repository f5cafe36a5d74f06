import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { readTodoProperty, TestTaskApp } from '../helper/caldav.ts'
import { setUpPushSite } from '../helper/push-site.ts'
import { ENGLISH, readListText, readMessage } from '../helper/recipes.ts'
import { createShareTokenViaApi } from '../helper/sharing.ts'
import { Errands, HomeAssistant, ReplayedApp, TasksOrg } from '../helper/task-apps.ts'
import {
  ageTicks,
  assertProblemResponse,
  createSharedTestList,
  createTestList,
  eventually,
  forEachEngine,
  setUpSuiteSite,
  TestClient,
  TestList
} from '../helper.ts'

const HOUR_MS = 3_600_000
const inDays = (days: number) => new Date(Date.now() + days * DAY_MS).toISOString()

const readNames = (html = '') => Array.from(html.matchAll(/<span class="i">(.*?)</g), ([, name]) => name).sort()

/** Returns the names under *Urgent* and *Later*, and the count in the header. */
function readGroups(html: string) {
  const [urgent, later] = ['urgent', 'later'].map(id =>
    readNames(new RegExp(`<section id="${id}">.*?</section>`, 's').exec(html)?.[0])
  )
  return { urgent, later, left: Number(/<p id="left">\D*(\d+)/.exec(html)?.[1]) }
}

const getGroups = async (list: TestList, shop?: string) => readGroups(await list.getPage(shop ? `/?loja=${shop}` : '/'))

const getVersion = async ({ user, apiPath }: TestList) =>
  String(((await user.api.get(apiPath)).json() as { version: number }).version)

/** Posts as the list's script does. */
async function send(list: TestList, action: string, fields: Record<string, string>) {
  const form = { operation: randomUUID(), shown: await getVersion(list), ...fields }
  const response = await list.user.post(`${list.base}/${action}`, form, { ...ENGLISH, accept: 'application/json' })
  return { ...(response.json() as { version: number; message: string }), status: response.status }
}

const wish = async (list: TestList, name: string, kind: string, fields: Record<string, string> = {}) =>
  send(list, 'quando', { when: `${(await list.getItem(name)).id}:${kind}`, ...fields })

forEachEngine('urgent items, and those that can wait', engine => {
  const site = setUpSuiteSite(engine, { household: true, env: { API_LIMIT: '100000', WRITE_LIMIT: '100000' } })

  async function setUp(entry: string) {
    const lists = await createSharedTestList(site.users)
    await lists.ana.type(entry)
    return lists
  }

  test('only a separate ! on a single line makes an item urgent', async () => {
    const { ana } = await setUp('Chips Ahoy!')
    for (const entry of ['2 kg pears @Lidl !', 'Bon appétit !\ntea', 'ham !, eggs, jam !']) await ana.type(entry)
    const items = await ana.getItems()
    assert.deepEqual(
      items.map(({ name, shop, urgent }) => `${name}${shop && ` @${shop}`}${urgent ? ' urgent' : ''}`).sort(),
      ['Bon appétit !', 'Chips Ahoy!', 'eggs', 'ham urgent', 'jam urgent', 'pears @Lidl urgent', 'tea']
    )
    assert.deepEqual(await getGroups(ana), { urgent: ['ham', 'jam', 'pears'], later: [], left: 7 })
    assert.deepEqual((await getGroups(ana, 'Aldi')).urgent, ['ham', 'jam'])
  })

  test('a purchase ends the urgency, an untick restores it, and a remainder keeps it', async () => {
    const { ana, rui } = await setUp('2 milk !')
    await ana.edit('milk', { done: true })
    assert.equal((await ana.getItem('milk')).urgent, false)
    await ana.edit('milk', { done: false, urgent: false })
    const [{ id, urgent }, shown] = [await ana.getItem('milk'), await getVersion(ana)]
    assert.equal(urgent, true)
    await rui.edit('milk', { quantity: 5 })
    await send(ana, 'marcar', { done: id, shown })
    assert.deepEqual(await getGroups(ana), { urgent: ['milk'], later: [], left: 1 })
    await ana.edit('milk', { done: true })
    await ana.type('milk')
    assert.deepEqual(await getGroups(ana), { urgent: [], later: [], left: 1 })
    await ana.edit('milk', { done: true })
    await ageTicks(site.database, ana)
    await ana.type('milk')
    assert.deepEqual(await getGroups(ana), { urgent: [], later: [], left: 1 })
  })

  test('Not today leaves the count and the total, so that the trip ends, and is omitted nowhere', async t => {
    const { ana } = await setUp('milk £1\ncandles £7')
    const { version } = await wish(ana, 'candles', 'notToday')
    const hours = (Date.parse(String((await ana.getItem('candles')).snoozedUntil)) - Date.now()) / HOUR_MS
    assert.equal(Math.round(hours), 12)
    assert.doesNotMatch(await readListText(ana), /£8/)
    await ana.edit('milk', { done: true })
    assert.deepEqual(await getGroups(ana), { urgent: [], later: ['candles'], left: 0 })
    assert.match(await readListText(ana), /Later \(1\).*All done/)
    for (const path of ['/imprimir', '/texto']) assert.match(await ana.getPage(path), /candles/)
    assert.deepEqual((await new TestTaskApp(ana).syncSummaries()).length, 2)
    const token = await createShareTokenViaApi(ana.user, ana.id, { may: 'read' }, 'guest-links')
    assert.deepEqual(readGroups((await new TestClient(t, site.server).get(`/p/${token}`)).text).later, ['candles'])
    assert.match(await readListText(ana, '/historico'), /candles.{0,5}put off/)
    await ana.undo(version)
    assert.deepEqual(await getGroups(ana), { urgent: [], later: [], left: 1 })
  })

  test('the twelve hours count from the tap, also if it has waited', async () => {
    const { ana } = await setUp('milk\neggs')
    await wish(ana, 'milk', `notToday:${Date.now() - 13 * HOUR_MS}`)
    await wish(ana, 'eggs', `notToday:${Date.now() - 11 * HOUR_MS}`)
    assert.deepEqual((await getGroups(ana)).later, ['eggs'])
    assert.equal((await ana.getItem('milk')).snoozedUntil, null)
  })

  test('in a shop’s view, a row is folded only there, and stays urgent elsewhere', async () => {
    const { ana } = await setUp('plasters !')
    await wish(ana, 'plasters', 'notToday', { vista: 'Lidl' })
    await wish(ana, 'plasters', 'notToday', { vista: 'Tesco' })
    for (const shop of ['lidl', 'Tesco'])
      assert.deepEqual(await getGroups(ana, shop), { urgent: [], later: ['plasters'], left: 0 })
    for (const shop of ['Aldi', undefined])
      assert.deepEqual(await getGroups(ana, shop), { urgent: ['plasters'], later: [], left: 1 })
  })

  test('the whole list says that an item’s own shop lacked it', async () => {
    const { ana, rui } = await setUp('coffee @Tesco')
    await wish(ana, 'coffee', 'notToday', { vista: 'Tesco' })
    assert.match(await readListText(rui), /coffee new not at Tesco today/)
  })

  test('without scripts, Not today offers another shop, which does not become the usual one', async () => {
    const { ana } = await setUp('tahini @Lidl\nbread @Aldi')
    const { id } = await ana.getItem('tahini')
    const opened = await ana.user.post(`${ana.base}/marcar`, { boxes: '1', artigo: id, vista: 'Lidl' })
    assert.equal(opened.headers.location, `${ana.base}/artigo/${id}?loja=Lidl`)
    await ana.submit(`/artigo/${id}?loja=Lidl`, '/quando', { when: `${id}:notToday` })
    await ana.pressMessageButton(/Aldi/)
    assert.deepEqual([(await ana.getItem('tahini')).shop, (await getGroups(ana, 'Aldi')).left], ['Aldi', 2])
    await ana.edit('tahini', { done: true })
    await ana.type('tahini')
    assert.equal((await ana.getItem('tahini')).shop, 'Lidl')
    await wish(ana, 'tahini', 'tryAt:Aldi')
    await ana.buy('tahini')
    await eventually(async () => {
      const rows = await site.database.query(
        `select shop from remembered where list_id = ${ana.id} and name = 'tahini'`
      )
      assert.equal(rows[0]?.shop, 'Lidl')
    })
    await ana.type('tahini')
    assert.equal((await ana.getItem('tahini')).shop, 'Lidl')
  })

  test('the item’s page takes a later date, and says if it is missing', async () => {
    const { ana } = await setUp('candles')
    const { id } = await ana.getItem('candles')
    const submit = (until: string) => ana.submit(`/artigo/${id}`, '/quando', { when: `${id}:until`, until })
    await submit('2027-02-31')
    assert.match(readMessage(await ana.getPage('/', ENGLISH)), /Choose a date/)
    await submit('2099-03-04')
    assert.match(await readListText(ana), /candles.*from Wed.*4/)
  })

  for (const [title, bringBack] of Object.entries({
    'adding its product': (list: TestList) => list.type('candles'),
    'adding it in the API': (list: TestList) => list.post('/add', { text: 'candles' }),
    'its tile': (list: TestList) => list.user.post(`${list.base}/habituais`, { entry: 'candles' }),
    'the Urgent button': (list: TestList) => wish(list, 'candles', 'urgent'),
    'urgent in the API': (list: TestList) => list.edit('candles', { urgent: true }),
    'a null in the API': (list: TestList) => list.edit('candles', { snoozedUntil: null })
  })) {
    test(`${title} brings a row back from Later`, async () => {
      const { ana, rui } = await setUp('candles')
      await ana.edit('candles', { snoozedUntil: inDays(7) })
      assert.equal((await getGroups(ana)).left, 0)
      await bringBack(rui)
      assert.deepEqual([(await getGroups(ana)).left, (await ana.getItems()).length], [1, 1])
    })
  }

  for (const [title, isHidden, act] of [
    ['a larger amount', false, (list: TestList) => list.edit('milk', { quantity: 5 })],
    ['an urgency', false, (list: TestList) => wish(list, 'milk', 'urgent')],
    ['the same product', false, (list: TestList) => list.post('/add', { text: 'milk' })],
    ['the same product, typed without scripts', false, (list: TestList) => list.type('milk')],
    ['another product', false, (list: TestList) => list.edit('milk', { name: 'Calpol' })],
    ['a note', true, (list: TestList) => list.edit('milk', { note: 'whole' })]
  ] as const) {
    test(`a late Not today ${isHidden ? 'applies after' : 'does not hide'} ${title}`, async () => {
      const { ana, rui } = await setUp('2 milk')
      const [{ id }, shown] = [await ana.getItem('milk'), await getVersion(ana)]
      await act(rui)
      const { status } = await send(ana, 'quando', { when: `${id}:notToday`, shown })
      assert.deepEqual([status, (await getGroups(ana)).left], isHidden ? [200, 0] : [409, 1])
    })
  }

  test('a late + brings back a row that its author has not seen put off, and any other leaves it', async () => {
    const { ana, rui } = await setUp('2 milk')
    const [{ id }, shown] = [await ana.getItem('milk'), await getVersion(ana)]
    await wish(ana, 'milk', 'notToday')
    await send(ana, 'quantidade', { step: `${id}:1000` })
    assert.equal((await getGroups(ana)).left, 0)
    await send(rui, 'quantidade', { step: `${id}:1000`, shown })
    assert.deepEqual([(await getGroups(ana)).left, (await ana.getItem('milk')).quantity], [1, 4])
  })

  test('the item’s page puts off a row whose product was added again before it was opened', async () => {
    const { ana, rui } = await setUp('milk')
    await rui.type('milk\neggs')
    const { id } = await ana.getItem('milk')
    await ana.submit(`/artigo/${id}`, '/quando', { when: `${id}:notToday` })
    assert.deepEqual((await getGroups(ana)).later, ['milk'])
  })

  test('an urgency that the author has seen or set can wait, and an undo hides no later one', async () => {
    const { ana, rui } = await setUp('milk')
    const shown = await getVersion(ana)
    await wish(ana, 'milk', 'urgent')
    await wish(ana, 'milk', 'notToday', { shown, seen: JSON.stringify({ isUrgent: true }) })
    assert.deepEqual((await getGroups(ana)).later, ['milk'])
    await wish(ana, 'milk', 'notUrgent')
    const { version } = await wish(ana, 'milk', 'today')
    await wish(rui, 'milk', 'urgent')
    assertProblemResponse(await ana.user.api.post(`${ana.apiPath}/changes/${version}/undo`), 409, 'overtaken')
  })

  test('the API rejects a time without a zone, and an undone deletion keeps the timing', async () => {
    const list = await createTestList(site.users.ana)
    const post = (snoozedUntil: string) =>
      list.user.api.post(`${list.apiPath}/items`, { name: 'tea', urgent: true, snoozedUntil })
    for (const time of ['tomorrow', '2099-01-01T10:00:00']) assertProblemResponse(await post(time), 400, 'invalid')
    await post('2099-01-01T10:00:00+01:00')
    await list.undo((await send(list, 'apagar', { id: await readNumericId(list) })).version)
    const { urgent, snoozedUntil } = await list.getItem('tea')
    assert.deepEqual([urgent, snoozedUntil], [true, '2099-01-01T09:00:00.000Z'])
  })

  const readNumericId = async (list: TestList) => String(/data-item="(\d+)"/.exec(await list.getPage())?.[1])

  for (const [format, type] of [
    ['json', 'application/json'],
    ['csv', 'text/csv']
  ] as const) {
    test(`a ${format} export keeps both`, async () => {
      const list = await createTestList(site.users.ana)
      const snoozedUntil = inDays(3)
      await list.add({ name: 'tea', urgent: true }, { name: 'jam', snoozedUntil }, 'ham')
      const { text: raw } = await list.user.api.get(`${list.apiPath}/export?format=${format}`)
      const imported = await list.user.api.post('/import', undefined, { raw, headers: { 'content-type': type } })
      const copy = new TestList(list.user, (imported.json() as { lists: [{ id: string }] }).lists[0].id)
      assert.deepEqual(
        (await copy.getItems()).map(item => [item.name, item.note, item.urgent, item.snoozedUntil]).sort(),
        [
          ['ham', '', false, null],
          ['jam', '', false, snoozedUntil],
          ['tea', '', true, null]
        ]
      )
    })
  }

  test('rows that a partner has added are marked on opening, without a write', async t => {
    const { ana, rui } = await setUp('bread')
    const readMarks = (html: string) =>
      Array.from(html.matchAll(/data-by="(.*?)".*?<span class="i">(.*?)</g), ([, who, name]) => `${who}: ${name}`)
    assert.deepEqual(readMarks(await ana.getPage()), [])
    await rui.type('milk')
    await ana.add('jam')
    const version = await getVersion(ana)
    for (const path of ['/', '/?loja=Lidl']) assert.deepEqual(readMarks(await ana.getPage(path)), ['Rui: milk'])
    assert.equal(await getVersion(ana), version)
    await rui.type('eggs')
    await ana.getPage('/', { purpose: 'prefetch' })
    assert.deepEqual(readMarks(await ana.getPage()), ['Rui: eggs'])
    const token = await createShareTokenViaApi(ana.user, ana.id, { may: 'read' }, 'guest-links')
    assert.doesNotMatch((await new TestClient(t, site.server).get(`/p/${token}`)).text, /data-by|Rui/)
  })

  test('a task app sees the highest priority, and sets and clears it', async () => {
    const { ana } = await setUp('milk !')
    const app = new TestTaskApp(ana)
    const readPriority = async () => readTodoProperty((await app.find('milk')).data, 'PRIORITY')
    assert.equal(await readPriority(), '1')
    for (const [PRIORITY, urgent] of [
      ['5', false],
      ['1', true],
      [null, false]
    ] as const) {
      await app.update(await app.find('milk'), { PRIORITY })
      assert.deepEqual([(await ana.getItem('milk')).urgent, await readPriority()], [urgent, PRIORITY ?? undefined])
    }
    await app.create('new', 'SUMMARY:Calpol', 'PRIORITY:1')
    assert.equal((await ana.getItem('Calpol')).urgent, true)
  })

  for (const App of [HomeAssistant, Errands, TasksOrg, ReplayedApp]) {
    test(`${App.name}: a priority that the app has not changed neither clears nor sets the urgency`, async () => {
      const { ana, rui } = await setUp('milk')
      const app = new App(ana)
      await app.poll()
      await rui.edit('milk', { urgent: true })
      await app.save({ DESCRIPTION: 'whole' })
      assert.equal((await ana.getItem('milk')).urgent, true)
      await site.database.query(`update changes set at = at - 60000 where list_id = ${ana.id}`)
      await app.poll()
      await app.tick()
      await app.poll()
      await app.untick()
      assert.equal((await ana.getItem('milk')).urgent, true)
      await app.poll()
      await rui.edit('milk', { urgent: false })
      await app.save({ DESCRIPTION: 'skimmed' })
      const { urgent, note } = await ana.getItem('milk')
      assert.deepEqual([urgent, note], [false, 'skimmed'])
    })
  }
})

forEachEngine('urgent notifications', engine => {
  const { createHousehold, sendAll, parts } = setUpPushSite(engine)

  test('each request is notified at once, and only once', async t => {
    const { ana, rui, device } = await createHousehold(t)
    const ownDevice = await parts.service.subscribe(rui.user)
    await rui.type('tea')
    await rui.type('2 Calpol !')
    await eventually(async () => assert.deepEqual(device.bodies, ['Urgent: Rui needs Calpol']))
    const [{ id }, shown] = [await rui.getItem('Calpol'), await getVersion(rui)]
    await rui.edit('Calpol', { quantity: 3, urgent: true })
    await send(rui, 'marcar', { done: id, shown })
    await rui.undo((await wish(rui, 'Calpol', 'notUrgent')).version)
    await sendAll()
    assert.deepEqual(device.bodies.slice(1), ['Rui added tea'])
    const retried = { operation: randomUUID() }
    for (let attempt = 0; attempt < 2; attempt++) await wish(rui, 'tea', 'urgent', retried)
    await sendAll()
    assert.deepEqual([device.bodies.slice(2), ownDevice.bodies], [['Urgent: Rui needs tea'], []])
    assert.equal((await ana.getItem('tea')).urgent, true)
  })
})
