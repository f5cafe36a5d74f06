import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { listWriter } from '../../src/lists/changes/list-writer.ts'
import { readListWithNamesakes } from '../../src/lists/items/add/queries.ts'
import { suggestionQueries } from '../../src/lists/suggestions/queries.ts'
import type { Db } from '../../src/store/db.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('the namesakes of an addition', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, createAccountWithItems, createList, describeItems } = createListHelpers(site)

  async function lockAndRead(tx: Db, access: ListAccess, names: readonly string[]) {
    await listWriter.lockWithoutReading(tx, access, Date.now())
    await tx.expectRows(names.length)
    return readListWithNamesakes(tx, access, names, { accountId: access.actorId, names: [] }, undefined)
  }
  const read = (access: ListAccess, names: readonly string[]) =>
    deviceA.db.transaction(async tx => {
      const { namesakes, corrections, itemCount } = await lockAndRead(tx, access, names)
      return { names: namesakes?.map(({ name }) => name), corrections: Object.fromEntries(corrections), itemCount }
    })
  const moveToFrozen = (access: ListAccess, id = 0) =>
    deviceB.itemService.edit(deviceB.db, access, id, { aisle: { value: 'frozen' } })

  test('are the items and corrections of its list that differ only in spelling or number', async () => {
    const { access, ids } = await createAccountWithItems('PÃES', 'Sal', 'Weißwurst', 'Pão de forma', 'pao')
    const other = await createList(access.ownerId, 'Festa')
    await moveToFrozen(other, ...(await add(other, buildItem('Weisswurst'))))
    for (const id of ids.slice(0, 2)) await moveToFrozen(access, id)
    assert.deepEqual(await read(access, ['Pão', 'weisswurst']), {
      names: ['pao', 'Weißwurst', 'PÃES'],
      corrections: { pao: 'frozen' },
      itemCount: 5
    })
    assert.deepEqual(await read(other, []), { names: [], corrections: {}, itemCount: 1 })
  })

  test('are found among more names than fit one statement', async () => {
    const { access, ids } = await createAccountWithItems('Sal')
    await moveToFrozen(access, ids[0])
    const names = [...Array.from({ length: 17_000 }, (_, n) => `a${n}`), 'sal']
    assert.deepEqual(await read(access, names), { names: ['Sal'], corrections: { sal: 'frozen' }, itemCount: 1 })
  })

  test('are found beside a name with a line break, which another program has stored', async () => {
    const { access, ids } = await createAccountWithItems('Alho', 'Ovos', 'Sal')
    await site.database.query(`update compras set tipo = 'Alho\n${ids[1]} Sal' where id_compras = ${ids[0]}`)
    assert.deepEqual(await read(access, ['Sal']), { names: ['Sal'], corrections: {}, itemCount: 3 })
  })

  if (engine === 'mariadb') {
    test('are found if the server truncates the names', async () => {
      const { access } = await createAccountWithItems('Alho', 'Ovos', 'Sal')
      const { namesakes = [] } = await deviceA.db.transaction(async tx => {
        await tx.runRaw({ sql: 'set group_concat_max_len = 8', params: [] }, false)
        const products = await lockAndRead(tx, access, ['Ovos', 'Sal'])
        await tx.runRaw({ sql: 'set group_concat_max_len = default', params: [] }, false)
        return products
      })
      assert.deepEqual(
        namesakes.map(({ name }) => name),
        ['Sal', 'Ovos']
      )
    })
  }

  if (engine !== 'sqlite') {
    const lockers: Record<string, (tx: Db, access: ListAccess, id: number) => Promise<unknown>> = {
      'an addition': (tx, access) => lockAndRead(tx, access, ['ovos']),
      'a tick': (tx, access, id) => listWriter.lockWithItems(tx, access, Date.now(), [id])
    }
    for (const [label, lock] of Object.entries(lockers)) {
      test(`${label} locks the item that it reads with the list, and no other`, async () => {
        const { access, ids } = await createAccountWithItems('Alho', 'Ovos', 'Sal')
        // MariaDB plans a subquery differently if it reads more than 100 rows.
        await add(access, ...Array.from({ length: 150 }, (_, n) => buildItem(`a${n}`)))
        const isLocked = (id: number) =>
          site.database.query(`select tipo from compras where id_compras = ${id} for update nowait`).then(
            () => false,
            () => true
          )
        await deviceA.db.transaction(async tx => {
          await lock(tx, access, ids[1] as number)
          const locks: boolean[] = []
          for (const id of ids) locks.push(await isLocked(id))
          assert.deepEqual(locks, [false, true, false])
        })
      })
    }
  }

  for (const otherCount of [0, 100]) {
    test(`give a line its usual shop among ${otherCount} other lines`, async () => {
      const { access } = await createAccountWithItems()
      const row = { accountId: access.actorId, folded: 'limoes', name: 'Limões', shop: 'Lidl', listId: 0, listShop: '' }
      await suggestionQueries.add(deviceA.db, [
        { ...row, unit: '', thousandths: 1000, score: 0.5, boughtAt: Date.now() }
      ])
      const names = ['Limão', ...Array.from({ length: otherCount }, (_, n) => `a${n}`)]
      const items = names.map(name => buildItem(name, { shop: '' }))
      const result = await deviceA.itemService.add(deviceA.db, access, { items, ifListed: 'report' }, {})
      assert.ok(result.status === 'applied')
      assert.deepEqual(
        result.items.map(({ completed }) => completed.shop),
        ['Lidl', ...Array(otherCount).fill('')]
      )
    })
  }

  test('include an item whose name starts with the number that was typed', async () => {
    const { access } = await createAccountWithItems('19 Crimes')
    const typed = buildItem('Crimes', { thousandths: 19_000, written: '19 Crimes' })
    await deviceA.itemService.addItems(deviceA.db, access, [typed], { merge: true })
    assert.deepEqual(await describeItems(access), ['19 Crimes 3'])
  })

  test('include an item that was renamed without a change since the last addition', async () => {
    const { access, ids } = await createAccountWithItems('Sal')
    await deviceA.itemService.addItems(deviceA.db, access, [buildItem('Sal')], { merge: true })
    await site.database.query(`update compras set tipo = 'Alho' where id_compras = ${ids[0]}`)
    await deviceA.itemService.addItems(deviceA.db, access, [buildItem('alho')], { merge: true })
    assert.deepEqual(await describeItems(access), ['Alho 6'])
  })

  test('include an item that another server adds concurrently', async () => {
    const { access } = await createAccountWithItems()
    const names = ['Alho', 'Sal', 'Ovos', 'Leite', 'Arroz']
    for (const name of names) {
      await Promise.all(
        [deviceA, deviceB].map(({ itemService, db }) =>
          itemService.addItems(db, access, [buildItem(name)], { merge: true })
        )
      )
    }
    assert.deepEqual(await describeItems(access), names.map(name => `${name} 4`).reverse())
  })
})
