import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import type { Notice } from '../notifications.ts'

interface Replacement {
  accountId: number
  hash: string
  notices?: Notice[]
  /** The hash of the one session that stays. */
  keepSession?: string
  /** What has to be done first, in the same transaction. */
  first?: (tx: Db) => Promise<void>
}

/** Sets a password, and ends sessions and reset links. Returns how many sessions it ended. */
export const replacePassword = (
  { accounts, sessions, resets, mails, openIdLogins }: Store,
  db: DbSession,
  { accountId, hash, notices = [], keepSession, first }: Replacement
): Promise<number> =>
  db.repeatable(() =>
    db.transaction(async tx => {
      await first?.(tx)
      await accounts.setPassword(tx, accountId, hash)
      await resets.closeAll(tx, accountId, Date.now())
      // A reset disconnects the provider: somebody else may have made the account there with an unverified e-mail.
      if (keepSession === undefined) await openIdLogins.removeAll(tx, accountId)
      for (const notice of notices) await mails.add(tx, notice)
      return sessions.removeAll(tx, accountId, keepSession)
    })
  )
