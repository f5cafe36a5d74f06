import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Connection } from '../../src/store/connection.ts'
import type { Run } from '../../src/store/db.ts'
import { DbSession } from '../../src/store/db-session.ts'
import type { Dialect } from '../../src/store/dialect.ts'
import { Pooled } from '../../src/store/drivers/pooled-driver.ts'
import { noEvents, type StoreEvents } from '../../src/store/events.ts'
import { ConnectionLost, NoConnection } from '../../src/store/pool/errors.ts'
import { sessions } from '../../src/store/tables.ts'

const causalTimeout = new Error('1205')

/** Work on one connection to nowhere, whose answers a test decides, and the events it caused. */
function makeWork(
  t: { after(fn: () => unknown): void },
  run: Connection['run'],
  { isCausal = true, destroy = () => {} } = {}
) {
  const told: unknown[][] = []
  const tell =
    (name: string) =>
    (...details: unknown[]) => {
      told.push([name, ...details.map(detail => (detail instanceof DbSession ? detail.requestId : detail))])
    }
  const events: StoreEvents = {
    ...noEvents,
    retried: tell('retried'),
    unknownResolved: tell('unknownResolved'),
    causalReadTimedOut: tell('causalReadTimedOut')
  }
  const connection: Connection = {
    node: 'node1',
    role: 'primary',
    isCausal,
    run,
    async check() {},
    describe: () => assert.fail('nobody asks'),
    isClosed: () => false,
    destroy,
    onClose() {}
  }
  const pooled = new Pooled({
    connect: async () => connection,
    leavesConnectionSound: error => error === causalTimeout,
    isCausalTimeout: error => error === causalTimeout,
    limits: { poolSize: 1, connectMs: 1000, statementMs: 1000, requestMs: 1000 },
    events
  })
  t.after(() => pooled.pool.close(0))
  const dialect = {
    run: pooled.run.bind(pooled),
    flavor: { builderOver: (run: Run) => ({ delete: () => ({ where: () => run('delete', [], false) }) }) },
    settle: async () => void told.push(['settled']),
    verdict: (error: unknown) => (error instanceof ConnectionLost ? 'unknown' : 'again')
  } as unknown as Dialect
  return { db: new DbSession(dialect, events, 5000, 'request-1'), pooled, told }
}

const read = { sql: 'select 1', params: [] }
const write = async (db: DbSession) => db.delete(sessions).where(undefined)
const nothing = { rows: [], affectedRows: 0 }

/** Fails with each of these in turn, then answers. */
function failing(...errors: Error[]): Connection['run'] {
  return async () => {
    const error = errors.shift()
    if (error) throw error
    return nothing
  }
}

test('reads that wait for causality are counted with their time; writes, and reads that do not wait, are not', async t => {
  const slow: Connection['run'] = () => new Promise(resolve => setTimeout(() => resolve(nothing), 20))
  const { db, pooled } = makeWork(t, slow)
  await db.rows(read)
  await write(db)
  assert.equal(pooled.causalReads.total, 1)
  assert.ok(pooled.causalReads.ms >= 15)
  const plain = makeWork(t, slow, { isCausal: false })
  await plain.db.rows(read)
  assert.equal(plain.pooled.causalReads.total, 0)
})

test('the first read of a piece of work waits for causality, the next ones on that node need not', async t => {
  const caughtUp: unknown[] = []
  const { db, pooled } = makeWork(t, async (_sql, _params, _ms, options) => {
    caughtUp.push(options?.isCaughtUp)
    return nothing
  })
  await db.rows(read)
  await db.rows(read)
  assert.deepEqual(caughtUp, [false, true])
  assert.equal(pooled.causalReads.total, 1)
  // As when the next connection leads to another node.
  db.caughtUpNode = 'node2'
  await db.rows(read)
  assert.deepEqual(caughtUp.at(-1), false)
  assert.equal(db.caughtUpNode, 'node1')
  assert.equal(pooled.causalReads.total, 2)
})

test('after a write, or when news count, a piece of work waits for causality again: a write may have gone to another node', async t => {
  const lost = new ConnectionLost(new Error('gone'))
  let failure: Error | undefined
  const { db, pooled } = makeWork(t, async sql => {
    if (failure && sql !== 'select 1') throw failure
    return nothing
  })
  const waits = async (act: () => unknown) => {
    await db.rows(read)
    await db.rows(read)
    const before = pooled.causalReads.total
    await act()
    await db.rows(read)
    return pooled.causalReads.total - before
  }
  assert.equal(await waits(() => undefined), 0)
  assert.equal(await waits(() => write(db)), 1)
  assert.equal(await waits(() => pooled.transaction(db, run => run('update', [], false))), 1)
  assert.equal(await waits(() => db.lookAfresh()), 1)
  failure = lost
  assert.equal(await waits(() => assert.rejects(write(db))), 1, 'it may have been done')
  assert.equal(await waits(() => assert.rejects(pooled.transaction(db, run => run('update', [], false)))), 1)
})

test('a read whose node did not catch up in time is told, with the request, and tried again', async t => {
  const { db, told } = makeWork(t, failing(causalTimeout))
  await db.rows(read)
  assert.deepEqual(told, [
    ['causalReadTimedOut', 'node1', 'request-1'],
    ['retried', 'Error', 'request-1']
  ])
})

test('an unknown commit is resolved by a write that was run again, not by a read', async t => {
  const lost = () => new ConnectionLost(new Error('gone'))
  const reading = makeWork(t, failing(lost()))
  await reading.db.rows(read)
  assert.deepEqual(reading.told, [['retried', 'ConnectionLost', 'request-1']])
  const writing = makeWork(t, failing(lost()))
  await writing.db.repeatable(() => write(writing.db))
  assert.deepEqual(writing.told, [
    ['retried', 'ConnectionLost', 'request-1'],
    ['settled'],
    ['unknownResolved', 'request-1']
  ])
})

test('a statement for which no time is left is not sent, and its connection goes back unharmed', async t => {
  let sent = 0
  const { db, pooled } = makeWork(t, async () => {
    sent++
    return nothing
  })
  await db.rows(read)
  await assert.rejects(
    pooled.run({ ...db, deadline: performance.now() - 1 } as unknown as DbSession, 'select 1', [], true),
    NoConnection
  )
  assert.equal(sent, 1)
  assert.equal(pooled.pool.gauges.open, 1)
  assert.equal(pooled.pool.gauges.idle, 1)
})

test('a transaction that lost to another is rolled back and its connection kept, one that lost its connection ends it', async t => {
  const asked: string[] = []
  let failure: Error = causalTimeout
  let ended = 0
  const { db, pooled } = makeWork(
    t,
    async sql => {
      asked.push(sql)
      if (sql === 'update') throw failure
      return nothing
    },
    { destroy: () => ended++ }
  )
  const change = () => assert.rejects(pooled.transaction(db, run => run('update', [], false)))
  await change()
  assert.deepEqual(asked, ['begin', 'update', 'rollback'])
  assert.equal(ended, 0)
  failure = new ConnectionLost(new Error('gone'))
  await change()
  assert.equal(ended, 1)
})
