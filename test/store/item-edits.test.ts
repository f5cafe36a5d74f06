import assert from 'node:assert/strict'
import { test } from 'node:test'
import { family, thing, versionOf } from '../helper/list-fixtures.ts'
import { forEachEngine } from '../helper.ts'

forEachEngine('editing', engine => {
  const { one, two, listWith, item, view } = family(engine)

  test('different fields by two devices both hold', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const outcomes = await Promise.all([
      one.carts.edit(one.db, where, id, {
        type: { seen: 'Leite', value: 'Leite magro' },
        unit: { seen: '', value: 'l' }
      }),
      two.carts.edit(two.db, where, id, {
        shop: { seen: 'Praça', value: 'Mercado' },
        note: { seen: '', value: 'frio' }
      }),
      two.carts.tick(two.db, where, { done: [id] }),
      one.carts.adjust(one.db, where, id, 1000)
    ])
    assert.deepEqual(
      outcomes.map(({ status }) => status),
      Array(4).fill('done')
    )
    const { type, unit, shop, note, thousandths, doneAt } = await item(where, id)
    assert.deepEqual([type, unit, shop, note, thousandths], ['Leite magro', 'l', 'Mercado', 'frio', 3000])
    assert.ok(doneAt)
  })

  test('the same field changed meanwhile: nobody’s word is lost, the other fields hold', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    await two.carts.edit(two.db, where, id, { type: { seen: 'Leite', value: 'Leite gordo' } })
    const mine = { type: { seen: 'Leite', value: 'Leite magro' }, note: { seen: '', value: 'frio' } }
    const outcome = await one.carts.edit(one.db, where, id, mine, 'k')
    assert.deepEqual(
      { ...outcome, item: 0 },
      {
        status: 'conflict',
        version: 3,
        item: 0,
        conflicts: [{ field: 'type', seen: 'Leite', theirs: 'Leite gordo', yours: 'Leite magro' }]
      }
    )
    const now = await item(where, id)
    assert.deepEqual([now.type, now.note], ['Leite gordo', 'frio'])
    assert.deepEqual(await two.carts.edit(two.db, where, id, mine, 'k'), outcome, 'asked again it tells the same')
    const alone = await one.carts.edit(one.db, where, id, { type: mine.type }, 'k2')
    assert.equal('version' in alone && alone.version, undefined)
    assert.equal((await view(where)).list.version, 3, 'nothing was done')
    const chosen = { type: { seen: 'Leite gordo', value: 'Leite magro' } }
    assert.equal((await one.carts.edit(one.db, where, id, chosen, 'k2')).status, 'done')
    assert.equal((await item(where, id)).type, 'Leite magro')
  })

  test('the same field to the same value is no conflict', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const edits = { type: { seen: 'Leite', value: 'Leite gordo' } }
    assert.equal((await one.carts.edit(one.db, where, id, edits)).status, 'done')
    assert.equal((await two.carts.edit(two.db, where, id, edits)).status, 'done')
  })

  test('by the version seen is refused where it is another; of what is not there, too', async () => {
    const { where, ids } = await listWith('Leite')
    const [id = 0] = ids
    const { version } = await item(where, id)
    const edit = (...ifVersions: number[]) =>
      one.carts.edit(one.db, where, id, { note: { value: 'x' }, done: { value: true } }, undefined, { ifVersions })
    assert.deepEqual(await edit(version + 1), { status: 'stale', item: await item(where, id) })
    assert.equal((await edit(version)).status, 'done')
    assert.ok((await item(where, id)).doneAt)
    assert.equal((await edit(version)).status, 'stale')
    const remove = (...ifVersions: number[]) => one.carts.removeItems(one.db, where, [id], undefined, { ifVersions })
    assert.equal((await remove(version)).status, 'stale')
    assert.equal((await remove(version, version + 1)).status, 'done')
    assert.deepEqual(await edit(version), { status: 'notThere' })
    assert.deepEqual(await one.carts.edit(one.db, where, id, { thousandths: { value: 0 } }), { status: 'notThere' })
  })
})

