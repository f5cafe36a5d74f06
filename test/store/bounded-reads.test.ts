import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSearchService } from '../../src/lists/search/service.ts'
import { createShopService } from '../../src/lists/shops/service.ts'
import { deleteExpiredRows } from '../../src/store/delete-expired.ts'
import { createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('bounded work on large data', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, createList } = createListHelpers(site)

  test('pruning deletes large changes in batches of 2 MB, the oldest first', async () => {
    const { id, ownerId } = await createList(await site.addAccount(), 'Festa')
    for (const n of [1, 2, 3]) {
      await site.database.query(
        `insert into changes (list_id, version, account_id, change_key, digest, kind, detail, at)
         values (${id}, ${10 + n}, ${ownerId}, 'k${n}', '-', 'add', '${'x'.repeat(900_000)}', ${n})`
      )
    }
    assert.deepEqual(await deleteExpiredRows(deviceA.db, 'changes', 10, 200), { count: 2, hasMore: true })
    assert.ok(await deviceA.store.history.exists(deviceA.db, Number(id), 13))
    assert.deepEqual(await deleteExpiredRows(deviceA.db, 'changes', 10, 200), { count: 1, hasMore: false })
  })

  test('search reads shared lists in batches, and finds the oldest item', async () => {
    const { id, ownerId } = await createList(await site.addAccount(), 'Festa')
    const accountId = await site.addAccount()
    await deviceA.store.members.add(deviceA.db, {
      listId: Number(id),
      accountId,
      role: 'reader',
      joinedAt: 1,
      historyStart: 0
    })
    const rows = ['bolo', ...Array(2100).fill('sal')].map(type => `(${ownerId}, ${id}, '${type}', 1, '')`)
    await site.database.query(
      `insert into compras (id_cliente, list_id, tipo, quantidade, local) values ${rows.join()}`
    )
    const sizes: number[] = []
    const findSharedItems: typeof deviceA.store.search.findSharedItems = async (...query) => {
      const batch = await deviceA.store.search.findSharedItems(...query)
      sizes.push(batch.length)
      return batch
    }
    const search = createSearchService({ ...deviceA.store, search: { ...deviceA.store.search, findSharedItems } })
    const { found, more } = await search.find(deviceA.db, accountId, 'bolo')
    assert.deepEqual([found.map(({ name }) => name), more, sizes], [['bolo'], false, [2000, 101]])
  })

  test('a shopping trip is stored with 1,000 names at most, however many were ticked at once', async () => {
    const accountId = await site.addAccount()
    const shops = createShopService(deviceA.store, error => assert.fail(String(error)))
    shops.enqueueTicks(
      accountId,
      Array.from({ length: 1200 }, (_, n) => ({ name: `item ${n}`, shop: 'Lidl', doneAt: n === 0 ? 1000 : 2000 }))
    )
    await shops.whenIdle()
    const row = await deviceA.store.shopOrders.find(deviceA.db, accountId, 'lidl')
    assert.equal(row?.trips.match(/item \d+/g)?.length, 1000)
  })
})
