import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { RawSqlRunnerFn } from '../../src/store/dialect.ts'
import { createTestDatabase, forEachEngine, openTestStore } from '../helper.ts'

forEachEngine(
  'transaction_timeout',
  engine => {
    test('is off in the transactions of dump, restore and migrate', async t => {
      const { env, url, query } = await createTestDatabase(t, engine, { migrate: false })
      const settings = await query(`select 1 from pg_settings where name = 'transaction_timeout'`)
      if (settings.length === 0) return t.skip('the setting needs PostgreSQL 17')
      await query(`alter database ${new URL(String(url)).pathname.slice(1)} set transaction_timeout = '1min'`)
      const { migrator } = (await openTestStore(t, env)).dialect
      const read = (run: RawSqlRunnerFn) => run(`select current_setting('transaction_timeout')`)
      assert.deepEqual(await migrator.withSnapshot(read), [['0']])
      assert.deepEqual(await migrator.withConnection(read), [['0']])
      assert.deepEqual(await migrator.withMigrationLock(() => {}, read), [['0']])
    })
  },
  { only: ['postgres'] }
)
