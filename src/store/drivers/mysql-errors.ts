import type { UniqueKey } from '../dialect.ts'
import {
  classifyConnectionError,
  type ErrorClass,
  findDriverCode,
  getRootCause,
  readDriverErrorField,
  UnsupportedAuthError
} from '../errors.ts'

/** A lock wait timed out. In a plain SELECT, which takes no locks, it was the wait for causality. */
const LOCK_WAIT_TIMEOUT = 1205

/** What was prepared is no longer there, or no longer fits the tables: not begun, and sound on a new connection. */
const STALE_PLAN_CODES = [
  1243, // no such prepared statement
  1615 // it would have to be prepared again, and again
]

// Error numbers: MariaDB's list; which of them are certain is from the Galera documentation.
const RETRYABLE_CODES = new Set([
  1213, // deadlock, or certification conflict (also at COMMIT)
  LOCK_WAIT_TIMEOUT,
  1467, // no next id could be had: the wait for it met a deadlock
  1020, // record changed since last read
  1047, // Galera node not in a primary component
  1040, // too many connections
  1203,
  1412, // a table was altered since the transaction began
  1637, // too many transactions at a time
  1689, // the wait for a lock gave way to somebody who alters the table
  ...STALE_PLAN_CODES
])
const UNKNOWN_OUTCOME_CODES = new Set([
  1053, // server shutdown in progress: not begun, or interrupted as by 1317
  ...[1152, 1158, 1159, 1160, 1161, 1184], // the server lost the connection, or waited too long for it
  1180, // error during COMMIT
  1317, // interrupted
  1927, // connection killed
  1969 // max_statement_time exceeded
])
/** No room, by number. Those below 1000 are of the server's file functions, and are sent as they are. */
const STORAGE_FULL_CODES = new Set([
  1114, // the table is full
  1021, // disk full
  1878, // a temporary file could not be written
  20 // disk full, of a temporary file
])
/** Errors with a file or a storage engine, which may be for want of room; the system's reason stands in their text. */
const FILE_ERROR_CODES = new Set([1030, 1026, 1005, 1004, 3, 1])
/** ENOSPC, EDQUOT, EFBIG; and InnoDB's and MyISAM's own numbers for a file that may not grow. */
const NO_SPACE_PATTERN = /\b(?:error|errno|errcode):? "?(?:28|122|27|135|136)\b/i
/** A standby, a node that an administrator closed to writes, or an InnoDB that was started so. */
const READ_ONLY_CODES = new Set([1290, 1792, 1836, 1036, 1874])
const DUPLICATE_ENTRY = 1062
/** After these the node or the connection, not the statement, is the problem: the connection goes, and the next one may reach another. */
const DISCARD_CONNECTION_CODES = new Set([...READ_ONLY_CODES, 1047, ...STALE_PLAN_CODES, ...UNKNOWN_OUTCOME_CODES])

const isStorageFull = (error: unknown): boolean => {
  const code = Number(findDriverCode(error))
  const cause = getRootCause(error)
  return (
    STORAGE_FULL_CODES.has(code) ||
    (FILE_ERROR_CODES.has(code) && cause instanceof Error && NO_SPACE_PATTERN.test(cause.message))
  )
}

export function classifyMysqlError(error: unknown): ErrorClass {
  const connectionClass = classifyConnectionError(error)
  if (connectionClass) return connectionClass
  const code = Number(findDriverCode(error))
  if (code === DUPLICATE_ENTRY) return 'duplicate'
  if (RETRYABLE_CODES.has(code)) return 'retryable'
  if (READ_ONLY_CODES.has(code)) return 'readOnly'
  if (isStorageFull(error)) return 'full'
  return UNKNOWN_OUTCOME_CODES.has(code) ? 'unknown' : 'permanent'
}

const UNIQUE_INDEX_NAMES: Record<UniqueKey, string> = { email: 'clientes_email_key', change: 'changes_key' }

/** The key is the last thing that the message names, after the entry, which may hold anything. */
export function violatesMysqlKey(error: unknown, key: UniqueKey): boolean {
  const name = /'([^']*)'$/.exec(readDriverErrorField(error, 'message').trim())?.[1]
  return name === UNIQUE_INDEX_NAMES[key]
}

export const isConnectionReusableAfter = (error: unknown): boolean => {
  if (classifyConnectionError(error)) return false
  const code = Number(findDriverCode(error))
  return code >= 1000 && !DISCARD_CONNECTION_CODES.has(code) && !isStorageFull(error)
}

/** The server has reached `max_prepared_stmt_count`, which all its users share. */
export const isPreparedStatementLimitError = (error: unknown): boolean => Number(findDriverCode(error)) === 1461

export const isLockWaitTimeout = (error: unknown): boolean => Number(findDriverCode(error)) === LOCK_WAIT_TIMEOUT

/** Explains a login that failed for an authentication plugin which the driver lacks; undefined for other errors. */
export function explainUnsupportedAuth(error: unknown): Error | undefined {
  const { message = '', code = undefined } = error instanceof Error ? (error as NodeJS.ErrnoException) : {}
  const plugin =
    /authentication using unknown plugin ([\w-]+)/.exec(message)?.[1] ??
    (code === 'MYSQL_CLEAR_PASSWORD_NOT_ENABLED' ? 'mysql_clear_password' : undefined)
  if (plugin === undefined) return undefined
  return new UnsupportedAuthError(
    `the account logs in with ${plugin}, which carrinho does not support. As the server's administrator: alter user … identified via mysql_native_password using password('…')`
  )
}
