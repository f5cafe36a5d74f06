import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type ListAccess, ownList } from '../../src/lists/access.ts'
import { family, thing } from '../helper/list-fixtures.ts'
import { content, forEachEngine } from '../helper.ts'

forEachEngine('what is done to items', engine => {
  const { site, one, two, add, view, item, listWith } = family(engine)

  test('an item is ticked off and made to buy again, which says what it shall be', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const done = await one.carts.tick(one.db, where, { done: [id] })
    assert.deepEqual({ ...done, listId: 0 }, { status: 'done', listId: 0, version: 2, missing: [] })
    const ticked = await item(where, id)
    assert.ok(ticked.doneAt)
    assert.equal(ticked.version, 2)
    await two.carts.tick(two.db, where, { done: [id] })
    assert.deepEqual(await item(where, id), ticked, 'what is ticked already stays as it is')
    await two.carts.tick(two.db, where, { open: [id] })
    assert.equal((await item(where, id)).doneAt, null)
  })

  if (engine === 'mariadb') {
    test('a number that is taken, as Galera may give one out, is followed by the next: of lists and of items', async () => {
      const earlier = await listWith('a')
      const { query } = site.database
      // What is counted outlives the statement that fails.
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
          const fresh: ListAccess = ownList(await site.addAccount())
          const where = table === 'lists' ? fresh : earlier.where
          await add(where, thing('Leite'))
          if (table === 'compras') await one.carts.addItems(one.db, where, [thing('Sal'), thing('Alho')])
          await query('drop trigger number_taken')
          const there = (await view(where)).items.map(({ type }) => type)
          assert.deepEqual(there, table === 'lists' ? ['Leite'] : ['Alho', 'Sal', 'Leite', 'a'])
        }
      } finally {
        await query('drop trigger if exists number_taken')
        await query('drop table tries')
      }
    })
  }

  test('many are ticked at once; those that are not there are told', async () => {
    const { where, ids } = await listWith('a', 'b', 'c', 'd')
    const [a = 0, b = 0, c = 0, d = 0] = ids
    await one.carts.tick(one.db, where, { done: [c] })
    const outcome = await one.carts.tick(one.db, where, { done: [a, b, 999_999], open: [c] })
    assert.deepEqual('missing' in outcome && outcome.missing, [999_999])
    const { items, list } = await view(where)
    assert.deepEqual(
      items.map(({ type }) => type),
      ['d', 'c', 'b', 'a']
    )
    assert.deepEqual(
      items.filter(({ doneAt }) => doneAt !== null).map(({ id }) => id),
      [b, a]
    )
    assert.equal(list.version, 3)
    assert.equal((await item(where, d)).version, 1)
  })

  test('a tick that is sent again is done once, by whichever server', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const first = await one.carts.tick(one.db, where, { done: [id] }, 'key')
    await one.carts.tick(one.db, where, { open: [id] })
    const again = await two.carts.tick(two.db, where, { done: [id] }, 'key')
    assert.deepEqual(again, { ...first, status: 'already' })
    assert.equal((await item(where, id)).doneAt, null)
    assert.deepEqual(await two.carts.tick(two.db, where, { open: [id] }, 'key'), { status: 'reused' })
  })

  test('plus and minus are deltas: both of two count', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    for (let round = 0; round < 10; round++) {
      await Promise.all([
        one.carts.adjust(one.db, where, id, 1000),
        two.carts.adjust(two.db, where, id, 1000),
        two.carts.adjust(two.db, where, id, -500)
      ])
    }
    const { thousandths, quantity } = await item(where, id)
    assert.deepEqual({ thousandths, quantity }, { thousandths: 17_000, quantity: 17 })
    const outcome = await one.carts.adjust(one.db, where, id, -1)
    assert.equal('thousandths' in outcome && outcome.thousandths, 16_999)
    const rows = await site.database.query(`select quantidade from compras where id_compras = ${id}`)
    assert.equal(Number(rows[0]?.quantidade), 17, 'the guide’s column is the quantity rounded up')
  })

  test('a quantity stays above nothing and within 9999', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    for (const delta of [-2000, 9_997_001, -1e12]) {
      assert.deepEqual(await one.carts.adjust(one.db, where, id, delta, 'k'), { status: 'outOfBounds' })
    }
    assert.equal((await one.carts.adjust(one.db, where, id, -1999, 'k')).status, 'done', 'the key was not used up')
    assert.equal((await item(where, id)).thousandths, 1)
    assert.equal((await one.carts.adjust(one.db, where, id, 9_998_999)).status, 'done')
    assert.deepEqual(
      { ...(await item(where, id)), version: 0 },
      { ...content(), id, version: 0, quantity: 9999, shop: 'Praça', thousandths: 9_999_000 }
    )
  })

  test('a row of the guide’s application is counted on from its whole number', async () => {
    const { where } = await listWith()
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${where.ownerId}, 'Pão', 3, 'Padaria')`
    )
    const { items, list } = await view(where)
    assert.equal(list.version, 0)
    const [bread] = items
    assert.equal(bread?.thousandths, 3000)
    const outcome = await one.carts.adjust(one.db, where, bread.id, 250)
    assert.equal('thousandths' in outcome && outcome.thousandths, 3250)
    assert.equal((await item(where, bread.id)).quantity, 4)
  })

  test('what is removed meanwhile is missing, and nothing comes back', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    await two.carts.removeItems(two.db, where, [id])
    const ticked = await one.carts.tick(one.db, where, { done: [id] })
    assert.deepEqual('missing' in ticked && ticked.missing, [id])
    const adjusted = await one.carts.adjust(one.db, where, id, 1000)
    assert.equal('found' in adjusted && adjusted.found, false)
    assert.deepEqual((await view(where)).items, [])
  })

  test('clearing takes exactly what was seen: what was unticked or changed meanwhile stays', async () => {
    const { where, ids } = await listWith('a', 'b', 'c', 'd', 'e')
    const [a = 0, b = 0, c = 0, d = 0, e = 0] = ids
    await one.carts.tick(one.db, where, { done: [a, b, c, d] })
    const seen = (await view(where)).items.filter(({ doneAt }) => doneAt !== null)
    await two.carts.tick(two.db, where, { open: [b] })
    await two.carts.adjust(two.db, where, c, 1000)
    await two.carts.tick(two.db, where, { done: [e] })
    const outcome = await one.carts.clear(one.db, where, seen, 'k')
    assert.deepEqual('removed' in outcome && [outcome.removed.toSorted(), outcome.kept.toSorted()], [
      [a, d],
      [b, c]
    ])
    assert.deepEqual((await view(where)).items.map(({ id }) => id).sort(), [b, c, e].sort())
    assert.deepEqual(await two.carts.clear(two.db, where, seen, 'k'), { ...outcome, status: 'already' })
  })

  test('clearing what is as nobody saw it, or is gone, uses no number of the list, and is the same each time', async () => {
    const { where, ids } = await listWith('a', 'b')
    const [a = 0, b = 0] = ids
    await one.carts.tick(one.db, where, { done: [a, b] })
    const seen = (await view(where)).items
    await two.carts.adjust(two.db, where, a, 1000)
    await two.carts.removeItems(two.db, where, [b])
    const { version } = (await view(where)).list
    for (const { carts, db } of [one, two]) {
      assert.deepEqual(await carts.clear(db, where, seen, 'k'), { status: 'nothing', kept: [a], missing: [b] })
    }
    assert.deepEqual(await one.carts.clear(one.db, where, [], 'none'), { status: 'nothing', kept: [], missing: [] })
    assert.equal((await view(where)).list.version, version)
    // The key is free, and what was cleared with one is told, although nothing of it is there.
    const now = (await view(where)).items
    const cleared = await one.carts.clear(one.db, where, now, 'k')
    assert.equal(cleared.status, 'done')
    assert.deepEqual(await two.carts.clear(two.db, where, now, 'k'), { ...cleared, status: 'already' })
    assert.equal((await view(where)).list.version, version + 1)
  })

  test('nobody reaches the items of another', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const stranger: ListAccess = ownList(await site.addAccount())
    const { list } = await view(where)
    const before = await item(where, id)
    for (const place of [stranger, { ...stranger, id: list.id }]) {
      await one.carts.tick(one.db, place, { done: [id] })
      await one.carts.tick(one.db, place, { done: [id, 5] })
      await one.carts.adjust(one.db, place, id, 1000)
      await one.carts.removeItems(one.db, place, [id])
      await one.carts.removeItems(one.db, place, [id, 5])
      await one.carts.clear(one.db, place, [before])
      assert.equal(await one.carts.find(one.db, place, id), undefined)
    }
    assert.deepEqual(await one.carts.tick(one.db, { ...stranger, id: list.id }, { done: [id] }), { status: 'noList' })
    assert.equal(await one.carts.view(one.db, { ...stranger, id: list.id }), undefined)
    assert.deepEqual(await item(where, id), before)
  })

  test('the first list is the same by its own number', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const { list } = await view(where)
    const byNumber = { ...where, id: list.id }
    const outcome = await one.carts.tick(one.db, byNumber, { done: [id] })
    assert.deepEqual('missing' in outcome && outcome.missing, [])
    assert.deepEqual(await view(byNumber), await view(where))
    assert.deepEqual(await view({ ...where, id: 0 }), await view(where))
  })

  // The embedded database has no trips.
  if (engine === 'sqlite') return
  test('a list is read in one round trip', async () => {
    const { where } = await listWith('Leite')
    const before = one.db.roundTrips
    await one.carts.view(one.db, where)
    assert.equal(one.db.roundTrips - before, 1)
  })
})
