import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { DAVClient } from 'tsdav'
import { buildTodo, readTodoProperty, withTodoProperties } from '../helper/caldav.ts'
import { createTestList, createTestUser, forEachEngine, setUpSuiteSite } from '../helper.ts'
import { assertItems, getCredentials } from './clients.ts'

/** By default, tsdav requests only events. */
const filters = [
  { 'comp-filter': { _attributes: { name: 'VCALENDAR' }, 'comp-filter': { _attributes: { name: 'VTODO' } } } }
]

forEachEngine('tsdav', engine => {
  const site = setUpSuiteSite(engine)

  async function connect(t: TestContext) {
    const list = await createTestList(await createTestUser(t, site))
    const { url, ...credentials } = getCredentials(list)
    const client = new DAVClient({ serverUrl: url, credentials, authMethod: 'Basic', defaultAccountType: 'caldav' })
    await client.login()
    const calendar = (await client.fetchCalendars()).find(({ displayName }) => displayName === 'Casa')
    assert.ok(calendar)
    return { list, client, calendar }
  }

  test('discovers a list from the site’s URL', async t => {
    const { list, calendar } = await connect(t)
    assert.deepEqual([calendar.url, calendar.components], [`${site.server.url}/dav/${list.id}/`, ['VTODO']])
    assert.ok(calendar.reports.includes('syncCollection'))
  })

  test('adds, renames, annotates, ticks, unticks and deletes an item', async t => {
    const { list, client, calendar } = await connect(t)
    const fetchTodo = async () =>
      (await client.fetchCalendarObjects({ calendar, filters }))[0] ?? assert.fail('no to-do')
    await client.createCalendarObject({
      calendar,
      filename: 'a.ics',
      iCalString: buildTodo('a', 'SUMMARY:oranges 2kg')
    })
    await assertItems(list, ['2 kg oranges'])
    for (const [property, value, item] of [
      ['SUMMARY', '3 lemons', '3 lemons'],
      ['DESCRIPTION', 'ripe, <big> & sweet', '3 lemons (ripe, <big> & sweet)'],
      ['STATUS', 'COMPLETED', '✓ 3 lemons (ripe, <big> & sweet)'],
      ['STATUS', 'NEEDS-ACTION', '3 lemons (ripe, <big> & sweet)']
    ] as const) {
      const todo = await fetchTodo()
      await client.updateCalendarObject({
        calendarObject: { ...todo, data: withTodoProperties(todo.data, { [property]: value }) }
      })
      await assertItems(list, [item])
    }
    await client.deleteCalendarObject({ calendarObject: await fetchTodo() })
    await assertItems(list, [])
  })

  test('receives only the changes since its sync token', async t => {
    const { list, client, calendar } = await connect(t)
    const collection = { ...calendar, objectMultiGet: client.calendarMultiGet.bind(client) }
    async function sync() {
      const { objects, syncToken } = await client.smartCollectionSyncDetailed({ collection, method: 'webdav' })
      const { created, updated, deleted } = objects
      const removed = deleted.map(({ url }) => collection.objects?.find(cached => cached.url.endsWith(url)))
      Object.assign(collection, { syncToken, objects: [...(collection.objects ?? []), ...created] })
      return [created, updated, removed].map(todos => todos.map(todo => readTodoProperty(todo?.data, 'SUMMARY')).sort())
    }
    await list.add('bread', 'milk', 'rice')
    assert.deepEqual(await sync(), [['bread', 'milk', 'rice'], [], []])
    await list.add('tea')
    await list.edit('milk', { quantity: 2 })
    await list.buy('bread')
    assert.deepEqual(await sync(), [['tea'], ['2 milk'], ['bread']])
    assert.deepEqual(await sync(), [[], [], []])
  })
})
