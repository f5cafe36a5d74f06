import type { UniqueConstraintKind } from '../dialect.ts'
import {
  classifyDbConnectionError,
  type DbErrorCategory,
  findDbDriverErrorCode,
  getRootCause,
  readDbDriverErrorField,
  UnsupportedAuthError
} from '../errors.ts'

/**
 * MariaDB's error code for a lock wait timeout. In a plain SELECT, which takes no locks, it means that the wait for a
 * causal read timed out.
 */
const LOCK_WAIT_TIMEOUT = 1205
/** A deadlock, or a Galera certification conflict, also at COMMIT. */
const DEADLOCK = 1213

/**
 * The error codes for a prepared statement that no longer exists, or no longer matches the tables. It did not run, and
 * will work on a new connection.
 */
const STALE_PLAN_CODES = [
  1243, // no such prepared statement
  1615 // the statement needs to be re-prepared, repeatedly
]

// The error numbers are MariaDB's; the Galera documentation says which of them certainly had no effect.
const RETRYABLE_CODES = new Set([
  DEADLOCK,
  LOCK_WAIT_TIMEOUT,
  1467, // no auto-increment id: the wait for it ended in a deadlock
  1020, // record changed since last read
  1047, // Galera node not in a primary component
  1040, // too many connections
  1203,
  1412, // a table was altered since the transaction began
  1637, // too many concurrent transactions
  1689, // a lock wait was aborted for an ALTER TABLE
  ...STALE_PLAN_CODES
])
const UNKNOWN_OUTCOME_CODES = new Set([
  1053, // server shutdown in progress: not started, or interrupted as with 1317
  1152,
  1158,
  1159,
  1160,
  1161,
  1184, // the server lost the connection, or timed out on it
  1180, // error during COMMIT
  1317, // interrupted
  1927, // connection killed
  1969 // max_statement_time exceeded
])
/**
 * The error codes for a full table or disk. Codes below 1000 come from the server's file functions, and are sent
 * unchanged.
 */
const STORAGE_FULL_CODES = new Set([
  1114, // the table is full
  1021, // disk full
  1878, // a temporary file could not be written
  20 // disk full while writing a temporary file
])
/** File and storage engine errors that may mean a full disk; the message contains the operating system's reason. */
const FILE_ERROR_CODES = new Set([1030, 1026, 1005, 1004, 3, 1])
/** Matches ENOSPC, EDQUOT and EFBIG, and InnoDB's and MyISAM's own numbers for a file that cannot grow. */
const NO_SPACE_PATTERN = /\b(?:error|errno|errcode):? "?(?:28|122|27|135|136)\b/i
/**
 * The error codes of a read-only node: it is a standby, an administrator made it read-only, or InnoDB was started
 * read-only.
 */
const READ_ONLY_CODES = new Set([1290, 1792, 1836, 1036, 1874])
const DUPLICATE_ENTRY = 1062
/**
 * Errors caused by the node or the connection, not the statement. The connection is discarded, and the next may reach
 * another node.
 */
const DISCARD_CONNECTION_CODES = new Set([...READ_ONLY_CODES, 1047, ...STALE_PLAN_CODES, ...UNKNOWN_OUTCOME_CODES])

const isStorageFull = (error: unknown): boolean => {
  const code = Number(findDbDriverErrorCode(error))
  const cause = getRootCause(error)
  return (
    STORAGE_FULL_CODES.has(code) ||
    (FILE_ERROR_CODES.has(code) && cause instanceof Error && NO_SPACE_PATTERN.test(cause.message))
  )
}

export function classifyMysqlError(error: unknown): DbErrorCategory {
  const connectionClass = classifyDbConnectionError(error)
  if (connectionClass) return connectionClass
  const code = Number(findDbDriverErrorCode(error))
  if (code === DUPLICATE_ENTRY) return 'duplicate'
  if (RETRYABLE_CODES.has(code)) return 'retryable'
  if (READ_ONLY_CODES.has(code)) return 'readOnly'
  if (isStorageFull(error)) return 'full'
  return UNKNOWN_OUTCOME_CODES.has(code) ? 'unknown' : 'permanent'
}

const UNIQUE_INDEX_NAMES: Record<UniqueConstraintKind, string> = { email: 'clientes_email_key', change: 'changes_key' }

/**
 * Whether a MariaDB duplicate-entry error concerns this key. The key's name is read from the end of the message,
 * because the entry before it may contain anything.
 */
export function violatesMysqlUniqueKey(error: unknown, key: UniqueConstraintKind): boolean {
  const name = /'([^']*)'$/.exec(readDbDriverErrorField(error, 'message').trim())?.[1]
  return name === UNIQUE_INDEX_NAMES[key]
}

export const keepsMysqlConnectionUsable = (error: unknown): boolean => {
  if (classifyDbConnectionError(error)) return false
  const code = Number(findDbDriverErrorCode(error))
  return code >= 1000 && !DISCARD_CONNECTION_CODES.has(code) && !isStorageFull(error)
}

/** Whether the error means that the server has reached `max_prepared_stmt_count`, which all its users share. */
export const isPreparedStatementLimitError = (error: unknown): boolean => Number(findDbDriverErrorCode(error)) === 1461

export const isMysqlLockWaitTimeout = (error: unknown): boolean =>
  Number(findDbDriverErrorCode(error)) === LOCK_WAIT_TIMEOUT

/**
 * Returns an error with instructions if a login failed because the driver lacks the authentication plugin; otherwise
 * undefined.
 */
export function toUnsupportedMysqlAuthError(error: unknown): Error | undefined {
  const { message = '', code = undefined } = error instanceof Error ? (error as NodeJS.ErrnoException) : {}
  const plugin =
    /authentication using unknown plugin ([\w-]+)/.exec(message)?.[1] ??
    (code === 'MYSQL_CLEAR_PASSWORD_NOT_ENABLED' ? 'mysql_clear_password' : undefined)
  if (plugin === undefined) return undefined
  return new UnsupportedAuthError(
    `the account logs in with ${plugin}, which carrinho does not support. As the server's administrator: alter user … identified via mysql_native_password using password('…')`
  )
}

export const isMysqlDeadlock = (error: unknown): boolean => Number(findDbDriverErrorCode(error)) === DEADLOCK
