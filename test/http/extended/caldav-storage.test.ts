import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getDefaultUidPrefix, parseSyncToken, toDefaultIdentity } from '../../../src/lists/todos/identity.ts'
import { pruneExpiredData } from '../../../src/pruning.ts'
import { DAY_MS } from '../../../src/shared/time.ts'
import { buildTodo, TestTaskApp } from '../../helper/caldav.ts'
import { setUpPushSite } from '../../helper/push-site.ts'
import {
  createTestList,
  createTestUser,
  deleteAccountViaForm,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../../helper.ts'

forEachEngine('CalDAV: what a write leaves behind', engine => {
  const { site, parts, createHousehold, sendAll } = setUpPushSite(engine)
  const selectRows = (table: string, { id }: TestList) =>
    site.database.query(`select * from ${table} where list_id = ${id}`)
  const countRows = async (list: TestList) => [
    (await selectRows('todo_identities', list)).length,
    (await selectRows('todo_extras', list)).length
  ]

  test('a new to-do notifies the partner, and a new due date does not', async t => {
    const { rui, device } = await createHousehold(t)
    const app = new TestTaskApp(rui)
    const todo = await app.create('a', 'SUMMARY:milk')
    await sendAll()
    await app.update(todo, { DUE: '20270105T100000Z' })
    await sendAll()
    assert.equal(device.messages.length, 1)
    assert.match(JSON.stringify(device.messages), /milk/)
  })

  test('identities, sync tokens and extras have their stored formats', async t => {
    const list = { id: 7, createdAt: 1_800_000_000_000 }
    assert.deepEqual(toDefaultIdentity(getDefaultUidPrefix(list), 3), {
      name: 'carrinho-0f8cda553f7928d1-3.ics',
      uid: 'carrinho-0f8cda553f7928d1-3'
    })
    assert.equal(parseSyncToken(list, 'urn:carrinho:sync:0f8cda553f7928d1:12'), 12)
    const { ana } = await createHousehold(t)
    const longNote = 'x'.repeat(501)
    await new TestTaskApp(ana).create('a', 'SUMMARY:milk', 'PRIORITY:3', `DESCRIPTION:${longNote}`)
    const [row] = await selectRows('todo_extras', ana)
    assert.deepEqual(JSON.parse(String(row?.extras)), {
      properties: [['priority', {}, 'integer', 3]],
      components: [],
      timeZones: [],
      longNote
    })
  })

  test('a poll of an unchanged list reads no items', async t => {
    const app = new TestTaskApp((await createHousehold(t)).rui)
    await app.create('a', 'SUMMARY:milk')
    await app.sync()
    await app.send('PROPFIND', '/dav/')
    await site.database.query('alter table compras rename to hidden_items')
    try {
      assert.deepEqual(await app.sync(), [])
      assert.ok((await app.send('PROPFIND', '/dav/')).text.includes(app.syncToken))
      assert.equal((await app.requestSync('')).status, 500, 'a failed read is not an empty list')
    } finally {
      await site.database.query('alter table hidden_items rename to compras')
    }
  })

  test('a deleted account’s extras are deleted, and the heir’s app keeps syncing', async t => {
    const { ana, rui } = await createHousehold(t)
    await new TestTaskApp(ana).create('a', 'SUMMARY:milk', 'PRIORITY:3')
    const app = new TestTaskApp(rui)
    const todo = await app.find('milk')
    await deleteAccountViaForm(ana.user)
    await pruneExpiredData(parts.store)
    assert.deepEqual([await app.find('milk'), await app.get(todo.href), await countRows(rui)], [todo, todo, [1, 0]])
  })

  test('pruning keeps a removed to-do’s rows while a sync can report it, and a listed one’s for ever', async t => {
    const { ana } = await createHousehold(t)
    const app = new TestTaskApp(ana)
    for (const name of ['milk', 'tea']) await app.create(name, `SUMMARY:${name}`, 'PRIORITY:3')
    await app.sync()
    await ana.buy('tea')
    await pruneExpiredData(parts.store, Date.now() + 100 * DAY_MS)
    assert.deepEqual([await app.syncSummaries(), await countRows(ana)], [['milk'], [2, 2]])
    await pruneExpiredData(parts.store, Date.now() + 400 * DAY_MS)
    assert.deepEqual(await countRows(ana), [1, 1])
    assert.equal((await selectRows('todo_identities', ana))[0]?.uid, 'milk')
  })
})

describe('CalDAV: the history limit', () => {
  const site = setUpSuiteSite('sqlite', { env: { HISTORY_LIMIT_MB: '1' } })

  test('counts the extras', async t => {
    const app = new TestTaskApp(await createTestList(await createTestUser(t, site)))
    const statuses = new Set()
    for (let n = 0; n < 45; n++)
      statuses.add(
        (await app.send('PUT', `${n}`, buildTodo(`${n}`, 'SUMMARY:milk', `X-A:${'a'.repeat(30_000)}`))).status
      )
    assert.deepEqual([...statuses], [201, 429])
  })
})
