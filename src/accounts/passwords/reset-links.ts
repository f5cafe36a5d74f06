import type { Store } from '../../open-store.ts'
import { computeDigest, generateSecret } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'

const RESET_LINK_TTL_MS = 60 * 60_000

/** Why a link sets no password any more. `used`: also where one was set in another way since. */
export type InvalidResetReason = 'used' | 'expired'

export interface ResetLink {
  account: { id: number; name: string; email: string }
  closed: InvalidResetReason | undefined
}

/** Makes a link that sets a new password once, within an hour. Its token is told now and never again. */
export async function createResetToken({ resets }: Store, db: DbSession, accountId: number): Promise<string> {
  const token = generateSecret()
  const createdAt = Date.now()
  const row = {
    hash: computeDigest(token),
    accountId,
    createdAt,
    expiresAt: createdAt + RESET_LINK_TTL_MS,
    closedAt: null
  }
  await db.withRetry(() => resets.add(db, row))
  return token
}

/** Whose password a link sets; undefined where there is no such link. Nothing is used up. */
export async function findResetLink({ resets }: Store, db: DbSession, token: string): Promise<ResetLink | undefined> {
  const found = await resets.find(db, computeDigest(token))
  if (!found) return undefined
  const { accountId: id, name, email, closedAt, expiresAt } = found
  const closed = closedAt !== null ? 'used' : expiresAt <= Date.now() ? 'expired' : undefined
  return { account: { id, name, email }, closed }
}
