import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess, type ListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { buildTestItemContent, forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('item operations', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, view, getItem, createAccountWithItems } = createListHelpers(site)

  test('ticking and unticking set a state instead of toggling it', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const done = await deviceA.itemService.tick(deviceA.db, access, { done: [id] })
    assert.deepEqual(
      { ...done, listId: 0 },
      {
        status: 'applied',
        listId: 0,
        version: 2,
        missing: [],
        doubleTicks: [],
        hasChanged: true,
        namesById: new Map([[ids[0], 'Leite']]),
        overtaken: []
      }
    )
    const ticked = await getItem(access, id)
    assert.ok(ticked.doneAt)
    assert.equal(ticked.version, 2)
    await deviceB.itemService.tick(deviceB.db, access, { done: [id] })
    assert.deepEqual(await getItem(access, id), ticked, 'ticking again changes nothing')
    await deviceB.itemService.tick(deviceB.db, access, { open: [id] })
    assert.equal((await getItem(access, id)).doneAt, null)
  })

  if (engine === 'mariadb') {
    test('an auto-increment id collision, as Galera can cause, is retried for lists and items', async () => {
      const earlier = await createAccountWithItems('a')
      const { query } = site.database
      // MyISAM keeps the count even when the statement fails.
      await query('create table tries (n int not null) engine = MyISAM')
      try {
        for (const [table, id] of [
          ['lists', 'id'],
          ['compras', 'id_compras']
        ]) {
          await query('delete from tries')
          await query(`create trigger number_taken before insert on ${table} for each row begin
            insert into tries values (1);
            if (select count(*) from tries) < 4 then set new.${id} = (select min(${id}) from ${table}); end if;
          end`)
          const fresh: ListAccess = createOwnerListAccess(await site.addAccount())
          const where = table === 'lists' ? fresh : earlier.access
          await add(where, buildItem('Leite'))
          if (table === 'compras')
            await deviceA.itemService.addItems(deviceA.db, where, [buildItem('Sal'), buildItem('Alho')])
          await query('drop trigger number_taken')
          const itemNames = (await view(where)).items.map(({ name }) => name)
          assert.deepEqual(itemNames, table === 'lists' ? ['Leite'] : ['Alho', 'Sal', 'Leite', 'a'])
        }
      } finally {
        await query('drop trigger if exists number_taken')
        await query('drop table tries')
      }
    })
  }

  test('several items are ticked in one change, and missing ids are reported', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c', 'd')
    const [a = 0, b = 0, c = 0, d = 0] = ids
    await deviceA.itemService.tick(deviceA.db, access, { done: [c] })
    const outcome = await deviceA.itemService.tick(deviceA.db, access, { done: [a, b, 999_999], open: [c] })
    assert.deepEqual('missing' in outcome && outcome.missing, [999_999])
    const { items, list } = await view(access)
    assert.deepEqual(
      items.map(({ name }) => name),
      ['d', 'c', 'b', 'a']
    )
    assert.deepEqual(
      items.filter(({ doneAt }) => doneAt !== null).map(({ id }) => id),
      [b, a]
    )
    assert.equal(list.version, 3)
    assert.equal((await getItem(access, d)).version, 1)
  })

  test('a tick replayed on another server is applied once', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const first = await deviceA.itemService.tick(deviceA.db, access, { done: [id] }, 'key')
    await deviceA.itemService.tick(deviceA.db, access, { open: [id] })
    const replay = await deviceB.itemService.tick(deviceB.db, access, { done: [id] }, 'key')
    assert.deepEqual(replay, { ...first, status: 'replayed' })
    assert.equal((await getItem(access, id)).doneAt, null)
    assert.deepEqual(await deviceB.itemService.tick(deviceB.db, access, { open: [id] }, 'key'), { status: 'keyReused' })
  })

  test('concurrent increments and decrements are all applied', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    for (let round = 0; round < 10; round++) {
      await Promise.all([
        deviceA.itemService.adjust(deviceA.db, access, id, 1000),
        deviceB.itemService.adjust(deviceB.db, access, id, 1000),
        deviceB.itemService.adjust(deviceB.db, access, id, -500)
      ])
    }
    const { thousandths, quantity } = await getItem(access, id)
    assert.deepEqual({ thousandths, quantity }, { thousandths: 17_000, quantity: 17 })
    const outcome = await deviceA.itemService.adjust(deviceA.db, access, id, -1)
    assert.equal('thousandths' in outcome && outcome.thousandths, 16_999)
    const rows = await site.database.query(`select quantidade from compras where id_compras = ${id}`)
    assert.equal(Number(rows[0]?.quantidade), 17, 'the legacy column is the quantity rounded up')
  })

  test('a quantity stays above 0 and at most 9999', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    for (const delta of [-2000, 9_997_001, -1e12]) {
      assert.deepEqual(await deviceA.itemService.adjust(deviceA.db, access, id, delta, 'k'), { status: 'outOfBounds' })
    }
    assert.equal(
      (await deviceA.itemService.adjust(deviceA.db, access, id, -1999, 'k')).status,
      'applied',
      'the key was not used up'
    )
    assert.equal((await getItem(access, id)).thousandths, 1)
    assert.equal((await deviceA.itemService.adjust(deviceA.db, access, id, 9_998_999)).status, 'applied')
    assert.deepEqual(
      { ...(await getItem(access, id)), version: 0 },
      {
        ...buildTestItemContent({ aisle: 'dairy' }),
        id,
        version: 0,
        quantity: 9999,
        shop: 'Praça',
        thousandths: 9_999_000
      }
    )
  })

  test('adjusting a legacy row starts from its integer quantity', async () => {
    const { access } = await createAccountWithItems()
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${access.ownerId}, 'Pão', 3, 'Padaria')`
    )
    const { items, list } = await view(access)
    assert.equal(list.version, 0)
    const [bread] = items
    assert.equal(bread?.thousandths, 3000)
    const outcome = await deviceA.itemService.adjust(deviceA.db, access, bread.id, 250)
    assert.equal('thousandths' in outcome && outcome.thousandths, 3250)
    assert.equal((await getItem(access, bread.id)).quantity, 4)
  })

  test('ticking or adjusting a removed item reports it as missing and does not restore it', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    await deviceB.itemService.removeItems(deviceB.db, access, [id])
    const ticked = await deviceA.itemService.tick(deviceA.db, access, { done: [id] })
    assert.deepEqual('missing' in ticked && ticked.missing, [id])
    const adjusted = await deviceA.itemService.adjust(deviceA.db, access, id, 1000)
    assert.equal('found' in adjusted && adjusted.found, false)
    assert.deepEqual((await view(access)).items, [])
  })

  test('clearing keeps items that were unticked or changed since the client saw them', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c', 'd', 'e')
    const [a = 0, b = 0, c = 0, d = 0, e = 0] = ids
    await deviceA.itemService.tick(deviceA.db, access, { done: [a, b, c, d] })
    const snapshot = (await view(access)).items.filter(({ doneAt }) => doneAt !== null)
    await deviceB.itemService.tick(deviceB.db, access, { open: [b] })
    await deviceB.itemService.adjust(deviceB.db, access, c, 1000)
    await deviceB.itemService.tick(deviceB.db, access, { done: [e] })
    const outcome = await deviceA.itemService.clear(deviceA.db, access, snapshot, 'k')
    assert.deepEqual(isSuccess(outcome) && [outcome.removed.toSorted(), outcome.kept.toSorted()], [
      [a, d],
      [b, c]
    ])
    assert.deepEqual((await view(access)).items.map(({ id }) => id).sort(), [b, c, e].sort())
    assert.deepEqual(await deviceB.itemService.clear(deviceB.db, access, snapshot, 'k'), {
      ...outcome,
      status: 'replayed'
    })
  })

  test('clearing only changed or missing items records no change, and is repeatable', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b')
    const [a = 0, b = 0] = ids
    await deviceA.itemService.tick(deviceA.db, access, { done: [a, b] })
    const snapshot = (await view(access)).items
    await deviceB.itemService.adjust(deviceB.db, access, a, 1000)
    await deviceB.itemService.removeItems(deviceB.db, access, [b])
    const { version } = (await view(access)).list
    for (const { itemService, db } of [deviceA, deviceB]) {
      assert.deepEqual(await itemService.clear(db, access, snapshot, 'k'), {
        status: 'nothingToDo',
        kept: [a],
        missing: [b]
      })
    }
    assert.deepEqual(await deviceA.itemService.clear(deviceA.db, access, [], 'none'), {
      status: 'nothingToDo',
      kept: [],
      missing: []
    })
    assert.equal((await view(access)).list.version, version)
    // The key is still unused. Once it has cleared items, a replay reports them although they are gone.
    const current = (await view(access)).items
    const cleared = await deviceA.itemService.clear(deviceA.db, access, current, 'k')
    assert.equal(cleared.status, 'applied')
    assert.deepEqual(await deviceB.itemService.clear(deviceB.db, access, current, 'k'), {
      ...cleared,
      status: 'replayed'
    })
    assert.equal((await view(access)).list.version, version + 1)
  })

  test('another account cannot read or change the items', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const otherAccount: ListAccess = createOwnerListAccess(await site.addAccount())
    const { list } = await view(access)
    const before = await getItem(access, id)
    for (const access of [otherAccount, { ...otherAccount, id: list.id }]) {
      await deviceA.itemService.tick(deviceA.db, access, { done: [id] })
      await deviceA.itemService.tick(deviceA.db, access, { done: [id, 5] })
      await deviceA.itemService.adjust(deviceA.db, access, id, 1000)
      await deviceA.itemService.removeItems(deviceA.db, access, [id])
      await deviceA.itemService.removeItems(deviceA.db, access, [id, 5])
      await deviceA.itemService.clear(deviceA.db, access, [before])
      assert.equal(await deviceA.itemService.find(deviceA.db, access, id), undefined)
    }
    assert.deepEqual(await deviceA.itemService.tick(deviceA.db, { ...otherAccount, id: list.id }, { done: [id] }), {
      status: 'listNotFound'
    })
    assert.equal(await deviceA.itemService.findListView(deviceA.db, { ...otherAccount, id: list.id }), undefined)
    assert.deepEqual(await getItem(access, id), before)
  })

  test('the first list is also addressable by its id', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const { list } = await view(access)
    const byId = { ...access, id: list.id }
    const outcome = await deviceA.itemService.tick(deviceA.db, byId, { done: [id] })
    assert.deepEqual('missing' in outcome && outcome.missing, [])
    assert.deepEqual(await view(byId), await view(access))
    assert.deepEqual(await view({ ...access, id: 0 }), await view(access))
  })

  // The embedded database has no network round trips.
  if (engine === 'sqlite') return
  test('a list is read in one round trip', async () => {
    const { access } = await createAccountWithItems('Leite')
    const before = deviceA.db.roundTrips
    await deviceA.itemService.findListView(deviceA.db, access)
    assert.equal(deviceA.db.roundTrips - before, 1)
  })
})
