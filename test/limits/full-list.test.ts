import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { MAX_ITEMS } from '../../src/lists/items/service.ts'
import { family, thing, versionOf } from '../helper/list-fixtures.ts'
import { forEachEngine } from '../helper.ts'

const full = { status: 'full' }

forEachEngine('a full list', engine => {
  const { site, one, two, add, listWith, make } = family(engine)

  const count = async ({ ownerId: accountId }: ListAccess): Promise<number> => {
    const rows = await site.database.query(
      `select count(*) as n from compras where id_cliente = ${accountId} and list_id = 0`
    )
    return Number(rows[0]?.n)
  }

  /** An account's first list with so many items, of few changes, as pasted lists make it. */
  async function filledTo(size: number): Promise<ListAccess> {
    const { where } = await listWith('a')
    const row = `(${where.ownerId}, 'x', 1, 'y')`
    for (let left = size - 1; left > 0; left -= 500) {
      const rows = Array(Math.min(left, 500)).fill(row).join()
      await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows}`)
    }
    return where
  }
  const things = (size: number) => Array.from({ length: size }, (_, n) => thing(`novo ${n}`))

  test('takes no more, in whichever way they come', async () => {
    const where = await filledTo(MAX_ITEMS)
    const other = await make(where.ownerId, 'Outra')
    const [moved = 0] = await add(other, thing('m'))
    assert.deepEqual(await one.carts.addItems(one.db, where, [thing('b')]), full)
    assert.deepEqual(await one.carts.addItems(one.db, where, [thing('b'), thing('c')]), full)
    assert.deepEqual(await one.carts.addItems(one.db, where, [{ ...thing('b'), uid: 'u-1' }]), full)
    assert.deepEqual(await one.carts.move(one.db, other, [moved], 'first'), full)
    assert.deepEqual(await one.carts.copy(one.db, other, [moved], 'first'), full)
    assert.deepEqual(await one.carts.fill(one.db, where, other.id), full)
    const more = await one.carts.addItems(one.db, where, [thing('X', { shop: '' })], { merge: true })
    assert.equal(more.status, 'done', 'more of the same fits')
    assert.equal(await count(where), MAX_ITEMS)
  })

  test('is reached by many at a time, and not passed, also where two add at once', async () => {
    const where = await filledTo(MAX_ITEMS - 300)
    const many = await Promise.all([one, two, one, two].map(({ carts, db }) => carts.addItems(db, where, things(200))))
    assert.deepEqual(many.map(({ status }) => status).sort(), ['done', 'full', 'full', 'full'])
    await add(where, ...things(98))
    const single = await Promise.all(
      Array.from({ length: 8 }, (_, n) => {
        const { carts, db } = n % 2 === 0 ? one : two
        return carts.addItems(db, where, [thing(`um ${n}`)])
      })
    )
    assert.deepEqual(single.map(({ status }) => status).sort(), ['done', 'done', ...Array(6).fill('full')])
    assert.equal(await count(where), MAX_ITEMS)
  })

  test('gets back what was taken off it, although others came in its place', async () => {
    const where = await filledTo(MAX_ITEMS - 2)
    const other = await make(where.ownerId, 'Outra')
    const [first = 0, second = 0] = await add(where, thing('b'), thing('c'))
    const removal = versionOf(await one.carts.removeItems(one.db, where, [first]))
    await add(where, thing('d'))
    assert.equal((await one.history.undo(one.db, where, removal)).status, 'done')
    assert.equal(await count(where), MAX_ITEMS + 1)

    const move = versionOf(await one.carts.move(one.db, where, [first, second], other.id))
    await add(where, thing('e'))
    assert.equal((await one.history.undo(one.db, where, move)).status, 'done')
    assert.equal(await count(where), MAX_ITEMS + 2)

    const last = versionOf(await one.carts.removeItems(one.db, where, [first, second]))
    await one.carts.tick(one.db, where, { done: [], open: [] })
    assert.equal((await one.history.undoSince(one.db, where, last - 1)).status, 'done')
    assert.equal(await count(where), MAX_ITEMS + 2)
    assert.deepEqual(await one.carts.addItems(one.db, where, [thing('f')]), full)
  })
})
