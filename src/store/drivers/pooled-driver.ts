import type { DatabasePoolAndTimeouts } from '../../config/config.ts'
import type { DbConnection, DbNodeInfo, QueryResult, StatementConnectionState } from '../connection.ts'
import type { SqlRunnerFn } from '../db.ts'
import { BULK_TIMEOUT_FACTOR, type DbDeadlineAndStats } from '../deadline-and-stats.ts'
import type { CausalReadStats, DatabaseDialect, TransactionOperation } from '../dialect.ts'
import { getErrorCodeOrName, Rollback } from '../errors.ts'
import type { DbEventOrigin, StoreEventListener } from '../events.ts'
import { NoConnection } from '../pool/errors.ts'
import { ConnectionPool } from '../pool/pool.ts'
import { WriteGate } from './write-gate.ts'

/** The connect timeout of the checks for operators. It is long because the connection may reach a slow node. */
export const NODE_CHECK_CONNECT_TIMEOUT_MS = 3000

interface PooledDriverOptions {
  connect(): Promise<DbConnection>
  /** Whether the error means that a causal read timed out waiting for the node to catch up. */
  isCausalTimeout(error: unknown): boolean
  /** Whether the server rejected only the statement, so that the connection is still usable. */
  isConnectionReusableAfter(error: unknown): boolean
  /** Only for an engine whose commits can wait without a timeout; see WriteGate. */
  countWaitingCommits?(connection: DbConnection, minAgeMs: number, timeoutMs: number): Promise<number>
  /**
   * `extend` multiplies the server's own timeouts by BULK_TIMEOUT_FACTOR. `reset` reverts that, unless the end of the
   * transaction does.
   */
  bulkTimeoutsSql: { extend: string; reset?: string }
  limits: DatabasePoolAndTimeouts
  events: StoreEventListener
}

const tryStatement = (run: SqlRunnerFn, sql: string): Promise<boolean> =>
  run(sql, [], false).then(
    () => true,
    () => false
  )

/** Makes the session's further reads see its write, which may have gone to any node. */
function recordWrite(context: DbDeadlineAndStats): void {
  context.caughtUpNode = undefined
  context.allowStaleReads = false
}

/**
 * The driver logic that MariaDB and PostgreSQL share: runs statements on a connection pool, with timeouts, and records
 * their cost.
 */
export class PooledDbDriver {
  readonly pool: ConnectionPool<DbConnection>
  /**
   * The count of causal reads outside transactions, and their time on the connection, including the wait for the node
   * to catch up.
   */
  readonly causalReads: CausalReadStats = { total: 0, ms: 0 }
  readonly #options: PooledDriverOptions
  readonly #writeGate: WriteGate | undefined

  constructor(options: PooledDriverOptions) {
    this.#options = options
    const { countWaitingCommits, limits } = options
    this.#writeGate =
      countWaitingCommits &&
      new WriteGate(minAgeMs =>
        this.#probe(limits.requestMs, connection => countWaitingCommits(connection, minAgeMs, limits.statementMs))
      )
    this.pool = new ConnectionPool({
      connect: options.connect,
      events: options.events,
      maxSize: options.limits.poolSize,
      minSize: Math.min(2, options.limits.poolSize),
      countAbandoned: () => this.#writeGate?.waitingCommits ?? 0,
      queueLimit: 50 * options.limits.poolSize,
      checkAfterIdleMs: 2000,
      checkTimeoutMs: Math.min(500, options.limits.statementMs),
      lateAfterMs: 250,
      heartbeatIntervalMs: 250,
      unresponsiveAfterMs: Math.min(500, options.limits.statementMs),
      maxAgeMs: 30_000
    })
  }

