import type { Db, DbSession } from '../../store/db-session.ts'
import type { NotificationMailRow } from '../notifications.ts'
import type { AccountStore } from '../store.ts'

interface PasswordReplacement {
  accountId: number
  hash: string
  notifications?: NotificationMailRow[]
  /** The hash of the only session that stays valid. */
  keepSessionHash?: string
  /** Runs first, in the same transaction. */
  beforeReplace?: (tx: Db) => Promise<void>
}

/**
 * Sets a password, ends the account's sessions and invalidates its reset links. Returns the number of sessions ended.
 */
export const setPasswordAndEndSessions = (
  { accounts, sessions, resets, mails, openIdLogins }: AccountStore,
  db: DbSession,
  { accountId, hash, notifications = [], keepSessionHash, beforeReplace }: PasswordReplacement
): Promise<number> =>
  db.withRetry(() =>
    db.transaction(async tx => {
      await beforeReplace?.(tx)
      await accounts.setPassword(tx, accountId, hash)
      await resets.invalidateAll(tx, accountId, Date.now())
      // A reset unlinks the OpenID provider: another person may have registered there with this e-mail address,
      // unverified.
      if (keepSessionHash === undefined) await openIdLogins.removeAll(tx, accountId)
      for (const notification of notifications) await mails.add(tx, notification)
      return sessions.removeAll(tx, accountId, keepSessionHash)
    })
  )
