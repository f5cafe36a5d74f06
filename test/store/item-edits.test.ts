import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('editing items', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, createAccountWithItems, getItem, view } = createListHelpers(site)

  test('concurrent edits of different fields are all applied', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const outcomes = await Promise.all([
      deviceA.itemService.edit(deviceA.db, access, id, {
        name: { seen: 'Leite', value: 'Leite magro' },
        unit: { seen: '', value: 'l' }
      }),
      deviceB.itemService.edit(deviceB.db, access, id, {
        shop: { seen: 'Praça', value: 'Mercado' },
        note: { seen: '', value: 'frio' }
      }),
      deviceB.itemService.tick(deviceB.db, access, { done: [id] }),
      deviceA.itemService.adjust(deviceA.db, access, id, 1000)
    ])
    assert.deepEqual(
      outcomes.map(({ status }) => status),
      Array(4).fill('applied')
    )
    const { name, unit, shop, note, thousandths, doneAt } = await getItem(access, id)
    assert.deepEqual([name, unit, shop, note, thousandths], ['Leite magro', 'l', 'Mercado', 'frio', 3000])
    assert.ok(doneAt)
  })

  test('a concurrent edit of the same field is a conflict, and the other fields are applied', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    await deviceB.itemService.edit(deviceB.db, access, id, { name: { seen: 'Leite', value: 'Leite gordo' } })
    const edits = { name: { seen: 'Leite', value: 'Leite magro' }, note: { seen: '', value: 'frio' } }
    const outcome = await deviceA.itemService.edit(deviceA.db, access, id, edits, 'k')
    assert.deepEqual(
      { ...outcome, item: 0 },
      {
        status: 'conflict',
        version: 3,
        item: 0,
        conflicts: [{ field: 'name', seen: 'Leite', theirs: 'Leite gordo', yours: 'Leite magro' }]
      }
    )
    const current = await getItem(access, id)
    assert.deepEqual([current.name, current.note], ['Leite gordo', 'frio'])
    assert.deepEqual(
      await deviceB.itemService.edit(deviceB.db, access, id, edits, 'k'),
      outcome,
      'a replay returns the same result'
    )
    const conflictOnly = await deviceA.itemService.edit(deviceA.db, access, id, { name: edits.name }, 'k2')
    assert.equal('version' in conflictOnly && conflictOnly.version, undefined)
    assert.equal((await view(access)).list.version, 3, 'no change was recorded')
    const resolved = { name: { seen: 'Leite gordo', value: 'Leite magro' } }
    assert.equal((await deviceA.itemService.edit(deviceA.db, access, id, resolved, 'k2')).status, 'applied')
    assert.equal((await getItem(access, id)).name, 'Leite magro')
  })

  test('setting a field to the value it already has is not a conflict', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const edits = { name: { seen: 'Leite', value: 'Leite gordo' } }
    assert.equal((await deviceA.itemService.edit(deviceA.db, access, id, edits)).status, 'applied')
    assert.equal((await deviceB.itemService.edit(deviceB.db, access, id, edits)).status, 'applied')
  })

  test('a conditional edit or removal is rejected for a stale version or a missing item', async () => {
    const { access, ids } = await createAccountWithItems('Leite')
    const [id = 0] = ids
    const { version } = await getItem(access, id)
    const edit = (...ifVersions: number[]) =>
      deviceA.itemService.edit(deviceA.db, access, id, { note: { value: 'x' }, done: { value: true } }, undefined, {
        ifVersions
      })
    assert.deepEqual(await edit(version + 1), { status: 'stale', item: await getItem(access, id) })
    assert.equal((await edit(version)).status, 'applied')
    assert.ok((await getItem(access, id)).doneAt)
    assert.equal((await edit(version)).status, 'stale')
    const remove = (...ifVersions: number[]) =>
      deviceA.itemService.removeItems(deviceA.db, access, [id], undefined, { ifVersions })
    assert.equal((await remove(version)).status, 'stale')
    assert.equal((await remove(version, version + 1)).status, 'applied')
    assert.deepEqual(await edit(version), { status: 'notFound' })
    assert.deepEqual(await deviceA.itemService.edit(deviceA.db, access, id, { thousandths: { value: 0 } }), {
      status: 'notFound'
    })
  })
})

