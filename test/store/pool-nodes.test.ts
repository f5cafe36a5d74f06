import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { ConnectionLost } from '../../src/store/pool/errors.ts'
import {
  createPoolWithFakeConnections,
  fillPoolWithIdleConnections,
  getDeadlineInOneSecond,
  NEVER_REACHED_TIMEOUT_MS,
  poolTestClock
} from '../helper/fake-pool.ts'

test("an unresponsive node's connections are closed and their statements fail, while other nodes are unaffected", async () => {
  const reportedNodes: string[] = []
  const { pool, connections } = createPoolWithFakeConnections({
    maxSize: 6,
    heartbeatIntervalMs: 20,
    unresponsiveAfterMs: 100,
    nodeForConnection: n => `node${n % 2}`,
    events: { ...NOOP_STORE_EVENTS, nodeUnresponsive: node => reportedNodes.push(node) }
  })
  await fillPoolWithIdleConnections(pool, 6)
  await poolTestClock.advance(20)
  assert.equal(pool.gauges.watching, 2)
  // Four of the six connections are free, two per node, in any order.
  const held = await Promise.all([1, 2, 3, 4].map(() => pool.acquire(getDeadlineInOneSecond())))
  const [hung, other] = ['node0', 'node1'].map(name => held.find(({ node }) => node === name))
  assert.ok(hung && other)
  for (const connection of connections) if (connection.node === 'node0') connection.isUnresponsive = true
  let failure: unknown
  hung.run('', [], NEVER_REACHED_TIMEOUT_MS).catch(error => {
    failure = error
  })
  await poolTestClock.advance(20 + 100)
  assert.ok(failure instanceof ConnectionLost, 'the statement failed with a lost connection')
  assert.deepEqual(reportedNodes, ['node0'])
  assert.ok(connections.every(({ node, isDead }) => isDead === (node === 'node0')))
  assert.equal(other.isClosed(), false)
})

test('a slow node stays in use as long as it responds to pings', async () => {
  const { pool, connections } = createPoolWithFakeConnections({
    heartbeatIntervalMs: 10,
    unresponsiveAfterMs: 50,
    nodeForConnection: () => 'slow'
  })
  await fillPoolWithIdleConnections(pool, 2)
  await poolTestClock.advance(20)
  assert.equal(pool.gauges.watching, 1)
  const busy = await pool.acquire(getDeadlineInOneSecond())
  const watched = connections.find(connection => connection !== busy)
  await poolTestClock.advance(200)
  assert.ok((watched?.checks ?? 0) > 10, 'the node is pinged repeatedly')
  assert.equal(busy.isClosed(), false)
})

test('a node that responds on other connections is not reported, and its dead ping connection is replaced', async () => {
  const reportedNodes: string[] = []
  const { pool, connections } = createPoolWithFakeConnections({
    maxSize: 3,
    heartbeatIntervalMs: 20,
    unresponsiveAfterMs: 100,
    nodeForConnection: () => 'node',
    events: { ...NOOP_STORE_EVENTS, nodeUnresponsive: node => reportedNodes.push(node) }
  })
  await fillPoolWithIdleConnections(pool, 3)
  await poolTestClock.advance(20)
  assert.equal(pool.gauges.watching, 1)
  const watcher = connections.find(connection => connection.checks > 0)
  const regular = connections.find(connection => connection.checks === 0)
  assert.ok(watcher && regular)
  watcher.isUnresponsive = true
  for (let passed = 0; passed < 200; passed += 10) {
    const connection = await pool.acquire(getDeadlineInOneSecond())
    await connection.run('', [], 100)
    pool.release(connection)
    await poolTestClock.advance(10)
  }
  assert.ok(watcher.isDead)
  assert.equal(pool.gauges.watching, 1)
  assert.deepEqual(reportedNodes, [])
})

test('a recovered node regains a share of the connections within a minute', async () => {
  let isNodeDown = true
  const { pool, connections } = createPoolWithFakeConnections({
    maxSize: 10,
    maxAgeMs: 30_000,
    nodeForConnection: n => (isNodeDown || n % 2 === 0 ? 'stays' : 'returns')
  })
  const countOpen = (node: string) =>
    connections.filter(connection => connection.node === node && !connection.isDead).length
  await fillPoolWithIdleConnections(pool, 10)
  assert.equal(countOpen('stays'), 10)
  isNodeDown = false
  const opened: number[] = []
  for (let second = 0; second < 60; second++) {
    const before = connections.length
    await fillPoolWithIdleConnections(pool, 10)
    opened.push(connections.length - before)
    await poolTestClock.advance(1000)
  }
  assert.ok(countOpen('returns') >= 2, `${countOpen('returns')} of 10`)
  assert.ok(Math.max(...opened) < 10, 'connections are not replaced all at once')
})
