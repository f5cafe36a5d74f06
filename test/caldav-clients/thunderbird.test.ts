import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import { TestTaskApp } from '../helper/caldav.ts'
import { createTestList, createTestUser, eventually, setUpSuiteSite } from '../helper.ts'
import { assertItems, getCredentials, skipWithoutClient } from './clients.ts'
import { type CallThunderbird, startThunderbird } from './thunderbird.ts'

const REMINDER = { due: '20990705T180000', timeZone: 'Europe/Lisbon', alarm: '-PT15M' }

describe('Thunderbird', { skip: skipWithoutClient('thunderbird') }, () => {
  const site = setUpSuiteSite('sqlite')
  let call: CallThunderbird
  before(async () => {
    call = await startThunderbird(site.scope)
  })

  async function subscribe(t: TestContext, ...items: string[]) {
    const list = await createTestList(await createTestUser(t, site))
    for (const item of items) await list.add(item)
    await call('subscribe', getCredentials(list), 'Casa')
    t.after(() => call('unsubscribe'))
    return list
  }

  async function assertTasksAfterSync(...expected: object[]) {
    await call('sync')
    await eventually(async () => assert.deepEqual(await call('read'), expected))
  }

  test('discovers a list from the site’s URL, and receives its items, changes and removals', async t => {
    const list = await subscribe(t, 'bread', 'milk')
    assert.deepEqual(await call('read'), [{ title: 'bread' }, { title: 'milk' }])
    await list.buy('bread')
    await list.edit('milk', { quantity: 2, note: 'whole', done: true })
    await list.type('maçãs')
    await assertTasksAfterSync({ title: '2 milk', descriptionText: 'whole', isCompleted: true }, { title: 'maçãs' })
  })

  test('adds, edits, ticks, unticks and deletes an item', async t => {
    const list = await subscribe(t)
    await call('add', { title: 'oranges 2kg' })
    await assertItems(list, ['2 kg oranges'])
    await call('edit', '2 kg oranges', { title: '3 lemons', descriptionHTML: '<i>ripe</i>, big' })
    await assertItems(list, ['3 lemons (ripe, big)'])
    await call('edit', '3 lemons', { isCompleted: true })
    await assertItems(list, ['✓ 3 lemons (ripe, big)'])
    await call('edit', '3 lemons', { isCompleted: false })
    await assertItems(list, ['3 lemons (ripe, big)'])
    await call('remove', '3 lemons')
    await assertItems(list, [])
    await assertTasksAfterSync()
  })

  test('a due date in Europe/Lisbon and its alarm survive an edit on the site', async t => {
    const list = await subscribe(t)
    await call('add', { title: 'milk', ...REMINDER })
    await list.edit('milk', { quantity: 2 })
    await assertTasksAfterSync({ title: '2 milk', ...REMINDER })
  })

  test('a completed occurrence of a repeating item survives an edit on the site', async t => {
    const list = await subscribe(t)
    await new TestTaskApp(list).create('a', 'SUMMARY:milk', 'DTSTART:20990105T100000Z', 'RRULE:FREQ=WEEKLY')
    await assertTasksAfterSync({ title: 'milk' })
    await call('completeFirstOccurrence', 'milk')
    await list.edit('milk', { quantity: 2 })
    await assertTasksAfterSync({ title: '2 milk' })
    assert.equal(await call('isFirstOccurrenceCompleted', '2 milk'), true)
  })

  test('a due date in each of its largest time zones fits within the size limit', async t => {
    const list = await subscribe(t, 'milk')
    await call('edit', 'milk', REMINDER)
    for (const timeZone of await call<string[]>('listLargestTimeZones', 5)) {
      await call('edit', 'milk', { due: REMINDER.due, timeZone })
      const [row] = await site.database.query(`select extras from todo_extras where list_id = ${list.id}`)
      const extras = String(row?.extras)
      assert.ok(extras.includes(timeZone), timeZone)
      t.diagnostic(`${timeZone}: ${Buffer.byteLength(extras)} bytes`)
    }
  })

  test('starts again if its sync token is older than the stored history', async t => {
    const list = await subscribe(t, 'bread', 'milk')
    const version = await list.buy('bread')
    await list.add('tea')
    await site.database.query(`delete from changes where list_id = ${list.id} and version <= ${version}`)
    await assertTasksAfterSync({ title: 'milk' }, { title: 'tea' })
    await list.buy('milk')
    await assertTasksAfterSync({ title: 'tea' })
  })
})
