import assert from 'node:assert/strict'
import { afterEach, beforeEach } from 'node:test'
import type { DbConnection, QueryResult } from '../../src/store/connection.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { ConnectionLost, StatementTimeout } from '../../src/store/pool/errors.ts'
import { ConnectionPool, type ConnectionPoolOptions } from '../../src/store/pool/pool.ts'
import { ManualClock } from './manual-clock.ts'

/** A connection without a database, controlled by the test, for testing the pool in isolation. */
export class FakeDbConnection implements DbConnection {
  readonly node: string
  readonly hasCausalReads = false
  checks = 0
  isDead = false
  passesChecks = true
  /** Simulates a frozen node: statements never return, and checks time out. */
  isUnresponsive = false
  #isClosed = false
  #onClose = () => {}
  #rejectPending = (_error: Error) => {}

  constructor(node: string) {
    this.node = node
  }

  async run() {
    if (!this.isUnresponsive) return { rows: [], affectedRows: 0 }
    return new Promise<QueryResult>((_resolve, reject) => {
      this.#rejectPending = reject
    })
  }

  async check(timeoutMs: number) {
    this.checks++
    if (!this.passesChecks) throw new Error('no answer')
    if (!this.isUnresponsive) return
    await poolTestClock.sleep(timeoutMs)
    this.destroy()
    throw new StatementTimeout(timeoutMs)
  }

  async ping(timeoutMs: number) {
    await this.check(timeoutMs)
    return 'primary' as const
  }

  async fetchNodeInfo() {
    return { node: this.node, role: 'primary' as const, version: '' }
  }

  isClosed() {
    return this.#isClosed
  }

  destroy() {
    this.#isClosed = true
    this.isDead = true
    this.#rejectPending(new ConnectionLost(new Error('destroyed')))
  }

  onClose(listener: () => void) {
    this.#onClose = listener
  }

  simulateClose() {
    this.#isClosed = true
    this.#onClose()
  }
}

interface FakePoolOptions extends Partial<ConnectionPoolOptions<DbConnection>> {
  /** Returns the node that the n-th connection reaches, counting from 0. */
  nodeForConnection?: (n: number) => string
}

export const NEVER_REACHED_TIMEOUT_MS = 1_000_000

export let poolTestClock: ManualClock
beforeEach(() => {
  poolTestClock = new ManualClock()
})

const pools: ConnectionPool<DbConnection>[] = []
// Close the pools after a failed test too: a pool that keeps reconnecting would keep the process alive.
afterEach(async () => void (await advanceClockUntilSettled(Promise.all(pools.splice(0).map(pool => pool.close(0))))))

export function createPoolWithFakeConnections({
  nodeForConnection = n => `node${n + 1}`,
  ...options
}: FakePoolOptions = {}) {
  const connections: FakeDbConnection[] = []
  const pool = new ConnectionPool<DbConnection>({
    connect: async () => {
      const connection = new FakeDbConnection(nodeForConnection(connections.length))
      connections.push(connection)
      return connection
    },
    events: NOOP_STORE_EVENTS,
    maxSize: 2,
    minSize: 0,
    queueLimit: 2,
    checkAfterIdleMs: 1000,
    checkTimeoutMs: 50,
    maxAgeMs: 60_000,
    lateAfterMs: NEVER_REACHED_TIMEOUT_MS,
    heartbeatIntervalMs: NEVER_REACHED_TIMEOUT_MS,
    unresponsiveAfterMs: 50,
    clock: poolTestClock,
    ...options
  })
  pools.push(pool)
  return { pool, connections }
}

/** Acquires `n` connections and releases them all, so that they are idle. */
export async function fillPoolWithIdleConnections(pool: ConnectionPool<DbConnection>, n: number) {
  const connections = await Promise.all(Array.from({ length: n }, () => pool.acquire(getDeadlineInOneSecond())))
  for (const connection of connections) pool.release(connection)
}

/** Discards one connection as lost, which makes the pool distrust its idle connections. */
export function simulateLostPoolConnection(pool: ConnectionPool<DbConnection>) {
  return pool.acquire(getDeadlineInOneSecond()).then(connection => pool.discard(connection, 'lost'))
}

export const getDeadlineInOneSecond = () => poolTestClock.now() + 1000

/** Advances the manual clock until the promise settles, and returns its result. Fails after one simulated minute. */
export async function advanceClockUntilSettled<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false
  const onSettled = () => {
    isSettled = true
  }
  promise.then(onSettled, onSettled)
  for (let elapsedMs = 0; !isSettled && elapsedMs < 60_000; elapsedMs += 10) await poolTestClock.advance(10)
  assert.ok(isSettled, 'the promise did not settle within a minute')
  return promise
}
