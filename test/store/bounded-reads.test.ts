import assert from 'node:assert/strict'
import { test } from 'node:test'
import { searchRules } from '../../src/lists/search/service.ts'
import { shopRules } from '../../src/lists/shops/service.ts'
import { deleteOverdue } from '../../src/store/delete-expired.ts'
import { family } from '../helper/list-fixtures.ts'
import { forEachEngine } from '../helper.ts'

forEachEngine('work on much data', engine => {
  const { site, one, make } = family(engine)

  test('pruning deletes large changes in batches of 2 MB, the oldest first', async () => {
    const { id, ownerId } = await make(await site.addAccount(), 'Festa')
    for (const n of [1, 2, 3]) {
      await site.database.query(
        `insert into changes (list_id, version, account_id, change_key, digest, kind, detail, at)
         values (${id}, ${10 + n}, ${ownerId}, 'k${n}', '-', 'add', '${'x'.repeat(900_000)}', ${n})`
      )
    }
    assert.deepEqual(await deleteOverdue(one.db, 'changes', 10, 200), { count: 2, hasMore: true })
    assert.ok(await one.store.history.exists(one.db, Number(id), 13))
    assert.deepEqual(await deleteOverdue(one.db, 'changes', 10, 200), { count: 1, hasMore: false })
  })

  test('a search reads shared lists in parts, and finds the oldest item', async () => {
    const { id, ownerId } = await make(await site.addAccount(), 'Festa')
    const accountId = await site.addAccount()
    await one.store.members.add(one.db, { listId: Number(id), accountId, role: 'reader', joinedAt: 1 })
    const rows = ['bolo', ...Array(2100).fill('sal')].map(type => `(${ownerId}, ${id}, '${type}', 1, '')`)
    await site.database.query(
      `insert into compras (id_cliente, list_id, tipo, quantidade, local) values ${rows.join()}`
    )
    const sizes: number[] = []
    const shared: typeof one.store.search.shared = async (...query) => {
      const part = await one.store.search.shared(...query)
      sizes.push(part.length)
      return part
    }
    const search = searchRules({ ...one.store, search: { ...one.store.search, shared } })
    const { found, more } = await search.find(one.db, accountId, 'bolo')
    assert.deepEqual([found.map(({ type }) => type), more, sizes], [['bolo'], false, [2000, 101]])
  })

  test('a shopping trip is stored with 1,000 names at most, however many were ticked at once', async () => {
    const accountId = await site.addAccount()
    const shops = shopRules(one.store, error => assert.fail(String(error)))
    shops.walked(
      accountId,
      Array.from({ length: 1200 }, (_, n) => ({ type: `item ${n}`, shop: 'Lidl', doneAt: n === 0 ? 1000 : 2000 }))
    )
    await shops.settled()
    const row = await one.store.shopOrders.find(one.db, accountId, 'lidl')
    assert.equal(row?.trips.match(/item \d+/g)?.length, 1000)
  })
})
