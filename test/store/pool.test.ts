import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NoConnection } from '../../src/store/pool/errors.ts'
import {
  advanceClockUntilSettled,
  createPoolWithFakeConnections,
  FakeDbConnection,
  fillPoolWithIdleConnections,
  getDeadlineInOneSecond,
  poolTestClock,
  simulateLostPoolConnection
} from '../helper/fake-pool.ts'

test('the pool keeps a minimum number of connections open', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ maxSize: 5, minSize: 2 })
  pool.release(await pool.acquire(getDeadlineInOneSecond()))
  await poolTestClock.advance(1)
  assert.equal(pool.gauges.idle, 2, 'both connections are open')
  const nodes = await Promise.all(
    [pool.acquire(getDeadlineInOneSecond()), pool.acquire(getDeadlineInOneSecond())].map(
      async connection => (await connection).node
    )
  )
  assert.deepEqual(nodes.sort(), ['node1', 'node2'])
  assert.equal(connections.length, 2)
})

test('the pool replaces a connection that broke while idle', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ maxSize: 5, minSize: 2 })
  pool.release(await pool.acquire(getDeadlineInOneSecond()))
  await poolTestClock.advance(1)
  assert.equal(pool.gauges.idle, 2, 'both connections are open')
  connections[0]?.simulateClose()
  await poolTestClock.advance(1)
  assert.equal(pool.gauges.idle, 2, 'the broken connection was replaced')
  assert.equal(connections.length, 3)
})

test('the pool opens no spare connections while connecting fails', async () => {
  let attempts = 0
  const { pool } = createPoolWithFakeConnections({
    maxSize: 5,
    minSize: 2,
    connect: async () => {
      attempts++
      throw new Error('refused')
    }
  })
  await assert.rejects(pool.acquire(getDeadlineInOneSecond()), NoConnection)
  const before = attempts
  await poolTestClock.advance(400)
  assert.equal(attempts, before)
})

test('the pool hands out connections round robin, so that each node gets its share', async () => {
  const { pool } = createPoolWithFakeConnections()
  const [a, b] = [await pool.acquire(getDeadlineInOneSecond()), await pool.acquire(getDeadlineInOneSecond())]
  pool.release(a)
  pool.release(b)
  assert.equal(await pool.acquire(getDeadlineInOneSecond()), a)
  pool.release(a)
  assert.equal(await pool.acquire(getDeadlineInOneSecond()), b)
})

test('under overload, the statements of a request do not queue behind requests that arrived later', async () => {
  const { pool } = createPoolWithFakeConnections({ maxSize: 1, queueLimit: 20 })
  const served: string[] = []
  const runRequest = async (name: string, statements: number) => {
    const deadline = getDeadlineInOneSecond()
    for (let n = 0; n < statements; n++) {
      const connection = await pool.acquire(deadline)
      served.push(name)
      pool.release(connection)
    }
  }
  const blocker = await pool.acquire(getDeadlineInOneSecond())
  const requests = [runRequest('early', 3)]
  await poolTestClock.advance(1)
  for (const name of ['a', 'b', 'c', 'd']) requests.push(runRequest(name, 1))
  pool.release(blocker)
  await Promise.all(requests)
  // A released connection is handed over before its request asks for the next.
  assert.deepEqual(served, ['early', 'a', 'early', 'b', 'early', 'c', 'd'])
})

test('the pool never exceeds its size, and a waiting caller gets the first free connection', async () => {
  const { pool, connections } = createPoolWithFakeConnections()
  const [a] = [await pool.acquire(getDeadlineInOneSecond()), await pool.acquire(getDeadlineInOneSecond())]
  const waiting = pool.acquire(getDeadlineInOneSecond())
  assert.equal(pool.gauges.waiting, 1)
  pool.release(a)
  assert.equal(await waiting, a)
  assert.equal(connections.length, 2)
})

test('waiting for a connection times out at the deadline', async () => {
  const { pool } = createPoolWithFakeConnections({ maxSize: 1 })
  await pool.acquire(getDeadlineInOneSecond())
  const startedAt = poolTestClock.now()
  await assert.rejects(advanceClockUntilSettled(pool.acquire(startedAt + 30)), NoConnection)
  const elapsedMs = poolTestClock.now() - startedAt
  assert.ok(elapsedMs >= 30 && elapsedMs <= 100, `it took ${elapsedMs} ms`)
  assert.equal(pool.gauges.waiting, 0)
})

test('a full wait queue rejects immediately', async () => {
  const { pool } = createPoolWithFakeConnections({ maxSize: 1, queueLimit: 1 })
  await pool.acquire(getDeadlineInOneSecond())
  const first = pool.acquire(getDeadlineInOneSecond())
  await assert.rejects(pool.acquire(getDeadlineInOneSecond()), { reason: 'queue' })
  await assert.rejects(advanceClockUntilSettled(first), NoConnection)
})

test('a discarded connection is destroyed, and a waiting caller gets a new one', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ maxSize: 1 })
  const a = await pool.acquire(getDeadlineInOneSecond())
  const waiting = pool.acquire(getDeadlineInOneSecond())
  pool.discard(a, 'lost')
  assert.equal((await waiting).node, 'node2')
  assert.equal(connections[0]?.isDead, true)
})

