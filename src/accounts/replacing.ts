import type { Store } from '../open-store.ts'
import type { Db, DbSession } from '../store/db-session.ts'
import type { Notice } from './notices.ts'

interface Replacement {
  accountId: number
  hash: string
  notices?: Notice[]
  /** Its hash: the only session that does not end. */
  keepSession?: string
  /** What has to be done first, in the same transaction. */
  first?: (tx: Db) => Promise<void>
}

/** Sets a password, after which no session and no link that would set another one counts. How many sessions it ended. */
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
      // Set from outside, by who has the e-mail: somebody else may have made the account with that, by a provider that did not look.
      if (keepSession === undefined) await openIdLogins.removeAll(tx, accountId)
      for (const notice of notices) await mails.add(tx, notice)
      return sessions.removeAll(tx, accountId, keepSession)
    })
  )
