import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownList } from '../../src/lists/access.ts'
import { cartRules } from '../../src/lists/items/service.ts'
import { oneStore } from '../helper/store-fixture.ts'
import { content, forEachEngine, freshDatabase, tcpProxy } from '../helper.ts'

/** The command of MySQL's protocol. */
const PREPARE = 0x16

forEachEngine(
  'a transaction',
  engine => {
    test('prepares no statement: a Galera node that aborts it meanwhile answers that all is well', async t => {
      const database = await freshDatabase(t, engine)
      let isOpen = false
      let begun = 0
      const prepared: string[] = []
      const proxy = await tcpProxy(t, Number(new URL(database.url as string).port), chunk => {
        // A command is one packet here: three bytes of length, its number, its kind and its text.
        const text = chunk.subarray(5).toString()
        if (text === 'begin') begun++
        if (['begin', 'commit', 'rollback'].includes(text)) isOpen = text === 'begin'
        if (isOpen && chunk[4] === PREPARE) prepared.push(text)
        return undefined
      })
      const { store, accountId } = await oneStore(t, database.envThrough(proxy.port))
      const [carts, db, list] = [cartRules(store), store.begin(60_000), ownList(accountId)]
      await carts.addItems(db, list, [content({ type: 'Leite' }), content({ type: 'Sal' })])
      await carts.addItems(db, list, [content({ type: 'Leite' }), content({ type: 'Alho' })], { merge: true })
      const { items } = (await carts.view(db, list)) ?? assert.fail()
      await carts.tick(db, list, { done: items.map(({ id }) => id) })
      assert.ok(begun >= 3)
      assert.deepEqual(prepared, [])
    })
  },
  ['mariadb']
)