test('after a connection is lost, idle connections are checked before use', async () => {
  const { pool, connections } = createPoolWithFakeConnections()
  const [a, b] = [await pool.acquire(getDeadlineInOneSecond()), await pool.acquire(getDeadlineInOneSecond())]
  pool.release(b)
  pool.discard(a, 'lost')
  assert.equal(pool.tryAcquire(), undefined)
  assert.equal(await pool.acquire(getDeadlineInOneSecond()), b)
  assert.equal(connections[1]?.checks, 1)
})

test('a connection that fails its check is replaced', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ checkAfterIdleMs: 0 })
  const a = await pool.acquire(getDeadlineInOneSecond())
  pool.release(a)
  assert.ok(connections[0])
  connections[0].passesChecks = false
  assert.equal((await pool.acquire(getDeadlineInOneSecond())).node, 'node2')
  assert.equal(connections[0].isDead, true)
})

test('a caller with no time for the check leaves the connection untouched', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ maxSize: 1, checkAfterIdleMs: 0 })
  pool.release(await pool.acquire(getDeadlineInOneSecond()))
  const checks = connections[0]?.checks
  await assert.rejects(pool.acquire(poolTestClock.now() + 20), NoConnection)
  assert.equal(connections[0]?.isDead, false)
  assert.equal(connections[0]?.checks, checks)
  assert.equal((await pool.acquire(getDeadlineInOneSecond())).node, 'node1')
})

test("a check cut short by the caller's deadline does not mark the node as unresponsive", async () => {
  const { pool, connections } = createPoolWithFakeConnections({
    maxSize: 3,
    minSize: 2,
    checkAfterIdleMs: 0,
    checkTimeoutMs: 500,
    nodeForConnection: () => 'node1'
  })
  const both = [await pool.acquire(getDeadlineInOneSecond()), await pool.acquire(getDeadlineInOneSecond())]
  for (const connection of both) pool.release(connection)
  assert.ok(connections[0] && connections[1])
  connections[0].isUnresponsive = true
  await advanceClockUntilSettled(pool.acquire(poolTestClock.now() + 80).catch(() => undefined))
  assert.equal(connections[0].isDead, true)
  assert.equal(connections[1].isDead, false, 'the node’s other connection stays open')
})

test('a connection that breaks while idle is never handed out', async () => {
  const { pool, connections } = createPoolWithFakeConnections()
  pool.release(await pool.acquire(getDeadlineInOneSecond()))
  connections[0]?.simulateClose()
  assert.equal(pool.gauges.open, 0)
  assert.equal((await pool.acquire(getDeadlineInOneSecond())).node, 'node2')
})

test('a connect failure is reported as such and does not use up a pool slot', async () => {
  let shouldFail = true
  const { pool } = createPoolWithFakeConnections({
    maxSize: 1,
    connect: async () => {
      if (shouldFail) throw new Error('refused')
      return new FakeDbConnection('node1')
    }
  })
  for (let i = 0; i < 3; i++)
    await assert.rejects(advanceClockUntilSettled(pool.acquire(getDeadlineInOneSecond())), { reason: 'connect' })
  shouldFail = false
  assert.equal((await advanceClockUntilSettled(pool.acquire(getDeadlineInOneSecond()))).node, 'node1')
})

test('an expired connection is closed on release, so that a recovered node gets its share', async () => {
  const { pool, connections } = createPoolWithFakeConnections({ maxAgeMs: -1 })
  pool.release(await pool.acquire(getDeadlineInOneSecond()))
  assert.equal(connections[0]?.isDead, true)
  assert.equal(pool.gauges.open, 0)
})

test('close waits for busy connections until its timeout, and rejects new callers', async () => {
  const { pool, connections } = createPoolWithFakeConnections()
  const a = await pool.acquire(getDeadlineInOneSecond())
  const closing = pool.close(1000)
  await assert.rejects(pool.acquire(getDeadlineInOneSecond()), { reason: 'closed' })
  pool.release(a)
  await closing
  assert.equal(connections[0]?.isDead, true)

  const stuck = createPoolWithFakeConnections()
  await stuck.pool.acquire(getDeadlineInOneSecond())
  await advanceClockUntilSettled(stuck.pool.close(10))
  assert.equal(stuck.connections[0]?.isDead, true)
})

test('when all idle connections are dead, only one is checked before a new one is opened', async () => {
  // After a balancer has disappeared, the connections to every node are dead.
  const { pool, connections } = createPoolWithFakeConnections({
    maxSize: 10,
    checkTimeoutMs: 150,
    nodeForConnection: n => `node${n % 2}`
  })
  await fillPoolWithIdleConnections(pool, 10)
  await simulateLostPoolConnection(pool)
  await poolTestClock.advance(1)
  const dead = connections.slice()
  for (const connection of dead) connection.isUnresponsive = true
  const startedAt = poolTestClock.now()
  const connection = await advanceClockUntilSettled(pool.acquire(poolTestClock.now() + 8000))
  assert.ok(poolTestClock.now() - startedAt < 2 * 150, `it took ${poolTestClock.now() - startedAt} ms`)
  assert.equal(connection, connections[10])
  assert.equal(dead.filter(({ checks }) => checks > 0).length, 1)
  assert.ok(
    dead.every(({ node, isDead }) => isDead || node === 'node0'),
    'connections to the checked node are closed'
  )
})
