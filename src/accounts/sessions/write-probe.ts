import { randomBytes } from 'node:crypto'
import type { DbSession } from '../../store/db-session.ts'
import type { LoginSessionQueries } from './queries.ts'

/** An id that no account has. */
const NO_ACCOUNT_ID = 0
/**
 * The number of rows that the probe inserts. They total about 30 KB: more than fits in a partly filled page of any of
 * the databases.
 */
const PROBE_ROWS = 64

/**
 * Checks that the database has disk space by inserting rows and deleting them again. The rows are sessions that expired
 * in 1970, so they sign in no user, and are pruned if the probe is interrupted. The insert is not retried.
 * @throws a `full` error if the disk is full
 */
export async function probeDatabaseDiskSpace(sessions: LoginSessionQueries, db: DbSession): Promise<void> {
  const probeId = randomBytes(12).toString('base64url')
  await db.transaction(async tx => {
    for (let row = 0; row < PROBE_ROWS; row++) {
      await sessions.add(tx, {
        idHash: `trial-${probeId}-${row}`,
        accountId: NO_ACCOUNT_ID,
        createdAt: 0,
        lastSeenAt: 0,
        expiresAt: 0,
        madeOn: 'storage trial',
        userAgent: '-'.repeat(255),
        address: '-'.repeat(64)
      })
    }
  })
  await db.withRetry(() => sessions.removeAll(db, NO_ACCOUNT_ID))
}
