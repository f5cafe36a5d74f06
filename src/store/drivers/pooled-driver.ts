import type { DatabaseLimits } from '../../config/config.ts'
import type { Answer, Connection, NodeInfo, RunOptions } from '../connection.ts'
import type { Run } from '../db.ts'
import type { CausalReads, Dialect } from '../dialect.ts'
import { CalledOff, failureName } from '../errors.ts'
import type { Origin, StoreEvents } from '../events.ts'
import { NoConnection } from '../pool/errors.ts'
import { Pool } from '../pool/pool.ts'
import type { QueryContext } from '../query-context.ts'

/** The connect timeout while looking for a slow node, as the connection may lead to that very node. */
export const SLOW_CONNECT_MS = 3000

interface PooledOptions {
  connect(): Promise<Connection>
  /** The node gave up waiting to see what was acknowledged before. */
  isCausalTimeout(error: unknown): boolean
  /** The server refused the statement but the connection is as good as before. */
  leavesConnectionSound(error: unknown): boolean
  limits: DatabaseLimits
  events: StoreEvents
}

const rolledBack = (run: Run): Promise<boolean> =>
  run('rollback', [], false).then(
    () => true,
    () => false
  )

/** What MariaDB and PostgreSQL share: a pool, and statements that are timed, bounded and accounted for. */
export class Pooled {
  readonly pool: Pool<Connection>
  /** Single statements that read causally, and their time on the connection, the wait for causality included. */
  readonly causalReads: CausalReads = { total: 0, ms: 0 }
  readonly #options: PooledOptions

  constructor(options: PooledOptions) {
    this.#options = options
    this.pool = new Pool({
      connect: options.connect,
      events: options.events,
      size: options.limits.poolSize,
      keep: Math.min(2, options.limits.poolSize),
      queueLimit: 50 * options.limits.poolSize,
      checkAfterIdleMs: 2000,
      checkMs: Math.min(500, options.limits.statementMs),
      lateAfterMs: 250,
      beatMs: 250,
      silentMs: Math.min(500, options.limits.statementMs),
      maxAgeMs: 30_000
    })
  }

  /** One statement on a connection of its own, once. */
  async run(context: QueryContext, sql: string, params: unknown[], isSelect: boolean): Promise<Answer> {
    const start = performance.now()
    let causalSince: number | undefined
    try {
      const wanted = isSelect ? context.caughtUpNode : undefined
      const connection = this.pool.acquireNow(wanted) ?? (await this.pool.acquire(context.deadline, context))
      const isCaughtUp = connection.node === wanted || context.mayLag === true
      if (isSelect && connection.isCausal && !isCaughtUp) causalSince = performance.now()
      try {
        const answer = await this.#runOn(connection, context, sql, params, { isCaughtUp })
        if (causalSince !== undefined) context.caughtUpNode = connection.node
        this.pool.release(connection)
        return answer
      } catch (error) {
        if (error instanceof NoConnection || this.#options.leavesConnectionSound(error)) this.pool.release(connection)
        else this.pool.discard(connection, failureName(error), context)
        if (causalSince !== undefined && this.#options.isCausalTimeout(error)) {
          this.#options.events.causalReadTimedOut(connection.node, context)
        }
        throw error
      }
    } finally {
      if (!isSelect) context.caughtUpNode = undefined
      const now = performance.now()
      context.databaseMs += now - start
      if (causalSince !== undefined) {
        this.causalReads.total++
        this.causalReads.ms += now - causalSince
      }
    }
  }

  /** Statements of one transaction. After an error that may concern the connection it is destroyed, which also rolls back. */
  async transaction<R>(context: QueryContext, unit: (run: Run) => Promise<R>): Promise<R> {
    const start = performance.now()
    const connection = await this.pool.acquire(context.deadline, context)
    const run: Run = (sql, params) => this.#runOn(connection, context, sql, params, { inTransaction: true })
    try {
      await run('begin', [], false)
      const result = await unit(run)
      await run('commit', [], false)
      this.pool.release(connection)
      return result
    } catch (error) {
      const isSound = error instanceof CalledOff || this.#options.leavesConnectionSound(error)
      if (isSound && (await rolledBack(run))) this.pool.release(connection)
      else this.pool.discard(connection, failureName(error), context)
      throw error
    } finally {
      context.caughtUpNode = undefined
      context.databaseMs += performance.now() - start
    }
  }

  async ping(context: QueryContext, timeoutMs: number): Promise<{ node: string; role: string }> {
    const start = performance.now()
    context.roundTrips++
    try {
      const connection = await this.#ask(
        timeoutMs,
        async (connection, ms) => {
          await connection.check(ms)
          return connection
        },
        context
      )
      context.node = connection.node
      return { node: connection.node, role: connection.role }
    } finally {
      context.databaseMs += performance.now() - start
    }
  }

  nodeInfo(timeoutMs: number): Promise<NodeInfo> {
    return this.#ask(timeoutMs, (connection, ms) => connection.describe(ms))
  }

  /** The part of a Dialect that the pool implements. */
  ofDialect() {
    return {
      run: this.run.bind(this),
      transaction: this.transaction.bind(this),
      ping: this.ping.bind(this),
      nodeInfo: this.nodeInfo.bind(this),
      gauges: () => this.pool.gauges,
      silentMs: () => this.pool.silentMs(),
      causalReads: this.causalReads,
      close: (waitMs: number) => this.pool.close(waitMs)
    } satisfies Partial<Dialect>
  }

  /** On a deadline of its own and without retries: the question is whether it answers now. */
  async #ask<R>(
    timeoutMs: number,
    question: (connection: Connection, timeoutMs: number) => Promise<R>,
    origin?: Origin
  ): Promise<R> {
    const deadline = performance.now() + timeoutMs
    const connection = await this.pool.acquire(deadline, origin)
    try {
      const answer = await question(connection, Math.max(1, deadline - performance.now()))
      this.pool.release(connection)
      return answer
    } catch (error) {
      this.pool.discard(connection, failureName(error), origin)
      throw error
    }
  }

  #runOn(
    connection: Connection,
    context: QueryContext,
    sql: string,
    params: unknown[],
    options: RunOptions
  ): Promise<Answer> {
    const left = context.deadline - performance.now()
    // Never sent, so the connection is as good as before; the deadline has passed, nobody runs this again.
    if (left <= 0) return Promise.reject(new NoConnection('queue', 'no time left for the statement'))
    context.roundTrips++
    context.node = connection.node
    return connection.run(sql, params, Math.min(left, this.#options.limits.statementMs), options)
  }
}
