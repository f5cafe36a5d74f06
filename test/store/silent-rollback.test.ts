import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import {
  addTestAccount,
  buildTestItemContent,
  createTestDatabase,
  forEachEngine,
  openTestStore,
  startFaultInjectingTcpProxy
} from '../helper.ts'

/** The command byte in the MySQL protocol. */
const COM_STMT_PREPARE = 0x16

forEachEngine(
  'a transaction',
  engine => {
    test('prepares no statement, because Galera would not report an abort during the prepare', async t => {
      const database = await createTestDatabase(t, engine)
      let isOpen = false
      let beginCount = 0
      const prepared: string[] = []
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url as string).port), chunk => {
        // Each command is one packet here: three length bytes, a sequence number, the command byte and the text.
        const text = chunk.subarray(5).toString()
        if (text === 'begin') beginCount++
        if (['begin', 'commit', 'rollback'].includes(text)) isOpen = text === 'begin'
        if (isOpen && chunk[4] === COM_STMT_PREPARE) prepared.push(text)
        return undefined
      })
      const store = await openTestStore(t, { ...database.envWithPort(proxy.port), DB_POOL: '1' })
      const accountId = await addTestAccount(store)
      const [itemService, db, list] = [
        createItemService(store),
        store.createSession(60_000),
        createOwnerListAccess(accountId)
      ]
      await itemService.addItems(db, list, [
        buildTestItemContent({ name: 'Leite' }),
        buildTestItemContent({ name: 'Sal' })
      ])
      await itemService.addItems(
        db,
        list,
        [buildTestItemContent({ name: 'Leite' }), buildTestItemContent({ name: 'Alho' })],
        {
          merge: true
        }
      )
      const { items } = (await itemService.findListView(db, list)) ?? assert.fail()
      await itemService.tick(db, list, { done: items.map(({ id }) => id) })
      assert.ok(beginCount >= 3)
      assert.deepEqual(prepared, [])
    })
  },
  { only: ['mariadb'] }
)
