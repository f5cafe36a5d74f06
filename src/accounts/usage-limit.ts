import { computeSha256Digest, generateRandomId } from '../shared/crypto.ts'
import type { Db } from '../store/db.ts'
import { loginFailureQueries } from './login/queries.ts'
import { LOGIN_FAILURE_WINDOW_MS } from './login/throttle.ts'

/** The length of `login_failures.id`. */
const ID_LENGTH = 22

/** A limit on how often something may happen within an hour, on all web servers together. */
interface UsageLimit {
  /** What is counted, such as `['recipe', accountId]`. */
  subject: readonly (string | number)[]
  max: number
  /** A shorter period than the hour. */
  windowMs?: number
}

export type RateLimited = { status: 'rateLimited'; retryAfterSeconds: number }

/**
 * Counts one use, unless the limit is reached. The uses are rows of `login_failures`, which are pruned after the hour.
 * The count is exact under a lock, such as `lockAccountRow`; on Galera, concurrent uses on other nodes may exceed it.
 * @param key identifies the use, so that a retry counts once; a random id or a digest
 */
export async function countUse(
  tx: Db,
  { subject: parts, max, windowMs = LOGIN_FAILURE_WINDOW_MS }: UsageLimit,
  key: string = generateRandomId()
): Promise<{ status: 'counted' | 'replayed' } | RateLimited> {
  const subject = computeSha256Digest('usage limit', ...parts)
  const id = key.slice(0, ID_LENGTH)
  const now = Date.now()
  const window = { since: now - windowMs, until: now + windowMs }
  const uses = await loginFailureQueries.listRecent(tx, [subject], window, max)
  const oldest = uses[max - 1]
  if (oldest && !uses.some(use => use.id === id)) {
    return { status: 'rateLimited', retryAfterSeconds: Math.ceil((oldest.failedAt - window.since) / 1000) }
  }
  const isNew = await loginFailureQueries.addIfAbsent(tx, { id, subject, failedAt: now })
  return { status: isNew ? 'counted' : 'replayed' }
}
