import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { NotificationMailRow } from '../notifications.ts'
import type { AccountStore } from '../store.ts'
import { revokeAccountApiTokens } from '../tokens/service.ts'

/** The credentials that stay valid when a password is set. Whoever knew the old one could have created any of them. */
export interface KeptCredentials {
  /** The hash of the only session that stays valid. */
  sessionHash?: string
  tokens?: boolean
  openId?: boolean
}

/** How many credentials of each kind a new password has revoked. */
export type RevokedCredentials = Record<'sessions' | 'tokens' | 'openIdLogins', number>

interface PasswordReplacement {
  accountId: number
  hash: string
  keep: KeptCredentials
  notifications?: NotificationMailRow[]
  /** Runs first, in the same transaction. */
  beforeReplace?: (tx: Db) => Promise<void>
}

/**
 * Sets a password, and revokes the account's reset links, sessions, API tokens and OpenID logins, except those to keep.
 * @throws the `Rollback` of `beforeReplace`
 */
export async function setPasswordAndRevokeCredentials(
  store: AccountStore,
  db: DbSession,
  { accountId, hash, keep, notifications = [], beforeReplace }: PasswordReplacement
): Promise<RevokedCredentials> {
  const { accounts, sessions, resets, mails, openIdLogins } = store
  const revoked: RevokedCredentials = { sessions: 0, tokens: 0, openIdLogins: 0 }
  // A retry finds nothing left to revoke if only the response to an earlier commit was lost.
  const record = (kind: keyof RevokedCredentials, count: number): void => {
    revoked[kind] = Math.max(revoked[kind], count)
  }
  const replace = async (tx: Db): Promise<void> => {
    await beforeReplace?.(tx)
    await accounts.setPassword(tx, accountId, hash)
    await resets.invalidateAll(tx, accountId, Date.now())
    if (!keep.tokens) record('tokens', await revokeAccountApiTokens(store, tx, accountId))
    if (!keep.openId) record('openIdLogins', await openIdLogins.removeAll(tx, accountId))
    for (const notification of notifications) await mails.add(tx, notification)
    record('sessions', await sessions.removeAll(tx, accountId, keep.sessionHash))
  }
  try {
    await db.withRetry(() => db.transaction(replace))
  } catch (error) {
    // The salt is random, so if this hash is stored, an earlier attempt of this same request stored it.
    if (!(error instanceof Rollback) || (await accounts.findPassword(db, accountId)) !== hash) throw error
  }
  // Until the commit, the old password could still create a token.
  if (!keep.tokens) revoked.tokens += await db.withRetry(() => revokeAccountApiTokens(store, db, accountId))
  return revoked
}
