import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownList } from '../../src/lists/access.ts'
import { historyRules } from '../../src/lists/history/service.ts'
import { cartRules } from '../../src/lists/items/service.ts'
import { listRules } from '../../src/lists/service.ts'
import { thing, versionOf } from '../helper/list-fixtures.ts'
import { oneStore } from '../helper/store-fixture.ts'
import { forEachEngine, freshDatabase, tcpProxy } from '../helper.ts'

forEachEngine(
  'a change whose answer is lost',
  engine => {
    test('is made once, and told as done', async t => {
      const database = await freshDatabase(t, engine)
      const port = Number(new URL(database.url as string).port)
      let key = ''
      let losesNext = false
      const written = new WeakSet<object>()
      let lost = 0
      const proxy = await tcpProxy(t, port, (chunk, connection) => {
        if (key === '') return undefined
        const isKey = chunk.includes(key)
        const isHit = losesNext ? written.has(connection) && !isKey : isKey
        if (isKey) written.add(connection)
        if (!isHit) return undefined
        key = ''
        lost++
        return 'lose'
      })
      const { store, accountId, retried } = await oneStore(t, database.envThrough(proxy.port))
      const [carts, history, lists] = [cartRules(store), historyRules(store), listRules(store)]
      const db = () => store.begin(20_000)
      const where = ownList(accountId)
      const made = await lists.make(db(), accountId, { name: 'Outra' })
      assert.ok('listId' in made)

      const view = async () => {
        const seen = await carts.view(db(), where)
        assert.ok(seen)
        return seen
      }
      interface Begun {
        id: number
        last: number
      }
      const begin = async (): Promise<Begun> => {
        const added = await carts.addItems(db(), where, [thing('Leite')])
        assert.ok('items' in added)
        const [{ id } = assert.fail()] = added.items
        return { id, last: versionOf(await carts.tick(db(), where, { done: [id] })) }
      }
      const trips: Record<string, (begun: Begun, key: string) => Promise<{ status: string }>> = {
        add: (_, k) => carts.addItems(db(), where, [thing('Pão')], { key: k }),
        tick: ({ id }, k) => carts.tick(db(), where, { open: [id] }, k),
        adjust: ({ id }, k) => carts.adjust(db(), where, id, 1000, k),
        remove: ({ id }, k) => carts.removeItems(db(), where, [id], k)
      }
      const steps: typeof trips = {
        edit: ({ id }, k) => carts.edit(db(), where, id, { type: { value: 'Pão' } }, k),
        undo: ({ last }, k) => history.undo(db(), where, last, k),
        clear: ({ id, last }, k) => carts.clear(db(), where, [{ id, version: last }], k),
        move: ({ id }, k) => carts.move(db(), where, [id], made.listId, k),
        'add, or more of it': (_, k) => carts.addItems(db(), where, [thing('Leite')], { merge: true, key: k })
      }
      // Once without losses, so that every statement is prepared: a key and what follows are then a piece each.
      for (const [name, act] of Object.entries({ ...trips, ...steps })) {
        assert.equal((await act(await begin(), `warm ${name}`)).status, 'done')
      }
      let count = 0
      for (const [where_, acts] of [
        ['of the statement', { ...trips, ...steps }],
        ['of COMMIT', steps]
      ] as const) {
        for (const [name, act] of Object.entries(acts)) {
          const begun = await begin()
          const { version } = (await view()).list
          const own = `lost-${++count}-key`
          losesNext = where_ === 'of COMMIT'
          key = own
          const outcome = await act(begun, own)
          assert.equal(key, '', `${name}: the answer ${where_} was really lost`)
          assert.equal(outcome.status, 'done', `${name}, the answer ${where_} lost`)
          assert.equal((await view()).list.version, version + 1, `${name}, the answer ${where_} lost: one change`)
          const again = await act(begun, own)
          assert.equal(again.status, 'already', `${name}: the same again`)
        }
      }
      assert.equal(lost, count)
      assert.ok(retried.length >= count)
    })
  },
  ['mariadb', 'postgres']
)
