import type { UniqueKey } from '../dialect.ts'
import { connectionVerdict, driverCode, driverField, LoginMistake, type Verdict } from '../errors.ts'

// SQLSTATEs: PostgreSQL's appendix A.
/** What was prepared is no longer there, or no longer fits the tables, as after a migration: not begun, and sound on a new connection. */
const STALE_PLAN = [
  '26000', // no such prepared statement
  '42P05', // there is one of that name already
  '0A000' // "cached plan must not change result type"
]
/** The server ended the session before it read what was asked of it, and took back what was begun. */
const ENDED_EARLY = [
  '25P03', // as this process had stood still in the middle of a transaction
  '57P05' // as nothing had been asked for a while
]
const AGAIN = new Set([
  '40001', // serialization failure
  '40P01', // deadlock
  '55P03', // lock not available
  '57P03', // starting up or shutting down: no connection was made
  '53300', // too many connections
  '08001',
  '08004',
  ...STALE_PLAN,
  ...ENDED_EARLY
])
const UNKNOWN = new Set([
  '25P04', // the transaction took too long
  '57000', // pgpool ends connections, as before a node comes back
  '57P01', // ended by an administrator
  '57P02', // a sibling crashed
  '57014', // cancelled, statement_timeout included
  '08000',
  '08003',
  '08006',
  '08007', // transaction resolution unknown
  '08P01', // PgBouncer, for whatever ends a connection
  '58000', // pgpool: a backend failed
  'XX000' // pgpool again, for whatever is its own: "unable to read data from DB node 1" as the primary dies
])
const FULL = '53100' // disk full
/** PostgreSQL has no code of its own for a quota and for a file that may not grow, and says them in the server's language. */
const NO_ROOM = /(?:Disk quota exceeded|File too large)$/
/** The routines in PostgreSQL that extend a table's file. */
const EXTENDS = /^md(?:zero)?extend$/
/** A standby, a primary that is one no longer, or a session that began while the database was closed to writes. */
const READ_ONLY = '25006'
const DUPLICATE = '23505'
const NODE_UNFIT = new Set([READ_ONLY, '57P03', FULL, ...ENDED_EARLY, ...STALE_PLAN, ...UNKNOWN])

const isFull = (error: unknown, code: string): boolean =>
  code === FULL ||
  (code === 'XX000' &&
    (EXTENDS.test(driverField(error, 'routine')) || NO_ROOM.test(driverField(error, 'message').trim())))

export function postgresVerdict(error: unknown): Verdict {
  const connection = connectionVerdict(error)
  if (connection) return connection
  const code = String(driverCode(error))
  if (code === DUPLICATE) return 'duplicate'
  if (AGAIN.has(code)) return 'again'
  if (isFull(error, code)) return 'full'
  if (code === READ_ONLY) return 'readOnly'
  return UNKNOWN.has(code) ? 'unknown' : 'final'
}

const UNIQUE: Record<UniqueKey, RegExp> = {
  email: /^clientes_email_key/,
  change: /^changes_key/
}

/** Whether the constraint that a duplicate broke is this one. */
export const postgresBroke = (error: unknown, key: UniqueKey): boolean =>
  UNIQUE[key].test(driverField(error, 'constraint'))

export const isSqlState = (code: unknown): code is string => typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)

export const leavesConnectionSound = (error: unknown): boolean => {
  const code = driverCode(error)
  return !connectionVerdict(error) && isSqlState(code) && !NODE_UNFIT.has(code)
}

export const isLockTimeout = (error: unknown): boolean => driverCode(error) === '55P03'

/** By the number in the server's request: https://www.postgresql.org/docs/current/protocol-message-formats.html */
const UNKNOWN_LOGINS: Record<string, string> = { 2: 'Kerberos', 6: 'SCM credentials', 7: 'GSSAPI', 9: 'SSPI' }

/** Explains a login that failed for an authentication method which the driver lacks; undefined for other errors. */
export function loginMistake(error: unknown): Error | undefined {
  const kind = /Unknown authenticationOk message type (\d+)/.exec(driverField(error, 'message'))?.[1]
  if (kind === undefined) return undefined
  return new LoginMistake(
    `the server asks for a login with ${UNKNOWN_LOGINS[kind] ?? `number ${kind}`}, which carrinho does not know. In its pg_hba.conf, for this account: scram-sha-256`
  )
}