  /** Runs one statement on a pooled connection, without retries. */
  async run(context: DbDeadlineAndStats, sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult> {
    const start = performance.now()
    let causalSince: number | undefined
    try {
      const preferredNode = isSelect ? context.caughtUpNode : undefined
      const connection = isSelect
        ? (this.pool.tryAcquire(preferredNode) ?? (await this.pool.acquire(context.deadline, context)))
        : await this.#acquireForWrite(context)
      const mayBeStale = isSelect && context.allowStaleReads === true
      const isCaughtUp = connection.node === preferredNode || mayBeStale
      if (isSelect && connection.hasCausalReads && !isCaughtUp) causalSince = performance.now()
      try {
        const state = { isCaughtUp, needsPrimary: !mayBeStale, isAutocommitWrite: !isSelect }
        const result = await this.#runOn(connection, context, sql, params, state)
        if (causalSince !== undefined) context.caughtUpNode = connection.node
        this.pool.release(connection)
        return result
      } catch (error) {
        if (error instanceof NoConnection || this.#options.isConnectionReusableAfter(error))
          this.pool.release(connection)
        else if (isSelect) this.pool.discard(connection, getErrorCodeOrName(error), context)
        else this.#abandonWrite(connection, error, context)
        if (causalSince !== undefined && this.#options.isCausalTimeout(error)) {
          this.#options.events.causalReadTimedOut(connection.node, context)
        }
        throw error
      }
    } finally {
      if (!isSelect) recordWrite(context)
      const now = performance.now()
      context.databaseMs += now - start
      if (causalSince !== undefined) {
        this.causalReads.total++
        this.causalReads.ms += now - causalSince
      }
    }
  }

  /**
   * Runs `operation` in a transaction. After an error that may concern the connection, it is destroyed, which also
   * rolls back.
   */
  async transaction<R>(context: DbDeadlineAndStats, operation: TransactionOperation<R>): Promise<R> {
    const start = performance.now()
    const { limits, bulkTimeoutsSql } = this.#options
    const connection = await this.#acquireForWrite(context)
    let isBulk = false
    const run: SqlRunnerFn = (sql, params) => {
      const timeoutMs = limits.statementMs * (isBulk ? BULK_TIMEOUT_FACTOR : 1)
      return this.#runOn(connection, context, sql, params, { inTransaction: true, needsPrimary: true }, timeoutMs)
    }
    const extendTimeouts = async () => {
      if (isBulk) return
      // Set first: the statement may take effect although it reports that Galera aborted the transaction.
      isBulk = true
      await run(bulkTimeoutsSql.extend, [], false)
    }
    const release = async () => {
      const resetSql = isBulk ? bulkTimeoutsSql.reset : undefined
      if (resetSql === undefined || (await tryStatement(run, resetSql))) this.pool.release(connection)
      else this.pool.discard(connection, 'timeouts not reset', context)
    }
    try {
      await run('begin', [], false)
      const result = await operation(run, extendTimeouts)
      await run('commit', [], false)
      await release()
      return result
    } catch (error) {
      const isReusable = error instanceof Rollback || this.#options.isConnectionReusableAfter(error)
      if (isReusable && (await tryStatement(run, 'rollback'))) await release()
      else this.#abandonWrite(connection, error, context)
      throw error
    } finally {
      recordWrite(context)
      context.databaseMs += performance.now() - start
    }
  }

  async ping(context: DbDeadlineAndStats, timeoutMs: number): Promise<Omit<DbNodeInfo, 'version'>> {
    const start = performance.now()
    context.roundTrips++
    try {
      const result = await this.#probe(
        timeoutMs,
        async (connection, ms) => ({ node: connection.node, role: await connection.ping(ms) }),
        context
      )
      context.node = result.node
      return result
    } finally {
      context.databaseMs += performance.now() - start
    }
  }

  fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo> {
    return this.#probe(timeoutMs, async (connection, ms) => ({
      ...(await connection.fetchNodeInfo(ms)),
      role: await connection.ping(ms)
    }))
  }

  /** Returns the members of a DatabaseDialect that this class implements. */
  toDialectMethods() {
    return {
      run: this.run.bind(this),
      transaction: this.transaction.bind(this),
      ping: this.ping.bind(this),
      fetchNodeInfo: this.fetchNodeInfo.bind(this),
      gauges: () => this.pool.gauges,
      msSinceLastResponse: () => this.pool.msSinceLastResponse(),
      causalReads: this.causalReads,
      close: (waitMs: number) => this.pool.close(waitMs)
    } satisfies Partial<DatabaseDialect>
  }

  async #acquireForWrite(context: DbDeadlineAndStats): Promise<DbConnection> {
    const gate = this.#writeGate
    for (;;) {
      await gate?.waitUntilOpen(context.deadline)
      const connection = await this.pool.acquire(context.deadline, context)
      // The gate may have closed while this write was queued for a connection.
      if (!gate || gate.isOpen) return connection
      this.pool.release(connection)
    }
  }

  #abandonWrite(connection: DbConnection, error: unknown, context: DbDeadlineAndStats): void {
    // First, because the pool would replace the connection at once.
    this.#writeGate?.recordAbandonedWrite()
    this.pool.discard(connection, getErrorCodeOrName(error), context)
  }

  /** Runs a probe with its own deadline and without retries, to learn whether the database responds right now. */
  async #probe<R>(
    timeoutMs: number,
    probe: (connection: DbConnection, timeoutMs: number) => Promise<R>,
    origin?: DbEventOrigin
  ): Promise<R> {
    const deadline = performance.now() + timeoutMs
    const connection = await this.pool.acquire(deadline, origin)
    try {
      const result = await probe(connection, Math.max(1, deadline - performance.now()))
      this.pool.release(connection)
      return result
    } catch (error) {
      this.pool.discard(connection, getErrorCodeOrName(error), origin)
      throw error
    }
  }

  #runOn(
    connection: DbConnection,
    context: DbDeadlineAndStats,
    sql: string,
    params: unknown[],
    options: StatementConnectionState,
    timeoutMs = this.#options.limits.statementMs
  ): Promise<QueryResult> {
    const remainingMs = context.deadline - performance.now()
    // Nothing was sent, so the connection stays usable; and the deadline has passed, so there is no retry.
    if (remainingMs <= 0) return Promise.reject(new NoConnection('queue', 'no time left for the statement'))
    context.roundTrips++
    context.node = connection.node
    return connection.run(sql, params, Math.min(remainingMs, timeoutMs), options)
  }
}
