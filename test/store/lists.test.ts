import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createListService } from '../../src/lists/service.ts'
import { MAX_OWNED_LISTS } from '../../src/model/limits.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, reduceCaseCountInQuickRun, setUpSuiteSite } from '../helper.ts'

forEachEngine('lists', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, createAccountWithItems, createList, describeItems, view } = createListHelpers(site)
  const summariseLists = async (accountId: number) => {
    const lists = await deviceB.lists.findAll(deviceB.db, accountId)
    return lists.map(({ name, isFirst, open, done }) => [name, isFirst, open, done])
  }

  test('can be created, renamed, archived, unarchived, deleted and restored, idempotently', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c')
    await deviceA.itemService.tick(deviceA.db, access, { done: [ids[0] ?? 0] })
    const { ownerId: accountId } = access
    const created = await deviceA.lists.create(deviceA.db, accountId, { name: 'Festa' }, 'm')
    assert.deepEqual(await deviceB.lists.create(deviceB.db, accountId, { name: 'Festa' }, 'm'), {
      ...created,
      status: 'replayed'
    })
    assert.deepEqual(await deviceB.lists.create(deviceB.db, accountId, { name: 'Feira' }, 'm'), { status: 'keyReused' })
    assert.ok(isSuccess(created))
    const party = createOwnerListAccess(accountId, created.listId)
    await deviceA.itemService.addItems(deviceA.db, party, [buildItem('bolo'), buildItem('velas')])
    assert.deepEqual(await summariseLists(accountId), [
      ['', true, 2, 1],
      ['Festa', false, 2, 0]
    ])

    const renamed = await deviceA.lists.rename(deviceA.db, party, 'Anos')
    assert.equal((await deviceB.history.undo(deviceB.db, party, assertAppliedAndGetVersion(renamed))).status, 'applied')
    assert.equal((await view(party)).list.name, 'Festa')
    await deviceA.lists.rename(deviceA.db, access, 'Casa')
    await deviceA.lists.archive(deviceA.db, party, 'away')
    assert.equal((await deviceA.lists.archive(deviceA.db, party, 'away')).status, 'replayed')
    assert.ok((await deviceB.lists.findAll(deviceB.db, accountId))[1]?.putAwayAt)
    await deviceB.lists.unarchive(deviceB.db, party)
    assert.deepEqual(await summariseLists(accountId), [
      ['Casa', true, 2, 1],
      ['Festa', false, 2, 0]
    ])

    const before = await describeItems(party)
    assert.equal((await deviceA.lists.remove(deviceA.db, party, 'r')).status, 'applied')
    assert.equal((await deviceB.lists.remove(deviceB.db, party, 'r')).status, 'replayed')
    assert.deepEqual(await deviceB.lists.remove(deviceB.db, party), { status: 'listNotFound' })
    assert.deepEqual(await summariseLists(accountId), [['Casa', true, 2, 1]])
    assert.equal(await deviceB.itemService.findListView(deviceB.db, party), undefined)
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, party, [buildItem('x')]), {
      status: 'listNotFound'
    })
    const rows = await site.database.query(`select count(*) as n from compras where id_cliente = ${accountId}`)
    assert.equal(Number(rows[0]?.n), 3, 'the legacy application does not see the deleted list’s items')
    assert.deepEqual(
      (await deviceB.lists.findRecentlyRemoved(deviceB.db, accountId)).map(({ name }) => name),
      ['Festa']
    )

    assert.equal((await deviceB.lists.restore(deviceB.db, party, 'b')).status, 'applied')
    assert.equal((await deviceA.lists.restore(deviceA.db, party, 'b')).status, 'replayed')
    assert.deepEqual(await describeItems(party), before)
    assert.deepEqual(await deviceB.lists.restore(deviceB.db, party), { status: 'listNotFound' })
    assert.deepEqual(await deviceB.lists.findRecentlyRemoved(deviceB.db, accountId), [])
  })

  test('the first list exists before any write, and cannot be archived or deleted', async () => {
    const accountId = await site.addAccount()
    assert.deepEqual(await summariseLists(accountId), [['', true, 0, 0]])
    const first = createOwnerListAccess(accountId)
    for (const operation of [deviceA.lists.archive, deviceA.lists.unarchive, deviceA.lists.remove]) {
      assert.deepEqual(await operation(deviceA.db, first, 'k'), { status: 'firstList' })
    }
    assert.equal((await deviceA.lists.create(deviceA.db, accountId, { name: 'b' })).status, 'applied')
    assert.deepEqual(await summariseLists(accountId), [
      ['', true, 0, 0],
      ['b', false, 0, 0]
    ])
  })

  test('cannot be read or changed by another account', async () => {
    const { access } = await createAccountWithItems('a')
    const ownersList = await createList(access.ownerId, 'Festa')
    const intruderAccess = createOwnerListAccess(await site.addAccount(), ownersList.id)
    const intrudersList = await createList(intruderAccess.ownerId, 'Minha')
    const [id = 0] = await add(intrudersList, buildItem('m'))
    const listNotFound = { status: 'listNotFound' }
    for (const operation of [
      deviceA.lists.archive,
      deviceA.lists.unarchive,
      deviceA.lists.remove,
      deviceA.lists.restore
    ]) {
      assert.deepEqual(await operation(deviceA.db, intruderAccess), listNotFound)
    }
    assert.deepEqual(await deviceA.lists.rename(deviceA.db, intruderAccess, 'x'), listNotFound)
    assert.deepEqual(await deviceA.lists.setTemplate(deviceA.db, intruderAccess, true), listNotFound)
    assert.deepEqual(await deviceA.itemService.move(deviceA.db, intrudersList, [id], ownersList.id), listNotFound)
    assert.deepEqual(await deviceA.itemService.copy(deviceA.db, intrudersList, [id], ownersList.id), listNotFound)
    assert.deepEqual(await deviceA.itemService.fill(deviceA.db, intrudersList, ownersList.id), listNotFound)
    assert.deepEqual(await deviceA.itemService.move(deviceA.db, intruderAccess, [id], intrudersList.id), listNotFound)
    assert.deepEqual(await deviceA.itemService.copy(deviceA.db, intruderAccess, [id], intrudersList.id), listNotFound)
    assert.deepEqual(await deviceA.history.undo(deviceA.db, intruderAccess, 1), listNotFound)
    assert.deepEqual(await deviceA.history.undoSince(deviceA.db, intruderAccess, 0), listNotFound)
    assert.equal(await deviceA.history.findSnapshot(deviceA.db, intruderAccess, 1), undefined)
    assert.equal(await deviceA.history.findChangesSince(deviceA.db, intruderAccess, 0), undefined)
    assert.deepEqual((await deviceA.history.getPage(deviceA.db, intruderAccess)).entries, [])
    assert.equal((await view(ownersList)).list.version, 1)
    assert.deepEqual(await describeItems(intrudersList), ['m 2'])
    await deviceA.lists.remove(deviceA.db, ownersList)
    assert.deepEqual(await deviceA.lists.restore(deviceA.db, intruderAccess), listNotFound)
  })

  test('filling from an empty list records no change, except in strict mode, which stores the key', async () => {
    const { access } = await createAccountWithItems('leite')
    const { ids } = await createAccountWithItems('nada')
    const target = await createList(access.ownerId, 'Outra')
    const currentVersion = async () => (await view(access)).list.version
    const before = await currentVersion()
    assert.deepEqual(await deviceA.itemService.fill(deviceA.db, access, target.id, 'k'), { status: 'nothingToDo' })
    assert.deepEqual(await deviceB.itemService.fill(deviceB.db, access, target.id, 'k'), { status: 'nothingToDo' })
    // Copying missing items, or another account's, records no change either.
    assert.deepEqual(await deviceB.itemService.copy(deviceB.db, target, [...ids, 999_999], access.id, 'c'), {
      status: 'nothingToDo'
    })
    assert.equal(await currentVersion(), before)
    const recorded = await deviceA.itemService.fill(deviceA.db, access, target.id, 'p', { strict: true })
    assert.equal(recorded.status, 'applied')
    await deviceA.itemService.addItems(deviceA.db, target, [buildItem('sal')])
    const replay = await deviceB.itemService.fill(deviceB.db, access, target.id, 'p', { strict: true })
    assert.deepEqual(replay, { ...recorded, status: 'replayed' })
    assert.equal((await deviceB.itemService.fill(deviceB.db, access, target.id, 'k')).status, 'applied')
  })

  test('filling from a template merges with existing items and can be undone', async () => {
    const { access } = await createAccountWithItems('Leite')
    const template = await createList(access.ownerId, 'O costume')
    await deviceA.lists.setTemplate(deviceA.db, template, true)
    await deviceA.itemService.addItems(deviceA.db, template, [
      buildItem('leite'),
      buildItem('Ovos', { thousandths: 12_000 })
    ])
    const filled = await deviceA.itemService.fill(deviceA.db, access, template.id, 'k')
    assert.deepEqual(await describeItems(access), ['Ovos 12', 'Leite 4'])
    assert.deepEqual(await deviceB.itemService.fill(deviceB.db, access, template.id, 'k'), {
      ...filled,
      status: 'replayed'
    })
    assert.equal((await deviceB.history.undo(deviceB.db, access, assertAppliedAndGetVersion(filled))).status, 'applied')
    assert.deepEqual(await describeItems(access), ['Leite 2'])
    assert.deepEqual(await describeItems(template), ['Ovos 12', 'leite 2'])
    assert.deepEqual(await deviceA.itemService.fill(deviceA.db, template, template.id), { status: 'sameList' })
  })

  test('concurrent moves in both directions neither lose nor duplicate an item', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c', 'd')
    const other = await createList(access.ownerId, 'Outra')
    for (let round = 0; round < reduceCaseCountInQuickRun(8); round++) {
      await Promise.all([
        deviceA.itemService.move(deviceA.db, access, ids, other.id),
        deviceB.itemService.move(deviceB.db, other, ids, 'first'),
        deviceB.itemService.move(deviceB.db, access, ids, other.id)
      ])
      assert.deepEqual([...(await describeItems(access)), ...(await describeItems(other))].sort(), [
        'a 2',
        'b 2',
        'c 2',
        'd 2'
      ])
    }
  })

  test(`are limited to ${MAX_OWNED_LISTS} per account, except when restoring one`, async () => {
    const accountId = await site.addAccount()
    for (let n = 0; n < MAX_OWNED_LISTS; n += 50) {
      const rows = Array.from({ length: 50 }, (_, i) => `(${accountId}, 'l${n + i}', 1, 1)`).join()
      await site.database.query(`insert into lists (owner_id, name, version, created_at) values ${rows}`)
    }
    assert.deepEqual(await deviceA.lists.create(deviceA.db, accountId, { name: 'x' }, 'k'), { status: 'tooManyLists' })
    const anyList = (await deviceB.lists.findAll(deviceB.db, accountId)).find(({ isFirst }) => !isFirst)
    await deviceA.lists.remove(deviceA.db, createOwnerListAccess(accountId, anyList?.id ?? 0))
    assert.equal((await deviceA.lists.create(deviceA.db, accountId, { name: 'x' }, 'k')).status, 'applied')
    assert.equal(
      (await deviceA.lists.restore(deviceA.db, createOwnerListAccess(accountId, anyList?.id ?? 0))).status,
      'applied',
      'restoring ignores the limit'
    )
    assert.deepEqual(await deviceA.lists.create(deviceA.db, accountId, { name: 'y' }), { status: 'tooManyLists' })
  })

  // SQLite runs one transaction at a time.
  if (engine !== 'sqlite') {
    test('a list deleted during a request to restore it loses no item', async () => {
      const where = await createList(await site.addAccount(), 'Festa')
      await add(where, buildItem('Bolo'))
      await deviceA.lists.rename(deviceA.db, where, 'Natal')
      const { lists } = deviceA.store
      const lockRemoved: typeof lists.lockRemoved = async (...args) => {
        await deviceB.lists.remove(deviceB.db, where)
        return lists.lockRemoved(...args)
      }
      await createListService({ ...deviceA.store, lists: { ...lists, lockRemoved } }).restore(deviceA.db, where)
      await deviceA.lists.restore(deviceA.db, where)
      assert.deepEqual(await describeItems(where), ['Bolo 2'])
    })
  }
})
