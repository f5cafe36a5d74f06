import type { UniqueConstraintKind } from '../dialect.ts'
import {
  classifyDbConnectionError,
  type DbErrorCategory,
  findDbDriverErrorCode,
  readDbDriverErrorField,
  UnsupportedAuthError
} from '../errors.ts'

// The SQLSTATE codes are listed in appendix A of PostgreSQL's documentation.
/**
 * The error codes for a prepared statement that no longer exists, already exists, or no longer matches the tables, as
 * after a migration. It did not run, and will work on a new connection.
 */
const STALE_PLAN_CODES = [
  '26000', // no such prepared statement
  '42P05', // duplicate prepared statement
  '0A000' // "cached plan must not change result type"
]
/**
 * The error codes of an idle timeout: the server ended the session before it read the statement, and rolled back any
 * open transaction.
 */
const IDLE_TIMEOUT_CODES = [
  '25P03', // idle in transaction: this process stalled in the middle of one
  '57P05' // idle session timeout
]
const DEADLOCK = '40P01'
const TRANSACTION_RESOLUTION_UNKNOWN = '08007'
const LOCK_NOT_AVAILABLE = '55P03'
const RETRYABLE_CODES = new Set([
  '40001', // serialization failure
  DEADLOCK,
  LOCK_NOT_AVAILABLE,
  '57P03', // starting up or shutting down: no connection was established
  '53300', // too many connections
  '08001',
  '08004',
  ...STALE_PLAN_CODES,
  ...IDLE_TIMEOUT_CODES
])
const UNKNOWN_OUTCOME_CODES = new Set([
  '25P04', // transaction timeout
  '57000', // pgpool ends connections, such as before a node rejoins
  '57P01', // ended by an administrator
  '57P02', // another server process crashed
  '57014', // cancelled, statement_timeout included
  '08000',
  '08003',
  '08006',
  TRANSACTION_RESOLUTION_UNKNOWN,
  '08P01', // PgBouncer's code for any closed connection
  '58000', // pgpool: a backend failed
  'XX000' // pgpool's code for its own errors, such as "unable to read data from DB node 1" when the primary dies
])
const DISK_FULL = '53100'
/**
 * Matches the English message for an exceeded quota or file size limit. PostgreSQL has no code for these, and reports
 * them in the server's language.
 */
const NO_SPACE_PATTERN = /(?:Disk quota exceeded|File too large)$/
/** The routines in PostgreSQL that extend a table's file. */
const FILE_EXTEND_ROUTINES = /^md(?:zero)?extend$/
/**
 * The error code for a write in a read-only transaction: the node is a standby or a demoted primary, or the session
 * began while the database was read-only.
 */
const READ_ONLY_TRANSACTION = '25006'
const UNIQUE_VIOLATION = '23505'
const INSUFFICIENT_PRIVILEGE = '42501'
const DISCARD_CONNECTION_CODES = new Set([
  READ_ONLY_TRANSACTION,
  '57P03',
  DISK_FULL,
  ...IDLE_TIMEOUT_CODES,
  ...STALE_PLAN_CODES,
  ...UNKNOWN_OUTCOME_CODES
])

/** A commit's wait for the standby was cancelled. The commit is visible, but a failover may still lose it. */
export class UnconfirmedCommitError extends Error {
  readonly code = TRANSACTION_RESOLUTION_UNKNOWN

  constructor() {
    super('the commit took effect on the primary, but its wait for a standby was cancelled')
    this.name = 'UnconfirmedCommitError'
  }
}

const isStorageFull = (error: unknown, code: string): boolean =>
  code === DISK_FULL ||
  (code === 'XX000' &&
    (FILE_EXTEND_ROUTINES.test(readDbDriverErrorField(error, 'routine')) ||
      NO_SPACE_PATTERN.test(readDbDriverErrorField(error, 'message').trim())))

export function classifyPostgresError(error: unknown): DbErrorCategory {
  const connectionClass = classifyDbConnectionError(error)
  if (connectionClass) return connectionClass
  const code = String(findDbDriverErrorCode(error))
  if (code === UNIQUE_VIOLATION) return 'duplicate'
  if (RETRYABLE_CODES.has(code)) return 'retryable'
  if (isStorageFull(error, code)) return 'full'
  if (code === READ_ONLY_TRANSACTION) return 'readOnly'
  return UNKNOWN_OUTCOME_CODES.has(code) ? 'unknown' : 'permanent'
}

const CONSTRAINT_PATTERNS: Record<UniqueConstraintKind, RegExp> = {
  email: /^clientes_email_key/,
  change: /^changes_key/
}

/** Whether a PostgreSQL unique violation concerns this key. */
export const violatesPostgresUniqueKey = (error: unknown, key: UniqueConstraintKind): boolean =>
  CONSTRAINT_PATTERNS[key].test(readDbDriverErrorField(error, 'constraint'))

export const isSqlStateCode = (code: unknown): code is string => typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)

export const keepsPostgresConnectionUsable = (error: unknown): boolean => {
  const code = findDbDriverErrorCode(error)
  return !classifyDbConnectionError(error) && isSqlStateCode(code) && !DISCARD_CONNECTION_CODES.has(code)
}

export const isPostgresPermissionError = (error: unknown): boolean =>
  findDbDriverErrorCode(error) === INSUFFICIENT_PRIVILEGE

export const isPostgresLockTimeout = (error: unknown): boolean => findDbDriverErrorCode(error) === LOCK_NOT_AVAILABLE

/**
 * The names of the authentication methods that the driver lacks, keyed by the number in the server's authentication
 * request: https://www.postgresql.org/docs/current/protocol-message-formats.html
 */
const UNSUPPORTED_AUTH_METHODS: Record<string, string> = { 2: 'Kerberos', 6: 'SCM credentials', 7: 'GSSAPI', 9: 'SSPI' }

/**
 * Returns an error with instructions if a login failed because the driver lacks the authentication method; otherwise
 * undefined.
 */
export function toUnsupportedPostgresAuthError(error: unknown): Error | undefined {
  const kind = /Unknown authenticationOk message type (\d+)/.exec(readDbDriverErrorField(error, 'message'))?.[1]
  if (kind === undefined) return undefined
  return new UnsupportedAuthError(
    `the server requires a login with ${UNSUPPORTED_AUTH_METHODS[kind] ?? `number ${kind}`}, which carrinho does not support. In its pg_hba.conf, for this account: scram-sha-256`
  )
}

export const isPostgresDeadlock = (error: unknown): boolean => findDbDriverErrorCode(error) === DEADLOCK
