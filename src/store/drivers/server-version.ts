import coerce from 'semver/functions/coerce.js'
import { isReleaseAtLeast } from '../../shared/release.ts'
import { NoConnection } from '../pool/errors.ts'

/**
 * The oldest supported version of each database server. PostgreSQL 14 is the first with a setting that distinguishes a
 * standby from a primary.
 */
const MIN_VERSIONS = { MariaDB: '10.5.0', PostgreSQL: '14.0.0' }

/**
 * Throws NoConnection if the database server is too old. `version` is the string that the server reports, with any
 * suffix.
 */
export function assertSupportedDbVersion(product: keyof typeof MIN_VERSIONS, version: string): void {
  const minVersion = MIN_VERSIONS[product]
  if (isReleaseAtLeast(String(coerce(version)), minVersion)) return
  throw new NoConnection(
    'connect',
    `the server is ${product} ${version}, expects ${product} ${minVersion.replace(/(?:\.0)+$/, '')} or newer`
  )
}
