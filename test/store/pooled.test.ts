import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DbConnection } from '../../src/store/connection.ts'
import type { SqlRunnerFn } from '../../src/store/db.ts'
import { DbSession } from '../../src/store/db-session.ts'
import type { DatabaseDialect } from '../../src/store/dialect.ts'
import { PooledDbDriver } from '../../src/store/drivers/pooled-driver.ts'
import { NOOP_STORE_EVENTS, type StoreEventListener } from '../../src/store/events.ts'
import { ConnectionLost, NoConnection } from '../../src/store/pool/errors.ts'
import { sessions } from '../../src/store/tables.ts'

const causalTimeout = new Error('1205')

/** Creates a session on one fake connection whose results come from `run`, and records the events that it emits. */
function createSession(
  t: { after(fn: () => unknown): void },
  run: DbConnection['run'],
  { hasCausalReads = true, destroy = () => {} } = {}
) {
  const eventLog: unknown[][] = []
  const recordEvent =
    (name: string) =>
    (...details: unknown[]) => {
      eventLog.push([name, ...details.map(detail => (detail instanceof DbSession ? detail.requestId : detail))])
    }
  const events: StoreEventListener = {
    ...NOOP_STORE_EVENTS,
    retried: recordEvent('retried'),
    unknownOutcomeResolved: recordEvent('unknownResolved'),
    causalReadTimedOut: recordEvent('causalReadTimedOut')
  }
  const connection: DbConnection = {
    node: 'node1',
    hasCausalReads,
    run,
    async check() {},
    ping: async () => 'primary',
    fetchNodeInfo: () => assert.fail('describe must not be called'),
    isClosed: () => false,
    destroy,
    onClose() {}
  }
  const pooled = new PooledDbDriver({
    bulkTimeoutsSql: { extend: '' },
    connect: async () => connection,
    isConnectionReusableAfter: error => error === causalTimeout,
    isCausalTimeout: error => error === causalTimeout,
    limits: { poolSize: 1, connectMs: 1000, statementMs: 1000, requestMs: 1000 },
    events
  })
  t.after(() => pooled.pool.close(0))
  const dialect = {
    run: pooled.run.bind(pooled),
    flavor: { createBuilder: (run: SqlRunnerFn) => ({ delete: () => ({ where: () => run('delete', [], false) }) }) },
    awaitDurability: async () => void eventLog.push(['settled']),
    classifyError: (error: unknown) => (error instanceof ConnectionLost ? 'unknown' : 'retryable')
  } as unknown as DatabaseDialect
  return { db: new DbSession(dialect, events, 5000, 'request-1'), pooled, eventLog }
}

const read = { sql: 'select 1', params: [] }
const write = async (db: DbSession) => db.delete(sessions).where(undefined)
const emptyResult = { rows: [], affectedRows: 0 }

/** Returns a `run` that throws each of these errors in turn, and then succeeds. */
function failWith(...errors: Error[]): DbConnection['run'] {
  return async () => {
    const error = errors.shift()
    if (error) throw error
    return emptyResult
  }
}

test('causal reads are counted and timed, but writes and non-causal reads are not', async t => {
  const slow: DbConnection['run'] = () => new Promise(resolve => setTimeout(() => resolve(emptyResult), 20))
  const { db, pooled } = createSession(t, slow)
  await db.runRaw(read, true)
  await write(db)
  assert.equal(pooled.causalReads.total, 1)
  assert.ok(pooled.causalReads.ms >= 15)
  const nonCausal = createSession(t, slow, { hasCausalReads: false })
  await nonCausal.db.runRaw(read, true)
  assert.equal(nonCausal.pooled.causalReads.total, 0)
})

test("only a session's first read on a node is a causal read", async t => {
  const caughtUp: unknown[] = []
  const { db, pooled } = createSession(t, async (_sql, _params, _ms, options) => {
    caughtUp.push(options?.isCaughtUp)
    return emptyResult
  })
  await db.runRaw(read, true)
  await db.runRaw(read, true)
  assert.deepEqual(caughtUp, [false, true])
  assert.equal(pooled.causalReads.total, 1)
  // Simulate an earlier read on another node.
  db.caughtUpNode = 'node2'
  await db.runRaw(read, true)
  assert.deepEqual(caughtUp.at(-1), false)
  assert.equal(db.caughtUpNode, 'node1')
  assert.equal(pooled.causalReads.total, 2)
})

