import type { PoolConnection as Pooled } from './pool/types.ts'

/** A connection to a database node, in the pool's keeping. */
export interface DbConnection extends Pooled {
  readonly role: string
  /** Its reads see what was acknowledged before, on whichever node: they wait for that, or stay on the primary. */
  readonly hasCausalReads: boolean
  /** @throws the driver's error, or StatementTimeout after `timeoutMs`; the connection is then destroyed */
  run(sql: string, params: unknown[], timeoutMs: number, options?: StatementOptions): Promise<QueryResult>
  /** Asks the node who it is. @throws like `run` */
  fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
}

/** What is known of the connection as a statement is run. */
export interface StatementOptions {
  /** The node has caught up with what was acknowledged before: a read need not wait for it. */
  isCaughtUp?: boolean
  /** A transaction is open on it, or begins with this statement. */
  inTransaction?: boolean
}

/** Rows as arrays in the order of the columns; for a write, how many rows it touched. */
export interface QueryResult {
  rows: unknown[][]
  affectedRows: number
  /** MariaDB's alone: the number that it gave to a new row. */
  insertId?: number
}

/** The node that answered, as `status` shows it. */
export interface DbNodeInfo {
  node: string
  /** `primary` takes writes (every Galera node does), `standby` does not. */
  role: string
  version: string
  /** Members of the Galera cluster, or 1. */
  clusterSize: number
}
