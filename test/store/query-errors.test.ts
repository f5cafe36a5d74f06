import assert from 'node:assert/strict'
import { test } from 'node:test'
import { eq } from 'drizzle-orm'
import { pgTable, text } from 'drizzle-orm/pg-core'
import { createTestDatabase, forEachEngine, openTestStore } from '../helper.ts'

forEachEngine('a failed query', engine => {
  test("rejects with the original error, not with drizzle's wrapper that quotes the values", async t => {
    const { env } = await createTestDatabase(t, engine)
    const store = await openTestStore(t, env)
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
