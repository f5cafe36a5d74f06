import { checkServerIdentity } from 'node:tls'
import { type DatabaseTlsConfig, readTlsFiles } from '../../config/database-tls.ts'
import type { ServerDatabaseConfig } from '../../config/database-url.ts'
import { getRootCause } from '../errors.ts'
import { NoConnection } from '../pool/errors.ts'

/** Options of either driver. The files are read for each connection, as certificates are renewed. @throws NoConnection */
export function buildTlsOptions(tls: DatabaseTlsConfig) {
  try {
    return {
      ...readTlsFiles(tls),
      rejectUnauthorized: tls.verify,
      // The former is for mysql2; the latter for Node, to which pg passes it on.
      verifyIdentity: tls.verifyHost,
      checkServerIdentity: tls.verifyHost ? checkServerIdentity : () => undefined
    }
  } catch (error) {
    throw new NoConnection('connect', 'cannot connect to the database', { cause: error })
  }
}

/** Neither driver has an error code for this. */
const NO_TLS_PATTERN = /server does not support (?:SSL|secure) connection/i

/** What `open` opens; where TLS is optional and the server has none, without it. */
export async function withOptionalTls<C>(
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
