import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import type { MailNotification } from '../notifications.ts'

interface PasswordReplacement {
  accountId: number
  hash: string
  notifications?: MailNotification[]
  /** The hash of the one session that stays. */
  keepSessionHash?: string
  /** What has to be done first, in the same transaction. */
  beforeReplace?: (tx: Db) => Promise<void>
}

/** Sets a password, and ends sessions and reset links. Returns how many sessions it ended. */
export const replacePassword = (
  { accounts, sessions, resets, mails, openIdLogins }: Store,
  db: DbSession,
  { accountId, hash, notifications = [], keepSessionHash, beforeReplace }: PasswordReplacement
): Promise<number> =>
  db.withRetry(() =>
    db.transaction(async tx => {
      await beforeReplace?.(tx)
      await accounts.setPassword(tx, accountId, hash)
      await resets.invalidateAll(tx, accountId, Date.now())
      // A reset disconnects the provider: somebody else may have made the account there with an unverified e-mail.
      if (keepSessionHash === undefined) await openIdLogins.removeAll(tx, accountId)
      for (const notification of notifications) await mails.add(tx, notification)
      return sessions.removeAll(tx, accountId, keepSessionHash)
    })
  )
