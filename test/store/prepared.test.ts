import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  addTestAccount,
  addTestItemViaChangeLog,
  buildTestItemContent,
  createTestDatabase,
  forEachEngine,
  openTestStore,
  type TestCleanupScope
} from '../helper.ts'

/** A prepared statement may have been dropped or invalidated before its next execution. */
forEachEngine(
  'a prepared statement',
  engine => {
    const setUp = async (t: TestCleanupScope) => {
      const database = await createTestDatabase(t, engine)
      const retried: string[] = []
      const store = await openTestStore(t, { ...database.env, DB_POOL: '1' }, { retried: cause => retried.push(cause) })
      const accountId = await addTestAccount(store)
      const db = store.createSession(20_000)
      await addTestItemViaChangeLog(
        store,
        db,
        { actorId: accountId, key: 'k', digest: 'd', at: 1 },
        buildTestItemContent({ shop: 'Aqui' })
      )
      const read = () => store.items.findNewestOnFirstList(db, accountId, 10)
      return { database, store, db, read, retried }
    }

    test('still works after a column that it reads was altered', async t => {
      const { database, read } = await setUp(t)
      const before = await read()
      await database.query(
        engine === 'postgres'
          ? 'alter table compras alter column tipo type text'
          : 'alter table compras modify column tipo varchar(300) not null'
      )
      assert.deepEqual(await read(), before)
    })

    if (engine !== 'postgres') return
    test('is retried after the session discarded it', async t => {
      const { store, db, read, retried } = await setUp(t)
      const before = await read()
      await store.dialect.run(db, 'discard all', [], false)
      assert.deepEqual(await read(), before)
      assert.deepEqual(retried, ['26000'])
    })
  },
  { only: ['mariadb', 'postgres'] }
)