forEachEngine('adding items', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, createAccountWithItems, view, describeItems, getItem } = createListHelpers(site)

  test('merges into an existing item with the same unit, and unticks a ticked one', async () => {
    const { access, ids } = await createAccountWithItems('Leite', 'Pão')
    const [milk = 0, bread = 0] = ids
    await deviceA.itemService.tick(deviceA.db, access, { done: [bread] })
    const added = [
      buildItem('leite', { thousandths: 500, shop: '' }),
      buildItem('LÉITE', { unit: 'l' }),
      buildItem('Pao', { thousandths: 1000 }),
      buildItem('Arroz'),
      buildItem('arroz', { thousandths: 1 }),
      buildItem('Leite', { shop: 'Outra loja' })
    ]
    const before = await describeItems(access)
    const outcome = await deviceA.itemService.addItems(deviceA.db, access, added, { merge: true, key: 'k' })
    assert.ok(isSuccess(outcome))
    assert.deepEqual(
      outcome.items.map(({ status }) => status),
      ['merged', 'created', 'merged', 'created', 'created', 'created']
    )
    const rowIds = outcome.items.map(({ id }) => id)
    assert.deepEqual([rowIds[0], rowIds[2], rowIds[3]], [milk, bread, rowIds[4]])
    const { items } = await view(access)
    assert.deepEqual(items.map(({ name, thousandths, unit }) => `${name} ${thousandths} ${unit}`).toSorted(), [
      'Arroz 2001 ',
      'Leite 2000 ',
      'Leite 2500 ',
      'LÉITE 2000 l',
      'Pão 1000 '
    ])
    assert.ok(items.every(({ doneAt }) => doneAt === null))
    assert.deepEqual(await deviceB.itemService.addItems(deviceB.db, access, added, { merge: true, key: 'k' }), {
      ...outcome,
      // Only the original result has the whole rows.
      items: outcome.items.map(item => ({ ...item, change: { ...item.change, row: undefined } })),
      status: 'replayed'
    })
    assert.equal(
      (await deviceB.history.undo(deviceB.db, access, assertAppliedAndGetVersion(outcome))).status,
      'applied'
    )
    assert.deepEqual(await describeItems(access), before)
  })

  test('is atomic, and a rejection leaves the idempotency key unused', async () => {
    const { access } = await createAccountWithItems('Leite')
    const tooMuch = [buildItem('a'), buildItem('Leite', { thousandths: 9_998_001 })]
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, access, tooMuch, { merge: true, key: 'k' }), {
      status: 'outOfBounds'
    })
    assert.deepEqual(
      await deviceA.itemService.addItems(deviceA.db, access, [buildItem('a'), buildItem('b', { thousandths: 0 })]),
      {
        status: 'outOfBounds'
      }
    )
    assert.deepEqual(await describeItems(access), ['Leite 2'])
    assert.equal(
      (await deviceA.itemService.addItems(deviceA.db, access, [buildItem('a')], { key: 'k' })).status,
      'applied',
      'the key is unused'
    )
  })

  test('a client-chosen uid is unique per list, and survives removal and undo', async () => {
    const { access } = await createAccountWithItems()
    const added = await deviceA.itemService.addItems(deviceA.db, access, [{ ...buildItem('a'), uid: 'u-1' }], {
      key: 'k'
    })
    assert.deepEqual(await deviceA.itemService.addItems(deviceA.db, access, [{ ...buildItem('b'), uid: 'u-1' }]), {
      status: 'uidTaken'
    })
    assert.equal(
      (await deviceB.itemService.addItems(deviceB.db, access, [{ ...buildItem('a'), uid: 'u-1' }], { key: 'k' }))
        .status,
      'replayed'
    )
    const found = await deviceB.itemService.find(deviceB.db, access, 'u-1')
    assert.equal(found?.name, 'a')
    await deviceA.itemService.removeItems(deviceA.db, access, [found?.id ?? 0])
    await deviceA.history.undo(deviceA.db, access, assertAppliedAndGetVersion(added) + 1)
    assert.deepEqual((await getItem(access, found?.id ?? 0)).uid, 'u-1')
  })
})

forEachEngine('a form sent to release 0.2.0 and retried on this one', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, createAccountWithItems, findDigest } = createListHelpers(site)

  test('has the same idempotency digest in both releases', async () => {
    const { access } = await createAccountWithItems()
    const oranges = { name: 'Laranjas', thousandths: 5000, unit: '', shop: 'Mercado', note: '' }
    await deviceA.itemService.addItems(deviceA.db, access, [oranges], { key: 'a' })
    await deviceA.itemService.addItems(deviceA.db, access, [{ ...oranges, note: 'maduras' }], { key: 'b' })
    // The digests as 0.2.0 stored them.
    assert.equal(await findDigest(access.ownerId, 'a'), 'xwSWV-EQWMM7m9_t4KrKCuHF8iLPjNOtdJIC7QdQk6M')
    assert.equal(await findDigest(access.ownerId, 'b'), 'qom7Ej6nvX74cn8iIRrPYl39LIbO1psyTp1g0AppiM4')
    // The page's form merges, which 0.2.0 does not know about, so the merge flag must not affect the digest.
    await deviceA.itemService.addItems(deviceA.db, access, [buildItem('Sal')], { key: 'plain' })
    await deviceA.itemService.addItems(deviceA.db, access, [buildItem('Sal')], { key: 'merging', merge: true })
    assert.equal(await findDigest(access.ownerId, 'merging'), await findDigest(access.ownerId, 'plain'))
  })
})
