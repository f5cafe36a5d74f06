import assert from 'node:assert/strict'
import { test } from 'node:test'
import mysql from 'mysql2/promise'
import { withLeaseLock } from '../../src/store/drivers/lease-lock.ts'
import { classifyMysqlError } from '../../src/store/drivers/mysql-errors.ts'
import { ManualClock } from '../helper/manual-clock.ts'
import { createTestDatabase, forEachEngine, type TestCleanupScope, type TestDatabase } from '../helper.ts'

forEachEngine(
  'the migration lease lock',
  engine => {
    /** Statements that the database has not responded to yet. */
    const pendingQueries = new Set<Promise<unknown>>()

    /** Simulates one host, which calls `withLeaseLock` over its own connection to the real database. */
    const connectHost = async (t: TestCleanupScope, { url }: TestDatabase, clock: ManualClock) => {
      const connection = await mysql.createConnection({ uri: String(url), rowsAsArray: true })
      t.after(() => connection.end())
      const messages: string[] = []
      const run = async (sql: string, params: unknown[] = []) => {
        const query = connection.query(sql, params)
        pendingQueries.add(query)
        try {
          const [rows] = await query
          return Array.isArray(rows) ? (rows as unknown[][]) : []
        } finally {
          pendingQueries.delete(query)
        }
      }
      return {
        messages,
        run,
        lock: <R>(work: () => Promise<R>) =>
          withLeaseLock(run, classifyMysqlError, line => messages.push(line), work, clock)
      }
    }

    /** Advances the clock by up to `ms`, pausing it while a query is pending. */
    const advanceUntil = async (clock: ManualClock, ms: number, isFinished: () => boolean) => {
      for (let passed = 0; passed < ms && !isFinished(); passed += 150) {
        await clock.advance(150)
        while (pendingQueries.size > 0) {
          await Promise.allSettled(pendingQueries)
          await clock.advance(0)
        }
      }
    }

    test('waits as long as the holder renews the lease, and reports the wait once', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const clock = new ManualClock()
      const [first, second] = [await connectHost(t, database, clock), await connectHost(t, database, clock)]
      let finish = () => {}
      const order: string[] = []
      const held = first.lock(async () => {
        order.push('first begins')
        await new Promise<void>(resolve => {
          finish = resolve
        })
        order.push('first ends')
      })
      await advanceUntil(clock, 60_000, () => order.length > 0)
      const waiting = second.lock(async () => order.push('second'))
      await advanceUntil(clock, 60_000, () => order.length > 1)
      assert.deepEqual(order, ['first begins'], 'still waiting after four lease periods')
      assert.equal(second.messages.length, 1)
      finish()
      await held
      await advanceUntil(clock, 5000, () => order.length > 2)
      await waiting
      assert.deepEqual(order, ['first begins', 'first ends', 'second'])
      assert.deepEqual(await first.run('select * from schema_lock'), [])
    })

    test("is taken over 15 s after a dead holder's last renewal, whatever its clock said", async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const clock = new ManualClock()
      const survivor = await connectHost(t, database, clock)
      await survivor.lock(async () => {}) // creates the table
      await survivor.run('insert into schema_lock values (1, ?, ?)', ['a-dead-holder', Date.now() + 86_400_000])
      let isDone = false
      const startedAt = clock.now()
      const waiting = survivor.lock(async () => {
        isDone = true
      })
      await advanceUntil(clock, 60_000, () => isDone)
      const elapsedMs = clock.now() - startedAt
      assert.ok(elapsedMs > 15_000 && elapsedMs < 16_000, `it took ${elapsedMs} ms`)
      await waiting
    })
  },
  { only: ['mariadb'] }
)

test('waiting for the migration lease lock times out after ten minutes', async () => {
  const clock = new ManualClock()
  // Another host renews its lease every time this one polls.
  let renewals = 0
  const run = async (sql: string) => {
    if (sql.startsWith('insert')) throw Object.assign(new Error('duplicate'), { errno: 1062 })
    return sql.startsWith('select') ? [['a-busy-holder', renewals++]] : []
  }
  const locking = withLeaseLock(
    run,
    classifyMysqlError,
    () => {},
    async () => assert.fail('the lock was granted twice'),
    clock
  )
  const rejected = assert.rejects(locking, /another migration has been running for ten minutes/)
  await clock.advance(9 * 60_000)
  const before = renewals
  await clock.advance(2 * 60_000)
  assert.ok(renewals > before, 'still waiting after nine minutes')
  await rejected
})