forEachEngine('adding', engine => {
  const { one, two, listWith, view, names, item } = family(engine)

  test('what is there already adds up where the unit is the same; ticked it comes back', async () => {
    const { where, ids } = await listWith('Leite', 'Pão')
    const [milk = 0, bread = 0] = ids
    await one.carts.tick(one.db, where, { done: [bread] })
    const added = [
      thing('leite', { thousandths: 500, shop: '' }),
      thing('LÉITE', { unit: 'l' }),
      thing('Pao', { thousandths: 1000 }),
      thing('Arroz'),
      thing('arroz', { thousandths: 1 }),
      thing('Leite', { shop: 'Outra loja' })
    ]
    const before = await names(where)
    const outcome = await one.carts.addItems(one.db, where, added, { merge: true, key: 'k' })
    assert.ok('items' in outcome)
    assert.deepEqual(
      outcome.items
        .filter(({ merged }) => merged)
        .map(({ id }) => id)
        .sort(),
      [milk, bread].sort()
    )
    const { items } = await view(where)
    assert.deepEqual(items.map(({ type, thousandths, unit }) => `${type} ${thousandths} ${unit}`).toSorted(), [
      'Arroz 2001 ',
      'Leite 2000 ',
      'Leite 2500 ',
      'LÉITE 2000 l',
      'Pão 1000 '
    ])
    assert.ok(items.every(({ doneAt }) => doneAt === null))
    assert.deepEqual(await two.carts.addItems(two.db, where, added, { merge: true, key: 'k' }), {
      ...outcome,
      // At which shop it was found is said once, to who added it.
      items: outcome.items.map(({ shop: _, ...one }) => one),
      status: 'already'
    })
    assert.equal((await two.history.undo(two.db, where, versionOf(outcome))).status, 'done')
    assert.deepEqual(await names(where), before)
  })

  test('is all or nothing', async () => {
    const { where } = await listWith('Leite')
    const tooMuch = [thing('a'), thing('Leite', { thousandths: 9_998_001 })]
    assert.deepEqual(await one.carts.addItems(one.db, where, tooMuch, { merge: true, key: 'k' }), {
      status: 'outOfBounds'
    })
    assert.deepEqual(await one.carts.addItems(one.db, where, [thing('a'), thing('b', { thousandths: 0 })]), {
      status: 'outOfBounds'
    })
    assert.deepEqual(await names(where), ['Leite 2'])
    assert.equal(
      (await one.carts.addItems(one.db, where, [thing('a')], { key: 'k' })).status,
      'done',
      'the key is free'
    )
  })

  test('by a name that a program chose, which is there once on a list', async () => {
    const { where } = await listWith()
    const made = await one.carts.addItems(one.db, where, [{ ...thing('a'), uid: 'u-1' }], { key: 'k' })
    assert.deepEqual(await one.carts.addItems(one.db, where, [{ ...thing('b'), uid: 'u-1' }]), { status: 'uidTaken' })
    assert.equal(
      (await two.carts.addItems(two.db, where, [{ ...thing('a'), uid: 'u-1' }], { key: 'k' })).status,
      'already'
    )
    const found = await two.carts.find(two.db, where, 'u-1')
    assert.equal(found?.type, 'a')
    await one.carts.removeItems(one.db, where, [found?.id ?? 0])
    await one.history.undo(one.db, where, versionOf(made) + 1)
    assert.deepEqual((await item(where, found?.id ?? 0)).uid, 'u-1')
  })
})

forEachEngine('a form that was sent to a server of release 0.2.0, and again to this one', engine => {
  const { one, listWith, digestOf } = family(engine)

  test('has the same digest at both, and so is one request', async () => {
    const { where } = await listWith()
    const oranges = { type: 'Laranjas', thousandths: 5000, unit: '', shop: 'Mercado', note: '' }
    await one.carts.addItems(one.db, where, [oranges], { key: 'a' })
    await one.carts.addItems(one.db, where, [{ ...oranges, note: 'maduras' }], { key: 'b' })
    // As 0.2.0 has stored them.
    assert.equal(await digestOf(where.ownerId, 'a'), 'xwSWV-EQWMM7m9_t4KrKCuHF8iLPjNOtdJIC7QdQk6M')
    assert.equal(await digestOf(where.ownerId, 'b'), 'qom7Ej6nvX74cn8iIRrPYl39LIbO1psyTp1g0AppiM4')
    // The page's form adds up, of which the older server knows nothing: repeated there or here it is the same.
    await one.carts.addItems(one.db, where, [thing('Sal')], { key: 'plain' })
    await one.carts.addItems(one.db, where, [thing('Sal')], { key: 'merging', merge: true })
    assert.equal(await digestOf(where.ownerId, 'merging'), await digestOf(where.ownerId, 'plain'))
  })
})
