import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createHistoryService } from '../../src/lists/history/service.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import { createListService } from '../../src/lists/service.ts'
import { assertAppliedAndGetVersion, buildItem } from '../helper/list-services.ts'
import {
  addTestAccount,
  createTestDatabase,
  forEachEngine,
  openTestStore,
  startFaultInjectingTcpProxy
} from '../helper.ts'

forEachEngine(
  'a change whose database response is lost',
  engine => {
    test('is applied once and reported as done', async t => {
      const database = await createTestDatabase(t, engine)
      const port = Number(new URL(database.url as string).port)
      let key = ''
      let losesCommit = false
      const connectionsWithKey = new WeakSet<object>()
      let lostCount = 0
      const proxy = await startFaultInjectingTcpProxy(t, port, (chunk, connection) => {
        if (key === '') return undefined
        const isKey = chunk.includes(key)
        const isHit = losesCommit ? connectionsWithKey.has(connection) && !isKey : isKey
        if (isKey) connectionsWithKey.add(connection)
        if (!isHit) return undefined
        key = ''
        lostCount++
        return 'lose'
      })
      const retried: string[] = []
      const store = await openTestStore(
        t,
        { ...database.envWithPort(proxy.port), DB_POOL: '1' },
        { retried: cause => retried.push(cause) }
      )
      const accountId = await addTestAccount(store)
      const [itemService, history, lists] = [
        createItemService(store),
        createHistoryService(store),
        createListService(store)
      ]
      const db = () => store.createSession(20_000)
      const where = createOwnerListAccess(accountId)
      const otherList = await lists.create(db(), accountId, { name: 'Outra' })
      assert.ok(isSuccess(otherList))

      const view = async () => {
        const listView = await itemService.findListView(db(), where)
        assert.ok(listView)
        return listView
      }
      interface TickedItem {
        id: number
        tickVersion: number
      }
      const addTickedItem = async (): Promise<TickedItem> => {
        const added = await itemService.addItems(db(), where, [buildItem('Leite')])
        assert.ok(isSuccess(added))
        const id = added.items[0]?.id ?? assert.fail()
        return { id, tickVersion: assertAppliedAndGetVersion(await itemService.tick(db(), where, { done: [id] })) }
      }
      const simpleChanges: Record<string, (item: TickedItem, key: string) => Promise<{ status: string }>> = {
        add: (_, k) => itemService.addItems(db(), where, [buildItem('Pão')], { key: k }),
        tick: ({ id }, k) => itemService.tick(db(), where, { open: [id] }, k),
        adjust: ({ id }, k) => itemService.adjust(db(), where, id, 1000, k),
        remove: ({ id }, k) => itemService.removeItems(db(), where, [id], k)
      }
      const complexChanges: typeof simpleChanges = {
        edit: ({ id }, k) => itemService.edit(db(), where, id, { name: { value: 'Pão' } }, k),
        undo: ({ tickVersion }, k) => history.undo(db(), where, tickVersion, k),
        clear: ({ id, tickVersion }, k) => itemService.clear(db(), where, [{ id, version: tickVersion }], k),
        move: ({ id }, k) => itemService.move(db(), where, [id], otherList.listId, k),
        'add with merge': (_, k) => itemService.addItems(db(), where, [buildItem('Leite')], { merge: true, key: k })
      }
      // Warm up without losses, so that every statement is prepared. The key and the statement after it then arrive as
      // one chunk each.
      for (const [name, applyChange] of Object.entries({ ...simpleChanges, ...complexChanges })) {
        assert.equal((await applyChange(await addTickedItem(), `warm ${name}`)).status, 'applied')
      }
      const notifiedNames: string[] = []
      store.changes.listen(({ added }) => notifiedNames.push(...added.map(({ name }) => name)), assert.ifError)
      key = 'lost-entry-key'
      losesCommit = true
      await itemService.add(db(), where, { items: [buildItem('Mel')], ifListed: 'report' }, { key })
      assert.deepEqual(notifiedNames, ['Mel'], 'listeners get the attempt that was committed, not its retry')

      let count = 1
      for (const [phase, changes] of [
        ['of the statement', { ...simpleChanges, ...complexChanges }],
        ['of COMMIT', complexChanges]
      ] as const) {
        for (const [name, applyChange] of Object.entries(changes)) {
          const item = await addTickedItem()
          const { version } = (await view()).list
          const changeKey = `lost-${++count}-key`
          losesCommit = phase === 'of COMMIT'
          key = changeKey
          const outcome = await applyChange(item, changeKey)
          assert.equal(key, '', `${name}: the response ${phase} was really lost`)
          assert.equal(outcome.status, 'applied', `${name}, the response ${phase} lost`)
          assert.equal((await view()).list.version, version + 1, `${name}, the response ${phase} lost: one change`)
          const replay = await applyChange(item, changeKey)
          assert.equal(replay.status, 'replayed', `${name}: replay`)
        }
      }
      assert.equal(lostCount, count)
      assert.ok(retried.length >= count)
    })
  },
  { only: ['mariadb', 'postgres'] }
)
