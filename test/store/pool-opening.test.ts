import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DbConnection } from '../../src/store/connection.ts'
import { NoConnection } from '../../src/store/pool/errors.ts'
import {
  advanceClockUntilSettled,
  createPoolWithFakeConnections,
  FakeDbConnection,
  getDeadlineInOneSecond,
  poolTestClock
} from '../helper/fake-pool.ts'

test('a slow connection attempt is duplicated, because it may be going to a dead node', async () => {
  const arrivals: ((connection: DbConnection) => void)[] = []
  const { pool } = createPoolWithFakeConnections({
    maxSize: 1,
    lateAfterMs: 20,
    connect: () => new Promise(resolve => arrivals.push(resolve))
  })
  const waiting = pool.acquire(poolTestClock.now() + 8000)
  await poolTestClock.advance(4 * 20)
  assert.equal(arrivals.length, 2, 'a second attempt was started')
  const [late, quick] = [new FakeDbConnection('frozen'), new FakeDbConnection('sound')]
  arrivals[1]?.(quick)
  assert.equal(await waiting, quick)
  arrivals[0]?.(late)
  await poolTestClock.advance(1)
  assert.ok(late.isDead, 'the surplus connection is closed')
  assert.equal(pool.gauges.open, 1)
})

test('while connection attempts hang, only one extra is started per interval, however many callers wait', async () => {
  let attempts = 0
  const { pool } = createPoolWithFakeConnections({
    maxSize: 5,
    queueLimit: 20,
    lateAfterMs: 40,
    connect: () => {
      attempts++
      return new Promise(() => {})
    }
  })
  const waiting = Array.from({ length: 10 }, () => pool.acquire(poolTestClock.now() + 300).catch(error => error))
  assert.equal(attempts, 5)
  for (const outcome of await advanceClockUntilSettled(Promise.all(waiting))) assert.ok(outcome instanceof NoConnection)
  assert.ok(attempts > 5 && attempts <= 5 + 300 / 40, `${attempts} attempts`)
})

test('while connections are refused, attempts are made one at a time with backoff, however many callers wait', async () => {
  const attempts: number[] = []
  let isUp = false
  const { pool } = createPoolWithFakeConnections({
    maxSize: 5,
    queueLimit: 20,
    connect: async () => {
      attempts.push(poolTestClock.now())
      if (!isUp) throw new Error('refused')
      return new FakeDbConnection('node')
    }
  })
  // Retry after each failure, as requests do.
  const acquireWithRetry = async (): Promise<unknown> => {
    try {
      return await pool.acquire(poolTestClock.now() + 15_000)
    } catch (error) {
      return (error as NoConnection).reason === 'closed' ? error : acquireWithRetry()
    }
  }
  const waiting = Array.from({ length: 10 }, acquireWithRetry)
  await poolTestClock.advance(600)
  // Five attempts start before the first failure. After five failures, attempts are 250 ms apart, with 25% jitter.
  assert.ok(attempts.length >= 6 && attempts.length <= 8, `${attempts.length} attempts`)
  await poolTestClock.advance(5000)
  const pauses = attempts.slice(5).map((at, n) => at - (attempts[n + 4] as number))
  assert.ok(pauses.length >= 16, 'the pool keeps retrying')
  assert.ok(
    pauses.every(ms => ms >= 187 && ms <= 313),
    `${pauses}`
  )
  isUp = true
  const connection = (await advanceClockUntilSettled(Promise.race(waiting))) as FakeDbConnection
  assert.ok(connection instanceof FakeDbConnection, 'waiting callers are served after recovery')
})

test('a caller waiting for a new connection takes one that is released sooner', async () => {
  const first = new FakeDbConnection('node1')
  let attempts = 0
  const { pool } = createPoolWithFakeConnections({
    connect: () => (attempts++ === 0 ? Promise.resolve(first) : new Promise(() => {}))
  })
  const held = await pool.acquire(getDeadlineInOneSecond())
  const waiting = pool.acquire(getDeadlineInOneSecond())
  assert.equal(attempts, 2)
  pool.release(held)
  assert.equal(await waiting, first)
})
