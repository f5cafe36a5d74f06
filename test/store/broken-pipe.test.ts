import assert from 'node:assert/strict'
import { test } from 'node:test'
import { oneStore } from '../helper/store-fixture.ts'
import { forEachEngine, freshDatabase, portOf, tcpProxy } from '../helper.ts'

forEachEngine(
  'a transaction',
  engine => {
    test('is run again when its connection is closed while a statement is being sent', async t => {
      const database = await freshDatabase(t, engine)
      const proxy = await tcpProxy(t, portOf(database))
      const { store } = await oneStore(t, database.envThrough(proxy.port))
      // Too long for one write: the first is answered with a reset, and the second fails with EPIPE.
      const sql = `select 1 /* ${'.'.repeat(8_000_000)} */`
      const db = store.begin(20_000)
      let restored: Promise<void> | undefined
      const rows = await db
        .repeatable(() =>
          db.transaction(tx => {
            restored ??= proxy.cut().then(proxy.restore)
            return tx.rows({ sql, params: [] })
          })
        )
        .finally(() => restored)
      assert.deepEqual(rows, [[1]])
    })
  },
  ['mariadb', 'postgres']
)
