import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownList } from '../../src/lists/access.ts'
import { MAX_LISTS } from '../../src/lists/limits.ts'
import { listRules } from '../../src/lists/service.ts'
import { family, thing, versionOf } from '../helper/list-fixtures.ts'
import { cases, forEachEngine } from '../helper.ts'

forEachEngine('lists', engine => {
  const { one, two, site, add, listWith, make, names, view } = family(engine)
  const all = async (accountId: number) => {
    const lists = await two.lists.all(two.db, accountId)
    return lists.map(({ name, isFirst, open, done }) => [name, isFirst, open, done])
  }

  test('are made, named, put away, taken back, removed and restored, each once for its key', async () => {
    const { where, ids } = await listWith('a', 'b', 'c')
    await one.carts.tick(one.db, where, { done: [ids[0] ?? 0] })
    const { ownerId: accountId } = where
    const made = await one.lists.make(one.db, accountId, { name: 'Festa' }, 'm')
    assert.deepEqual(await two.lists.make(two.db, accountId, { name: 'Festa' }, 'm'), { ...made, status: 'already' })
    assert.deepEqual(await two.lists.make(two.db, accountId, { name: 'Feira' }, 'm'), { status: 'reused' })
    assert.ok('listId' in made)
    const party = ownList(accountId, made.listId)
    await one.carts.addItems(one.db, party, [thing('bolo'), thing('velas')])
    assert.deepEqual(await all(accountId), [
      ['', true, 2, 1],
      ['Festa', false, 2, 0]
    ])

    const renamed = await one.lists.rename(one.db, party, 'Anos')
    assert.equal((await two.history.undo(two.db, party, versionOf(renamed))).status, 'done')
    assert.equal((await view(party)).list.name, 'Festa')
    await one.lists.rename(one.db, where, 'Casa')
    await one.lists.putAway(one.db, party, 'away')
    assert.equal((await one.lists.putAway(one.db, party, 'away')).status, 'already')
    assert.ok((await two.lists.all(two.db, accountId))[1]?.putAwayAt)
    await two.lists.takeBack(two.db, party)
    assert.deepEqual(await all(accountId), [
      ['Casa', true, 2, 1],
      ['Festa', false, 2, 0]
    ])

    const before = await names(party)
    assert.equal((await one.lists.remove(one.db, party, 'r')).status, 'done')
    assert.equal((await two.lists.remove(two.db, party, 'r')).status, 'already')
    assert.deepEqual(await two.lists.remove(two.db, party), { status: 'noList' })
    assert.deepEqual(await all(accountId), [['Casa', true, 2, 1]])
    assert.equal(await two.carts.view(two.db, party), undefined)
    assert.deepEqual(await one.carts.addItems(one.db, party, [thing('x')]), { status: 'noList' })
    const rows = await site.database.query(`select count(*) as n from compras where id_cliente = ${accountId}`)
    assert.equal(Number(rows[0]?.n), 3, 'the guide’s application does not see them')
    assert.deepEqual(
      (await two.lists.recentlyRemoved(two.db, accountId)).map(({ name }) => name),
      ['Festa']
    )

    assert.equal((await two.lists.restore(two.db, party, 'b')).status, 'done')
    assert.equal((await one.lists.restore(one.db, party, 'b')).status, 'already')
    assert.deepEqual(await names(party), before)
    assert.deepEqual(await two.lists.restore(two.db, party), { status: 'noList' })
    assert.deepEqual(await two.lists.recentlyRemoved(two.db, accountId), [])
  })

  test('the first one is there before it was written to, and is neither put away nor removed', async () => {
    const accountId = await site.addAccount()
    assert.deepEqual(await all(accountId), [['', true, 0, 0]])
    const first = ownList(accountId)
    for (const act of [one.lists.putAway, one.lists.takeBack, one.lists.remove]) {
      assert.deepEqual(await act(one.db, first, 'k'), { status: 'firstList' })
    }
    assert.equal((await one.lists.make(one.db, accountId, { name: 'b' })).status, 'done')
    assert.deepEqual(await all(accountId), [
      ['', true, 0, 0],
      ['b', false, 0, 0]
    ])
  })

  test('are nobody else’s, in any way', async () => {
    const { where } = await listWith('a')
    const theirs = await make(where.ownerId, 'Festa')
    const stranger = ownList(await site.addAccount(), theirs.id)
    const own = await make(stranger.ownerId, 'Minha')
    const [id = 0] = await add(own, thing('m'))
    const noList = { status: 'noList' }
    for (const act of [one.lists.putAway, one.lists.takeBack, one.lists.remove, one.lists.restore]) {
      assert.deepEqual(await act(one.db, stranger), noList)
    }
    assert.deepEqual(await one.lists.rename(one.db, stranger, 'x'), noList)
    assert.deepEqual(await one.lists.setTemplate(one.db, stranger, true), noList)
    assert.deepEqual(await one.carts.move(one.db, own, [id], theirs.id), noList)
    assert.deepEqual(await one.carts.copy(one.db, own, [id], theirs.id), noList)
    assert.deepEqual(await one.carts.fill(one.db, own, theirs.id), noList)
    assert.deepEqual(await one.carts.move(one.db, stranger, [id], own.id), noList)
    assert.deepEqual(await one.carts.copy(one.db, stranger, [id], own.id), noList)
    assert.deepEqual(await one.history.undo(one.db, stranger, 1), noList)
    assert.deepEqual(await one.history.undoSince(one.db, stranger, 0), noList)
    assert.equal(await one.history.asItWas(one.db, stranger, 1), undefined)
    assert.equal(await one.history.since(one.db, stranger, 0), undefined)
    assert.deepEqual((await one.history.page(one.db, stranger)).entries, [])
    assert.equal((await view(theirs)).list.version, 1)
    assert.deepEqual(await names(own), ['m 2'])
    await one.lists.remove(one.db, theirs)
    assert.deepEqual(await one.lists.restore(one.db, stranger), noList)
  })

  test('are not filled from what is empty: no number is used, unless a program keeps the key for it', async () => {
    const { where } = await listWith('leite')
    const { ids } = await listWith('nada')
    const target = await make(where.ownerId, 'Outra')
    const versionNow = async () => (await view(where)).list.version
    const before = await versionNow()
    assert.deepEqual(await one.carts.fill(one.db, where, target.id, 'k'), { status: 'nothing' })
    assert.deepEqual(await two.carts.fill(two.db, where, target.id, 'k'), { status: 'nothing' })
    // Nor are items copied that are gone, or another's.
    assert.deepEqual(await two.carts.copy(two.db, target, [...ids, 999_999], where.id, 'c'), { status: 'nothing' })
    assert.equal(await versionNow(), before)
    const kept = await one.carts.fill(one.db, where, target.id, 'p', { strict: true })
    assert.equal(kept.status, 'done')
    await one.carts.addItems(one.db, target, [thing('sal')])
    const again = await two.carts.fill(two.db, where, target.id, 'p', { strict: true })
    assert.deepEqual(again, { ...kept, status: 'already' })
    assert.equal((await two.carts.fill(two.db, where, target.id, 'k')).status, 'done')
  })

  test('are filled from a template, twice what is there already', async () => {
    const { where } = await listWith('Leite')
    const usual = await make(where.ownerId, 'O costume')
    await one.lists.setTemplate(one.db, usual, true)
    await one.carts.addItems(one.db, usual, [thing('leite'), thing('Ovos', { thousandths: 12_000 })])
    const filled = await one.carts.fill(one.db, where, usual.id, 'k')
    assert.deepEqual(await names(where), ['Ovos 12', 'Leite 4'])
    assert.deepEqual(await two.carts.fill(two.db, where, usual.id, 'k'), { ...filled, status: 'already' })
    assert.equal((await two.history.undo(two.db, where, versionOf(filled))).status, 'done')
    assert.deepEqual(await names(where), ['Leite 2'])
    assert.deepEqual(await names(usual), ['Ovos 12', 'leite 2'])
    assert.deepEqual(await one.carts.fill(one.db, usual, usual.id), { status: 'sameList' })
  })

  test('give and take items from two sides at once, and none is lost or doubled', async () => {
    const { where, ids } = await listWith('a', 'b', 'c', 'd')
    const other = await make(where.ownerId, 'Outra')
    for (let round = 0; round < cases(8); round++) {
      await Promise.all([
        one.carts.move(one.db, where, ids, other.id),
        two.carts.move(two.db, other, ids, 'first'),
        two.carts.move(two.db, where, ids, other.id)
      ])
      assert.deepEqual([...(await names(where)), ...(await names(other))].sort(), ['a 2', 'b 2', 'c 2', 'd 2'])
    }
  })

  test(`are ${MAX_LISTS} at most`, async () => {
    const accountId = await site.addAccount()
    for (let n = 0; n < MAX_LISTS; n += 50) {
      const rows = Array.from({ length: 50 }, (_, i) => `(${accountId}, 'l${n + i}', 1, 1)`).join()
      await site.database.query(`insert into lists (owner_id, name, version, created_at) values ${rows}`)
    }
    assert.deepEqual(await one.lists.make(one.db, accountId, { name: 'x' }, 'k'), { status: 'tooManyLists' })
    const some = (await two.lists.all(two.db, accountId)).find(({ isFirst }) => !isFirst)
    await one.lists.remove(one.db, ownList(accountId, some?.id ?? 0))
    assert.equal((await one.lists.make(one.db, accountId, { name: 'x' }, 'k')).status, 'done')
    assert.equal((await one.lists.restore(one.db, ownList(accountId, some?.id ?? 0))).status, 'done', 'an undo')
    assert.deepEqual(await one.lists.make(one.db, accountId, { name: 'y' }), { status: 'tooManyLists' })
  })

  // SQLite runs its transactions one after the other.
  if (engine !== 'sqlite') {
    test('a list that is deleted in the middle of a request to restore it loses no item', async () => {
      const where = await make(await site.addAccount(), 'Festa')
      await add(where, thing('Bolo'))
      await one.lists.rename(one.db, where, 'Natal')
      const { lists } = one.store
      const openRemoved: typeof lists.openRemoved = async (...asked) => {
        await two.lists.remove(two.db, where)
        return lists.openRemoved(...asked)
      }
      await listRules({ ...one.store, lists: { ...lists, openRemoved } }).restore(one.db, where)
      await one.lists.restore(one.db, where)
      assert.deepEqual(await names(where), ['Bolo 2'])
    })
  }
})
