import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { finished } from 'node:stream/promises'
import { before, test } from 'node:test'
import { MAX_ITEMS_PER_LIST } from '../../src/model/limits.ts'
import {
  assertDavError,
  buildDavXml,
  buildTodo,
  DAV_DATA_PROPERTIES,
  parseMultistatus,
  TestTaskApp
} from '../helper/caldav.ts'
import { createTestList, forEachEngine, setUpSuiteSite } from '../helper.ts'

const HEAP_MB = 128

forEachEngine('CalDAV with a full list', engine => {
  const env = { NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}` }
  const site = setUpSuiteSite(engine, { household: true, server: 'own-process', env })
  let app: TestTaskApp

  before(async () => {
    const list = await createTestList(site.users.ana)
    const rows = Array(500).fill(`(${list.user.id}, ${list.id}, 'milk', 1, '')`)
    for (let count = 0; count < MAX_ITEMS_PER_LIST; count += rows.length)
      await site.database.query(`insert into compras (id_cliente, list_id, tipo, quantidade, local) values ${rows}`)
    app = new TestTaskApp(list)
  })

  /** Returns the response before its body is read. */
  async function startQuery(): Promise<IncomingMessage> {
    const outgoing = request(app.url + app.path, { method: 'REPORT', headers: { authorization: app.authorization } })
    const [response] = await once(outgoing.end(buildDavXml('C:calendar-query', DAV_DATA_PROPERTIES)), 'response')
    assert.equal(response.statusCode, 207)
    return response
  }

  test('a sync, a listing and one multiget each return every item', async () => {
    assert.equal((await app.sync()).length, MAX_ITEMS_PER_LIST)
    const [, ...listed] = parseMultistatus(await app.send('PROPFIND')).responses
    const hrefs = listed.map(({ href }) => `<D:href>${app.url}${href}</D:href>`).join('\n')
    const { responses } = parseMultistatus(
      await app.send('REPORT', '', buildDavXml('C:calendar-multiget', DAV_DATA_PROPERTIES + hrefs))
    )
    assert.deepEqual(
      responses.map(({ getetag }) => getetag).sort(),
      [...app.cache.values()].map(({ etag }) => etag).sort()
    )
  })

  test('a new to-do is refused, and a tick syncs alone', async () => {
    assertDavError(await app.send('PUT', 'a.ics', buildTodo('a', 'SUMMARY:tea')), 507, 'quota-not-exceeded')
    await app.update(await app.find('milk'), { STATUS: 'COMPLETED' })
    assert.equal((await app.sync()).length, 1)
  })

  test('a response that is larger than the heap is streamed', async t => {
    const extras = JSON.stringify({
      properties: [['x-a', {}, 'unknown', 'a'.repeat(15_000)]],
      components: [],
      timeZones: []
    })
    await site.database.query(`insert into todo_extras (account_id, item_id, list_id, extras, checked_at)
      select id_cliente, id_compras, list_id, '${extras}', ${Date.now()} from compras`)
    let bytes = 0
    for await (const chunk of await startQuery()) bytes += chunk.length
    assert.ok(bytes > HEAP_MB * 1024 * 1024)

    await t.test('and unread ones delay only their account, until they are closed', async () => {
      const unread = await Promise.all([1, 2, 3, 4].map(startQuery))
      assert.equal((await app.requestSync()).status, 503)
      assert.deepEqual(await new TestTaskApp(await createTestList(site.users.rui)).sync(), [])
      for (const response of unread) response.destroy()
      assert.equal((await app.requestSync()).status, 207)
    })

    await t.test('and breaks off if the database fails halfway', async () => {
      const response = await startQuery()
      await site.database.query('alter table todo_extras rename to hidden_extras')
      await assert.rejects(finished(response.resume()), /aborted/)
      assert.equal((await app.send('PROPFIND', '/dav/')).status, 207)
    })
  })
})
