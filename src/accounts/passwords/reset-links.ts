import { computeSha256Digest, generateSecretToken } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { Account } from '../login/device-token.ts'
import type { AccountStore } from '../store.ts'

const RESET_LINK_TTL_MS = 60 * 60_000

/**
 * The reason why a password reset link is not valid. `used` also applies if the password or the e-mail address
 * has changed since.
 */
export type InvalidResetLinkReason = 'unknown' | 'used' | 'expired'

type PasswordResetLink = { status: 'valid'; account: Account } | { status: InvalidResetLinkReason }

/** Creates the token of a single-use password reset link that is valid for an hour. Only its hash is stored. */
export async function createPasswordResetToken(
  { resets }: AccountStore,
  db: DbSession,
  accountId: number
): Promise<string> {
  const token = generateSecretToken()
  const createdAt = Date.now()
  const row = {
    hash: computeSha256Digest(token),
    accountId,
    createdAt,
    expiresAt: createdAt + RESET_LINK_TTL_MS,
    closedAt: null
  }
  await db.withRetry(() => resets.add(db, row))
  return token
}

/** Finds a reset link and its account without consuming the link. */
export async function findPasswordResetLink(
  { resets }: AccountStore,
  db: DbSession,
  token: string
): Promise<PasswordResetLink> {
  const found = await resets.find(db, computeSha256Digest(token))
  if (!found) return { status: 'unknown' }
  const { accountId: id, name, email, closedAt, expiresAt } = found
  if (closedAt !== null) return { status: 'used' }
  return expiresAt <= Date.now() ? { status: 'expired' } : { status: 'valid', account: { id, name, email } }
}
