import assert from 'node:assert/strict'
import { test } from 'node:test'
import { eq } from 'drizzle-orm'
import { pgTable, text } from 'drizzle-orm/pg-core'
import { readConfig } from '../../src/config/config.ts'
import { openStore } from '../../src/open-store.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { createTestDatabase, forEachEngine, registerTestCleanup, TEST_SESSION_SECRET } from '../helper.ts'

forEachEngine('a failed query', engine => {
  test("rejects with the original error, not with drizzle's wrapper that quotes the values", async t => {
    const { env } = await createTestDatabase(t, engine)
    const store = await openStore(readConfig({ ...env, SESSION_SECRET: TEST_SESSION_SECRET }), NOOP_STORE_EVENTS)
    registerTestCleanup(t, () => store.dialect.close(0))
    const table = pgTable('secrets', { value: text('value') })
    const db = store.createSession(20_000)
    const reason = new Error('aborted')
    db.abort(reason)
    for (const query of [
      db.select().from(table).where(eq(table.value, 'secret')),
      db.delete(table).where(eq(table.value, 'secret'))
    ]) {
      await assert.rejects(
        async () => query,
        error => error === reason
      )
    }
  })
})
