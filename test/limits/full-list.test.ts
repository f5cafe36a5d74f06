import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { MAX_ITEMS_AFTER_UNDO, MAX_ITEMS_PER_LIST } from '../../src/model/limits.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

const full = { status: 'full' }

forEachEngine('a full list', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, createAccountWithItems, createList } = createListHelpers(site)

  const countItems = async ({ ownerId: accountId }: ListAccess): Promise<number> => {
    const rows = await site.database.query(
      `select count(*) as n from compras where id_cliente = ${accountId} and list_id = 0`
    )
    return Number(rows[0]?.n)
  }

  async function insertItems({ ownerId }: ListAccess, count: number): Promise<void> {
    for (let remaining = count; remaining > 0; remaining -= 500) {
      const rows = Array(Math.min(remaining, 500)).fill(`(${ownerId}, 'x', 1, 'y')`).join()
      await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows}`)
    }
  }

  /** Creates a first list with `size` items but few changes, as pasting lists does. */
  async function createListOfSize(size: number): Promise<ListAccess> {
    const { access } = await createAccountWithItems('a')
    await insertItems(access, size - 1)
    return access
  }
  const buildItems = (size: number) => Array.from({ length: size }, (_, n) => buildItem(`novo ${n}`))

  test('rejects new items from add, move, copy and fill, but allows merging', async () => {
    const where = await createListOfSize(MAX_ITEMS_PER_LIST)
    const other = await createList(where.ownerId, 'Outra')
    const [moved = 0] = await add(other, buildItem('m'))
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, where, [buildItem('b')]), full)
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, where, [buildItem('b'), buildItem('c')]), full)
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, where, [{ ...buildItem('b'), uid: 'u-1' }]), full)
    assert.deepEqual(await deviceA.itemService.move(deviceA.db, other, [moved], 'first'), full)
    assert.deepEqual(await deviceA.itemService.copy(deviceA.db, other, [moved], 'first'), full)
    assert.deepEqual(await deviceA.itemService.fill(deviceA.db, where, other.id), full)
    const merged = await deviceA.itemService.addItems(deviceA.db, where, [buildItem('X', { shop: '' })], {
      merge: true
    })
    assert.equal(merged.status, 'applied', 'merging needs no new row')
    assert.equal(await countItems(where), MAX_ITEMS_PER_LIST)
  })

  test('concurrent additions reach the limit but never exceed it', async () => {
    const where = await createListOfSize(MAX_ITEMS_PER_LIST - 300)
    const bulkResults = await Promise.all(
      [deviceA, deviceB, deviceA, deviceB].map(({ itemService, db }) =>
        itemService.addItems(db, where, buildItems(200))
      )
    )
    assert.deepEqual(bulkResults.map(({ status }) => status).sort(), ['applied', 'full', 'full', 'full'])
    await add(where, ...buildItems(98))
    const singleResults = await Promise.all(
      Array.from({ length: 8 }, (_, n) => {
        const { itemService, db } = n % 2 === 0 ? deviceA : deviceB
        return itemService.addItems(db, where, [buildItem(`um ${n}`)])
      })
    )
    assert.deepEqual(singleResults.map(({ status }) => status).sort(), ['applied', 'applied', ...Array(6).fill('full')])
    assert.equal(await countItems(where), MAX_ITEMS_PER_LIST)
  })

  test('undo restores removed items even beyond the limit', async () => {
    const where = await createListOfSize(MAX_ITEMS_PER_LIST - 2)
    const other = await createList(where.ownerId, 'Outra')
    const [first = 0, second = 0] = await add(where, buildItem('b'), buildItem('c'))
    const removal = assertAppliedAndGetVersion(await deviceA.itemService.removeItems(deviceA.db, where, [first]))
    await add(where, buildItem('d'))
    assert.equal((await deviceA.history.undo(deviceA.db, where, removal)).status, 'applied')
    assert.equal(await countItems(where), MAX_ITEMS_PER_LIST + 1)

    const move = assertAppliedAndGetVersion(
      await deviceA.itemService.move(deviceA.db, where, [first, second], other.id)
    )
    await add(where, buildItem('e'))
    assert.equal((await deviceA.history.undo(deviceA.db, where, move)).status, 'applied')
    assert.equal(await countItems(where), MAX_ITEMS_PER_LIST + 2)

    const last = assertAppliedAndGetVersion(await deviceA.itemService.removeItems(deviceA.db, where, [first, second]))
    await deviceA.itemService.tick(deviceA.db, where, { done: [], open: [] })
    assert.equal((await deviceA.history.undoSince(deviceA.db, where, last - 1)).status, 'applied')
    assert.equal(await countItems(where), MAX_ITEMS_PER_LIST + 2)
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, where, [buildItem('f')]), full)
  })

  test('undo fills a list up to twice the limit, and beyond that only if the list does not grow', async () => {
    const { history, itemService, db } = deviceA
    const { access: where, ids } = await createAccountWithItems('a', 'b', 'c', 'd')
    const [first = 0, second = 0, third = 0, fourth = 0] = ids
    const other = await createList(where.ownerId, 'Outra')
    const firstRemoval = assertAppliedAndGetVersion(await itemService.removeItems(db, where, [first]))
    const secondRemoval = assertAppliedAndGetVersion(await itemService.removeItems(db, where, [second]))
    const move = assertAppliedAndGetVersion(await itemService.move(db, where, [third], other.id))
    await insertItems(where, MAX_ITEMS_AFTER_UNDO - 2)

    const undo = assertAppliedAndGetVersion(await history.undo(db, where, firstRemoval))
    const undoFull = { status: 'undoFull' }
    assert.deepEqual(await history.undo(db, where, secondRemoval, 'key'), undoFull)
    assert.deepEqual(await history.undo(db, where, move), undoFull)
    assert.deepEqual(await history.undo(db, other, 2), undoFull, 'the move, from its other side')
    const tick = assertAppliedAndGetVersion(await itemService.tick(db, where, { done: [fourth] }))
    assert.equal((await history.undo(db, where, tick)).status, 'applied')
    assert.equal(await countItems(where), MAX_ITEMS_AFTER_UNDO)

    const redo = assertAppliedAndGetVersion(await history.undo(db, where, undo))
    assert.equal((await history.undo(db, where, secondRemoval, 'key')).status, 'applied')
    assert.equal((await history.undoSince(db, where, redo - 1)).status, 'applied', 'swaps one item for another')
    const last = assertAppliedAndGetVersion(await itemService.removeItems(db, where, [fourth]))
    await insertItems(where, 1)
    assert.deepEqual(await history.undoSince(db, where, last - 1), undoFull)
  })
})