test('a session that allows stale reads stops doing so after a write, a transaction, or when a fresh read is required', async t => {
  const { db, pooled } = createSession(t, async () => emptyResult)
  for (const action of [
    () => write(db),
    () => pooled.transaction(db, run => run('update', [], false)),
    () => db.requireFreshRead()
  ]) {
    db.allowStaleReads = true
    const before = pooled.causalReads.total
    await db.runRaw(read, true)
    assert.equal(pooled.causalReads.total, before)
    await action()
    await db.runRaw(read, true)
    assert.equal(pooled.causalReads.total, before + 1)
  }
})

test('a read is causal again after a write, which may have gone to another node, or when a fresh read is required', async t => {
  const lost = new ConnectionLost(new Error('gone'))
  let failure: Error | undefined
  const { db, pooled } = createSession(t, async sql => {
    if (failure && sql !== 'select 1') throw failure
    return emptyResult
  })
  const countCausalWaits = async (action: () => unknown) => {
    await db.runRaw(read, true)
    await db.runRaw(read, true)
    const before = pooled.causalReads.total
    await action()
    await db.runRaw(read, true)
    return pooled.causalReads.total - before
  }
  assert.equal(await countCausalWaits(() => undefined), 0)
  assert.equal(await countCausalWaits(() => write(db)), 1)
  assert.equal(await countCausalWaits(() => pooled.transaction(db, run => run('update', [], false))), 1)
  assert.equal(await countCausalWaits(() => db.requireFreshRead()), 1)
  failure = lost
  assert.equal(await countCausalWaits(() => assert.rejects(write(db))), 1, 'the failed write may have been applied')
  assert.equal(await countCausalWaits(() => assert.rejects(pooled.transaction(db, run => run('update', [], false)))), 1)
})

test('a causal read timeout is reported with the request id, and retried', async t => {
  const { db, eventLog } = createSession(t, failWith(causalTimeout))
  await db.runRaw(read, true)
  assert.deepEqual(eventLog, [
    ['causalReadTimedOut', 'node1', 'request-1'],
    ['retried', 'Error', 'request-1']
  ])
})

test('a retried write resolves an unknown commit, but a retried read does not', async t => {
  const lost = () => new ConnectionLost(new Error('gone'))
  const reading = createSession(t, failWith(lost()))
  await reading.db.runRaw(read, true)
  assert.deepEqual(reading.eventLog, [['retried', 'ConnectionLost', 'request-1']])
  const writing = createSession(t, failWith(lost()))
  await writing.db.withRetry(() => write(writing.db))
  assert.deepEqual(writing.eventLog, [
    ['retried', 'ConnectionLost', 'request-1'],
    ['settled'],
    ['unknownResolved', 'request-1']
  ])
})

test('a statement past its deadline is not sent, and its connection returns to the pool', async t => {
  let sent = 0
  const { db, pooled } = createSession(t, async () => {
    sent++
    return emptyResult
  })
  await db.runRaw(read, true)
  await assert.rejects(
    pooled.run({ ...db, deadline: performance.now() - 1 } as unknown as DbSession, 'select 1', [], true),
    NoConnection
  )
  assert.equal(sent, 1)
  assert.equal(pooled.pool.gauges.open, 1)
  assert.equal(pooled.pool.gauges.idle, 1)
})

test('a failed transaction is rolled back and keeps its connection, unless the connection was lost', async t => {
  const statements: string[] = []
  let failure: Error = causalTimeout
  let destroyCount = 0
  const { db, pooled } = createSession(
    t,
    async sql => {
      statements.push(sql)
      if (sql === 'update') throw failure
      return emptyResult
    },
    { destroy: () => destroyCount++ }
  )
  const change = () => assert.rejects(pooled.transaction(db, run => run('update', [], false)))
  await change()
  assert.deepEqual(statements, ['begin', 'update', 'rollback'])
  assert.equal(destroyCount, 0)
  failure = new ConnectionLost(new Error('gone'))
  await change()
  assert.equal(destroyCount, 1)
})
