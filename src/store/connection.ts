import type { PoolConnection as Pooled } from './pool/types.ts'

/** A pooled connection to a database node that can run statements. */
export interface DbConnection extends Pooled {
  /**
   * Whether reads see every write already acknowledged by any node, either by waiting for it or by staying on the
   * primary.
   */
  readonly hasCausalReads: boolean
  /**
   * Runs one statement.
   * @throws the driver's error, or StatementTimeout after `timeoutMs`; the connection is then destroyed
   */
  run(sql: string, params: unknown[], timeoutMs: number, options?: StatementConnectionState): Promise<QueryResult>
  /** Like `check`, but returns the node's role. On a Galera node it also finds out whether that has quorum now. */
  ping(timeoutMs: number): Promise<DbNodeRole>
  /** Queries the node's name, role and version. Throws the same errors as `run`. */
  fetchNodeInfo(timeoutMs: number): Promise<DbNodeInfo>
}

/** The state of the connection at the time a statement runs. */
export interface StatementConnectionState {
  /** The node has already applied all acknowledged writes, so a read need not wait for them. */
  isCaughtUp?: boolean
  /** A read must not go to a standby, even on a connection whose other reads may. */
  needsPrimary?: boolean
  /** A transaction is open on the connection, or begins with this statement. */
  inTransaction?: boolean
  /** The statement is a write outside a transaction, so it commits by itself. */
  isAutocommitWrite?: boolean
  /** On PostgreSQL, the statement gets no name, under which it would stay prepared in a pooler's session. */
  isUnnamed?: boolean
}

/** The result of a SQL statement: rows as arrays in column order and, for a write, the number of affected rows. */
export interface QueryResult {
  rows: unknown[][]
  affectedRows: number
  /** The id generated for an inserted row. MariaDB only. */
  insertId?: number
}

/** `primary` accepts writes, as every Galera node with quorum does. `standby` only reads, and `no quorum` does neither. */
export type DbNodeRole = 'primary' | 'standby' | 'no quorum'

/** Details of the database node behind a connection, as printed by `carrinho status`. */
export interface DbNodeInfo {
  node: string
  role: DbNodeRole
  version: string
}
