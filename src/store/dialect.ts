import type { SchemaInspection } from './adoption/inspection.ts'
import type { DbNodeInfo, QueryResult } from './connection.ts'
import type { QueryRunner, SqlFlavor } from './db.ts'
import type { ErrorClass } from './errors.ts'
import type { PoolGauges } from './pool/types.ts'
import type { QueryContext } from './query-context.ts'

/** The unique keys whose violation callers handle. */
export type UniqueKey = 'email' | 'change'

export interface CausalReadStats {
  total: number
  ms: number
}

/** Everything the three databases do differently, and nothing else. */
export interface Dialect {
  readonly engine: 'mysql' | 'postgres' | 'sqlite'
  /** One statement, once, by the deadline of its context. */
  run(context: QueryContext, sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult>
  /** @throws what `unit` threw, or the error of BEGIN or COMMIT; but for CalledOff, the connection is then destroyed, never reused */
  transaction<R>(context: QueryContext, operation: (run: QueryRunner) => Promise<R>): Promise<R>
  readonly flavor: SqlFlavor
  /** Waits until what another request committed is as safe as a commit of one's own: on disk, and on the standbys that must have it. */
  awaitDurability(context: QueryContext): Promise<void>
  classifyError(error: unknown): ErrorClass
  /** Whether a duplicate is one of this key, and not of another that the table has. */
  violatesKey(error: unknown, key: UniqueKey): boolean
  /** The node at the other end of a connection that answers right now; never waits for causality. One round trip. */
  ping(context: QueryContext, timeoutMs: number): Promise<{ node: string; role: string }>
  /** The same and more, for operators. */
  fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
  /** The nodes that all writes wait for right now, as they are slow; `?` for one that could not be asked. Takes a second or more. */
  findSlowNodes(): Promise<string[]>
  readonly migrator: Migrator
  gauges(): PoolGauges
  /** Milliseconds since anything was last heard of the database, signs of life included; infinite before the first. */
  msSinceLastResponse(): number
  /** Reads so far that were sure to see what was acknowledged before, on another node too. */
  readonly causalReads: CausalReadStats
  close(waitMs: number): Promise<void>
}

/** What migrate.ts needs of a database. */
export interface Migrator {
  /** Folder below migrations/. */
  readonly folder: string
  /** What is there and does not fit; reads only. */
  inspectSchema(run: RawQueryRunner): Promise<SchemaInspection>
  /** The names of a table's columns; none when there is no such table. */
  listColumns(run: RawQueryRunner, table: string): Promise<string[]>
  /** Runs `work` on a connection of its own. */
  withConnection<R>(work: (run: RawQueryRunner) => Promise<R>): Promise<R>
  /** Runs `work` while no other migration runs, as far as this database can promise that. `say` is told what it waits for. */
  withMigrationLock<R>(report: (line: string) => void, work: (run: RawQueryRunner) => Promise<R>): Promise<R>
}

export type RawQueryRunner = (sql: string, params?: unknown[]) => Promise<unknown[][]>
