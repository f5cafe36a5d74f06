import { checkServerIdentity } from 'node:tls'
import { type DatabaseTlsConfig, readDatabaseTlsFiles } from '../../config/database-tls.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { getRootCause } from '../errors.ts'
import { NoConnection } from '../pool/errors.ts'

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

/** Connects with `open`. If TLS is optional and the server does not support it, connects again without TLS. */
export async function connectDbWithPlaintextFallback<C>(
  database: ServerDatabaseConfig,
  open: (database: ServerDatabaseConfig) => Promise<C>
): Promise<C> {
  try {
    return await open(database)
  } catch (error) {
    if (!database.tls?.isOptional || !NO_TLS_PATTERN.test(String(getRootCause(error)))) throw error
    return open({ ...database, tls: undefined })
  }
}
