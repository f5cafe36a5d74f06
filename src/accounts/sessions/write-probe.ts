import { randomBytes } from 'node:crypto'
import type { DbSession } from '../../store/db-session.ts'
import type { SessionQueries } from './queries.ts'

/** An id that no account has. */
const NO_ACCOUNT_ID = 0
/** Some 30 KB: more than the page that any database has left half empty. */
const PROBE_ROWS = 64

/**
 * Writes something, and takes it away again, to see whether there is room. Sessions that ended in 1970: nobody is signed in
 * by them, and should this end halfway they are pruned like any others. Tried once.
 * @throws an error with verdict `full` when there is no room
 */
export async function probeDatabaseWrite(sessions: SessionQueries, db: DbSession): Promise<void> {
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
