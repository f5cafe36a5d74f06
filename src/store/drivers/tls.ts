import { checkServerIdentity } from 'node:tls'
import { type DatabaseTlsConfig, readDatabaseTlsFiles } from '../../config/database-tls.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { findDbDriverErrorCode, getRootCause } from '../errors.ts'
import { NoConnection, StatementTimeout } from '../pool/errors.ts'

/**
 * Builds the TLS options for mysql2 or pg. The files are read for each connection, because certificates get renewed.
 * @throws NoConnection if a file cannot be read
 */
export function buildDatabaseTlsOptions(tls: DatabaseTlsConfig) {
  try {
    return {
      ...readDatabaseTlsFiles(tls),
      rejectUnauthorized: tls.verify,
      // `verifyIdentity` is for mysql2; `checkServerIdentity` is for Node, to which pg passes it.
      verifyIdentity: tls.verifyHost,
      checkServerIdentity: tls.verifyHost ? checkServerIdentity : () => undefined
    }
  } catch (error) {
    throw new NoConnection('connect', 'cannot connect to the database', { cause: error })
  }
}

/** Matches the error message for a server without TLS, because neither driver has an error code for it. */
const NO_TLS_PATTERN = /server does not support (?:SSL|secure) connection/i

/** Matches pg's message for a connect timeout, which has no error code either. */
const CONNECT_TIMEOUT_PATTERN = /timeout expired/

/** The failures that a connection without TLS would meet too. */
const UNRELATED_ERROR_CODES = new Set<unknown>([
  ...['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ETIMEDOUT', 'ENOTFOUND', 'EAI_AGAIN'],
  ...['28P01', 1045], // wrong password
  ...['3D000', 1044, 1049], // no such database
  ...['53300', 1040], // too many connections
  '57P03' // starting up or shutting down
])

/**
 * Whether the server may have refused TLS, as by a failed handshake or by `hostnossl` in pg_hba.conf. Servers and
 * poolers do that in many ways, so only the failures that have another cause are listed.
 */
function mayBeTlsRefusal(error: unknown): boolean {
  const cause = getRootCause(error)
  // A second timeout would double the time to give up on a dead node.
  if (cause instanceof StatementTimeout || CONNECT_TIMEOUT_PATTERN.test(String(cause))) return false
  return !UNRELATED_ERROR_CODES.has(findDbDriverErrorCode(error))
}

/**
 * Connects and logs in with `open`. If TLS is optional and the server lacks or refuses it, connects again without TLS.
 * A certificate that fails its check never leads to that.
 */
export async function connectDbWithPlaintextFallback<C>(
  database: ServerDatabaseConfig,
  open: (database: ServerDatabaseConfig) => Promise<C>
): Promise<C> {
  try {
    return await open(database)
  } catch (error) {
    if (!database.tls?.isOptional) throw error
    const mayFallBack = database.tls.verify ? NO_TLS_PATTERN.test(String(getRootCause(error))) : mayBeTlsRefusal(error)
    if (!mayFallBack) throw error
    return open({ ...database, tls: undefined })
  }
}
