import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DbConnection } from '../../src/store/connection.ts'
import { NoConnection } from '../../src/store/pool/errors.ts'
import { advanceUntilSettled, clock, createFakePool, deadlineInOneSecond, FakeConnection } from '../helper/fake-pool.ts'

test('a slow connection attempt is duplicated, because it may be going to a dead node', async () => {
  const arrivals: ((connection: DbConnection) => void)[] = []
  const { pool } = createFakePool({
    maxSize: 1,
    lateAfterMs: 20,
    connect: () => new Promise(resolve => arrivals.push(resolve))
  })
  const waiting = pool.acquire(clock.now() + 8000)
  await clock.advance(4 * 20)
  assert.equal(arrivals.length, 2, 'a second attempt was started')
  const [late, quick] = [new FakeConnection('frozen'), new FakeConnection('sound')]
  arrivals[1]?.(quick)
  assert.equal(await waiting, quick)
  arrivals[0]?.(late)
  await clock.advance(1)
  assert.ok(late.isDead, 'the surplus connection is closed')
  assert.equal(pool.gauges.open, 1)
})

test('while connection attempts hang, only one extra is started per interval, however many callers wait', async () => {
  let attempts = 0
  const { pool } = createFakePool({
    maxSize: 5,
    queueLimit: 20,
    lateAfterMs: 40,
    connect: () => {
      attempts++
      return new Promise(() => {})
    }
  })
  const waiting = Array.from({ length: 10 }, () => pool.acquire(clock.now() + 300).catch(error => error))
  assert.equal(attempts, 5)
  for (const outcome of await advanceUntilSettled(Promise.all(waiting))) assert.ok(outcome instanceof NoConnection)
  assert.ok(attempts > 5 && attempts <= 5 + 300 / 40, `${attempts} attempts`)
})

test('while connections are refused, attempts are made one at a time with backoff, however many callers wait', async () => {
  const attempts: number[] = []
  let isUp = false
  const { pool } = createFakePool({
    maxSize: 5,
    queueLimit: 20,
    connect: async () => {
      attempts.push(clock.now())
      if (!isUp) throw new Error('refused')
      return new FakeConnection('node')
    }
  })
  // Retry after each failure, as requests do.
  const acquireWithRetry = async (): Promise<unknown> => {
    try {
      return await pool.acquire(clock.now() + 15_000)
    } catch (error) {
      return (error as NoConnection).reason === 'closed' ? error : acquireWithRetry()
    }
  }
  const waiting = Array.from({ length: 10 }, acquireWithRetry)
  await clock.advance(600)
  // Five attempts start before the first failure. After five failures, attempts are 250 ms apart, with 25% jitter.
  assert.ok(attempts.length >= 6 && attempts.length <= 8, `${attempts.length} attempts`)
  await clock.advance(5000)
  const pauses = attempts.slice(5).map((at, n) => at - (attempts[n + 4] as number))
  assert.ok(pauses.length >= 16, 'the pool keeps retrying')
  assert.ok(
    pauses.every(ms => ms >= 187 && ms <= 313),
    `${pauses}`
  )
  isUp = true
  const connection = (await advanceUntilSettled(Promise.race(waiting))) as FakeConnection
  assert.ok(connection instanceof FakeConnection, 'waiting callers are served after recovery')
})

test('a caller waiting for a new connection takes one that is released sooner', async () => {
  const first = new FakeConnection('node1')
  let attempts = 0
  const { pool } = createFakePool({
    connect: () => (attempts++ === 0 ? Promise.resolve(first) : new Promise(() => {}))
  })
  const held = await pool.acquire(deadlineInOneSecond())
  const waiting = pool.acquire(deadlineInOneSecond())
  assert.equal(attempts, 2)
  pool.release(held)
  assert.equal(await waiting, first)
})
