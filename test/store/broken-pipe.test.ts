import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  addTestAccount,
  createTestDatabase,
  forEachEngine,
  getTestDatabasePort,
  openTestStore,
  startFaultInjectingTcpProxy
} from '../helper.ts'

forEachEngine(
  'a transaction',
  engine => {
    test('is retried when its connection closes while a statement is being sent', async t => {
      const database = await createTestDatabase(t, engine)
      const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database))
      const store = await openTestStore(t, { ...database.envWithPort(proxy.port), DB_POOL: '1' })
      await addTestAccount(store)
      // Too long for one write: the first gets a TCP reset, and the second fails with EPIPE.
      const sql = `select 1 /* ${'.'.repeat(8_000_000)} */`
      const db = store.createSession(20_000)
      let restored: Promise<void> | undefined
      const rows = await db
        .withRetry(() =>
          db.transaction(async tx => {
            restored ??= proxy.cut().then(proxy.restore)
            return (await tx.runRaw({ sql, params: [] }, true)).rows
          })
        )
        .finally(() => restored)
      assert.deepEqual(rows, [[1]])
    })
  },
  { only: ['mariadb', 'postgres'] }
)
