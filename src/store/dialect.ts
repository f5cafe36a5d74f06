import type { SchemaInspection } from './adoption/inspection.ts'
import type { DbNodeInfo, QueryResult } from './connection.ts'
import type { EngineSpecificSql, SqlRunnerFn } from './db.ts'
import type { DbDeadlineAndStats } from './deadline-and-stats.ts'
import type { DbErrorCategory } from './errors.ts'
import type { DbPoolGauges } from './pool/types.ts'

/** The unique keys whose violation callers handle. */
export type UniqueConstraintKind = 'email' | 'change'

export interface CausalReadStats {
  total: number
  ms: number
}

export interface DurabilityReport {
  /** The names of the nodes whose settings were read. */
  nodes: string[]
  /** Galera's members, or the PostgreSQL primary and its connected standbys; undefined if they cannot be read. */
  clusterSize: number | undefined
  /** Each says what can be lost, and which setting to change. */
  warnings: string[]
  /** Each names something that could not be read. */
  unknown: string[]
}

export interface DbMembership {
  /** The names or addresses of the members that the node is connected to, including its own. */
  members: string[]
  /** How many members are missing at least, by the node's own configuration. */
  missingCount: number
  /** The configured members that may be the missing ones. They are more if a member goes by several names. */
  candidates: string[]
}

/** The work of a transaction. It calls `extendTimeouts` before bulk work; see `Db.expectRows`. */
export type TransactionOperation<R> = (run: SqlRunnerFn, extendTimeouts?: () => Promise<void>) => Promise<R>

/**
 * The interface to one database engine. It covers everything that differs between MariaDB, PostgreSQL and SQLite, and
 * nothing else.
 */
export interface DatabaseDialect {
  readonly engine: 'mysql' | 'postgres' | 'sqlite'
  /** Runs one statement within the context's deadline, without retries. */
  run(context: DbDeadlineAndStats, sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult>
  /**
   * Runs `operation` in a transaction. After an error that may have affected the connection, it is destroyed rather
   * than reused; a Rollback keeps it.
   * @throws the error of `operation`, BEGIN or COMMIT
   */
  transaction<R>(context: DbDeadlineAndStats, operation: TransactionOperation<R>): Promise<R>
  readonly flavor: EngineSpecificSql
  /**
   * Waits until another request's commit is as durable as one's own would be: on disk, and on the synchronous standbys.
   */
  awaitDurability(context: DbDeadlineAndStats): Promise<void>
  classifyError(error: unknown): DbErrorCategory
  /** Whether a duplicate-key error concerns this unique key, rather than another one of the table. */
  violatesKey(error: unknown, key: UniqueConstraintKind): boolean
  /**
   * Checks in one round trip that a node responds now, and returns its name and role. Never waits for causal
   * consistency.
   */
  ping(context: DbDeadlineAndStats, timeoutMs: number): Promise<Omit<DbNodeInfo, 'version'>>
  /** Like `ping`, but also returns the version, for operators. */
  fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
  /** Checks the settings that acknowledged writes depend on. It uses its own connections, and needs no privilege. */
  inspectDurability(): Promise<DurabilityReport>
  /** Returns the members of the cluster; undefined for a database on one host. It uses its own connection. */
  inspectMembership(): Promise<DbMembership | undefined>
  /**
   * Returns the names of the slow nodes that currently delay all writes; `?` stands for one that could not be
   * identified. Takes a second or more.
   */
  findSlowNodes(): Promise<string[]>
  /** Returns the names of the nodes that were taken out of service, on an engine that has such nodes. */
  findNodesOut?(): Promise<string[]>
  readonly migrator: EngineMigrationAdapter
  gauges(): DbPoolGauges
  /**
   * Returns the milliseconds since the database last responded, heartbeats included; Infinity before the first
   * response.
   */
  msSinceLastResponse(): number
  /** The count and total time of causal reads: those guaranteed to see all writes already acknowledged by any node. */
  readonly causalReads: CausalReadStats
  close(waitMs: number): Promise<void>
}

/** The engine-specific operations that migrations, dumps and restores need. */
export interface EngineMigrationAdapter {
  /** The name of this engine's folder in `migrations/`. */
  readonly folder: string
  /** Checks the existing tables for incompatibilities. Read-only. */
  inspectSchema(run: RawSqlRunnerFn): Promise<SchemaInspection>
  /** Returns the names of a table's columns, or an empty array if the table does not exist. */
  listColumns(run: RawSqlRunnerFn, table: string): Promise<string[]>
  /** Runs `work` on a dedicated connection, without the migration lock. */
  withConnection<R>(work: (run: RawSqlRunnerFn) => Promise<R>): Promise<R>
  /**
   * Runs `work` in a read-only transaction on a dedicated connection. It sees every write that was acknowledged before
   * its first read and none that came later, and delays no writer.
   */
  withSnapshot<R>(work: (run: RawSqlRunnerFn) => Promise<R>): Promise<R>
  /**
   * Runs `work` while no other migration runs, as far as the engine can guarantee that. `report` receives a message if
   * it has to wait.
   */
  withMigrationLock<R>(report: (line: string) => void, work: (run: RawSqlRunnerFn) => Promise<R>): Promise<R>
}

export type RawSqlRunnerFn = (sql: string, params?: unknown[]) => Promise<unknown[][]>
