import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSearchService } from '../../src/lists/search/service.ts'
import { ACCOUNT_TABLES } from '../../src/store/owned-tables.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

/**
 * Simulates editing only the legacy `quantidade` column, as one would in phpMyAdmin, on rows that also have
 * `thousandths`.
 */
forEachEngine('a manual edit of the legacy quantity column', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, add, createAccountWithItems, getItem, describeItems } = createListHelpers(site)

  const createItem = async (thousandths: number) => {
    const { access } = await createAccountWithItems()
    const [id = 0] = await add(access, buildItem('Leite', { thousandths }))
    const setLegacyQuantity = (quantity: number) =>
      site.database.query(`update compras set quantidade = ${quantity} where id_compras = ${id}`)
    const readColumns = async () => {
      const [row] = await site.database.query(`select quantidade, thousandths from compras where id_compras = ${id}`)
      return [Number(row?.quantidade), Number(row?.thousandths)]
    }
    return { where: access, id, setLegacyQuantity, readColumns }
  }

  test('overrides thousandths in item, list and search reads', async () => {
    const { where, id, setLegacyQuantity } = await createItem(1500)
    for (const quantity of [5, 1, 9999, 3]) {
      await setLegacyQuantity(quantity)
      const current = await getItem(where, id)
      assert.deepEqual([current.thousandths, current.quantity], [quantity * 1000, quantity])
      assert.deepEqual(await describeItems(where), [`Leite ${quantity}`])
    }
    const { found } = await createSearchService(site.stores[1]).find(site.dbSessions[1], where.ownerId, 'leite')
    assert.deepEqual(
      found.map(({ thousandths }) => thousandths),
      [3000]
    )
  })

  test("appears in the account's data export, where rows without thousandths export null", async () => {
    const { where, setLegacyQuantity } = await createItem(1500)
    await setLegacyQuantity(5)
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${where.ownerId}, 'Pão', 3, 'Padaria')`
    )
    const itemsTable = ACCOUNT_TABLES.find(({ name }) => name === 'items')
    assert.ok(itemsTable)
    const { rows } = await site.stores[1].accountData.readBatch(
      site.dbSessions[1],
      itemsTable,
      where.ownerId,
      undefined,
      10
    )
    assert.deepEqual(
      rows.map(({ quantity, thousandths }) => [quantity, thousandths]),
      [
        [5, 5000],
        [3, null]
      ]
    )
  })

  test('keeps thousandths when the column still equals their rounded-up value', async () => {
    for (const [thousandths, roundedUp] of [
      [1, 1],
      [999, 1],
      [1000, 1],
      [1001, 2],
      [1500, 2],
      [9_998_001, 9999],
      [9_999_000, 9999]
    ] as const) {
      const { where, id, setLegacyQuantity, readColumns } = await createItem(thousandths)
      assert.deepEqual(await readColumns(), [roundedUp, thousandths])
      await setLegacyQuantity(roundedUp)
      assert.equal((await getItem(where, id)).thousandths, thousandths)
      const delta = thousandths > 5_000_000 ? -1 : 1
      await deviceA.itemService.adjust(deviceA.db, where, id, delta)
      assert.equal((await getItem(where, id)).thousandths, thousandths + delta)
    }
  })

  test('is the base for later increments and decrements', async () => {
    for (const [initial, manualQuantity, delta, expected] of [
      [1500, 5, 1000, 6000],
      [1500, 5, -500, 4500],
      [2000, 1, 250, 1250],
      [2000, 3, -2999, 1]
    ] as const) {
      const { where, id, setLegacyQuantity, readColumns } = await createItem(initial)
      await setLegacyQuantity(manualQuantity)
      const outcome = await deviceA.itemService.adjust(deviceA.db, where, id, delta)
      assert.equal('thousandths' in outcome && outcome.thousandths, expected)
      assert.deepEqual(await readColumns(), [Math.ceil(expected / 1000), expected])
    }
  })

  test('is the base for concurrent adjustments and for the bounds check', async () => {
    const { where, id, setLegacyQuantity } = await createItem(1500)
    await setLegacyQuantity(5)
    await Promise.all(
      [deviceA, deviceB, deviceA, deviceB].map(device => device.itemService.adjust(device.db, where, id, 1000))
    )
    assert.equal((await getItem(where, id)).thousandths, 9000)
    await setLegacyQuantity(2)
    assert.deepEqual(await deviceA.itemService.adjust(deviceA.db, where, id, -2000), { status: 'outOfBounds' })
  })

  test('is used by merging, by conflict detection and by undoing a removal', async () => {
    const { where, id, setLegacyQuantity } = await createItem(1500)
    await setLegacyQuantity(5)
    await deviceA.itemService.addItems(deviceA.db, where, [buildItem('Leite')], { merge: true })
    assert.deepEqual(await describeItems(where), ['Leite 7'])
    await setLegacyQuantity(4)
    const edit = await deviceA.itemService.edit(deviceA.db, where, id, { thousandths: { seen: 7000, value: 8000 } })
    assert.deepEqual('conflicts' in edit && edit.conflicts, [
      { field: 'thousandths', seen: 7000, theirs: 4000, yours: 8000 }
    ])
    const removal = assertAppliedAndGetVersion(await deviceA.itemService.removeItems(deviceA.db, where, [id]))
    assert.equal((await deviceB.history.undo(deviceB.db, where, removal)).status, 'applied')
    assert.deepEqual(await describeItems(where), ['Leite 4'])
  })

  test('blocks the undo of an earlier quantity change, but not of a later one', async () => {
    const { where, id, setLegacyQuantity } = await createItem(1500)
    const before = assertAppliedAndGetVersion(await deviceA.itemService.adjust(deviceA.db, where, id, 1000))
    await setLegacyQuantity(7)
    assert.notEqual((await deviceA.history.undo(deviceA.db, where, before)).status, 'applied')
    assert.deepEqual(await describeItems(where), ['Leite 7'])
    const after = assertAppliedAndGetVersion(await deviceA.itemService.adjust(deviceA.db, where, id, 1000))
    assert.equal((await deviceB.history.undo(deviceB.db, where, after)).status, 'applied')
    assert.deepEqual(await describeItems(where), ['Leite 7'])
  })
})
