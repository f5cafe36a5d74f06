import assert from 'node:assert/strict'
import { before, type TestContext, test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import { MAX_NOTE_LENGTH } from '../../src/model/limits.ts'
import { assertAppliedAndGetVersion } from '../helper/list-services.ts'
import {
  assertProblemResponse,
  createSuiteCleanupScope,
  createTempFolder,
  createTestDatabase,
  createTestList,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  openTestStore,
  startPerTestDatabaseServer,
  startTestServerProcess,
  TestList,
  type TestSite
} from '../helper.ts'

/** With full notes, these items take two packets. largest-export.test.ts uses the default packet size. */
const ITEM_COUNT = 1500

forEachEngine(
  'a change that exceeds max_allowed_packet',
  engine => {
    const site = { scope: createSuiteCleanupScope() } as TestSite
    before(async () => {
      const options = ['--max-allowed-packet=1M']
      const folder = await createTempFolder(site.scope)
      const server = await startPerTestDatabaseServer(site.scope, 'mariadb', folder, { options })
      assert.ok(server, 'MariaDB is not installed')
      site.database = await createTestDatabase(site.scope, engine, { server, name: 'lists' })
      site.server = await startTestServerProcess(site.scope, site.database.env)
    })

    /** Imports a list, and returns it with the version that the import reported. */
    async function importList(t: TestContext) {
      const user = await createTestUser(t, site)
      const note = 'n'.repeat(MAX_NOTE_LENGTH)
      const items = Array.from({ length: ITEM_COUNT }, (_, n) => ({ name: `x${n.toString(36)}x`, note, price: 1 }))
      const raw = Buffer.from(JSON.stringify({ lists: [{ name: 'Longa', currency: 'EUR', items }] }))
      const response = await user.api.post('/import', undefined, { raw, headers: { 'content-type': 'text/plain' } })
      assert.equal(response.status, 201, response.text.slice(0, 500))
      const [{ id, version }] = (response.json() as { lists: [{ id: string; version: number }] }).lists
      return { user, list: new TestList(user, id), version }
    }
    const readRows = ({ id }: TestList) =>
      site.database.query(`select id_compras, tipo, note, price from compras where list_id = ${id} order by id_compras`)
    const countRows = async (list: TestList) => (await readRows(list)).length
    const readVersion = async ({ user, apiPath }: TestList) => getChangeVersionFromResponse(await user.api.get(apiPath))

    test('deletes a list, once however often it is sent, and restores it', async t => {
      const { user, list } = await importList(t)
      const rows = await readRows(list)
      const options = { headers: { 'if-match': '*', 'idempotency-key': 'delete' } }
      const deleted = await user.api.delete(list.apiPath, options)
      assert.equal(deleted.status, 200, deleted.text)
      assert.equal(await countRows(list), 0)
      const retried = await user.api.delete(list.apiPath, options)
      assert.deepEqual([retried.headers['idempotency-replayed'], retried.json()], ['true', deleted.json()])
      assert.equal(await list.post('/restore'), await readVersion(list))
      assert.deepEqual(await readRows(list), rows)
      await list.getPage('/historico')
    })

    test('is undone and redone as a whole, from any of its parts', async t => {
      const { user, list, version } = await importList(t)
      assert.ok(version > 2, 'the items were added in parts')
      assert.equal(await readVersion(list), version)
      const rows = await readRows(list)
      const undo = await list.undo(version)
      assert.equal(await countRows(list), 0)
      assertProblemResponse(await user.api.post(`${list.apiPath}/changes/2/undo`), 409, 'undone')
      await list.undo(undo)
      assert.deepEqual(await readRows(list), rows)
      await list.undo(2)
      assert.equal(await countRows(list), 0)
    })

    test('reverts a list to a version, and back', async t => {
      const { list, version } = await importList(t)
      const rows = await readRows(list)
      await list.post('/undo', { since: 1 })
      assert.equal(await countRows(list), 0)
      await list.post('/undo', { since: version })
      assert.deepEqual(await readRows(list), rows)
    })

    test('is reverted as a whole from a version between its parts', async t => {
      const { list } = await importList(t)
      await list.post('/undo', { since: 2 })
      assert.equal(await countRows(list), 0)
    })

    test('copies a list, with items whose versions match the response, also on a retry', async t => {
      const { user, list } = await importList(t)
      const copy = await createTestList(user)
      const fill = () =>
        user.api.post(`${copy.apiPath}/fill`, { from: list.id }, { headers: { 'idempotency-key': 'fill' } })
      const filled = await fill()
      const { items } = filled.json() as { items: { id: string; version: number }[] }
      assert.equal(items.length, ITEM_COUNT)
      assert.deepEqual((await fill()).json(), filled.json())
      const stored = await user.api.get(`${copy.apiPath}/items/${items[0]?.id}`)
      assert.equal(getChangeVersionFromResponse(stored), items[0]?.version)
      await copy.undo(getChangeVersionFromResponse(filled))
      assert.deepEqual([await countRows(list), await countRows(copy)], [ITEM_COUNT, 0])
    })

    test('moves all items, and undoes that on both lists', async t => {
      const { user, list } = await importList(t)
      const rows = await readRows(list)
      const other = await createTestList(user)
      const store = await openTestStore(t, site.database.env)
      const ids = rows.map(row => Number(row.id_compras))
      const access = createOwnerListAccess(user.id, Number(list.id))
      const moved = await createItemService(store).move(store.createJobSession('test'), access, ids, Number(other.id))
      assert.deepEqual([await countRows(list), await countRows(other)], [0, ITEM_COUNT])
      const undo = await list.undo(assertAppliedAndGetVersion(moved))
      assert.deepEqual([await readRows(list), await countRows(other)], [rows, 0])
      await list.undo(undo)
      assert.deepEqual([await countRows(list), await readRows(other)], [0, rows])
    })

    test('is in the account’s data export, and is deleted with the account', async t => {
      const { user, list } = await importList(t)
      getChangeVersionFromResponse(await user.api.delete(list.apiPath, IF_MATCH_ANY_OPTIONS))
      const { changes } = (await user.get('/conta/copia.json')).json() as {
        changes: { kind: string; detail: { items: unknown[] } }[]
      }
      assert.equal(changes.flatMap(({ kind, detail }) => (kind === 'drop' ? detail.items : [])).length, ITEM_COUNT)
      await deleteAccountViaForm(user)
      await eventually(async () =>
        assert.deepEqual(await site.database.query(`select version from changes where list_id = ${list.id}`), [])
      )
    })
  },
  { only: ['mariadb'] }
)
