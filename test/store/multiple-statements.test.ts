import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createTestDatabase, forEachEngine, openTestStore } from '../helper.ts'

forEachEngine(
  'a query with several statements',
  engine => {
    test('is rejected, because Galera could acknowledge an aborted write in it', async t => {
      const { env } = await createTestDatabase(t, engine)
      const db = (await openTestStore(t, env)).createSession(20_000)
      await assert.rejects(
        db.transaction(tx => tx.runRaw({ sql: 'do 1; do 2', params: [] }, false)),
        { code: 'ER_PARSE_ERROR' }
      )
    })
  },
  { only: ['mariadb'] }
)
