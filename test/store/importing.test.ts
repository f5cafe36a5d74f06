import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ImportExportItem, ListData } from '../../src/formats/types.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createImportService, withGuessedAisles } from '../../src/lists/import-export/service.ts'
import { MAX_OWNED_LISTS } from '../../src/model/limits.ts'
import { TIME_SLICE_MS } from '../../src/shared/event-loop.ts'
import { countEventLoopTurns } from '../helper/event-loop.ts'
import { createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, needsManyRows, setUpSuiteSite } from '../helper.ts'

const item = (name: string, overrides: Partial<ImportExportItem> = {}): ImportExportItem => ({
  name,
  thousandths: 1500,
  unit: 'kg',
  shop: 'Praça',
  note: 'maduro',
  done: false,
  ...overrides
})
const list = (name: string, items: ImportExportItem[] = [], isTemplate = false): ListData => ({
  name,
  isTemplate,
  items
})

test('guessing the aisles of an import lets the event loop turn between slow items', async t => {
  const lists = [list('Casa', Array(20).fill(item('Pêra')))]
  assert.ok((await countEventLoopTurns(t, TIME_SLICE_MS, () => withGuessedAisles(lists))) >= 20)
})

forEachEngine('importing lists', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, view } = createListHelpers(site)
  const importer = (device = deviceA) => createImportService(device.store, device.lists)
  const importLists = (accountId: number, fileLists: ListData[], key?: string, device = deviceA) =>
    importer(device).importLists(device.db, accountId, fileLists, key)
  const listNames = async (accountId: number) =>
    (await deviceB.lists.findAll(deviceB.db, accountId)).filter(({ isFirst }) => !isFirst).map(({ name }) => name)

  // On a database server, the advancing clock would end the transaction.
  if (engine === 'sqlite')
    test('lets the event loop turn between slow items, also in its transaction', async t => {
      const [owner, lists] = [await site.addAccount(), [list('Casa', Array(200).fill(item('Pêra')))]]
      const guessingTurns = await countEventLoopTurns(t, TIME_SLICE_MS, () => withGuessedAisles(lists))
      const turns = await countEventLoopTurns(t, TIME_SLICE_MS, () => importLists(owner, lists))
      assert.ok(turns >= 2 * guessingTurns, `${turns} turns, of which ${guessingTurns} for the aisles`)
    })

  test('creates the lists and their items in order', async () => {
    const owner = await site.addAccount()
    const fileItems = [item('Pêra'), item('Ovos', { done: true, note: '' }), item('Sal', { shop: '', unit: '' })]
    const imported = await importLists(owner, [
      list('Casa', fileItems),
      list('Festa'),
      list('Férias', [item('Sol')], true)
    ])
    assert.ok(isSuccess(imported) && imported.lists.length === 3)
    const [homeId = 0, , holidaysId = 0] = imported.lists
    const listView = await view({ ownerId: owner, actorId: owner, role: 'owner', historyStart: 0, id: homeId })
    assert.deepEqual(
      listView.items.map(({ name, doneAt, thousandths, unit, shop, note }) => [
        name,
        !!doneAt,
        thousandths,
        unit,
        shop,
        note
      ]),
      [
        ['Pêra', false, 1500, 'kg', 'Praça', 'maduro'],
        ['Sal', false, 1500, '', '', 'maduro'],
        ['Ovos', true, 1500, 'kg', 'Praça', '']
      ]
    )
    const all = await deviceB.lists.findAll(deviceB.db, owner)
    assert.deepEqual(all.find(({ id }) => id === holidaysId)?.isTemplate, true)
    assert.deepEqual(await listNames(owner), ['Casa', 'Festa', 'Férias'])
  })

  test('is idempotent across concurrent requests and servers', async () => {
    const owner = await site.addAccount()
    const fileLists = [list('Casa', [item('Pão')]), list('Festa')]
    const results = await Promise.all(
      [deviceA, deviceB, deviceA].map(device => importLists(owner, fileLists, 'k', device))
    )
    assert.deepEqual(results.map(({ status }) => status).sort(), ['applied', 'replayed', 'replayed'])
    assert.deepEqual(new Set(results.map(result => JSON.stringify(isSuccess(result) && result.lists))).size, 1)
    assert.deepEqual(await listNames(owner), ['Casa', 'Festa'])
    assert.deepEqual(await importLists(owner, [list('Outra')], 'k'), { status: 'keyReused' })
  })

  test('is atomic when the list limit would be exceeded', async () => {
    const owner = await site.addAccount()
    const buildLists = (count: number) => Array.from({ length: count }, (_, n) => list(`L${n}`))
    assert.equal((await importLists(owner, buildLists(MAX_OWNED_LISTS - 1))).status, 'applied')
    assert.deepEqual(await importLists(owner, [list('Casa', [item('Pão')]), list('Festa')]), { status: 'tooManyLists' })
    assert.equal((await listNames(owner)).length, MAX_OWNED_LISTS - 1)
  })

  test('can be undone in one step, and only by the owner', async () => {
    const [owner, otherAccount] = [await site.addAccount(), await site.addAccount()]
    const imported = await importLists(owner, [list('Casa', [item('Pão')]), list('Festa')])
    assert.ok(isSuccess(imported))
    assert.equal(await importer().undoImport(deviceA.db, otherAccount, imported, 'a'), undefined)
    assert.deepEqual(await listNames(owner), ['Casa', 'Festa'])
    assert.deepEqual(await importer().undoImport(deviceA.db, owner, imported, 'b'), imported.lists)
    assert.deepEqual(await listNames(owner), [])
    const removed = await deviceB.lists.findRecentlyRemoved(deviceB.db, owner)
    assert.deepEqual(removed.map(({ name }) => name).sort(), ['Casa', 'Festa'])
  })

  test('accepts a list of the maximum length', needsManyRows, async () => {
    const owner = await site.addAccount()
    const fileLists = [
      list(
        'Tudo',
        Array.from({ length: 10_000 }, (_, n) => item(`Artigo ${n}`))
      )
    ]
    const imported = await importLists(owner, fileLists)
    assert.ok(isSuccess(imported))
    const listView = await view({ ownerId: owner, actorId: owner, role: 'owner', historyStart: 0, id: imported.listId })
    assert.deepEqual(
      listView.items.map(({ name }) => name),
      fileLists[0]?.items.map(({ name }) => name)
    )
  })

  test('undoing twice returns the same result, and nothing for another account', async () => {
    const importing = createImportService(deviceA.store, deviceA.lists)
    const accountId = await site.addAccount()
    const imported = await importing.importLists(deviceA.db, accountId, [
      { name: 'Festa', isTemplate: false, items: [] }
    ])
    assert.ok(isSuccess(imported))
    assert.deepEqual(await importing.undoImport(deviceA.db, accountId, imported, 'key'), imported.lists)
    assert.deepEqual(await importing.undoImport(deviceA.db, accountId, imported, 'key'), imported.lists)
    assert.equal(await importing.undoImport(deviceA.db, await site.addAccount(), imported, 'key'), undefined)
  })
})
