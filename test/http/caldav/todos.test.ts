import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertDavError,
  buildCalendar,
  buildTodo,
  parseMultistatus,
  readTodoProperty,
  TestTaskApp
} from '../../helper/caldav.ts'
import { buildUidQuery } from '../../helper/task-apps.ts'
import {
  addTestItemWithPictures,
  createSharedTestList,
  createTestList,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../../helper.ts'

const ALARM = ['BEGIN:VALARM', 'ACTION:AUDIO', 'TRIGGER;RELATED=END:-PT15M', 'END:VALARM']
const DUE = 'DUE;VALUE=DATE:20270105'

async function assertItem(list: TestList, name: string, expected: object) {
  const item = await list.getItem(name)
  assert.deepEqual(item, { ...item, ...expected })
}

const getVersion = async ({ user, id }: TestList) => (await user.api.getChangesSince(0, id)).version

forEachEngine('CalDAV: writing to-dos', engine => {
  const site = setUpSuiteSite(engine, { household: true, pictures: true })
  const setUp = async () => {
    const lists = await createSharedTestList(site.users)
    return { ...lists, app: new TestTaskApp(lists.ana) }
  }

  test('a new to-do is one typed item with an aisle, and its PUT has no ETag', async () => {
    const { app, rui } = await setUp()
    const put = await app.send(
      'PUT',
      'a.ics',
      buildTodo('123', 'SUMMARY:oranges 2kg @Lidl', 'DESCRIPTION:ripe\\nsweet')
    )
    assert.deepEqual([put.status, put.headers.etag], [201, undefined])
    await assertItem(rui, 'oranges', { quantity: 2, unit: 'kg', shop: 'Lidl', note: 'ripe\nsweet', aisle: 'produce' })
    assert.match((await app.get('a.ics')).data, /UID:123\r\n.*SUMMARY:2 kg oranges\r\n/s)
    await app.create('b', 'SUMMARY:salt\\, pepper and oil')
    await app.create('c', 'SUMMARY:milk at Lidl')
    assert.deepEqual(await app.syncSummaries(), ['2 kg oranges', 'milk', 'salt, pepper and oil'])
  })

  test('a listed product gets a second row, which the page offers to merge', async () => {
    const { app, ana } = await setUp()
    await ana.add('milk')
    await app.create('a', 'SUMMARY:milk')
    assert.equal((await ana.getItems()).length, 2)
    assert.match(await ana.getPage('/', { 'accept-language': 'en' }), /Merge them/)
  })

  test('a merge gives each account’s due date and alarm to the row that remains', async () => {
    const { app, rui } = await setUp()
    const ruisApp = new TestTaskApp(rui)
    await ruisApp.create('a', 'SUMMARY:2 milk', 'DTSTART:20270201T100000Z', 'DURATION:PT1H')
    await ruisApp.update(await ruisApp.get((await app.create('b', 'SUMMARY:3 milk', DUE, ...ALARM)).href), {
      DUE: '20270301T100000Z'
    })
    await app.sync()
    await rui.acceptMergeOffer()
    assert.ok((await app.find('5 milk')).data.includes(['NEEDS-ACTION', DUE, ...ALARM].join('\r\n')))
    assert.match((await ruisApp.find('5 milk')).data, /NEEDS-ACTION\s+DTSTART:\S+\s+DURATION:PT1H\s+END:VTODO/)
  })

  test('a merge keeps a long description whole', async () => {
    const { app, rui } = await setUp()
    const text = 'x'.repeat(900)
    await rui.add({ name: 'milk', quantity: 2 })
    await app.create('a', 'SUMMARY:3 milk', `DESCRIPTION:${text}`)
    await rui.acceptMergeOffer()
    assert.equal(readTodoProperty((await app.find('5 milk')).data, 'DESCRIPTION'), text)
  })

  test('concurrent and repeated PUTs make one item and one change', async () => {
    const { app, ana } = await setUp()
    const before = await getVersion(ana)
    const body = buildTodo('a', 'SUMMARY:3 onions\\, chopped 2€', DUE)
    const responses = await Promise.all([1, 2, 3, 4].map(() => app.send('PUT', 'a.ics', body)))
    assert.deepEqual(responses.map(({ status }) => status).sort(), [201, 204, 204, 204])
    assert.equal((await app.send('PUT', 'a.ics', body, { 'if-none-match': '*' })).status, 412)
    assert.deepEqual([(await ana.getItems()).length, await getVersion(ana)], [1, before + 1])
  })

  test('a rename, a note and a tick keep the price, shop, aisle and pictures', async () => {
    const { app, ana } = await setUp()
    await addTestItemWithPictures(ana.user, ana.id, 'coffee')
    await ana.edit('coffee', { price: 3.5, shop: 'Lidl', aisle: 'pets' })
    const { pictures } = await ana.getItem('coffee')
    await app.update(await app.find('coffee'), { SUMMARY: '2 tea', DESCRIPTION: 'green', STATUS: 'COMPLETED' })
    await assertItem(ana, 'tea', {
      id: 'coffee',
      quantity: 2,
      note: 'green',
      done: true,
      price: 3.5,
      shop: 'Lidl',
      aisle: 'pets',
      pictures
    })
  })

  test('an edited summary can set a shop and a price, and a missing description clears the note', async () => {
    const { app, ana } = await setUp()
    const todo = await app.create('a', 'SUMMARY:rice', 'DESCRIPTION:brown')
    await app.update(todo, { SUMMARY: '2 kg rice 3€ @Aldi', DESCRIPTION: null })
    await assertItem(ana, 'rice', { quantity: 2, total: 3, shop: 'Aldi', note: '' })
  })

  test('an addition, an edit, a tick and a deletion can each be undone', async () => {
    const { app, ana } = await setUp()
    const todo = await app.create('a', 'SUMMARY:milk', DUE)
    const added = await getVersion(ana)
    for (const write of [
      () => app.update(todo, { SUMMARY: 'tea' }),
      () => app.update(todo, { STATUS: 'COMPLETED' }),
      () => app.send('DELETE', todo.href, '', { 'if-match': todo.etag })
    ]) {
      await write()
      await ana.undo(await getVersion(ana))
      assert.deepEqual(await app.get(todo.href), todo)
    }
    await ana.undo(added)
    for (const method of ['GET', 'DELETE']) assert.equal((await app.send(method, todo.href)).status, 404)
  })

  test('STATUS decides the tick, and COMPLETED only without it', async () => {
    const { app, ana } = await setUp()
    const todo = await app.create('a', 'SUMMARY:milk')
    const at = '20270101T100000Z'
    for (const [STATUS, COMPLETED, done] of [
      ['COMPLETED', null, true],
      ['NEEDS-ACTION', at, false],
      ['CANCELLED', null, true],
      [null, null, false],
      [null, at, true]
    ] as const) {
      await app.update(todo, { STATUS, COMPLETED })
      await assertItem(ana, 'milk', { done })
    }
  })

  test('a stale tick, its retry and a stale untick keep a partner’s quantity and note', async () => {
    const { app, rui } = await setUp()
    const cached = await app.create('a', 'SUMMARY:oranges 2kg', 'DESCRIPTION:ripe')
    await rui.edit('oranges', { quantity: 3 })
    await rui.edit('oranges', { name: 'orange', quantity: 1, note: 'for juice' })
    for (const [STATUS, SUMMARY] of [
      ['COMPLETED', '2 kg oranges'],
      ['COMPLETED', 'oranges 2kg'],
      ['NEEDS-ACTION', '3 kg oranges']
    ] as const) {
      await app.update(cached, { STATUS, SUMMARY })
      await assertItem(rui, 'orange', { quantity: 1, note: 'for juice', done: STATUS === 'COMPLETED' })
    }
    assert.match(await rui.getPage('/historico', { 'accept-language': 'en' }), /Put “.?orange.?” back on the list/)
  })

  test('a stale tick in the app’s own wording, and a repeated untick, keep a partner’s edits', async () => {
    const { app, rui } = await setUp()
    const lines = ['SUMMARY:3 onions\\, chopped', 'DESCRIPTION:or unchopped']
    await app.create('a', ...lines)
    await assertItem(rui, 'onions', { note: 'chopped\nor unchopped' })
    await rui.edit('onions', { quantity: 2, note: 'white' })
    for (const status of ['COMPLETED', 'NEEDS-ACTION', 'NEEDS-ACTION']) {
      await app.send('PUT', 'a.ics', buildTodo('a', ...lines, `STATUS:${status}`, 'COMPLETED:20270101T100000Z'))
      await assertItem(rui, 'onions', { quantity: 2, note: 'white', done: status === 'COMPLETED' })
    }
  })

  test('a tick by voice, with nothing but the summary, keeps the note, the due date and the alarm', async () => {
    const { app } = await setUp()
    await app.create('a', 'SUMMARY:milk', 'DESCRIPTION:whole', DUE, ...ALARM)
    await app.send('PUT', 'a.ics', buildTodo('a', 'SUMMARY:milk', 'STATUS:COMPLETED'))
    assert.match((await app.get('a.ics')).data, /DESCRIPTION:whole.*STATUS:COMPLETED.*DUE.*VALARM/s)
  })

  test('each ignored summary changes the ETag, the sync token and the revision, but not the item', async () => {
    const { app, rui } = await setUp()
    const cached = await app.create('a', 'SUMMARY:2 milk')
    await rui.edit('milk', { quantity: 3 })
    const item = await rui.getItem('milk')
    for (const attempt of [1, 2]) {
      const { etag, data } = await app.find('3 milk')
      await app.update(cached, {})
      const [changed] = await app.sync()
      assert.notEqual(changed?.getetag ?? etag, etag, `attempt ${attempt}`)
      const revisions = [data, String(changed?.['calendar-data'])].map(text =>
        readTodoProperty(text, 'X-CARRINHO-REVISION')
      )
      assert.notEqual(revisions[0], revisions[1])
    }
    assert.deepEqual(await rui.getItem('milk'), item)
  })

  test('an earlier summary applies with a current ETag', async () => {
    const { app, rui } = await setUp()
    const { href } = await app.create('a', 'SUMMARY:2 milk')
    await rui.edit('milk', { quantity: 3 })
    const current = await app.get(href)
    await app.update(current, { SUMMARY: '2 milk', STATUS: 'COMPLETED' }, { 'if-match': current.etag })
    await assertItem(rui, 'milk', { quantity: 2, done: true })
  })

  for (const [entry, summary, total] of [
    ['eggs 2€', '12 eggs', 2],
    ['eggs 2€', '2 eggs', 4],
    ['milk 1€', '6 milk', 6],
    ['6 eggs 2€', '12 eggs', 4]
  ] as const) {
    test(`“${entry}” renamed to “${summary}” costs ${total}€`, async () => {
      const { app, ana } = await setUp()
      await app.update(await app.create('a', `SUMMARY:${entry}`), { SUMMARY: summary })
      assert.equal((await ana.getItems())[0]?.total, total)
    })
  }

  test('a count in a new summary is one pack also for a price from the API', async () => {
    const { app, ana } = await setUp()
    await ana.add({ name: 'eggs', price: 2 })
    await app.update(await app.find('eggs'), { SUMMARY: '12 eggs' })
    await assertItem(ana, 'eggs', { quantity: 12, total: 2 })
  })

  test('a location reminder keeps its address as it was written, also through a tick', async () => {
    const { app, ana } = await setUp()
    const location = String.raw`X-APPLE-STRUCTURED-LOCATION;X-ADDRESS=Rua Nova 1\\nPorto\\nPortugal;X-TITLE=Mercado`
    const alarm = ALARM.toSpliced(3, 0, 'X-APPLE-PROXIMITY:ARRIVE', `${location};VALUE=URI:geo:41.15,-8.61`)
    const todo = await app.update(await app.create('a', 'SUMMARY:milk', ...alarm), { STATUS: 'COMPLETED' })
    assert.ok(todo.data.replaceAll('\r\n ', '').includes(alarm.join('\r\n')), todo.data)
    await assertItem(ana, 'milk', { done: true })
  })

  test('a completed occurrence is kept for its account, and the item stays to buy', async () => {
    const { app, ana, rui } = await setUp()
    const schedule = ['DTSTART:20270105T100000Z', 'RRULE:FREQ=WEEKLY']
    const occurrence = ['BEGIN:VTODO', 'UID:a', 'RECURRENCE-ID:20270105T100000Z', 'STATUS:COMPLETED', 'END:VTODO']
    const { href, etag } = await app.create('a', 'SUMMARY:milk', ...schedule)
    const body = buildCalendar(...occurrence, 'BEGIN:VTODO', 'UID:a', 'SUMMARY:milk', ...schedule, 'END:VTODO')
    assert.equal((await app.send('PUT', href, body, { 'if-match': etag })).status, 204)
    await assertItem(ana, 'milk', { done: false })
    await rui.edit('milk', { quantity: 2 })
    const { data } = await app.update(await app.find('2 milk'), {})
    assert.ok(data.includes([...schedule, 'END:VTODO', ...occurrence].join('\r\n')), data)
    assert.doesNotMatch((await new TestTaskApp(rui).find('2 milk')).data, /RECURRENCE-ID/)
  })

  test('an ETag is outdated by a partner’s quantity, but not by a price', async () => {
    const { app, rui } = await setUp()
    const { href, etag, data } = await app.create('a', 'SUMMARY:milk')
    await rui.edit('milk', { price: 1 })
    assert.equal((await app.send('GET', href, '', { 'if-none-match': etag })).status, 304)
    await rui.edit('milk', { quantity: 3 })
    for (const [method, path, body] of [
      ['PUT', href, data],
      ['DELETE', href],
      ['GET', href],
      ['PUT', 'b.ics', buildTodo('b')]
    ] as const)
      assert.equal((await app.send(method, path, body, { 'if-match': etag })).status, 412, method)
    assert.deepEqual(await app.syncSummaries(), ['3 milk'])
  })

  test('due dates, alarms and time zones survive edits and a move, and only their account gets them', async () => {
    const { app, ana, rui } = await setUp()
    const zone = ['BEGIN:VTIMEZONE', 'TZID:Europe/Lisbon', 'END:VTIMEZONE']
    const own = ['DUE;TZID=Europe/Lisbon:20270105T100000', 'X-APPLE-SORT-ORDER:7', ...ALARM]
    await app.send('PUT', 'a.ics', buildCalendar(...zone, 'BEGIN:VTODO', 'UID:a', 'SUMMARY:milk', ...own, 'END:VTODO'))
    const ruisApp = new TestTaskApp(rui)
    const seen = await ruisApp.update(await ruisApp.find('milk'), { SUMMARY: '2 milk', PRIORITY: '3' })
    assert.doesNotMatch(seen.data, /Lisbon|APPLE|VALARM/)
    assert.match((await ana.user.get('/conta/copia.json')).text, /Lisbon/)
    assert.doesNotMatch((await ana.user.get('/conta/copia.json')).text, /priority/i)

    const other = await createTestList(ana.user)
    await ana.post('/move', { items: [(await ana.getItem('milk')).id], to: other.id })
    const { data } = await new TestTaskApp(other).find('2 milk')
    for (const lines of [zone, own]) assert.ok(data.includes(lines.join('\r\n')), data)
    assert.doesNotMatch(data, /PRIORITY/)
  })

  test('a changed due date reaches the account’s other apps, and leaves the item as it is', async () => {
    const { app, ana } = await setUp()
    const todo = await app.create('a', 'SUMMARY:milk')
    const [phone, item] = [new TestTaskApp(ana), await ana.getItem('milk')]
    await phone.sync()
    for (const due of ['20270105', null]) {
      await app.update(todo, { DUE: due })
      assert.equal(readTodoProperty((await phone.find('milk')).data, 'DUE') ?? null, due)
    }
    assert.deepEqual(await ana.getItem('milk'), item)
  })

  test('a long description is cut for others, and stays whole for its account until the note is edited', async () => {
    const { app, rui } = await setUp()
    const text = '🍊'.repeat(900)
    const todo = await app.update(await app.create('a', 'SUMMARY:milk', `DESCRIPTION:${text}`), { STATUS: 'COMPLETED' })
    assert.equal(readTodoProperty(todo.data, 'DESCRIPTION'), text)
    await assertItem(rui, 'milk', { note: `${'🍊'.repeat(499)}…` })
    await rui.edit('milk', { note: 'short' })
    assert.equal(readTodoProperty((await app.get(todo.href)).data, 'DESCRIPTION'), 'short')
  })

  test('a to-do with the largest extras and note can be sent back', async () => {
    const { app, rui } = await setUp()
    await app.create('a', 'SUMMARY:milk', `X-LARGE:${'a'.repeat(64_400)}`)
    await rui.edit('milk', { note: '🍊'.repeat(500) })
    assert.equal((await app.send('PUT', 'a.ics', (await app.get('a.ics')).data)).status, 204)
  })

  test('a summary that is too long, empty or no item is still accepted', async () => {
    const { app } = await setUp()
    const long = 'x'.repeat(700)
    assert.equal(readTodoProperty((await app.create('a', `SUMMARY:${long}`)).data, 'DESCRIPTION'), long)
    for (const [index, summary] of ['', '@Lidl', 'a\0b\\nc', 'tea 2€', 'jam £3'].entries())
      await app.create(`${index}`, `SUMMARY:${summary}`)
    assert.deepEqual(await app.syncSummaries(), ['@Lidl', 'Untitled', 'a b c', 'jam £3', 'tea', `${'x'.repeat(139)}…`])
  })

  test('names and UIDs are kept exactly', async () => {
    const { app } = await setUp()
    const uids = ['a', 'A', 'á', 'a ', '7312', 'x@host/1 %41+&<🍊', 'y'.repeat(251)]
    for (const uid of uids) assert.equal(readTodoProperty((await app.create(uid, 'SUMMARY:milk')).data, 'UID'), uid)
    assert.deepEqual(
      (await app.sync()).map(({ href }) => decodeURIComponent(href)).sort(),
      uids.map(uid => `${app.path}${uid}.ics`).sort()
    )
  })

  test('a query by UID finds every to-do whose UID contains the text', async () => {
    const { app, ana } = await setUp()
    await ana.add('tea')
    const given = String(readTodoProperty((await app.find('tea')).data, 'UID'))
    for (const uid of ['Q%', 'xQ%y', 'Qz', String.raw`É🍊\\`]) await app.create(uid, 'SUMMARY:milk')
    for (const [query, expected] of [
      [buildUidQuery(given), [given]],
      [buildUidQuery(given.slice(3)), [given]],
      [buildUidQuery('Q%'), ['Q%', 'xQ%y']],
      [buildUidQuery('qz'), []],
      [buildUidQuery('qZ', ''), ['Qz']],
      [buildUidQuery('É🍊\\'), ['É🍊\\']],
      [buildUidQuery('é', 'collation="i;unicode-casemap"'), ['É🍊\\']],
      [buildUidQuery('Q', 'negate-condition="yes"'), [given, 'É🍊\\']]
    ] as const) {
      const { responses } = parseMultistatus(await app.send('REPORT', '', query))
      const uids = responses.map(found => readTodoProperty(found['calendar-data'] ?? '', 'UID'))
      assert.deepEqual(uids.sort(), expected, query)
    }
  })

  test('a UID cannot be used twice or changed', async () => {
    const { app, ana } = await setUp()
    await ana.add('tea')
    for (const { href, data } of [await app.create('a', 'SUMMARY:milk'), await app.find('tea')]) {
      const response = await app.send('PUT', 'other.ics', data)
      assertDavError(response, 409, 'no-uid-conflict')
      assert.ok(response.text.includes(href))
      assertDavError(await app.send('PUT', href, buildTodo('other', 'SUMMARY:jam')), 409, 'no-uid-conflict')
    }
    assert.deepEqual(await app.syncSummaries(), ['milk', 'tea'])
  })
})
