import assert from 'node:assert/strict'
import { test } from 'node:test'
import { noEvents } from '../../src/store/events.ts'
import { ConnectionLost } from '../../src/store/pool/errors.ts'
import { clock, fillPool, makePool, never, soon } from '../helper/fake-pool.ts'

test('a node that falls silent is given up: whoever waits on it is told, and the other nodes are left alone', async () => {
  const silent: string[] = []
  const { pool, connections } = makePool({
    size: 6,
    beatMs: 20,
    silentMs: 100,
    nodeOf: n => `node${n % 2}`,
    events: { ...noEvents, nodeSilent: node => silent.push(node) }
  })
  await fillPool(pool, 6)
  await clock.advance(20)
  assert.equal(pool.gauges.watching, 2)
  // Four of the six are left, two to each node, in whatever order.
  const held = await Promise.all([1, 2, 3, 4].map(() => pool.acquire(soon())))
  const [hung, other] = ['node0', 'node1'].map(name => held.find(({ node }) => node === name))
  assert.ok(hung && other)
  for (const connection of connections) if (connection.node === 'node0') connection.isSilent = true
  let failure: unknown
  hung.run('', [], never).catch(error => {
    failure = error
  })
  await clock.advance(20 + 100)
  assert.ok(failure instanceof ConnectionLost, 'the statement has ended')
  assert.deepEqual(silent, ['node0'])
  assert.ok(connections.every(({ node, isDead }) => isDead === (node === 'node0')))
  assert.equal(other.isClosed(), false)
})

test('a node that takes its time is left alone, as long as it gives a sign of life', async () => {
  const { pool, connections } = makePool({ beatMs: 10, silentMs: 50, nodeOf: () => 'slow' })
  await fillPool(pool, 2)
  await clock.advance(20)
  assert.equal(pool.gauges.watching, 1)
  const busy = await pool.acquire(soon())
  const watched = connections.find(connection => connection !== busy)
  await clock.advance(200)
  assert.ok((watched?.checks ?? 0) > 10, 'it is asked again and again')
  assert.equal(busy.isClosed(), false)
})

test('a node that answers on other connections is not silent; another of them is kept to ask it', async () => {
  const silent: string[] = []
  const { pool, connections } = makePool({
    size: 3,
    beatMs: 20,
    silentMs: 100,
    nodeOf: () => 'node',
    events: { ...noEvents, nodeSilent: node => silent.push(node) }
  })
  await fillPool(pool, 3)
  await clock.advance(20)
  assert.equal(pool.gauges.watching, 1)
  const asked = connections.find(connection => connection.checks > 0)
  const used = connections.find(connection => connection.checks === 0)
  assert.ok(asked && used)
  asked.isSilent = true
  for (let passed = 0; passed < 200; passed += 10) {
    const connection = await pool.acquire(soon())
    await connection.run('', [], 100)
    pool.release(connection)
    await clock.advance(10)
  }
  assert.ok(asked.isDead)
  assert.equal(pool.gauges.watching, 1)
  assert.deepEqual(silent, [])
})

test('a node that returned has its share of the connections again within a minute', async () => {
  let isAway = true
  const { pool, connections } = makePool({
    size: 10,
    maxAgeMs: 30_000,
    nodeOf: n => (isAway || n % 2 === 0 ? 'stays' : 'returns')
  })
  const countOpen = (node: string) =>
    connections.filter(connection => connection.node === node && !connection.isDead).length
  await fillPool(pool, 10)
  assert.equal(countOpen('stays'), 10)
  isAway = false
  const opened: number[] = []
  for (let second = 0; second < 60; second++) {
    const before = connections.length
    await fillPool(pool, 10)
    opened.push(connections.length - before)
    await clock.advance(1000)
  }
  assert.ok(countOpen('returns') >= 2, `${countOpen('returns')} of 10`)
  assert.ok(Math.max(...opened) < 10, 'they are not replaced all at once')
})
